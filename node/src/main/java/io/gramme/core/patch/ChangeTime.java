package io.gramme.core.patch;

import io.gramme.core.causality.NodeTime;
import io.gramme.core.model.Expiry;

/**
 * The time of a change.
 *
 * @param nowMillis milliseconds since 1970
 * @param clock gives the ends of new lifetimes, which differ only after a jump of the clock
 */
public record ChangeTime(long nowMillis, NodeTime clock) {

  /** The time of a clock that has not jumped. */
  public static ChangeTime at(long nowMillis) {
    return new ChangeTime(nowMillis, () -> nowMillis);
  }

  /** The expiry of a value whose lifetime begins now. */
  public Expiry.At after(long lifetimeMillis) {
    return new Expiry.At(clock.expiryStart(lifetimeMillis) + lifetimeMillis);
  }
}
