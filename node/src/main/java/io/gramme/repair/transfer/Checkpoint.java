package io.gramme.repair.transfer;

import io.gramme.core.model.Blob;

/**
 * The progress of fetching a partition. This node stores all records up to the position. The
 * position is valid at every source, so that another source can continue.
 *
 * @param last position after which the next page starts; {@link Blob#EMPTY} at the beginning
 * @param isEnd whether the whole partition was fetched
 * @param keys number of fetched keys
 * @param bytes encoded size of their records
 */
public record Checkpoint(Blob last, boolean isEnd, long keys, long bytes) {

  /** The checkpoint before the first page. */
  public static final Checkpoint START = new Checkpoint(Blob.EMPTY, false, 0, 0);

  /** The checkpoint after one more page. */
  Checkpoint after(Stored slice) {
    return new Checkpoint(slice.last(), slice.isEnd(), keys + slice.keys(), bytes + slice.bytes());
  }

  /**
   * A page whose records are all stored and synced on this node.
   *
   * @param last position after which the next page starts
   * @param isEnd whether this is the last page
   * @param keys number of records
   * @param bytes encoded size of the records
   * @param bytesLeft estimated number of bytes after this page at the source; -1 if unknown
   */
  public record Stored(Blob last, boolean isEnd, int keys, long bytes, long bytesLeft) {}
}
