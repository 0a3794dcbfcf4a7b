package io.gramme.http;

import io.gramme.core.causality.Siblings;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Key;
import io.gramme.core.quorum.Quorum;
import io.gramme.request.coordination.ReadOptions;
import io.gramme.service.backup.RecordBatch;
import io.gramme.service.bulk.AgreedReads;
import io.gramme.service.bulk.BulkRecords;
import io.gramme.service.bulk.Range;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Leaves all work to the requests for single keys, unless a test sets a result. */
public final class NoBulk implements BulkRecords {

  /** Results that a test sets. */
  volatile Map<Key, Siblings> agreed = Map.of();

  public volatile Function<Start, Optional<Range>> unconfirmed =
      start -> Optional.of(new Range(1, List.of(), Blob.EMPTY));

  volatile CompletionStage<Optional<Deleted>> deleted =
      CompletableFuture.completedStage(Optional.empty());

  @Override
  public boolean canWalk() {
    return false;
  }

  @Override
  public CompletionStage<Optional<Names>> walk(Walk walk) {
    return CompletableFuture.completedStage(Optional.empty());
  }

  @Override
  public Quorum readQuorum(Bucket bucket) {
    return Quorum.QUORUM;
  }

  @Override
  public CompletionStage<Map<Key, Siblings>> read(List<Key> keys) {
    return CompletableFuture.completedStage(agreed);
  }

  @Override
  public CompletionStage<AgreedReads> readFor(List<Key> keys, ReadOptions options) {
    return CompletableFuture.completedStage(AgreedReads.NONE);
  }

  @Override
  public CompletionStage<Map<Key, Siblings>> readConfirmed(List<Key> keys) {
    return read(keys);
  }

  @Override
  public CompletionStage<Boolean> confirm(List<RecordBatch.Item> read, long readMillis) {
    return CompletableFuture.completedStage(true);
  }

  @Override
  public CompletionStage<Optional<Range>> confirmDeletes(Start start) {
    return CompletableFuture.completedStage(unconfirmed.apply(start));
  }

  @Override
  public CompletionStage<Optional<Range>> read(Start start) {
    return CompletableFuture.completedStage(Optional.empty());
  }

  @Override
  public CompletionStage<Optional<Deleted>> delete(Start start) {
    return deleted;
  }
}
