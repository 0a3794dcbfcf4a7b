package io.gramme.core.model;

/** The kinds of requests that fail without enough replicas. Of the reads, the worst come first. */
public enum RequestFailure {
  /** Reads fail, although every available replica stores the key. */
  READS,
  /**
   * Reads fail if the unverified replicas lack the key, or if a consistent key needs a new vote.
   */
  READS_OF_LOST_KEYS,
  /** Reads of keys that do not exist fail, instead of returning "not found". */
  READS_OF_MISSING_KEYS,
  /** Reads fail for keys that the new replicas of a higher {@code n_val} lack. */
  READS_OF_UNCOPIED_KEYS,
  /** Writes fail. */
  WRITES,
  /** Listings lack keys, and state it. */
  LISTINGS;

  /** Whether the requests are reads. */
  public boolean isOfReads() {
    return this != WRITES && this != LISTINGS;
  }
}
