package io.gramme.platform.stats;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Samples of counters over the last minute. They give the counts of that minute without a cost for
 * the threads that count. Thread-safe.
 */
final class MinuteCounts {

  /** The minimum interval between two samples. Samples in between are dropped. */
  static final Duration STEP = Duration.ofSeconds(1);

  private static final long MINUTE_NANOS = Duration.ofMinutes(1).toNanos();

  private record Sample(long nanos, Map<Metric, Long> totals) {}

  private final Deque<Sample> samples = new ArrayDeque<>();

  /**
   * @param metrics the counters, all 0 now
   */
  MinuteCounts(Collection<Metric> metrics, long nowNanos) {
    samples.add(
        new Sample(nowNanos, metrics.stream().collect(Collectors.toMap(it -> it, it -> 0L))));
  }

  /** Adds a sample of all counters. */
  synchronized void add(Map<Metric, Long> totals, long nowNanos) {
    if (nowNanos - samples.getLast().nanos() < STEP.toNanos()) return;
    samples.add(new Sample(nowNanos, totals));
    removeOld(nowNanos);
  }

  /** The growth of a counter since the newest sample that is a minute old, or else the first. */
  synchronized long since(Metric metric, long total, long nowNanos) {
    removeOld(nowNanos);
    return total - samples.getFirst().totals().get(metric);
  }

  /** Keeps one sample that is a minute old, and all later ones. */
  private void removeOld(long nowNanos) {
    while (samples.size() > 1) {
      Sample first = samples.removeFirst();
      if (nowNanos - samples.getFirst().nanos() >= MINUTE_NANOS) continue;
      samples.addFirst(first);
      return;
    }
  }
}
