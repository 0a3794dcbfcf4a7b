/**
 * The metrics of a node.
 *
 * <p>Main types: {@link io.gramme.service.metrics.Metric} (each name and its help text), {@link
 * io.gramme.service.metrics.NodeMetrics}. Rule: metrics are read when a client asks for them.
 */
package io.gramme.service.metrics;
