/**
 * The limits of requests, and the memory that they occupy.
 *
 * <p>Main types: {@link io.gramme.api.limits.Limits}, {@link io.gramme.api.limits.MemoryBudget}.
 * Rule: all ports of a node count against the same limits.
 */
package io.gramme.api.limits;
