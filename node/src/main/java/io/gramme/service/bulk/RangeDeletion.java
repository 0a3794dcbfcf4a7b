package io.gramme.service.bulk;

import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.Proposals;
import io.gramme.core.causality.Siblings;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Key;
import io.gramme.replica.vnode.protocol.RangeProtocol.RangeEntry;
import io.gramme.service.backup.RecordBatch;
import io.gramme.service.bulk.BulkRecords.Deleted;
import java.util.ArrayList;
import java.util.List;

/**
 * Turns the values of a range into batches of tombstones, for a bucket with last-write-wins. It
 * leaves omitted entries, and old counters, whose deletes are operations. Not thread-safe.
 */
public final class RangeDeletion {

  private final Bucket bucket;
  private final Range range;
  private final long readMillis;
  private final long writerId;
  private final List<RangeEntry> left = new ArrayList<>();
  private int next;
  private int deleted;

  /**
   * @param readMillis the node's time before the read of the range
   * @param writerId 64 new random bits
   */
  public RangeDeletion(Bucket bucket, Range range, long readMillis, long writerId) {
    this.bucket = bucket;
    this.range = range;
    this.readMillis = readMillis;
    this.writerId = writerId;
  }

  /** The tombstones of the next entries; none at the end of the range. */
  public RecordBatch nextBatch() {
    List<RecordBatch.Item> items = new ArrayList<>();
    while (next < range.entries().size() && items.size() < RecordBatch.SLICE_ITEMS) {
      RangeEntry entry = range.entries().get(next++);
      Siblings read = entry.isOmitted() ? Siblings.NONE : entry.siblings();
      if (read.isEmpty() || read.dataType().isPresent()) left.add(RangeEntry.omitted(entry.name()));
      else
        items.add(
            new RecordBatch.Item(
                new Key(bucket, entry.name()),
                Siblings.of(
                    Proposals.tombstoneAfter(read, HybridTime.ofMillis(readMillis), writerId))));
    }
    return new RecordBatch(items);
  }

  /** A quorum has stored each tombstone of a batch. */
  void onStored(RecordBatch batch) {
    deleted += batch.items().size();
  }

  /**
   * The result after at least one call of {@link #nextBatch}.
   *
   * @param isCertain whether all batches were stored
   */
  Deleted result(boolean isCertain) {
    Blob last =
        next == range.entries().size() ? range.last() : range.entries().get(next - 1).name();
    return new Deleted(deleted, new Range(range.partitions(), left, last), isCertain);
  }
}
