package io.gramme.documents.overview;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The p99 latency that the requests of a member should not exceed, and the cause of those that did
 * in the last minute.
 *
 * @param targetMicros 0 if the member does not respond
 * @param longestWait what they waited for longest, for example {@code disk}; empty without them
 * @param peer the id of the peer that they waited for longest; empty if there is none
 */
public record LatencyTarget(
    long targetMicros, @JsonProperty("wait") String longestWait, String peer) {}
