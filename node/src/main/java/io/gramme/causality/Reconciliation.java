package io.gramme.causality;

/** The resolution of concurrent versions (Dynamo §2.3, §4.4). */
public enum Reconciliation {
  /** All versions stay until a client merges them. */
  KEEP_SIBLINGS,
  /** The newest version stays. Each discarded version is counted. */
  LAST_WRITE_WINS;

  /** The versions that stay. Siblings of a convergent data type are parts of one value. */
  public Siblings resolve(Siblings siblings) {
    return this == LAST_WRITE_WINS && siblings.size() > 1 && siblings.dataType().isEmpty()
        ? siblings.newest()
        : siblings;
  }
}
