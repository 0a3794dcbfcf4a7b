/**
 * Measures what clients of Redis lose when their server fails: {@link
 * io.gramme.bench.failover.MeasureFailover} with a {@link io.gramme.bench.failover.Servers}. Rule:
 * both stores get the same clients.
 */
package io.gramme.bench.failover;
