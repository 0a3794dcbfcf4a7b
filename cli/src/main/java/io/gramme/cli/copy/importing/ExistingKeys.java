package io.gramme.cli.copy.importing;

/** What an import does with the keys that the ring already has. */
public enum ExistingKeys {
  /** It begins only in an empty bucket, and replaces only its own values. */
  PROTECT,
  /** It writes only the keys that have no value. */
  KEEP,
  /** It replaces the versions that it has read, also those of clients. */
  OVERWRITE,
  /** It replaces its own values and all tombstones. A key with a value of a client is rejected. */
  FOLLOW,
  /**
   * The same, and it also writes a key that looks equal. That supersedes a failed write of an
   * earlier run, which the read has missed and which could appear later.
   */
  REWRITE;

  boolean follows() {
    return this == FOLLOW || this == REWRITE;
  }
}
