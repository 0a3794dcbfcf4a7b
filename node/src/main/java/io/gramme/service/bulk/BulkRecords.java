package io.gramme.service.bulk;

import io.gramme.core.causality.Siblings;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Key;
import io.gramme.core.quorum.Quorum;
import io.gramme.request.coordination.ReadOptions;
import io.gramme.service.backup.RecordBatch;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Reads and deletes many records at once. Each method may leave all or a part of its work to the
 * requests for single keys, which alone report failures. Thread-safe; no stage completes
 * exceptionally.
 */
public interface BulkRecords {

  /** Fewer keys share too little for a bulk read, and are often too large for one. */
  int MIN_KEYS = 8;

  /**
   * The place at which a range begins.
   *
   * @param after the last name of the previous range; {@link Blob#EMPTY} to start
   */
  record Start(Bucket bucket, int partition, Blob after) {}

  /**
   * The result of a delete.
   *
   * @param rest the part of the range that the delete has passed, with the entries that it has left
   * @param isCertain false if further keys may be deleted, without a quorum
   */
  record Deleted(int keys, Range rest, boolean isCertain) {}

  /**
   * A page of a walk through the keys of a bucket. The walk names each key that exists during all
   * of it, at whichever nodes it continues.
   *
   * @param prefix the beginning of the wanted names, no longer than a name
   * @param cursor 0 to start, or that of the page before; not negative
   * @param count the number of keys that the page visits at most, unless they share a place
   */
  record Walk(Bucket bucket, Blob prefix, long cursor, int count) {}

  /**
   * The result of a {@link Walk}.
   *
   * @param doubtful keys whose replicas differ, so that each needs a read
   * @param cursor below 2^52; 0 after the last page
   */
  record Names(List<Blob> present, List<Blob> doubtful, long cursor) {}

  /** Whether all members can serve a {@link #walk}. */
  boolean canWalk();

  /** The next page; empty if its first partition has no majority. */
  CompletionStage<Optional<Names>> walk(Walk walk);

  /** The primaries that must confirm a key of a bucket, also in a read of its own. */
  Quorum readQuorum(Bucket bucket);

  /**
   * The versions of those keys on which a quorum agrees, as a read of each would return them.
   *
   * @param keys at least one, all of one bucket
   */
  CompletionStage<Map<Key, Siblings>> read(List<Key> keys);

  /**
   * What {@code KeyValue.get} can return for some of the keys that a client reads. It takes at most
   * half of the timeout.
   *
   * @param keys all of one bucket
   */
  CompletionStage<AgreedReads> readFor(List<Key> keys, ReadOptions options);

  /**
   * The same as {@link #read}, for a command that takes an equal key for written. It {@linkplain
   * #confirm confirms} the keys that it returns.
   */
  CompletionStage<Map<Key, Siblings>> readConfirmed(List<Key> keys);

  /**
   * Whether as many primaries as an import needs have synced these records. Those that lack one
   * receive it first. A read of a consistent key needs no confirmation.
   *
   * @param read versions that a read has returned, all of one bucket
   * @param readMillis the node's time before that read
   */
  CompletionStage<Boolean> confirm(List<RecordBatch.Item> read, long readMillis);

  /**
   * {@linkplain #confirm Confirms} the deleted keys of the next range, and returns the names that
   * are left. Empty if too few primaries respond.
   */
  CompletionStage<Optional<Range>> confirmDeletes(Start start);

  /** The next range; empty if the bucket, the ring or its members permit none now. */
  CompletionStage<Optional<Range>> read(Start start);

  /**
   * Reads the next range of a bucket with last-write-wins, and deletes the values that it has read.
   * If the result is empty, nothing has changed. The caller reserves {@link Range#MEMORY_BYTES}
   * until then.
   */
  CompletionStage<Optional<Deleted>> delete(Start start);
}
