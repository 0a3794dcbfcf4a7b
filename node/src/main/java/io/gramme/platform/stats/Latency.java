package io.gramme.platform.stats;

import java.time.Duration;
import java.util.concurrent.atomic.LongAdder;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;

/**
 * The latencies of one kind of operation over the last minute and the last seconds, and their
 * number. Thread-safe.
 *
 * <p>Recording is wait-free. A query assigns all new records to the current time bucket. For exact
 * results of the last seconds, a component therefore queries every second. More queries only
 * increase the precision.
 */
public final class Latency {

  /** The maximum age of operations in {@link #tailSince}. */
  public static final Duration RECENT = Duration.ofSeconds(5);

  /** The largest recorded latency, in microseconds. Longer operations count as this long. */
  public static final long LONGEST_MICROS = Duration.ofMinutes(10).toNanos() / 1_000;

  private static final int RECENT_BUCKETS = 10;
  private static final int MINUTE_BUCKETS = 6;

  private final Recorder recorder = new Recorder(LONGEST_MICROS, TimeBucket.DIGITS);
  private final LongAdder begun = new LongAdder();
  private final LongAdder ended = new LongAdder();
  private final LongAdder late = new LongAdder();
  private final LongAdder rejected = new LongAdder();
  private final SlidingWindow recent;
  private final SlidingWindow minute;
  private Histogram interval = recorder.getIntervalHistogram();
  private long countedLate;
  private long countedRejected;

  /** The latencies of the last minute, in microseconds. */
  public record Summary(long count, long mean, long median, long p95, long p99, long max) {}

  /**
   * The 99th percentile of latencies. A late or rejected operation counts as the slowest, because a
   * node that rejects all requests is not fast.
   *
   * @param count the number of all operations
   * @param p99 microseconds; 0 without operations, {@link #LONGEST_MICROS} if more than 1 % of them
   *     were late or rejected
   */
  public record Tail(long count, long p99) {

    /** The result without operations. */
    public static final Tail NOTHING = new Tail(0, 0);
  }

  public Latency(long nowNanos) {
    recent = new SlidingWindow(RECENT_BUCKETS, RECENT.dividedBy(RECENT_BUCKETS), nowNanos);
    minute = new SlidingWindow(MINUTE_BUCKETS, Duration.ofSeconds(10), nowNanos);
  }

  /** Counts the begin of an operation. A call of a {@code record} method must follow. */
  public void begin() {
    begun.increment();
  }

  /** Records a completed operation. */
  public void record(long nanos) {
    recorder.recordValue(Math.min(LONGEST_MICROS, Math.max(0, nanos / 1_000)));
    ended.increment();
  }

  /** Records an operation that reached its deadline. */
  public void recordLate(long nanos) {
    late.increment();
    record(nanos);
  }

  /** Records an operation that was rejected because of a limit. */
  public void recordRejected() {
    rejected.increment();
    ended.increment();
  }

  /** The number of operations that ended since the start of the node. */
  public long total() {
    return ended.sum();
  }

  /** The number of operations between {@link #begin} and their end. */
  public long inFlight() {
    long endedBefore = ended.sum();
    return Math.max(0, begun.sum() - endedBefore);
  }

  /** The latencies of operations that completed in the last 50 to 60 seconds. */
  public synchronized Summary lastMinute(long nowNanos) {
    update(nowNanos);
    return minute.sum().summary();
  }

  /** The latencies of operations that completed in the last {@link #RECENT}. */
  public synchronized Summary lastSeconds(long nowNanos) {
    update(nowNanos);
    return recent.sum().summary();
  }

  /** The tail of the last 50 to 60 seconds. */
  public synchronized Tail tailOfMinute(long nowNanos) {
    update(nowNanos);
    return minute.sum().tail();
  }

  /**
   * The tail of operations since a change, without those before it. It covers at most {@link
   * #RECENT}, and may omit the first half second.
   */
  public synchronized Tail tailSince(long nowNanos, long sinceNanos) {
    update(nowNanos);
    return recent.sumAfter(sinceNanos).tail();
  }

  private void update(long nowNanos) {
    interval = recorder.getIntervalHistogram(interval);
    long newLate = late.sum() - countedLate;
    long newRejected = rejected.sum() - countedRejected;
    countedLate += newLate;
    countedRejected += newRejected;
    recent.at(nowNanos).add(interval, newLate, newRejected);
    minute.at(nowNanos).add(interval, newLate, newRejected);
  }
}
