package io.gramme.replica.hints;

import io.gramme.replica.hints.DeliveryRound.Ending;

/**
 * The time of the next delivery pass for one target.
 *
 * @param scanEveryMillis the interval between passes, if no pass fails
 * @param failures consecutive passes that delivered nothing
 * @param nextMillis the earliest time of the next pass, by a monotonic clock
 */
public record DeliveryPlan(long scanEveryMillis, int failures, long nextMillis) {

  /**
   * Spreads the first passes, so that a restarted node does not receive the hints of all peers at
   * once.
   */
  static final long MAX_START_DELAY_MILLIS = 2_000;

  static final long MIN_BACKOFF_MILLIS = 1_000;
  static final long MAX_BACKOFF_MILLIS = 30_000;
  static final int MAX_DOUBLINGS = 4;

  /**
   * The plan of a new buffer.
   *
   * @param random a random number from 0 to 1
   */
  public static DeliveryPlan begin(long scanEveryMillis, long nowMillis, double random) {
    return new DeliveryPlan(scanEveryMillis, 0, nowMillis + jitter(random));
  }

  /**
   * Moves the next pass forward, because the target became reachable or the ring changed.
   *
   * @param random a random number from 0 to 1
   */
  public DeliveryPlan onOpportunity(long nowMillis, double random) {
    long soon = nowMillis + jitter(random);
    return new DeliveryPlan(
        scanEveryMillis, 0, nextMillis <= nowMillis ? soon : Math.min(nextMillis, soon));
  }

  /**
   * Schedules the next pass after one has ended. The delay grows with each consecutive pass that
   * failed or delivered nothing.
   *
   * @param confirmed the number of hints that replicas stored in this pass
   * @param random a random number from 0 to 1
   */
  public DeliveryPlan onEnded(Ending ending, int confirmed, long nowMillis, double random) {
    boolean hasFailed = ending != Ending.COMPLETE;
    int previousFailures = confirmed > 0 ? 0 : Math.min(failures, MAX_DOUBLINGS);
    if (hasFailed) {
      long backoff = Math.min(MAX_BACKOFF_MILLIS, MIN_BACKOFF_MILLIS << previousFailures);
      return new DeliveryPlan(
          scanEveryMillis,
          previousFailures + 1,
          nowMillis + backoff / 2 + (long) (random * backoff / 2));
    }
    return new DeliveryPlan(
        scanEveryMillis,
        confirmed > 0 ? 0 : previousFailures + 1,
        nowMillis + (scanEveryMillis << previousFailures));
  }

  public boolean isDue(long nowMillis) {
    return nowMillis >= nextMillis;
  }

  private static long jitter(double random) {
    return (long) (random * MAX_START_DELAY_MILLIS);
  }
}
