package io.gramme.cli.backup;

import io.gramme.cli.copy.records.OrderedWork;
import io.gramme.cli.copy.records.RingRecords;
import io.gramme.cli.session.StoppedException;
import io.gramme.core.causality.Siblings;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Key;
import io.gramme.service.backup.RecordBatch;
import io.gramme.service.backup.RecordPage;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads keys of backups in the ring, several batches at once, and counts the {@link HiddenValues}.
 * The methods throw {@link StoppedException} if a read fails. Not thread-safe.
 */
final class HiddenValueSearch implements AutoCloseable {

  private static final long BATCH_BYTES = 256 * 1024;

  /** A page states the ring's clock before its reads, which end within this time. */
  private static final long READ_MILLIS = 60_000;

  /** Decides on one key. Thread-safe. */
  @FunctionalInterface
  interface Rule {
    boolean isHidden(Bucket bucket, Siblings inRing, Siblings restored);
  }

  private final RingRecords records;
  private final Rule rule;
  private final List<RecordBatch.Item> batch = new ArrayList<>();
  private final OrderedWork<List<Key>> work = new OrderedWork<>(this::onHidden);
  private long batchBytes;
  private HiddenValues found = HiddenValues.NONE;

  HiddenValueSearch(RingRecords records, Rule rule) {
    this.records = records;
    this.rule = rule;
  }

  void add(Key key, Siblings restored) {
    if (!batch.isEmpty() && !batch.get(0).key().bucket().equals(key.bucket())) flush();
    batch.add(new RecordBatch.Item(key, restored));
    batchBytes += restored.maxEncodedBytes();
    if (batch.size() == RecordBatch.SLICE_ITEMS || batchBytes > BATCH_BYTES) flush();
  }

  /** Waits for all reads. */
  HiddenValues result() {
    if (!batch.isEmpty()) flush();
    work.finish();
    return found;
  }

  private void flush() {
    List<RecordBatch.Item> items = List.copyOf(batch);
    batch.clear();
    batchBytes = 0;
    work.submit(() -> hiddenAmong(items));
  }

  private List<Key> hiddenAmong(List<RecordBatch.Item> items) {
    List<Key> keys = items.stream().map(RecordBatch.Item::key).toList();
    Bucket bucket = keys.get(0).bucket();
    List<Key> hidden = new ArrayList<>();
    for (int done = 0; done < keys.size(); ) {
      RecordPage page = records.read(bucket, keys.subList(done, keys.size()));
      for (Siblings inRing : page.records()) {
        RecordBatch.Item item = items.get(done++);
        // The copy of an earlier run can have expired during the read.
        Siblings restored = item.siblings().asOf(page.nowMillis() + READ_MILLIS);
        if (!restored.isDeleted() && rule.isHidden(bucket, inRing, restored))
          hidden.add(item.key());
      }
    }
    return hidden;
  }

  private void onHidden(List<Key> keys) {
    found = found.with(keys);
  }

  @Override
  public void close() {
    work.close();
  }
}
