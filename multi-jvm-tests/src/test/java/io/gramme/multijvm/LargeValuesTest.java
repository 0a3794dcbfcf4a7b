package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Nodes with a small heap reject large values above their budget, and keep running. */
@Tag("ports")
class LargeValuesTest {

  private static final int HEAP_MEBIBYTES = 160;
  private static final int MEBIBYTE = 1 << 20;

  /** The number of clients whose responses together exceed the heap. */
  private static final int SLOW_READERS = 150;

  private static final int CLIENTS = 16;
  private static final int SOME = 20;

  /** Names of 4 KB each. The budget has room for one list of them. */
  private static final int LONG_NAMES = 1_500;

  private static final Duration RETRY_AFTER = Duration.ofSeconds(1);

  @RegisterExtension static final Jvms JVMS = Jvms.small("large-values", HEAP_MEBIBYTES);

  private final NodeProcess first = JVMS.node(1);
  private final NodeProcess second = JVMS.node(2);
  private final NodeProcess third = JVMS.node(3);
  private final Map<ObjectPath, Integer> acknowledged = new ConcurrentHashMap<>();
  private final Map<String, Integer> statuses = new ConcurrentHashMap<>();
  private final Queue<String> surprises = new ConcurrentLinkedQueue<>();
  private final AtomicInteger attempts = new AtomicInteger();
  private final AtomicInteger inFlight = new AtomicInteger();
  private final ScheduledExecutorService clients = Executors.newScheduledThreadPool(CLIENTS);
  private volatile boolean isOver;

  @AfterEach
  void end() {
    clients.shutdownNow();
  }

  @Test
  void keepsRunningWhenLargeValuesExceedBudget() {
    ObjectPath shown = ObjectPath.plain("large", "shown");
    assertThat(first.client().put(shown, value(0)).isAcknowledged()).isTrue();
    for (int i = 0; i < CLIENTS; i++) go(i % 2 == 0 ? first : second, Duration.ZERO);
    try (SlowClient slowReaders = new SlowClient("127.0.0.1")) {
      slowReaders.request(first.client(), shown, SLOW_READERS);
      slowReaders.request(second.client(), shown, SLOW_READERS);
      awaitAcknowledged(SOME);
      third.pause();
      JVMS.awaitNoticed(first, 2);
      awaitAcknowledged(SOME);
      third.resume();
      JVMS.awaitSettled();
      awaitAcknowledged(SOME);
    } finally {
      isOver = true;
      Waiting.that("no request is in flight").until(() -> inFlight.get() == 0);
    }
    assertThat(JVMS.all()).as("all nodes run").allMatch(NodeProcess::isRunning);
    assertThat(surprises).isEmpty();
    System.out.println("[large-values] " + statuses);
    assertThat(statuses.keySet()).isSubsetOf("PUT 204", "PUT 503", "GET 200", "GET 503");
    assertThat(missing()).as("acknowledged writes that are missing").isEmpty();
  }

  @Test
  void keepsRunningWhenListsExceedBudget() {
    List<String> keys =
        IntStream.range(0, LONG_NAMES).mapToObj(number -> "n".repeat(4_000) + number).toList();
    Listing listing = new Listing("default", "long-names");
    all(
        keys.stream()
            .<Supplier<NodeResponse>>map(key ->
                () -> first.client().put(ObjectPath.plain("long-names", key).with("w", 3), "x"))
            .toList(),
        status -> status == 204);
    all(
        Collections.nCopies(CLIENTS, () -> listing.whole(second.client())),
        status -> status == 200 || status == 503);
    assertThat(JVMS.all()).as("all nodes run").allMatch(NodeProcess::isRunning);
    NodeResponse whole = StoreClient.retrying(() -> listing.whole(second.client()));
    assertThat(Listing.keys(whole)).hasSize(LONG_NAMES).hasSameElementsAs(keys);
  }

  /** Sends the requests with a fixed number of clients, and checks the status of each. */
  private void all(List<Supplier<NodeResponse>> requests, IntPredicate isRight) {
    List<CompletableFuture<NodeResponse>> responses =
        requests.stream().map(each -> CompletableFuture.supplyAsync(each, clients)).toList();
    for (CompletableFuture<NodeResponse> response : responses)
      assertThat(isRight.test(response.join().status()))
          .as("%s", response.join().status())
          .isTrue();
  }

  /** Starts a client that writes new keys. After a rejection, it waits as the response requests. */
  private void go(NodeProcess node, Duration wait) {
    if (isOver) return;
    inFlight.incrementAndGet();
    clients.schedule(
        () -> {
          go(node, writeAndRead(node.client()) ? Duration.ZERO : RETRY_AFTER);
          inFlight.decrementAndGet();
        },
        wait.toMillis(),
        TimeUnit.MILLISECONDS);
  }

  /** Writes and reads a value. Returns false if a request was rejected. */
  private boolean writeAndRead(StoreClient node) {
    int seed = attempts.incrementAndGet();
    ObjectPath path = ObjectPath.plain("large", "key-" + seed);
    String value = value(seed);
    try {
      NodeResponse put = node.put(path.with("timeout", 10_000), value);
      statuses.merge("PUT " + put.status(), 1, Integer::sum);
      if (!put.isAcknowledged()) return false;
      acknowledged.put(path, seed);
      NodeResponse get = node.get(path.with("timeout", 10_000));
      statuses.merge("GET " + get.status(), 1, Integer::sum);
      if (get.status() == 200 && !get.body().equals(value)) surprises.add(path + " differs");
      return get.status() == 200;
    } catch (UncheckedIOException e) {
      surprises.add(path + ": " + e.getMessage());
      return false;
    }
  }

  private void awaitAcknowledged(int more) {
    int enough = acknowledged.size() + more;
    Waiting.that(more + " more large values are acknowledged")
        .untilOrFailing(
            () -> acknowledged.size() >= enough,
            "a node has ended",
            () -> !JVMS.all().stream().allMatch(NodeProcess::isRunning));
  }

  private List<String> missing() {
    List<String> lost = new ArrayList<>();
    acknowledged.forEach((path, seed) -> {
      NodeResponse response = StoreClient.retrying(() -> third.client().get(path.with("r", 2)));
      if (!response.body().equals(value(seed))) lost.add(path + ": " + response.status());
    });
    return lost;
  }

  /** A value of 1 MiB that depends on the seed. */
  private static String value(int seed) {
    Random random = new Random(seed);
    char[] letters = new char[MEBIBYTE];
    for (int i = 0; i < letters.length; i++) letters[i] = (char) ('a' + random.nextInt(16));
    return new String(letters);
  }
}
