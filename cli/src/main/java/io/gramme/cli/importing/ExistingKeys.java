package io.gramme.cli.importing;

/** What an import does with the keys that the ring already has. */
public enum ExistingKeys {
  /** It begins only in an empty bucket, and replaces only its own values. */
  PROTECT,
  /** It writes only the keys that have no value. */
  KEEP,
  /** It replaces the versions that it has read, also those of clients. */
  OVERWRITE
}
