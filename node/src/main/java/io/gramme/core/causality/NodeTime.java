package io.gramme.core.causality;

import java.util.function.LongSupplier;

/**
 * The time of a node, in milliseconds since 1970. The defaults describe a clock that is right;
 * {@link SteadyClock} has the rules for one that may be wrong.
 */
public interface NodeTime extends LongSupplier {

  /** The reason for a client while the time {@linkplain #isDisputed is disputed}. */
  String DISPUTED =
      "no other member confirms the clock of this node (gramme.clock.max-drift);"
          + " correct the clocks, or start the missing members";

  /** The time from which the lifetime of a new value counts. */
  default long expiryStart(long lifetimeMillis) {
    return getAsLong();
  }

  /** The expiry that a value stores for a point in time that its client names. */
  default long expiryAt(long clientMillis) {
    return clientMillis;
  }

  /** The time for a new version. It is never in the future, also while the time is disputed. */
  default long earliestMillis() {
    return getAsLong();
  }

  /** Whether the time is unfit to begin or to end a lifetime. It reads no clock. */
  default boolean isDisputed() {
    return false;
  }
}
