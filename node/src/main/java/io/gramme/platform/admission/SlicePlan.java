package io.gramme.platform.admission;

import io.gramme.platform.stats.Latency;
import java.time.Duration;

/**
 * The number of slices per second for background work, evaluated once a second. It follows the
 * latency of client requests (Dynamo, DeCandia et al. 2007, section 6.5) with additive increase and
 * multiplicative decrease (Chiu and Jain 1989).
 *
 * <pre>
 *   writes queue for the disk                     half     WRITER_BEHIND
 *   recent p99 &gt; 2 x target                       half     MUCH_TOO_SLOW
 *   recent p99 &gt; target, minute's p99 &gt; target    half     TOO_SLOW
 *   recent p99 &gt; target, minute's p99 within it   stays    AT_THE_LIMIT
 *   recent p99 within it, minute's p99 &gt; target   + 1/80   RECOVERING
 *   both within it                                + 1/40   FAST
 *   no requests for five seconds                  double   IDLE
 *   none ended since the last reduction           stays    UNKNOWN
 * </pre>
 *
 * <p>"Half" is half of the rate that the work has used. If the {@link Baseline} explains the
 * delays, a reduction would help no client, and the reason is {@code OTHER_CAUSE} instead.
 *
 * <p>The fractions refer to the maximum rate. The paper measures the last minute. The recent
 * seconds let the rate recover as soon as a slow period ends, and show a slow second within a fast
 * minute. They begin after the last reduction: otherwise each evaluation would reduce the rate
 * again for the same slow second.
 *
 * @param rate slices per second, within the bounds
 * @param reason for this rate
 * @param cutNanos time of the last reduction; at the start, a time before the recent seconds
 * @param isThrottled whether the rate has not returned to its maximum since a reduction
 * @param throttledSinceNanos time of the first of these reductions
 */
public record SlicePlan(
    Bounds bounds,
    int rate,
    RateReason reason,
    long cutNanos,
    boolean isThrottled,
    long throttledSinceNanos,
    Baseline baseline) {

  /** The length of the recent period. A node without requests for this time is idle. */
  private static final long RECENT_NANOS = Latency.RECENT.toNanos();

  private static final int MAX_RATE = 1_000_000;
  private static final int STEPS = 40;
  private static final int MUCH_TOO_SLOW_FACTOR = 2;

  /**
   * The limits of a plan.
   *
   * @param latencyTargetMicros target for the 99th percentile of client requests, at least 1
   * @param maxWriteQueueMicros maximum time for which a write waits for the disk, at least 1
   * @param minRate minimum number of slices per second, at least 1
   * @param maxRate maximum number of slices per second, {@code minRate} to 1,000,000
   */
  public record Bounds(
      long latencyTargetMicros, long maxWriteQueueMicros, int minRate, int maxRate) {

    public Bounds {
      if (latencyTargetMicros < 1 || maxWriteQueueMicros < 1)
        throw new IllegalArgumentException(
            "latency target "
                + latencyTargetMicros
                + " µs and write queue limit "
                + maxWriteQueueMicros
                + " µs must be at least 1 µs");
      if (minRate < 1 || maxRate < minRate || maxRate > MAX_RATE)
        throw new IllegalArgumentException(
            "slices per second must satisfy 1 <= min <= max <= "
                + MAX_RATE
                + ", not min "
                + minRate
                + ", max "
                + maxRate);
    }

    private int step() {
      return Math.max(2, maxRate / STEPS);
    }
  }

  public SlicePlan {
    if (rate < bounds.minRate() || rate > bounds.maxRate())
      throw new IllegalArgumentException(rate + " slices per second are outside of " + bounds);
  }

  /** Starts at the minimum rate. */
  public static SlicePlan begin(Bounds bounds, long nowNanos) {
    long lastCut = nowNanos - RECENT_NANOS;
    return new SlicePlan(
        bounds,
        bounds.minRate(),
        RateReason.UNKNOWN,
        lastCut,
        false,
        nowNanos,
        new Baseline(0, 0, lastCut));
  }

  /** The start of the recent period for the next evaluation. */
  public long recentSinceNanos(long nowNanos) {
    return nowNanos - Math.min(RECENT_NANOS, nowNanos - cutNanos);
  }

  /** The plan for the next second. */
  public SlicePlan evaluate(long nowNanos, LoadSignals signals) {
    Baseline next = baseline.next(bounds, signals, recentSinceNanos(nowNanos), nowNanos);
    RateReason why = reasonFor(nowNanos, signals);
    if (why.isReduction() && next.explains(bounds, signals)) why = RateReason.OTHER_CAUSE;
    int wanted = rateFor(why, Math.min(rate, signals.usedRate()));
    int newRate = Math.max(bounds.minRate(), Math.min(bounds.maxRate(), wanted));
    boolean isSlow = why.isReduction() || why == RateReason.OTHER_CAUSE;
    return new SlicePlan(
        bounds,
        newRate,
        why,
        why.isReduction() ? nowNanos : cutNanos,
        (isThrottled || isSlow) && newRate < bounds.maxRate(),
        isThrottled ? throttledSinceNanos : nowNanos,
        next);
  }

  /** An unused rate says nothing about its effect, so a slow node does not keep it. */
  private int rateFor(RateReason why, int used) {
    return switch (why) {
      case WRITER_BEHIND, MUCH_TOO_SLOW, TOO_SLOW -> used / 2;
      case OTHER_CAUSE -> Math.max(rate / 2, used + bounds.step() / 2);
      case AT_THE_LIMIT, UNKNOWN -> rate;
      case RECOVERING -> rate + bounds.step() / 2;
      case FAST -> rate + bounds.step();
      case IDLE -> rate + Math.max(rate, bounds.step());
    };
  }

  /** The time since the rate was reduced below its maximum; zero if it is not reduced. */
  public Duration throttledFor(long nowNanos) {
    return isThrottled ? Duration.ofNanos(nowNanos - throttledSinceNanos) : Duration.ZERO;
  }

  private RateReason reasonFor(long nowNanos, LoadSignals signals) {
    long target = bounds.latencyTargetMicros();
    long recent = signals.recent().p99();
    boolean slowMinute = signals.minute().p99() > target;
    if (signals.writeQueueMicros() > bounds.maxWriteQueueMicros()) return RateReason.WRITER_BEHIND;
    if (signals.recent().count() == 0)
      return isIdle(nowNanos, signals) ? RateReason.IDLE : RateReason.UNKNOWN;
    if (recent > MUCH_TOO_SLOW_FACTOR * target) return RateReason.MUCH_TOO_SLOW;
    if (recent > target) return slowMinute ? RateReason.TOO_SLOW : RateReason.AT_THE_LIMIT;
    return slowMinute ? RateReason.RECOVERING : RateReason.FAST;
  }

  /**
   * A node whose requests all hang is not idle. After a minute without a response it counts as
   * idle: a request whose end was not recorded must not limit background work forever.
   */
  private boolean isIdle(long nowNanos, LoadSignals signals) {
    boolean noneInFlight = signals.inFlight() == 0 || signals.minute().count() == 0;
    return noneInFlight && nowNanos - cutNanos >= RECENT_NANOS;
  }
}
