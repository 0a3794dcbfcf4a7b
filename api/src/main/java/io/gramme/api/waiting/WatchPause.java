package io.gramme.api.waiting;

import java.time.Duration;
import java.util.OptionalLong;

/**
 * The limit of the pause between two reads of a watch. It keeps the cost of many idle watches low.
 *
 * @param hasReplica whether this node has a replica of the key. Its writes end a pause, so the
 *     reads only find what that replica misses
 * @param expiresInMillis the time until a value of the key expires, which is no write
 */
public record WatchPause(boolean hasReplica, OptionalLong expiresInMillis) {

  private static final Duration WITH_REPLICA = Duration.ofSeconds(5);
  private static final Duration WITHOUT_REPLICA = Duration.ofSeconds(2);

  /** The watches of keys without a replica here share about 50 reads per second. */
  private static final Duration PER_REQUEST = Duration.ofMillis(20);

  /**
   * @param waiting the number of requests that wait at this node
   */
  public Duration longest(int waiting) {
    long shortest = Attempts.LONGEST_PAUSE.toMillis();
    long shared = Math.max(shortest, waiting * PER_REQUEST.toMillis());
    long millis =
        hasReplica ? WITH_REPLICA.toMillis() : Math.min(shared, WITHOUT_REPLICA.toMillis());
    if (expiresInMillis.isEmpty()) return Duration.ofMillis(millis);
    // A consistent key expires by a vote, and so by another clock.
    long left = expiresInMillis.getAsLong();
    return Duration.ofMillis(left > 0 ? Math.min(millis, left) : shortest);
  }
}
