package io.gramme.storage.records;

/** Whether the entries of a partition's secondary indexes match its records. */
public enum IndexState {
  /** The store has not read its completion note yet. */
  UNKNOWN,
  /** The entries need a build, and answer no query until then. */
  INCOMPLETE,
  COMPLETE
}
