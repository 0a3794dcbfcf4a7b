package io.gramme.cluster.liveness;

import java.util.function.Supplier;

/** Decides when the peers of a starting node have had time to detect it. Not thread-safe. */
final class Readiness {

  /** The first round announces this node. The second receives answers that include it. */
  private static final int ROUNDS_BEFORE_READY = 2;

  private final Supplier<ClusterWait.Awaited> awaited;
  private int rounds;
  private ClusterWait clusterWait = ClusterWait.NONE;
  private boolean isReady;

  /**
   * @param awaited the members that must be in the cluster of this node first
   */
  Readiness(Supplier<ClusterWait.Awaited> awaited) {
    this.awaited = awaited;
  }

  /**
   * Counts a round of probes. A node with reachable peers is ready after one of them has accepted
   * it.
   *
   * @return whether the node has become ready with this round
   */
  boolean onProbes(
      Bootstrap.ProbeResults results, Bootstrap bootstrap, PeerEndpoints ring, Peers peers) {
    if (ring.epoch() == 0 || isReady) return false;
    boolean isAccepted = ring.mayJoin() || peers.reachable().isEmpty();
    clusterWait = clusterWait.onProbes(results, bootstrap);
    if (++rounds < ROUNDS_BEFORE_READY || !isAccepted) return false;
    isReady = clusterWait.isOver(results, bootstrap, awaited.get());
    return isReady;
  }

  boolean isReady() {
    return isReady;
  }
}
