package io.gramme.http.admin;

import java.time.Instant;
import java.util.Optional;

/** The requests that the access check has rejected, or would have. Thread-safe. */
public interface RefusalCounts {

  /** The number of these requests in the last hour. */
  long refusalsInLastHour();

  /** The start of the time in which this node has counted all refusals; empty if it does not. */
  Optional<Instant> countedSince();
}
