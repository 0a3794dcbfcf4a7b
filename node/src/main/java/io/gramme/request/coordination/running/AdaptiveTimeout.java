package io.gramme.request.coordination.running;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * The time after which a coordinator asks the next node. It is at least the configured timeout and
 * grows with the measured response time, up to ten times. Without this growth, overloaded nodes
 * would receive each request twice and become slower.
 *
 * <p>The timeout is the smoothed response time plus four times its smoothed deviation (Jacobson,
 * Congestion Avoidance and Control, 1988). Only the first response to a request is measured: one
 * slow node is no reason to wait longer. Not thread-safe.
 */
final class AdaptiveTimeout {

  /** The largest timeout, as a multiple of the configured one. */
  private static final int MAX_STRETCH = 10;

  private static final int DEVIATIONS = 4;
  private static final double GAIN = 1 / 32.0;

  private final Duration configured;
  private final LongSupplier nanos;
  private double meanNanos;
  private double deviationNanos;

  /**
   * @param configured the shortest timeout
   * @param nanos a clock that never goes back
   */
  AdaptiveTimeout(Duration configured, LongSupplier nanos) {
    this.configured = configured;
    this.nanos = nanos;
  }

  /** The timeout for a request that starts now. */
  Duration current() {
    return covering(1);
  }

  /** The timeout for a request that waits for several responses, one after the other. */
  Duration covering(int responses) {
    long expected = (long) (responses * (meanNanos + DEVIATIONS * deviationNanos));
    long shortest = configured.toNanos();
    return Duration.ofNanos(Math.max(shortest, Math.min(expected, shortest * MAX_STRETCH)));
  }

  /** Starts to measure the response time of one request. */
  Measurement begin() {
    return new Measurement();
  }

  /** For a request whose first response tells nothing about the load, as after a queue. */
  Measurement none() {
    Measurement stopped = new Measurement();
    stopped.isStopped = true;
    return stopped;
  }

  /** The measurement of one request. */
  final class Measurement {

    private final long since = nanos.getAsLong();
    private boolean isStopped;

    /** Records the first response; later calls have no effect. */
    void stop() {
      if (isStopped) return;
      isStopped = true;
      double deviation = nanos.getAsLong() - since - meanNanos;
      meanNanos += GAIN * deviation;
      deviationNanos += GAIN * (Math.abs(deviation) - deviationNanos);
    }
  }
}
