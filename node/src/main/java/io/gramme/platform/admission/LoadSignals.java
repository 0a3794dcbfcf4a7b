package io.gramme.platform.admission;

/**
 * The measurements that determine the rate of background work.
 *
 * @param minute latency of the last minute
 * @param recent latency of the last seconds, but only since the last reduction of the rate, so that
 *     later requests show its effect
 * @param inFlight requests that have not ended
 * @param writeQueueMicros the time for which the oldest write waits for the disk
 */
public record LoadSignals(
    ForegroundLatency minute, ForegroundLatency recent, long inFlight, long writeQueueMicros) {

  /** No requests and no waiting writes. */
  public static final LoadSignals NONE =
      new LoadSignals(ForegroundLatency.NONE, ForegroundLatency.NONE, 0, 0);
}
