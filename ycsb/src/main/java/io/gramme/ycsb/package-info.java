/**
 * Bindings of the benchmark YCSB for the Java client. {@code scripts/ycsb} runs them.
 *
 * <p>Main types: {@link io.gramme.ycsb.GrammeBinding} for records that are values, {@link
 * io.gramme.ycsb.MapBinding} for maps, {@link io.gramme.ycsb.RiakBinding} for Riak's client. Rule:
 * each client keeps its default settings.
 */
package io.gramme.ycsb;
