package io.gramme.cluster.liveness;

/**
 * What the Pekko cluster reports about a peer. In a large ring, a few members monitor each node by
 * heartbeats, and the gossip of the cluster spreads their results.
 */
public enum ClusterReport {
  /** The peer answers the heartbeats of this node. */
  ANSWERS,
  /** The peer does not answer the heartbeats of this node. */
  SILENT,
  /** Other members monitor the peer, and it answers all of them. */
  PRESENT,
  /** Another member gets no answer from the peer. One broken connection can cause this. */
  SUSPECTED,
  /** The peer is not in the cluster of this node. */
  ABSENT
}
