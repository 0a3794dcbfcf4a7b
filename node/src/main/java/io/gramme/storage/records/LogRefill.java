package io.gramme.storage.records;

import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.storage.entries.EntryKind;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Adds an entry for each key of a bucket that the node stores. After damage, a restore or a gap
 * between two logs of the engine, records remain whose entries a reader has not received. No repair
 * would log them again. With a refill, the new log names the same keys as that of a new disk. Not
 * thread-safe.
 */
final class LogRefill {

  private static final int MAX_RECORD_BYTES = 1 << 20;

  private final ChangeLogs logs;
  private final Bucket bucket;
  private int partition;
  private byte[] from;

  LogRefill(ChangeLogs logs, Bucket bucket) {
    this.logs = logs;
    this.bucket = bucket;
    this.from = StoredKey.firstOf(partition, bucket);
  }

  /**
   * Adds the next keys. After an exception, the next call repeats them.
   *
   * @return whether all keys are added
   */
  boolean step(int maxKeys) {
    List<Blob> keys = new ArrayList<>();
    long[] bytes = {0};
    byte[][] next = {from};
    boolean[] hasMore = {false};
    logs.writer()
        .scan(
            from,
            StoredKey.endOf(partition, bucket),
            (key, value) -> {
              hasMore[0] = keys.size() == maxKeys || bytes[0] >= MAX_RECORD_BYTES;
              if (hasMore[0]) return false;
              bytes[0] += value.length;
              next[0] = LogKeys.next(key);
              return keys.add(PartitionEntries.decodedKey(key).name());
            });
    if (!keys.isEmpty()) logs.repeat(bucket, keys);
    from = next[0];
    return !hasMore[0] && !beginNextPartition();
  }

  /** Skips the partitions without records, and returns whether one follows. */
  private boolean beginNextPartition() {
    List<byte[]> first = new ArrayList<>();
    logs.writer()
        .scan(
            StoredKey.firstOf(partition + 1),
            Arrays.copyOf(EntryKind.CHANGE.firstOf(EntryKind.NODE), Integer.BYTES),
            (key, value) -> !first.add(key));
    if (first.isEmpty()) return false;
    partition = ByteBuffer.wrap(first.get(0)).getInt();
    from = StoredKey.firstOf(partition, bucket);
    return true;
  }
}
