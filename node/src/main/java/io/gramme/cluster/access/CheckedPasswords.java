package io.gramme.cluster.access;

import io.gramme.core.model.Blob;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * The results of recent password checks. Clients repeat their credentials in each request, also
 * wrong ones, and a hash takes long. A result is kept until a minute after its last use.
 * Thread-safe.
 */
final class CheckedPasswords {

  /** The number of results. Above it, the one that was not used for the longest time is deleted. */
  static final int MAX_RESULTS = 10_000;

  private static final Duration KEPT = Duration.ofMinutes(1);

  private final LongSupplier nanoTime;

  /** In the order of their last use. */
  private final Map<Blob, Checked> results =
      new LinkedHashMap<>(16, 0.75f, true) {
        @Override
        protected boolean removeEldestEntry(Map.Entry<Blob, Checked> eldest) {
          return size() > MAX_RESULTS || isOutdated(eldest.getValue());
        }
      };

  /**
   * A result.
   *
   * @param stored the password of the user at that time. A changed user has another one
   */
  private record Checked(Password stored, boolean isAccepted, long lastUseNanos) {}

  CheckedPasswords(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /**
   * Whether the credentials were accepted; empty if they were not checked lately.
   *
   * @param credentials a keyed hash of name and password
   * @param stored the current password of the user
   */
  synchronized Optional<Boolean> result(Blob credentials, Password stored) {
    Checked last = results.get(credentials);
    if (last == null) return Optional.empty();
    if (isOutdated(last) || !last.stored().equals(stored)) {
      results.remove(credentials);
      return Optional.empty();
    }
    add(credentials, stored, last.isAccepted());
    return Optional.of(last.isAccepted());
  }

  synchronized void add(Blob credentials, Password stored, boolean isAccepted) {
    results.put(credentials, new Checked(stored, isAccepted, nanoTime.getAsLong()));
  }

  private boolean isOutdated(Checked each) {
    return nanoTime.getAsLong() - each.lastUseNanos() > KEPT.toNanos();
  }
}
