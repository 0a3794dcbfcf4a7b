/**
 * The metrics of a node in Prometheus' format.
 *
 * <p>Main types: {@link io.gramme.api.metrics.Metrics}, {@link
 * io.gramme.api.metrics.RequestMetrics}. Rule: a request only updates a counter and a latency. All
 * other metrics are read by a scrape.
 */
package io.gramme.api.metrics;
