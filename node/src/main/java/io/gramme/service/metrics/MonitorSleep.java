package io.gramme.service.metrics;

import java.time.Duration;

/**
 * Decides how long the {@link PauseMonitor} sleeps. It misses the part of a pause that lies within
 * a sleep, but each time that it wakes costs CPU time. Not thread-safe.
 */
final class MonitorSleep {

  static final Duration SHORT = Duration.ofMillis(10);
  static final Duration LONG = Duration.ofMillis(250);

  /** The short sleeps that follow a request: ten seconds. */
  static final int SHORT_SLEEPS = 1_000;

  private long seenRequests;
  private int shortSleepsLeft;

  /**
   * @param requests the number of requests that have begun since the start of the node
   */
  Duration next(long requests) {
    if (requests != seenRequests) shortSleepsLeft = SHORT_SLEEPS;
    seenRequests = requests;
    if (shortSleepsLeft == 0) return LONG;
    shortSleepsLeft--;
    return SHORT;
  }
}
