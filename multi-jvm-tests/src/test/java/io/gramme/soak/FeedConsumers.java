package io.gramme.soak;

import io.gramme.soak.history.Content;
import io.gramme.soak.history.HistoryFile;
import io.gramme.soak.history.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * The consumers of all feeds of a run, each in its own thread. They follow their feeds during a
 * round, and keep their cursors and mirrors from one round to the next.
 */
final class FeedConsumers implements AutoCloseable {

  /** A small page ends within the entries of one write. A large one lets a consumer catch up. */
  private static final List<Integer> PAGE_KEYS = List.of(1, 5, 100, 1_000);

  /** With this pause, each fault meets some pages, and the ring spends little time on them. */
  private static final int MAX_PAUSE_MILLIS = 2_000;

  private static final int WAIT_MILLIS = 300;

  /** A step of a consumer's thread. */
  private interface Task {
    void run() throws InterruptedException;
  }

  private final HistoryFile history;
  private final List<FeedConsumer> consumers;
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final List<Future<?>> running = new ArrayList<>();
  private CountDownLatch stop = new CountDownLatch(0);

  FeedConsumers(Nodes nodes, HistoryFile history) {
    this.history = history;
    consumers = Buckets.FEEDS.stream().map(it -> new FeedConsumer(nodes, it, history)).toList();
  }

  /** Starts to request pages from some nodes, until the next audit. */
  void follow(List<Integer> targets, SplittableRandom random) {
    CountDownLatch end = new CountDownLatch(1);
    stop = end;
    for (FeedConsumer consumer : consumers) {
      SplittableRandom own = random.split();
      start(() -> {
        while (!end.await(own.nextInt(MAX_PAUSE_MILLIS), TimeUnit.MILLISECONDS)) {
          int maxKeys = PAGE_KEYS.get(own.nextInt(PAGE_KEYS.size()));
          consumer.advance(targets, maxKeys, own.nextBoolean() ? WAIT_MILLIS : 0);
        }
      });
    }
  }

  /** Ends the following, and runs a {@link MirrorAuditor} for each consumer. */
  void audit(List<Integer> members, Map<Key, Content> audited, List<Key> unread)
      throws InterruptedException {
    stop.countDown();
    awaitAll();
    for (FeedConsumer consumer : consumers)
      start(() -> new MirrorAuditor(consumer, members, history).audit(audited, unread));
    awaitAll();
  }

  /** Afterwards, no consumer appends to the history. */
  @Override
  public void close() {
    threads.shutdownNow();
    try {
      threads.awaitTermination(Deadline.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void start(Task task) {
    running.add(
        threads.submit(() -> {
          task.run();
          return null;
        }));
  }

  private void awaitAll() throws InterruptedException {
    try {
      for (Future<?> task : running) task.get();
      running.clear();
    } catch (ExecutionException e) {
      throw new RunFailedException("a consumer failed: " + e.getCause());
    }
  }
}
