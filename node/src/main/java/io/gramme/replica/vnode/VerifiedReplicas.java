package io.gramme.replica.vnode;

import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

/**
 * Records which replicas of this node are verified, so that their "not found" is reliable.
 *
 * <p>A replica that has lost data is unverified until it was compared with all other primaries.
 * Losses are counted. A comparison verifies the replica only for the losses before it began.
 * Thread-safe.
 */
public final class VerifiedReplicas {

  private final int initialLosses;
  private final ConcurrentMap<Integer, Integer> lossCount = new ConcurrentHashMap<>();
  private final ConcurrentMap<Integer, Integer> verifiedLosses = new ConcurrentHashMap<>();
  private final Set<Integer> damaged = ConcurrentHashMap.newKeySet();

  private VerifiedReplicas(int initialLosses) {
    this.initialLosses = initialLosses;
  }

  /** For a node that has lost no data. */
  public static VerifiedReplicas allVerified() {
    return new VerifiedReplicas(0);
  }

  /** For a node that may have lost any data, or never had it. */
  public static VerifiedReplicas noneVerified() {
    return new VerifiedReplicas(1);
  }

  /** Whether the replica of a partition is verified. */
  public boolean isVerified(int partition) {
    return verifiedLosses.getOrDefault(partition, 0) >= lossCount(partition);
  }

  /** The number of losses that were recorded for a partition. */
  public int lossCount(int partition) {
    return lossCount.getOrDefault(partition, initialLosses);
  }

  /** Records that a partition has lost data, or that this node is a new replica of it. */
  public void markUnverified(int partition) {
    lossCount.merge(partition, initialLosses + 1, (before, first) -> before + 1);
  }

  /**
   * Records damage that was found but not removed. Reads of a damaged record fail, so repeated
   * reports count as one loss.
   */
  public void reportDamage(int partition) {
    damaged.add(partition);
    if (isVerified(partition)) markUnverified(partition);
  }

  /** The partitions with reported damage that were not scrubbed since. */
  public SortedSet<Integer> damaged() {
    return new TreeSet<>(damaged);
  }

  /**
   * Deletes the reported damage of a partition. Damage that the scrub does not remove is reported
   * again.
   */
  public void beginScrub(int partition) {
    damaged.remove(partition);
  }

  /**
   * Records that a partition was compared with all its other primaries.
   *
   * @param lossCount value of {@link #lossCount} before the comparison began
   */
  public void markVerified(int partition, int lossCount) {
    verifiedLosses.merge(partition, lossCount, Math::max);
  }
}
