/**
 * The measuring program {@link io.gramme.bench.Measure}, and those of its commands that have no
 * package of their own.
 *
 * <p>Rule: they use only the HTTP API and check every value by a read. The exception is {@link
 * io.gramme.bench.MeasureEngines}, which measures the storage engines without a store.
 */
package io.gramme.bench;
