/**
 * Coordinates reads and writes of one node with the replicas of a key and their fallbacks (Dynamo
 * §4.5, §4.6, §5).
 *
 * <p>Main types: {@link io.gramme.request.coordination.ReadRound}, {@link
 * io.gramme.request.coordination.WriteRound}, {@link io.gramme.request.coordination.Coordinators}.
 * One pure round per request makes the decisions, and a {@link
 * io.gramme.request.coordination.Coordinator} performs them through ports, which one actor per
 * request supplies.
 */
package io.gramme.request.coordination;
