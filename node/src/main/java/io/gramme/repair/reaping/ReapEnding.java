package io.gramme.repair.reaping;

/** The reason for the end of a reap round. */
public enum ReapEnding {
  /** The proven tombstones are reaped. A later round covers nodes that did not respond. */
  REAPED,
  /** There were no old tombstones. */
  NOTHING_TO_DO,
  /** A member of the ring is unreachable. */
  MEMBER_UNREACHABLE,
  /** A member stores hints for the partition. */
  HINTS_OUTSTANDING,
  /** An old replica has not finished its cleanup. */
  OLD_COPIES_LEFT,
  /** A member did not reply, or refused. */
  NO_ANSWER,
  /** No tombstone is stored by all its primaries yet. */
  NOT_HELD_BY_ALL
}
