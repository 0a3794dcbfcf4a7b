package io.gramme.core.model;

import java.util.Optional;

/**
 * The time until a value expires, as a request or a bucket specifies it.
 *
 * @param seconds 1 to {@link #MAX_SECONDS}; 0 for no expiry; -1 for the bucket's property
 */
public record Lifetime(long seconds) {

  /** One hundred years. */
  public static final long MAX_SECONDS = 3_153_600_000L;

  /** The bucket's property. */
  public static final Lifetime DEFAULT = new Lifetime(-1);

  /** No expiry, whatever the bucket's property is. */
  public static final Lifetime ENDLESS = new Lifetime(0);

  private static final int MAX_DIGITS = 10;

  public Lifetime {
    if (seconds < -1 || seconds > MAX_SECONDS)
      throw new IllegalArgumentException("a lifetime of " + seconds + " seconds");
  }

  /** A lifetime in seconds, 0 for no expiry. Empty if the number is out of range. */
  public static Optional<Lifetime> of(long seconds) {
    return seconds < 0 || seconds > MAX_SECONDS
        ? Optional.empty()
        : Optional.of(new Lifetime(seconds));
  }

  /** Parses a decimal number of seconds, as {@link #of} accepts it. */
  public static Optional<Lifetime> parse(String text) {
    boolean isNumber =
        !text.isEmpty()
            && text.length() <= MAX_DIGITS
            && text.chars().allMatch(c -> c >= '0' && c <= '9');
    return isNumber ? of(Long.parseLong(text)) : Optional.empty();
  }

  /** This lifetime, or {@code fallback} for {@link #DEFAULT}. */
  public Lifetime or(Lifetime fallback) {
    return equals(DEFAULT) ? fallback : this;
  }

  /** The expiry of a value that is written with this lifetime. */
  public Expiry expiry() {
    return seconds > 0 ? new Expiry.After(seconds) : Expiry.NEVER;
  }
}
