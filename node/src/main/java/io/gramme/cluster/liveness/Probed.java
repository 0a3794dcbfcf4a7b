package io.gramme.cluster.liveness;

import io.gramme.core.model.NodeId;

/**
 * The answer to a probe, and the node for which the probe was meant. Any process can have the
 * address of that node, and any id.
 *
 * @param http the address at which the ring had the node when the probe began
 */
record Probed(NodeId node, String http, ProbeAnswer answer) {}
