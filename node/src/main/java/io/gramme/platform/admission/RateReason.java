package io.gramme.platform.admission;

/** The result of the last evaluation, which explains the current rate of background work. */
public enum RateReason {
  /** Writes wait too long for the disk: the rate was halved. */
  WRITER_BEHIND,
  /** The latency of the last seconds is more than twice the target: the rate was halved. */
  MUCH_TOO_SLOW,
  /**
   * The latency of the last minute and of the last seconds is above the target: the rate was
   * halved.
   */
  TOO_SLOW,
  /** Only the latency of the last seconds is above the target: the rate stays. */
  AT_THE_LIMIT,
  /**
   * Requests are slow, but hardly slower than without background work: the rate moves toward half a
   * step above the used one.
   */
  OTHER_CAUSE,
  /** No request ended since the last reduction, or requests hang: the rate stays. */
  UNKNOWN,
  /** Only the latency of the last minute is above the target: the rate grows by half a step. */
  RECOVERING,
  /** The latency is within the target: the rate grows by one step. */
  FAST,
  /** There are no client requests: the rate doubles. */
  IDLE;

  boolean isReduction() {
    return this == WRITER_BEHIND || this == MUCH_TOO_SLOW || this == TOO_SLOW;
  }
}
