/**
 * The plans and outcomes of reads and writes, which one node coordinates with the replicas of a key
 * and their fallbacks (Dynamo §4.5, §4.6, §5).
 *
 * <p>Main types: {@link io.gramme.request.coordination.RequestPlanner}, {@link
 * io.gramme.request.coordination.ReadPlan}, {@link io.gramme.request.coordination.WritePlan},
 * {@link io.gramme.request.coordination.Refusal}. The rounds in {@code read} and {@code write}
 * decide, and {@code running} performs their effects. Rule: this package uses none of them.
 */
package io.gramme.request.coordination;
