package io.gramme.platform.stats;

import io.gramme.platform.stats.Latency.Summary;
import io.gramme.platform.stats.Latency.Tail;
import org.HdrHistogram.Histogram;

/** The latencies of one period. Not thread-safe. */
final class TimeBucket {

  /** The precision of a latency in decimal digits: 1 %. */
  static final int DIGITS = 2;

  private final Histogram times = new Histogram(Latency.LONGEST_MICROS, DIGITS);
  private long late;
  private long rejected;

  /**
   * @param completed the latencies of completed and late operations
   * @param late the number of late ones among them
   * @param rejected the number of rejected operations
   */
  void add(Histogram completed, long late, long rejected) {
    // An addition reads thousands of counts. On an idle node, all buckets are empty.
    if (completed.getTotalCount() > 0) times.add(completed);
    this.late += late;
    this.rejected += rejected;
  }

  void add(TimeBucket other) {
    add(other.times, other.late, other.rejected);
  }

  void reset() {
    if (times.getTotalCount() > 0) times.reset();
    late = 0;
    rejected = 0;
  }

  Summary summary() {
    if (times.getTotalCount() == 0) return new Summary(0, 0, 0, 0, 0, 0);
    return new Summary(
        times.getTotalCount(),
        Math.round(times.getMean()),
        times.getValueAtPercentile(50),
        times.getValueAtPercentile(95),
        times.getValueAtPercentile(99),
        times.getMaxValue());
  }

  /** The nearest-rank percentile, with late and rejected operations after all others. */
  Tail tail() {
    long count = times.getTotalCount() + rejected;
    if (count == 0) return Tail.NOTHING;
    long rank = (99 * count + 99) / 100;
    if (rank > count - late - rejected) return new Tail(count, Latency.LONGEST_MICROS);
    return new Tail(count, times.getValueAtPercentile(100.0 * rank / times.getTotalCount()));
  }
}
