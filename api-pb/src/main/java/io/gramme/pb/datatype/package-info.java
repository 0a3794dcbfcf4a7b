/**
 * The messages for convergent data types and old counters. The rules are those of {@code
 * io.gramme.api.datatypes}; this package only translates.
 *
 * <p>Main types: {@link io.gramme.pb.datatype.DataTypeHandlers}, {@link
 * io.gramme.pb.datatype.CounterHandlers}, {@link io.gramme.pb.datatype.OperationReader}.
 */
package io.gramme.pb.datatype;
