package io.gramme.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gramme.api.limits.ByteBudget;
import io.gramme.core.causality.Dot;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Key;
import io.gramme.core.model.Value;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.service.backup.RecordPage;
import io.gramme.service.bulk.BulkRecords;
import io.gramme.service.bulk.Range;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The memory of the records that a request has read, while it waits for further work. */
class RecordsMemoryTest {

  private static final int VALUE_BYTES = 600_000;
  private static final List<Key> KEYS =
      IntStream.range(0, 8).mapToObj(i -> Key.of("large", "k" + i)).toList();
  private static final String REQUEST =
      "GET /buckets/large/records?names=%s HTTP/1.1\n\n"
          .formatted(
              Base64.getUrlEncoder().withoutPadding().encodeToString(RecordPage.request(KEYS)));

  private static final String DELETE = "DELETE /buckets/large/ranges?partition=0 HTTP/1.1\n\n";

  @AutoClose private static RunningServer server;
  private static ByteBudget budget;

  @BeforeAll
  static void start() {
    server = RunningServer.with("gramme.http.bytes-in-flight-limit = 16 MiB");
    budget = server.shared.memory().responses();
    for (Key key : KEYS)
      server.send(
          "PUT /buckets/large/keys/%s HTTP/1.1\nContent-Type: a/b\n\n%s"
              .formatted(key.name().text(), "x".repeat(VALUE_BYTES)));
  }

  @Test
  void reservesOnlyRecordsThatFitIntoPageWhileFirstReadIsSlow() {
    CompletableFuture<ReadOutcome> slow = server.store.delayReads(KEYS.get(0));
    var response = CompletableFuture.supplyAsync(() -> server.send(REQUEST));
    try {
      await().until(() -> budget.taken() / VALUE_BYTES == 2);
    } finally {
      server.store.release(KEYS.get(0));
      slow.complete(new ReadOutcome.NotFound());
    }
    assertThat(response.join().status()).isEqualTo(200);
    await().until(() -> budget.taken() == 0);
  }

  @Test
  void reservesTheRecordsOfABulkReadWhileAnotherKeyIsSlow() {
    Value value = Value.text("x".repeat(VALUE_BYTES));
    var version = new Version(new Dot(1, 1), HybridTime.ofMillis(1), VersionVector.EMPTY, value);
    // The page ends before this record.
    server.bulk.agreed = Map.of(KEYS.get(7), Siblings.of(version));
    CompletableFuture<ReadOutcome> slow = server.store.delayReads(KEYS.get(0));
    var response = CompletableFuture.supplyAsync(() -> server.send(REQUEST));
    try {
      await().until(() -> budget.taken() / VALUE_BYTES == 3);
    } finally {
      server.bulk.agreed = Map.of();
      server.store.release(KEYS.get(0));
      slow.complete(new ReadOutcome.NotFound());
    }
    assertThat(response.join().status()).isEqualTo(200);
    await().until(() -> budget.taken() == 0);
  }

  @Test
  void reservesARangeUntilItsDeleteEnds() {
    var deleted = new CompletableFuture<Optional<BulkRecords.Deleted>>();
    server.bulk.deleted = deleted;
    var response = CompletableFuture.supplyAsync(() -> server.send(DELETE));
    try {
      await().until(() -> budget.taken() > 128 << 10);
    } finally {
      deleted.complete(nothingLeft());
    }
    assertThat(response.join().status()).isEqualTo(200);
    await().until(() -> budget.taken() == 0);
  }

  /** After 409, the command knows that nothing has changed. */
  @Test
  void deletesNoRangeWhenBudgetIsFull() {
    server.bulk.deleted = CompletableFuture.completedStage(nothingLeft());
    ByteBudget.Reservation others = RunningServer.occupy(budget, 8 << 20);
    try {
      assertThat(server.send(DELETE).status()).isEqualTo(409);
    } finally {
      others.release();
    }
  }

  private static Optional<BulkRecords.Deleted> nothingLeft() {
    return Optional.of(new BulkRecords.Deleted(1, new Range(1, List.of(), Blob.EMPTY), true));
  }

  @Test
  void rejectsRequestWhenBudgetIsFull() {
    ByteBudget.Reservation others = RunningServer.occupy(budget, 8 << 20);
    try {
      assertThat(server.send(REQUEST).status()).isEqualTo(503);
    } finally {
      others.release();
    }
    await().until(() -> budget.taken() == 0);
  }
}
