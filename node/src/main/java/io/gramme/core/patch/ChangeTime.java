package io.gramme.core.patch;

import io.gramme.core.model.Expiry;
import java.util.function.LongUnaryOperator;

/**
 * The time of a change.
 *
 * @param nowMillis milliseconds since 1970
 * @param expiryStart for a lifetime in milliseconds, the time from which it counts. It differs from
 *     {@code nowMillis} only after a jump of the clock
 */
public record ChangeTime(long nowMillis, LongUnaryOperator expiryStart) {

  /** The time of a clock that has not jumped. */
  public static ChangeTime at(long nowMillis) {
    return new ChangeTime(nowMillis, lifetimeMillis -> nowMillis);
  }

  /** The expiry of a value whose lifetime begins now. */
  public Expiry.At after(long lifetimeMillis) {
    return new Expiry.At(expiryStart.applyAsLong(lifetimeMillis) + lifetimeMillis);
  }
}
