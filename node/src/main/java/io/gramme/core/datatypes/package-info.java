/**
 * The convergent data types: operations that clients send, and the values that follow from a merged
 * {@link io.gramme.core.causality.State}.
 *
 * <p>Main types: {@link io.gramme.core.datatypes.Operation} (a change), {@link
 * io.gramme.core.datatypes.DataValue} (the result of a read).
 */
package io.gramme.core.datatypes;
