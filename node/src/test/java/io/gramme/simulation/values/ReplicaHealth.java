package io.gramme.simulation.values;

/**
 * Whether the replicas of a key have all their data. A replica with a new disk may return a newer
 * version than the one that it lost. During its repair, R + W &gt; N therefore only guarantees that
 * "not found" is correct (limit "Reads after a lost disk").
 *
 * @param allVerified whether no replica waits for the repair of a lost disk
 * @param wipes number of losses that have needed such a repair so far
 */
record ReplicaHealth(boolean allVerified, int wipes) {

  /** Whether no replica lacked data between both times. */
  boolean isUnchangedUntil(ReplicaHealth later) {
    return allVerified && later.allVerified && wipes == later.wipes;
  }
}
