package io.gramme.replica.vnode;

import io.gramme.core.causality.HybridClock;
import io.gramme.core.model.NodeId;
import io.gramme.platform.stats.NodeStats;
import java.util.function.LongSupplier;

/**
 * The identity, clocks and counters that the vnodes of a node share with all actors that use them.
 *
 * @param clock the clock that orders writes
 * @param wallMillis the wall clock, for deadlines and ages
 * @param clockToleranceMillis largest difference between the clocks of two nodes at which a
 *     deadline is still valid
 * @param randomness source of 64 random bits per call, for all threads
 */
public record ThisNode(
    NodeId id,
    HybridClock clock,
    LongSupplier wallMillis,
    long clockToleranceMillis,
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
}
