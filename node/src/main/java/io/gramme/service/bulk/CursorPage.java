package io.gramme.service.bulk;

import io.gramme.core.merkle.HashPlace;
import io.gramme.core.model.Blob;
import io.gramme.replica.vnode.protocol.VnodeProtocol.ListNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Collects one page of a walk through a bucket. A <i>cursor</i> is a partition and a {@linkplain
 * HashPlace place} in it. Both are properties of a key, so a cursor needs no state, and no change
 * of the ring moves a key behind it.
 *
 * <p>Its work is bounded also if it finds nothing, so a page can be empty. Not thread-safe.
 */
final class CursorPage {

  /** The number of slices of a page. A small bucket of a usual ring fits into one page. */
  static final int MAX_SLICES = 64;

  private static final int MAX_SLICES_AT_A_TIME = 16;

  /** The read of a slice. */
  record Ask(int partition, long from, int limit) {}

  private final int partitions;
  private final long start;
  private final List<Blob> present = new ArrayList<>();
  private final List<Blob> doubtful = new ArrayList<>();
  private long cursor;
  private int room;
  private int slices;

  /** A slice that ends inside its partition may have cost the whole budget of a replica. */
  private int unfinishedLeft;

  /**
   * @param cursor not negative; one beyond the ring gives an empty last page
   * @param count the number of keys to visit, with deleted ones; at least 1
   */
  CursorPage(int partitions, long cursor, int count) {
    this.partitions = partitions;
    this.start = cursor;
    this.cursor = cursor;
    this.room = count;
    this.unfinishedLeft = 1 + (count - 1) / ListNames.MAX_NAMES;
  }

  /** The next reads; none if the page is complete. They get more while the partitions are small. */
  List<Ask> asks() {
    List<Ask> asks = new ArrayList<>();
    if (isComplete()) return asks;
    int width = place() > 0 ? 1 : Math.max(1, Math.min(slices, MAX_SLICES_AT_A_TIME));
    int first = (int) (cursor >>> HashPlace.BITS);
    int end = Math.min(partitions, first + Math.min(width, MAX_SLICES - slices));
    for (int partition = first; partition < end; partition++)
      asks.add(new Ask(partition, place(), Math.min(room, ListNames.MAX_NAMES)));
    return asks;
  }

  /**
   * Takes the results of {@link #asks} up to the first gap.
   *
   * @param results empty for a slice without a majority
   * @return false if it has met such a slice
   */
  boolean onRead(List<Optional<Slice>> results) {
    for (Optional<Slice> slice : results) {
      if (slice.isEmpty()) return false;
      long end = take(slice.get());
      cursor += end - place();
      slices++;
      if (end < HashPlace.END) unfinishedLeft--;
      if (end < HashPlace.END || isComplete()) break;
    }
    return true;
  }

  /** Returns the first place that it has not taken. */
  private long take(Slice slice) {
    long previous = -1;
    for (Slice.Entry entry : slice.entries()) {
      if (room <= 0 && entry.place() > previous) return entry.place();
      previous = entry.place();
      room--;
      if (entry.state() == Slice.State.PRESENT) present.add(entry.name());
      if (entry.state() == Slice.State.DOUBTFUL) doubtful.add(entry.name());
    }
    return slice.end();
  }

  boolean hasAdvanced() {
    return cursor > start;
  }

  BulkRecords.Names page() {
    return new BulkRecords.Names(present, doubtful, isAtEnd() ? 0 : cursor);
  }

  private long place() {
    return cursor % HashPlace.END;
  }

  private boolean isAtEnd() {
    return cursor >>> HashPlace.BITS >= partitions;
  }

  private boolean isComplete() {
    return isAtEnd() || room <= 0 || slices >= MAX_SLICES || unfinishedLeft == 0;
  }
}
