package io.gramme.platform.admission;

/** The kinds of background work. Each has its own queue. */
public enum WorkKind {
  /** Delivery of hints to their targets. */
  HANDOFF,
  /** Comparison and repair of replicas. */
  ANTI_ENTROPY,
  /** Reaping of tombstones and expiry of values. */
  REAPING,
  /** Checks of stored records and their hash trees. */
  SCRUB,
  /** Transfer of a partition to another node. */
  TRANSFER,
  /** Listing of keys and buckets. */
  LISTING,
  /** Compaction of deleted entries, which returns their disk space. */
  COMPACTION;

  /** Whether the amount of this work grows with the writes, so that they earn its slices. */
  boolean isCleanup() {
    return this == HANDOFF || this == REAPING || this == COMPACTION;
  }
}
