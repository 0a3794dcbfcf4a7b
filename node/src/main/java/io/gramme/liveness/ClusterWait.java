package io.gramme.liveness;

import java.time.Duration;

/**
 * Decides when a node has waited long enough for its Pekko cluster to report that it is ready. A
 * node in the lesser of two clusters restarts its actor system, and serves nothing meanwhile.
 *
 * <p>The members of a new ring have all responded a moment ago, so each waits for all others. Later
 * a node waits only for peers that respond: it must become ready while all others are down.
 *
 * @param largestSize the largest number of members that the node has seen in its cluster
 * @param sinceMillis the time of that observation
 */
record ClusterWait(int largestSize, long sinceMillis) {

  /** The state before the first round of probes. */
  static final ClusterWait NONE = new ClusterWait(-1, 0);

  /** The wait ends if the cluster does not grow for this time, for example after a crash. */
  static final Duration TIMEOUT = Duration.ofSeconds(30);

  ClusterWait onProbes(Bootstrap.ProbeResults results) {
    return results.clusterSize() > largestSize
        ? new ClusterWait(results.clusterSize(), results.nowMillis())
        : this;
  }

  /**
   * @param state of the node after this round
   * @param isNewRing whether the ring was created since this node started
   */
  boolean isOver(Bootstrap.ProbeResults results, Bootstrap state, boolean isNewRing) {
    if (state instanceof Bootstrap.Inside inside && inside.lesserRounds() > 0) return false;
    if (results.nowMillis() - sinceMillis > TIMEOUT.toMillis()) return true;
    if (results.ringSize() == 1) return true;
    if (isNewRing) return results.isWhole(state.clusterId());
    return results.isMember() ? isMerged(results, state.clusterId()) : canNoneForm(results);
  }

  /** No cluster can be greater than a majority, so its members do not wait for those in none. */
  private static boolean isMerged(Bootstrap.ProbeResults results, String clusterId) {
    boolean isMajority = results.clusterSize() * 2 > results.ringSize();
    return results.answers().stream()
        .allMatch(
            answer -> answer.isInCluster() ? answer.clusterId().equals(clusterId) : isMajority);
  }

  /** Only a majority creates a cluster. A later join needs no restart. */
  private static boolean canNoneForm(Bootstrap.ProbeResults results) {
    return results.answers().isEmpty()
        || (results.answers().size() + 1) * 2 <= results.ringSize()
            && results.answers().stream().noneMatch(ProbeAnswer::isInCluster);
  }
}
