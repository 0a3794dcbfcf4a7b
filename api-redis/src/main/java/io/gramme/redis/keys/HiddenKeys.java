package io.gramme.redis.keys;

import io.gramme.core.model.Blob;
import io.gramme.redis.resp.Reply;
import io.gramme.service.bulk.BulkRecords;
import io.gramme.service.bulk.Range;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The keys that the list of {@code FLUSHDB} has missed, because a failed delete hides them. The
 * ring confirms each delete of the database, and names the keys that are left. An instance runs
 * once.
 */
final class HiddenKeys {

  private static final int RANGES_AT_A_TIME = 8;
  private static final Reply UNCONFIRMED =
      Failures.tryAgain("too few replicas have confirmed the deletes");

  private final Database database;
  private final Scan.Visitor delete;
  private final Deque<BulkRecords.Start> starts = new ArrayDeque<>();
  private final CompletableFuture<Optional<Reply>> end = new CompletableFuture<>();
  private int partitions;

  HiddenKeys(Database database, Scan.Visitor delete) {
    this.database = database;
    this.delete = delete;
  }

  /** The result is empty, or the error that has ended the work. */
  CompletionStage<Optional<Reply>> deleteAll() {
    addPartitions(1);
    next();
    return end;
  }

  /** Nested stages would hold every range until the last one. */
  private void next() {
    Map<BulkRecords.Start, CompletableFuture<Optional<Range>>> ranges = new LinkedHashMap<>();
    while (!starts.isEmpty() && ranges.size() < RANGES_AT_A_TIME)
      ranges.computeIfAbsent(
          starts.remove(),
          it -> database.services().bulk().confirmDeletes(it).toCompletableFuture());
    CompletableFuture.allOf(ranges.values().toArray(CompletableFuture[]::new))
        .thenCompose(all -> deleteRest(ranges))
        .thenAccept(error -> {
          if (error.isPresent() || starts.isEmpty()) end.complete(error);
          else next();
        })
        .whenComplete((done, failure) -> {
          if (failure != null) end.completeExceptionally(failure);
        });
  }

  private CompletionStage<Optional<Reply>> deleteRest(
      Map<BulkRecords.Start, CompletableFuture<Optional<Range>>> ranges) {
    List<Blob> names = new ArrayList<>();
    for (var each : ranges.entrySet()) {
      Optional<Range> range = each.getValue().join();
      if (range.isEmpty() || database.isAbandoned().getAsBoolean())
        return CompletableFuture.completedStage(Optional.of(UNCONFIRMED));
      names.addAll(range.get().names());
      addPartitions(range.get().partitions());
      if (!range.get().isEnd())
        starts.add(
            new BulkRecords.Start(
                database.bucket(), each.getKey().partition(), range.get().last()));
    }
    return names.isEmpty()
        ? CompletableFuture.completedStage(Optional.empty())
        : delete.visit(names);
  }

  private void addPartitions(int all) {
    while (partitions < all)
      starts.add(new BulkRecords.Start(database.bucket(), partitions++, Blob.EMPTY));
  }
}
