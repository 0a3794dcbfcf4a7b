package io.gramme.documents.overview;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The p99 latency that the requests of a member should not exceed, and the cause of those that did
 * in the last minute.
 *
 * @param targetMicros 0 from an earlier version
 * @param longestWait what they waited for longest, for example {@code disk}; empty without them
 * @param peer the id of the peer that they waited for longest; empty if there is none
 */
public record LatencyTarget(
    long targetMicros, @JsonProperty("wait") String longestWait, String peer) {

  private static final long DEFAULT_MICROS = 50_000;

  /** The target; the default one if the member does not state it. */
  public long micros() {
    return targetMicros > 0 ? targetMicros : DEFAULT_MICROS;
  }
}
