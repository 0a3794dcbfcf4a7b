/**
 * The metrics, counters and latencies of one node.
 *
 * <p>Main types: {@link io.gramme.platform.stats.Metric}, {@link
 * io.gramme.platform.stats.NodeStats}. Rule: counting never blocks and allocates nothing on the
 * request path.
 */
package io.gramme.platform.stats;
