package io.gramme.cli.backup;

import io.gramme.cli.copy.records.OrderedWork;
import io.gramme.cli.copy.records.RingRecords;
import io.gramme.cli.session.StoppedException;
import io.gramme.core.causality.Siblings;
import io.gramme.core.model.Key;
import io.gramme.service.backup.RecordBatch;
import io.gramme.service.backup.RecordPage;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Reads keys of backups in the ring, several batches at once, and passes them on in their order.
 * The methods throw {@link StoppedException} if a read fails. Not thread-safe.
 */
final class RecordComparison implements AutoCloseable {

  private static final long BATCH_BYTES = 256 * 1024;

  /** A page states the ring's clock before its reads, which end within this time. */
  private static final long READ_MILLIS = 60_000;

  /**
   * The versions of one key on both sides.
   *
   * @param endMillis a time after the read. The copy of an earlier run can have expired until then
   */
  record Pair(Key key, Siblings inRing, Siblings inBackups, long endMillis) {

    /** The versions of the backups, in which expired values are tombstones. */
    Siblings restored() {
      return inBackups.asOf(endMillis);
    }
  }

  private final RingRecords records;
  private final List<RecordBatch.Item> batch = new ArrayList<>();
  private final OrderedWork<List<Pair>> work;
  private long batchBytes;

  RecordComparison(RingRecords records, Consumer<Pair> action) {
    this.records = records;
    this.work = new OrderedWork<>(pairs -> pairs.forEach(action));
  }

  void add(Key key, Siblings inBackups) {
    if (!batch.isEmpty() && !batch.get(0).key().bucket().equals(key.bucket())) flush();
    batch.add(new RecordBatch.Item(key, inBackups));
    batchBytes += inBackups.maxEncodedBytes();
    if (batch.size() == RecordBatch.SLICE_ITEMS || batchBytes > BATCH_BYTES) flush();
  }

  /** Waits for all reads. */
  void finish() {
    if (!batch.isEmpty()) flush();
    work.finish();
  }

  private void flush() {
    List<RecordBatch.Item> items = List.copyOf(batch);
    batch.clear();
    batchBytes = 0;
    work.submit(() -> read(items));
  }

  private List<Pair> read(List<RecordBatch.Item> items) {
    List<Key> keys = items.stream().map(RecordBatch.Item::key).toList();
    List<Pair> pairs = new ArrayList<>();
    while (pairs.size() < keys.size()) {
      RecordPage page = records.read(keys.get(0).bucket(), keys.subList(pairs.size(), keys.size()));
      long endMillis = page.nowMillis() + READ_MILLIS;
      for (Siblings inRing : page.records()) {
        RecordBatch.Item item = items.get(pairs.size());
        pairs.add(new Pair(item.key(), inRing, item.siblings(), endMillis));
      }
    }
    return pairs;
  }

  @Override
  public void close() {
    work.close();
  }
}
