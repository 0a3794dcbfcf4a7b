package io.gramme.api.limits;

import java.time.Duration;
import java.util.Optional;

/**
 * The limits of single requests.
 *
 * @param maxValueBytes the maximum size of a value
 * @param maxMetadataBytes the maximum size of all names and texts that are stored with a value
 * @param maxStateBytes the maximum size of a data type, which replicas enforce; empty for a server
 *     without the settings of a node
 * @param maxPropertiesBytes the maximum size of a document that changes properties
 * @param maxRingBytes the maximum size of a request that changes or contains the ring
 * @param maxProperties the maximum number of properties of a bucket
 * @param maxListingBytes the maximum size of all names in a list that is sent in one piece
 * @param defaultTimeout the timeout of requests without one
 * @param maxTimeout the maximum timeout; longer ones are reduced to it
 * @param isSandboxed whether browsers must not run scripts in stored values
 */
public record Limits(
    int maxValueBytes,
    int maxMetadataBytes,
    Optional<Long> maxStateBytes,
    int maxPropertiesBytes,
    int maxRingBytes,
    int maxProperties,
    int maxListingBytes,
    Duration defaultTimeout,
    Duration maxTimeout,
    boolean isSandboxed) {

  public Limits {
    if (maxValueBytes < 1) throw new IllegalArgumentException("max-value-bytes below 1");
    if (defaultTimeout.isNegative() || defaultTimeout.compareTo(maxTimeout) > 0)
      throw new IllegalArgumentException("default-timeout above max-timeout, or negative");
  }

  /** The timeout of a request that asks for {@code millis}. */
  public Duration timeout(long millis) {
    Duration requested = Duration.ofMillis(millis);
    return requested.compareTo(maxTimeout) < 0 ? requested : maxTimeout;
  }

  /** The timeout of a query that asks for {@code millis}. Riak's clients send 0 for no limit. */
  public Duration queryTimeout(long millis) {
    return millis == 0 ? maxTimeout : timeout(millis);
  }
}
