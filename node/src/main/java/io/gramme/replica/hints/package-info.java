/**
 * Hints for unreachable primaries, the delivery of hints, and range repairs.
 *
 * <p>Main types: {@link io.gramme.replica.hints.HintBuffers} (one actor per target), {@link
 * io.gramme.replica.hints.DeliveryRound}, {@link io.gramme.replica.hints.HintProtocol}. Rule: a
 * hint is deleted only after its target has stored it.
 */
package io.gramme.replica.hints;
