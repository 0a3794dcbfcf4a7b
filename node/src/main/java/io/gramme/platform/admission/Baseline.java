package io.gramme.platform.admission;

/**
 * The delays that a node has while its background work runs at no more than the minimum rate, as
 * with distant zones or slow syncs. A lower rate cannot remove them.
 *
 * @param latencyMicros the 99th percentile of client requests
 * @param writeQueueMicros the wait for the disk. Its samples begin at zero, so this is their peak
 * @param busyNanos the last time at which background work has exceeded the minimum rate
 */
public record Baseline(long latencyMicros, long writeQueueMicros, long busyNanos) {
  /** Background work may add a quarter. */
  private static final double TOLERANCE = 1.25;

  /** Beyond this multiple of a limit, a node is overloaded, and any further work harms it. */
  private static final int MAX_FACTOR = 20;

  private static final double PEAK_DECAY = 0.98;

  /**
   * Only a period without background work can raise the baseline, so the work never excuses itself.
   *
   * @param sinceNanos the start of the period of the recent latency
   */
  Baseline next(SlicePlan.Bounds bounds, LoadSignals signals, long sinceNanos, long nowNanos) {
    // A bucket can begin its second with one slice.
    long busy = signals.usedRate() > bounds.minRate() + 1 ? nowNanos : busyNanos;
    long latency = signals.recent().p99();
    long peak = (long) (PEAK_DECAY * writeQueueMicros);
    return busy - sinceNanos > 0
        ? new Baseline(Math.min(latencyMicros, latency), peak, busy)
        : new Baseline(latency, Math.max(peak, signals.writeQueueMicros()), busy);
  }

  /** Whether each delay is within its limit or near the baseline. */
  boolean explains(SlicePlan.Bounds bounds, LoadSignals signals) {
    return signals.recent().p99() <= tolerated(latencyMicros, bounds.latencyTargetMicros())
        && signals.writeQueueMicros() <= tolerated(writeQueueMicros, bounds.maxWriteQueueMicros());
  }

  private static double tolerated(long baseline, double limit) {
    return Math.max(limit, Math.min(TOLERANCE * baseline, MAX_FACTOR * limit));
  }
}
