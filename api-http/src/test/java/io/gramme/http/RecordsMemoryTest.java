package io.gramme.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gramme.api.limits.ByteBudget;
import io.gramme.core.model.Key;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.service.backup.RecordPage;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The memory of the reads that have finished while a request for records waits for another. */
class RecordsMemoryTest {

  private static final int VALUE_BYTES = 600_000;
  private static final List<Key> KEYS =
      IntStream.range(0, 8).mapToObj(i -> Key.of("large", "k" + i)).toList();
  private static final String REQUEST =
      "GET /buckets/large/records?names=%s HTTP/1.1\n\n"
          .formatted(
              Base64.getUrlEncoder().withoutPadding().encodeToString(RecordPage.request(KEYS)));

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
