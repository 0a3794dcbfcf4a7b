/**
 * The decisions of a read: which nodes it asks, when it is complete, and which replicas it repairs.
 *
 * <p>Main types: {@link io.gramme.request.coordination.read.ReadRound}, {@link
 * io.gramme.request.coordination.read.ReadEffect}. Rule: a round only returns effects.
 */
package io.gramme.request.coordination.read;
