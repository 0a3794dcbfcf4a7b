package io.gramme.storage.commit;

/** The reason why a write was not stored. */
public enum WriteFailure {
  /** The queue is full, by number or by bytes. Nothing was written; the caller can retry later. */
  OVERLOADED,
  /** Too little disk space is free. Nothing was written. */
  DISK_FULL,
  /** The disk became full during the batch. Part of the write may be on disk. */
  DISK_FILLED,
  /** The engine failed, now or recently. Part of the write may be on disk. */
  FAILED,
  /** The store is closed or closing. Nothing was written. */
  CLOSED
}
