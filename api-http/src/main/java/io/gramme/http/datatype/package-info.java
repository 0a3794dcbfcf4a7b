/**
 * The convergent data types over HTTP.
 *
 * <p>Main types: {@link io.gramme.http.datatype.DataTypeResource} (the requests), {@link
 * io.gramme.http.datatype.OperationParser} (the body of an update), {@link
 * io.gramme.http.datatype.CounterResource} (old counters).
 */
package io.gramme.http.datatype;
