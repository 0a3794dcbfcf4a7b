package io.gramme.platform.admission;

/**
 * The measurements that determine the rate of background work.
 *
 * @param minute latency of the last minute
 * @param recent latency of the last seconds, but only since the last reduction of the rate, so that
 *     later requests show its effect
 * @param inFlight requests that have not ended
 * @param writeQueueMicros the time for which the oldest write waits for the disk
 * @param usedRate the slices per second that background work has taken since the last evaluation,
 *     without those that writes have earned
 */
public record LoadSignals(
    ForegroundLatency minute,
    ForegroundLatency recent,
    long inFlight,
    long writeQueueMicros,
    int usedRate) {

  /** No requests and no waiting writes. */
  public static final LoadSignals NONE =
      new LoadSignals(ForegroundLatency.NONE, ForegroundLatency.NONE, 0, 0, 0);
}
