package io.gramme.service.backup.files;

import io.gramme.core.causality.Siblings;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Key;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntConsumer;

/**
 * The number of keys per bucket. Clients can create any number of buckets, so it lists only the
 * first ones that it receives, and adds up the others. Not thread-safe.
 */
public final class KeyCounts {

  /** The maximum number of listed buckets. */
  public static final int MAX_BUCKETS = 10_000;

  private static final int MAX_NAME_BYTES = 4 << 20;

  private final long nowMillis;
  private final SortedMap<Bucket, Long> byBucket = new TreeMap<>(Bucket.ORDER);
  private long nameBytes;
  private long keys;
  private long deleted;
  private long expired;
  private long inOtherBuckets;

  /**
   * @param nowMillis the time at which values count as expired, in milliseconds since 1970
   */
  public KeyCounts(long nowMillis) {
    this.nowMillis = nowMillis;
  }

  /**
   * Reads all keys of the backups. Throws like {@link BackupSet#forEach}.
   *
   * @param listener receives the number of complete partitions
   */
  public static KeyCounts of(BackupSet backups, long nowMillis, IntConsumer listener) {
    KeyCounts counts = new KeyCounts(nowMillis);
    for (int partition = 0; partition < backups.partitions(); partition++) {
      backups.forEach(
          partition,
          (key, siblings) -> {
            counts.add(key, siblings);
            return true;
          });
      listener.accept(partition + 1);
    }
    return counts;
  }

  /** Counts a key. Each key must be added once. */
  public void add(Key key, Siblings siblings) {
    if (siblings.asOf(nowMillis).isDeleted()) {
      deleted++;
      if (!siblings.isDeleted()) expired++;
      return;
    }
    keys++;
    if (byBucket.computeIfPresent(key.bucket(), (bucket, count) -> count + 1) != null) return;
    if (byBucket.size() < MAX_BUCKETS && nameBytes < MAX_NAME_BYTES) {
      byBucket.put(key.bucket(), 1L);
      nameBytes += key.bucket().name().size();
    } else {
      inOtherBuckets++;
    }
  }

  /** The number of keys with a value. */
  public long keys() {
    return keys;
  }

  /** The number of keys that have only tombstones and expired values. */
  public long deleted() {
    return deleted;
  }

  /** The number of the {@link #deleted} keys that have an expired value. */
  public long expired() {
    return expired;
  }

  /** Tells an operator about such keys. */
  public static String sentenceOfExpired(long keys) {
    return "Keys left out as expired: " + keys + ". A backup lacks the renewals that followed it.";
  }

  /** The number of keys with a value in each listed bucket. */
  public SortedMap<Bucket, Long> byBucket() {
    return Collections.unmodifiableSortedMap(byBucket);
  }

  /** The number of keys with a value in the buckets that are not listed. */
  public long inOtherBuckets() {
    return inOtherBuckets;
  }
}
