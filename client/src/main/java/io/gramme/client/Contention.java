package io.gramme.client;

import java.time.Duration;
import java.util.Optional;

/**
 * Decides after each conflict of an atomic update whether another attempt follows, and when.
 *
 * <p>The pause is a random multiple of the last attempt's duration, so it fits any ring and grows
 * with the queue of the key. It does not grow with the number of conflicts: the client that has
 * waited longest would then have the fewest chances.
 *
 * @param cap the longest pause
 * @param timeout the time after which no attempt begins
 */
record Contention(Duration cap, Duration timeout) {

  private static final int MAX_ATTEMPTS_PER_PAUSE = 4;

  /**
   * The pause before the next attempt; empty if none follows.
   *
   * @param attempt the duration of the failed read and write
   * @param elapsed the time since the start of the update
   * @param chance a random number from 0 to 1
   */
  Optional<Duration> pause(Duration attempt, Duration elapsed, double chance) {
    long longest = Math.min(attempt.toNanos() * MAX_ATTEMPTS_PER_PAUSE, cap.toNanos());
    Duration pause = Duration.ofNanos((long) (longest * chance));
    return elapsed.plus(pause).compareTo(timeout) < 0 ? Optional.of(pause) : Optional.empty();
  }
}
