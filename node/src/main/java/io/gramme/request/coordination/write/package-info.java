/**
 * The decisions of a write: which node creates its version, which nodes store it, and when it is
 * complete.
 *
 * <p>Main types: {@link io.gramme.request.coordination.write.WriteRound}, {@link
 * io.gramme.request.coordination.write.WriteEffect}, {@link
 * io.gramme.request.coordination.write.CoordinatorChoice}. Rule: a round only returns effects.
 */
package io.gramme.request.coordination.write;
