/**
 * The shape of every protocol: a pure round turns an input into a {@link
 * io.gramme.core.machine.Step}.
 *
 * <p>Rule: a round decides and performs no effects. Its actor performs the effects and decides
 * nothing.
 */
package io.gramme.core.machine;
