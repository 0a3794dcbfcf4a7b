package io.gramme.platform.admission;

/**
 * What a node has stored since its start. Each write earns slices for the cleanup that it can
 * cause, so cleanup keeps up with any load. A large backlog still yields: if it slows the writes,
 * it gets fewer slices.
 *
 * @param records the writes of replicas and hints
 * @param bytes the size of all writes
 */
public record Written(long records, long bytes) {
  /** A compaction takes one slice per MiB, and rewrites up to three times the dead bytes. */
  private static final double BYTES_PER_SLICE = (1 << 20) / 4.0;

  /** A write can cause several kinds of cleanup, and a backlog must shrink. */
  private static final double KEYS_PER_WRITE = 2;

  /**
   * The slices that the writes since an earlier count have earned.
   *
   * @param keysPerSlice the keys of the smallest full slice
   */
  double earnedSince(Written earlier, int keysPerSlice) {
    return KEYS_PER_WRITE * (records - earlier.records) / keysPerSlice
        + (bytes - earlier.bytes) / BYTES_PER_SLICE;
  }
}
