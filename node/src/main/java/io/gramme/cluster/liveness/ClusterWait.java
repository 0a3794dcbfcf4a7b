package io.gramme.cluster.liveness;

import java.time.Duration;

/**
 * Decides when a node has waited long enough for its Pekko cluster to report that it is ready. A
 * node restarts its actor system, and serves nothing meanwhile, if it is in the lesser of two
 * clusters.
 *
 * <p>No node is ready while a peer responds from a cluster that the node is not in.
 *
 * @param largestSize the largest number of members that the node has seen in its cluster
 * @param sinceMillis the time of that observation, or of the last round with another cluster
 * @param hasTriedToJoin whether the node has begun to join or create a cluster
 */
record ClusterWait(int largestSize, long sinceMillis, boolean hasTriedToJoin) {

  /** The state before the first round of probes. */
  static final ClusterWait NONE = new ClusterWait(-1, 0, false);

  /** The wait for silent peers ends after this time without a change, for example after a crash. */
  static final Duration TIMEOUT = Duration.ofSeconds(30);

  /** The peers for which a node waits. */
  enum Awaited {
    /** The members of a new ring have all responded a moment ago. */
    ALL,
    /** The node has no data yet. Its ring may be new, and no cluster is greater than a majority. */
    MAJORITY,
    /** The node must become ready while all others are down. */
    RESPONDING
  }

  /**
   * @param state of the node after this round
   */
  ClusterWait onProbes(Bootstrap.ProbeResults results, Bootstrap state) {
    boolean hasChanged = results.clusterSize() > largestSize || seesOtherCluster(results, state);
    return new ClusterWait(
        Math.max(largestSize, results.clusterSize()),
        hasChanged ? results.nowMillis() : sinceMillis,
        hasTriedToJoin || !(state instanceof Bootstrap.Outside));
  }

  /**
   * @param state of the node after this round
   */
  boolean isOver(Bootstrap.ProbeResults results, Bootstrap state, Awaited awaited) {
    if (results.ringSize() == 1) return true;
    boolean isInside = state instanceof Bootstrap.Inside;
    if (seesOtherCluster(results, state) || results.isMember() && !isInside) return false;
    if (results.nowMillis() - sinceMillis > TIMEOUT.toMillis()) return true;
    if (!isInside) return awaited == Awaited.RESPONDING && !hasTriedToJoin && canNoneForm(results);
    boolean isMajority = results.clusterSize() * 2 > results.ringSize();
    return switch (awaited) {
      case ALL -> results.isWhole(state.clusterId());
      case MAJORITY -> isMajority;
      case RESPONDING ->
          isMajority || results.answers().stream().allMatch(ProbeAnswer::isInCluster);
    };
  }

  private static boolean seesOtherCluster(Bootstrap.ProbeResults results, Bootstrap state) {
    String own = state instanceof Bootstrap.Inside ? state.clusterId() : "";
    return results.answers().stream()
        .anyMatch(answer -> answer.isInCluster() && !answer.clusterId().equals(own));
  }

  /** Only a majority creates a cluster. */
  private static boolean canNoneForm(Bootstrap.ProbeResults results) {
    return results.answers().isEmpty() || (results.answers().size() + 1) * 2 <= results.ringSize();
  }
}
