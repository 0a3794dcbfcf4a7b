package io.gramme.redis;

import java.time.Duration;

/**
 * Decides whether the port is open. Clients leave a node only when their connections close, so a
 * node that is cut off closes them. Times are those of {@link System#nanoTime}. Not thread-safe.
 */
final class QuorumGate {

  /** Late heartbeats on a busy machine must not close all connections. */
  private static final Duration DELAY = Duration.ofSeconds(1);

  /** A new actor system reaches no peer at first. */
  private static final Duration DELAY_AFTER_START = Duration.ofSeconds(5);

  private long closingNanos;

  /**
   * @param isOpen whether the port listens at the start of the actor system
   */
  QuorumGate(boolean isOpen, long nowNanos) {
    this.closingNanos = isOpen ? nowNanos + DELAY_AFTER_START.toNanos() : nowNanos;
  }

  /** Returns whether the port must be open now. */
  boolean update(boolean isCutOff, long nowNanos) {
    if (!isCutOff) closingNanos = nowNanos + Math.max(DELAY.toNanos(), closingNanos - nowNanos);
    return nowNanos - closingNanos < 0;
  }
}
