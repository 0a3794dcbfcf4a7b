/**
 * The rules for keys with a convergent data type and for old counters, which all ports share.
 *
 * <p>Main types: {@link io.gramme.api.datatypes.DataTypeKey} (reads and updates), {@link
 * io.gramme.api.datatypes.DataTypeDocument} (a value as JSON). They return outcomes, and each port
 * makes its responses.
 */
package io.gramme.api.datatypes;
