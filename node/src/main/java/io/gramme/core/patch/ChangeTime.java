package io.gramme.core.patch;

import io.gramme.core.causality.NodeTime;
import io.gramme.core.model.Expiry;

/**
 * The time of a change.
 *
 * @param nowMillis milliseconds since 1970
 * @param clock gives the ends of new lifetimes, which differ only after a jump of the clock
 * @param micros 0 to 999 beyond the milliseconds. They tell the changes of one round apart, because
 *     a sliding window can use the time as the name of a request
 */
public record ChangeTime(long nowMillis, NodeTime clock, int micros) {
  public static final int MICROS_PER_MILLI = 1_000;

  public ChangeTime(long nowMillis, NodeTime clock) {
    this(nowMillis, clock, 0);
  }

  /** A later time, at most at the end of this millisecond. */
  public ChangeTime plusMicros(int more) {
    return new ChangeTime(nowMillis, clock, Math.min(MICROS_PER_MILLI - 1, micros + more));
  }

  /** The time of a clock that has not jumped. */
  public static ChangeTime at(long nowMillis) {
    return new ChangeTime(nowMillis, () -> nowMillis);
  }

  /** The expiry of a value whose lifetime begins now. */
  public Expiry.At after(long lifetimeMillis) {
    return new Expiry.At(clock.expiryStart(lifetimeMillis) + lifetimeMillis);
  }
}
