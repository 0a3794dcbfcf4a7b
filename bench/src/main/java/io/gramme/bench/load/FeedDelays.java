package io.gramme.bench.load;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;

/**
 * The time from the beginning of a write to the arrival of its page at a waiting consumer. Each
 * connection of a scenario is a bucket with one writer and one consumer. Used once.
 */
final class FeedDelays {

  private static final int MAX_KEYS = 100;

  /** Long enough for a node to reach its longest pause between two attempts. */
  private static final int WAIT_MILLIS = 5_000;

  /**
   * The delays of a scenario.
   *
   * @param missing the acknowledged writes that did not arrive within the timeout of a request
   */
  record Result(Latency delays, long missing) {}

  private final Scenario scenario;
  private final Histogram micros = Outcomes.latencies();

  /** The beginning of each measured write that has not arrived, by key. */
  private final Map<String, Long> sentNanos = new ConcurrentHashMap<>();

  private final CountDownLatch writers;

  FeedDelays(Scenario scenario) {
    this.scenario = scenario;
    writers = new CountDownLatch(scenario.connections());
  }

  /**
   * Runs the scenario.
   *
   * @throws IOException if a request fails, or if no write falls into the measurement
   */
  Result measure(List<LoadedNode> nodes) throws IOException, InterruptedException {
    List<Callable<Void>> tasks = new ArrayList<>();
    for (int i = 0; i < scenario.connections(); i++) {
      FeedBucket bucket = new FeedBucket(nodes, scenario.bucketPath() + "-delay-" + i);
      String cursor = bucket.begin();
      tasks.add(() -> write(bucket));
      tasks.add(() -> consume(bucket, cursor));
    }
    ExecutorService threads = Executors.newFixedThreadPool(tasks.size());
    try {
      for (Future<Void> task : threads.invokeAll(tasks)) task.get();
      if (micros.getTotalCount() == 0 && sentNanos.isEmpty())
        throw new IOException(scenario.name() + " has measured no write; use a longer length");
      return new Result(Latency.of(micros), sentNanos.size());
    } catch (ExecutionException e) {
      throw new IOException(scenario.name() + ": " + e.getCause().getMessage(), e);
    } finally {
      threads.shutdownNow();
    }
  }

  /** The times are those of a Poisson process, so that no write keeps step with a node's pauses. */
  private Void write(FeedBucket bucket) throws IOException, InterruptedException {
    SplittableRandom random = new SplittableRandom();
    double meanNanos = 1e9 * scenario.connections() / scenario.rate();
    byte[] value = new byte[scenario.valueBytes()];
    long measuredNanos = System.nanoTime() + scenario.warmup().toNanos();
    long endNanos = measuredNanos + scenario.length().toNanos();
    try {
      for (long dueNanos = System.nanoTime(); ; ) {
        dueNanos += (long) (meanNanos * random.nextExponential());
        if (dueNanos - endNanos >= 0 || System.nanoTime() - endNanos >= 0) return null;
        TimeUnit.NANOSECONDS.sleep(dueNanos - System.nanoTime());
        String key = UUID.randomUUID().toString();
        random.nextBytes(value);
        long nowNanos = System.nanoTime();
        if (nowNanos - measuredNanos >= 0) sentNanos.put(key, nowNanos);
        bucket.write(key, value);
      }
    } finally {
      writers.countDown();
    }
  }

  private Void consume(FeedBucket bucket, String first) throws IOException {
    String cursor = first;
    while (writers.getCount() > 0) cursor = receive(bucket, cursor);
    long endNanos = System.nanoTime() + ScenarioCommand.REQUEST_TIMEOUT.toNanos();
    while (!sentNanos.isEmpty() && System.nanoTime() - endNanos < 0)
      cursor = receive(bucket, cursor);
    return null;
  }

  /** Returns the next cursor. */
  private String receive(FeedBucket bucket, String cursor) throws IOException {
    FeedBucket.Page page = bucket.page(cursor, MAX_KEYS, WAIT_MILLIS);
    long nowNanos = System.nanoTime();
    for (String key : page.keys()) {
      Long beginNanos = sentNanos.remove(key);
      if (beginNanos != null) record(nowNanos - beginNanos);
    }
    return page.cursor();
  }

  private synchronized void record(long nanos) {
    micros.recordValue(Math.max(1, nanos / 1000));
  }
}
