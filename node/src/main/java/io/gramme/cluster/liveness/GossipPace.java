package io.gramme.cluster.liveness;

/**
 * Decides how often a node makes Pekko gossip while some member has not seen a change of the
 * cluster. Gossip runs seldom, so its code is not compiled. At full pace, it would take a third of
 * a core from the clients just when a member returns. Not thread-safe.
 */
final class GossipPace {

  /** What happens to the members. */
  enum Change {
    NONE,
    JOIN_OR_REMOVAL,
    LEAVE
  }

  private static final long CALM_MILLIS = 1000;

  private final int monitoredBy;
  private long nextMillis = Long.MIN_VALUE;

  /**
   * @param monitoredBy the most members that send heartbeats to one member
   */
  GossipPace(int monitoredBy) {
    this.monitoredBy = monitoredBy;
  }

  /**
   * @param members the number of members of the Pekko cluster
   * @param isReady whether this node has stopped waiting for its peers
   */
  boolean isDue(Change change, int members, boolean isReady, long nowMillis) {
    // A start and a stop wait for gossip, and a large cluster learns of failures only from it.
    if (!isReady || change == Change.LEAVE || members - 1 > monitoredBy) return true;
    // Each member notices a silence and its end by itself.
    if (change == Change.NONE || nowMillis < nextMillis) return false;
    nextMillis = nowMillis + CALM_MILLIS;
    return true;
  }
}
