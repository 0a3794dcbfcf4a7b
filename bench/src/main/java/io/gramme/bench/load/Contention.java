package io.gramme.bench.load;

import io.gramme.bench.load.AtomicCounter.Attempt;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * The result of clients that add to one new counter. They repeat each attempt without a pause, so
 * only the store can make their chances equal.
 *
 * @param clients the number of attempts of each client, by their end
 * @param count the value of the counter afterwards
 */
record Contention(List<Map<Attempt, Long>> clients, long count) {

  /** Runs a client for each element of {@code counters}, which all name the same key. */
  static Contention measure(List<AtomicCounter> counters, Duration length)
      throws IOException, InterruptedException {
    long endNanos = System.nanoTime() + length.toNanos();
    List<Callable<Map<Attempt, Long>>> tasks = new ArrayList<>();
    for (AtomicCounter counter : counters) tasks.add(() -> addUntil(counter, endNanos));
    ExecutorService threads = Executors.newFixedThreadPool(tasks.size());
    try {
      List<Map<Attempt, Long>> clients = new ArrayList<>();
      for (Future<Map<Attempt, Long>> client : threads.invokeAll(tasks)) clients.add(client.get());
      return new Contention(clients, counters.get(0).value());
    } catch (ExecutionException e) {
      throw new IOException("a client failed: " + e.getCause(), e);
    } finally {
      threads.shutdownNow();
    }
  }

  /** The attempts with one end, over all clients. */
  LongSummaryStatistics of(Attempt end) {
    return clients.stream().mapToLong(client -> client.getOrDefault(end, 0L)).summaryStatistics();
  }

  /** Whether the count lies between the acknowledged and the possible additions. */
  boolean isCountRight() {
    long surplus = count - of(Attempt.ADDED).getSum();
    return surplus >= 0 && surplus <= of(Attempt.UNKNOWN).getSum();
  }

  boolean hasStarvedClient() {
    return of(Attempt.ADDED).getMin() == 0;
  }

  private static Map<Attempt, Long> addUntil(AtomicCounter counter, long endNanos)
      throws InterruptedException {
    Map<Attempt, Long> attempts = new EnumMap<>(Attempt.class);
    while (System.nanoTime() - endNanos < 0) attempts.merge(counter.add(), 1L, Long::sum);
    return attempts;
  }
}
