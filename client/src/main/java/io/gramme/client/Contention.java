package io.gramme.client;

import java.time.Duration;
import java.util.Optional;

/**
 * Decides after each conflict of an atomic update whether another attempt follows, and when.
 *
 * <p>The pause is a random multiple of the last attempt's duration, so it fits any ring and grows
 * with the queue of the key. The multiple shrinks while an update waits, so that the clients which
 * have waited longest have the most chances.
 *
 * @param cap the longest pause
 * @param timeout the time after which no attempt begins
 */
record Contention(Duration cap, Duration timeout) {

  /** The highest multiple at the start of an update. It shrinks to 1. */
  private static final int MAX_ATTEMPTS_PER_PAUSE = 8;

  /** The part of the timeout in which it shrinks. */
  private static final double SHRINKING_SHARE = 0.25;

  /**
   * The pause before the next attempt; empty if none follows.
   *
   * @param attempt the duration of the failed read and write
   * @param elapsed the time since the start of the update
   * @param chance a random number from 0 to 1
   */
  Optional<Duration> pause(Duration attempt, Duration elapsed, double chance) {
    double age = elapsed.toNanos() / (timeout.toNanos() * SHRINKING_SHARE);
    double multiple = Math.max(1, MAX_ATTEMPTS_PER_PAUSE * (1 - age));
    double longest = Math.min(attempt.toNanos() * multiple, (double) cap.toNanos());
    Duration pause = Duration.ofNanos((long) (longest * chance));
    return elapsed.plus(pause).compareTo(timeout) < 0 ? Optional.of(pause) : Optional.empty();
  }
}
