package io.gramme.replica.vnode;

import com.google.common.collect.Comparators;
import io.gramme.core.causality.HybridClock;
import io.gramme.core.model.NodeId;
import io.gramme.platform.stats.NodeStats;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * The identity, clocks and counters that the vnodes of a node share with all actors that use them.
 *
 * @param clock the clock that orders writes
 * @param wallMillis the wall clock, for deadlines and ages
 * @param clockToleranceMillis largest difference between the clocks of two nodes at which a
 *     deadline is still valid
 * @param repairToleranceMillis the same for background work, see {@link #repairTolerance}
 * @param randomness source of 64 random bits per call, for all threads
 */
public record ThisNode(
    NodeId id,
    HybridClock clock,
    LongSupplier wallMillis,
    long clockToleranceMillis,
    long repairToleranceMillis,
    LongSupplier randomness,
    NodeStats stats) {

  /** The time in milliseconds since 1970. */
  public long nowMillis() {
    return wallMillis.getAsLong();
  }

  /** Whether a deadline has passed, also if it comes from a node whose clock is behind. */
  public boolean isPast(long deadlineMillis) {
    return nowMillis() > deadlineMillis + clockToleranceMillis;
  }

  /** The same for background work, whose deadlines are shorter than clocks may differ. */
  public boolean isPastForRepair(long deadlineMillis) {
    return nowMillis() > deadlineMillis + Math.max(clockToleranceMillis, repairToleranceMillis);
  }

  /**
   * The skew that stops no repair. Each message must expire before a tombstone is reaped, also at a
   * node that is behind by as much, so a short reap delay limits it.
   */
  public static Duration repairTolerance(Duration maxDrift, Duration reapDelay) {
    return Comparators.min(maxDrift, reapDelay.dividedBy(4));
  }
}
