package io.gramme.replica.vnode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gramme.core.model.Blob;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** One thread, whose first scan lasts until the test ends it. */
class ScanThreadsTest {

  private final ScanThreads threads = new ScanThreads(1);
  private final CompletableFuture<Void> firstEnds = new CompletableFuture<>();

  @BeforeEach
  void occupyThread() {
    var begun = new CompletableFuture<Void>();
    offer(
        "first",
        () -> {
          begun.complete(null);
          firstEnds.join();
        });
    await().until(begun::isDone);
  }

  @AfterEach
  void close() {
    threads.close();
    firstEnds.complete(null);
  }

  @Test
  void runsScansOfBucketsInTurns() {
    List<String> order = new CopyOnWriteArrayList<>();
    for (String scan : List.of("a1", "a2", "a3", "b1", "b2", "c1"))
      offer(scan.substring(0, 1), () -> order.add(scan));
    firstEnds.complete(null);
    await().until(() -> order.size() == 6);
    assertThat(order).containsExactly("a1", "b1", "c1", "a2", "b2", "a3");
  }

  @Test
  void rejectsScansAboveLimitsUntilOthersHaveRun() {
    for (String bucket : List.of("a", "b")) {
      for (int i = 0; i < ScanThreads.MAX_WAITING_PER_BUCKET; i++)
        assertThat(offer(bucket, () -> {})).isTrue();
      assertThat(offer(bucket, () -> {})).isFalse();
    }
    assertThat(offer("c", () -> {})).isFalse();
    firstEnds.complete(null);
    await().until(() -> offer("a", () -> {}));
  }

  @Test
  void countsAllPlacesOfLargeScanUntilItRuns() {
    int places = ScanThreads.MAX_WAITING_PER_BUCKET;
    assertThat(threads.offer("default", Blob.utf8("a"), places, () -> {})).isTrue();
    assertThat(offer("a", () -> {})).isFalse();
    firstEnds.complete(null);
    for (int i = 0; i < 3; i++)
      await().until(() -> threads.offer("default", Blob.utf8("a"), places, () -> {}));
  }

  @Test
  void continuesAfterScanFails() {
    var next = new CompletableFuture<Void>();
    offer("a", () -> Integer.parseInt("a bug"));
    offer("a", () -> next.complete(null));
    firstEnds.complete(null);
    await().until(next::isDone);
  }

  private boolean offer(String bucket, Runnable scan) {
    return threads.offer("default", Blob.utf8(bucket), scan);
  }
}
