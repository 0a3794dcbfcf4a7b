package io.gramme.core.model;

import java.util.OptionalLong;

/**
 * The time at which a value expires. An expired value reads as deleted.
 *
 * <p>A client specifies a duration {@link After} the write. The version then stores the time {@link
 * At} which the value expires, by the clock of the node that receives the write. All replicas
 * therefore use the same time.
 */
public sealed interface Expiry {

  /** No expiry. */
  @SuppressWarnings("ClassInitializationDeadlock") // No other code creates this record.
  Expiry NEVER = new Never();

  /**
   * Whether the value has expired.
   *
   * @param nowMillis milliseconds since 1970; the value expires at exactly its time
   */
  default boolean hasPassed(long nowMillis) {
    return false;
  }

  /**
   * The expiry that a version stores.
   *
   * @param nowMillis time of the write, in milliseconds since 1970
   */
  default Expiry writtenAt(long nowMillis) {
    return this;
  }

  /**
   * The time until the expiry, rounded up; empty without a fixed time. At least 1, because 0 means
   * "never" if a client sends it back.
   *
   * @param nowMillis milliseconds since 1970
   */
  default OptionalLong secondsLeft(long nowMillis) {
    return OptionalLong.empty();
  }

  /** The value stays until it is overwritten or deleted. */
  record Never() implements Expiry {}

  /**
   * The value expires some time after the write. A write specifies it, but no version stores it.
   *
   * @param seconds 1 to {@link Lifetime#MAX_SECONDS}
   */
  record After(long seconds) implements Expiry {

    private static final long MILLIS_PER_SECOND = 1_000;

    public After {
      if (seconds < 1 || seconds > Lifetime.MAX_SECONDS)
        throw new IllegalArgumentException("an expiry after " + seconds + " seconds");
    }

    @Override
    public Expiry writtenAt(long nowMillis) {
      return new At(nowMillis + seconds * MILLIS_PER_SECOND);
    }
  }

  /**
   * The value expires at a fixed time.
   *
   * @param millis at least 1 millisecond since 1970
   */
  record At(long millis) implements Expiry {

    public At {
      if (millis < 1) throw new IllegalArgumentException("an expiry at " + millis);
    }

    @Override
    public boolean hasPassed(long nowMillis) {
      return millis <= nowMillis;
    }

    @Override
    public OptionalLong secondsLeft(long nowMillis) {
      long seconds = -Math.floorDiv(nowMillis - millis, After.MILLIS_PER_SECOND);
      return OptionalLong.of(Math.max(1, seconds));
    }
  }
}
