package io.gramme.platform.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** A message is a number, which is also its size. */
class OutboxTest {

  private static final long MAX = Outbox.MAX_BATCH_BYTES;

  private final Queue<Runnable> tasks = new ArrayDeque<>();
  private final List<List<Long>> frames = new ArrayList<>();
  private final Outbox<Long> outbox = new Outbox<>(tasks::add, size -> size, frames::add);

  @Test
  void sendsMessagesOfOneMomentTogether() {
    send(1, 2, 3);
    send(4);
    assertThat(frames).containsExactly(List.of(1L, 2L, 3L), List.of(4L));
  }

  @Test
  void dividesBatchAtItsLimit() {
    send(MAX - 1, 1, 1, MAX + 1, 2);
    assertThat(frames)
        .containsExactly(List.of(MAX - 1, 1L), List.of(1L), List.of(MAX + 1), List.of(2L));
  }

  @Test
  void sendsMoreMessagesThanOneTaskTakes() {
    send(new long[3_000]);
    assertThat(frames).hasSize(3).flatMap(frame -> frame).hasSize(3_000);
  }

  @Test
  void keepsOrderOfEachThread() {
    int each = 50_000;
    Queue<Long> sent = new ConcurrentLinkedQueue<>();
    ExecutorService threads = Executors.newFixedThreadPool(4);
    try {
      Outbox<Long> shared = new Outbox<>(threads, any -> 100, sent::addAll);
      threads.execute(() -> LongStream.rangeClosed(1, each).forEach(shared::add));
      threads.execute(() -> LongStream.rangeClosed(1, each).forEach(it -> shared.add(-it)));
      await().until(() -> sent.size() == 2 * each);
      assertThat(sent.stream().filter(it -> it > 0)).hasSize(each).isSorted();
      assertThat(sent.stream().filter(it -> it < 0).map(it -> -it)).isSorted();
    } finally {
      threads.shutdown();
    }
  }

  private void send(long... messages) {
    for (long message : messages) outbox.add(message);
    assertThat(tasks).hasSize(1);
    while (!tasks.isEmpty()) tasks.remove().run();
  }
}
