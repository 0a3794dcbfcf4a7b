package io.gramme.platform.stats;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** The rates and latencies of the last ten minutes, in steps of five seconds. Thread-safe. */
public final class History {

  /** The time between two points. */
  public static final Duration STEP = Duration.ofSeconds(5);

  /** The number of stored points. */
  public static final int MAX_POINTS = 120;

  private static final double NANOS_PER_SECOND = 1e9;

  private final Deque<Point> points = new ArrayDeque<>();
  private long lastNanos;
  private long lastReads;
  private long lastWrites;
  private long lastErrors;
  private long imported;

  /**
   * One step.
   *
   * @param writesPerSecond the writes of clients, and imported records
   * @param errorsPerSecond see {@link FailedRequests}
   * @param readP99Micros 0 without reads
   * @param writeP99Micros 0 without writes
   */
  public record Point(
      double readsPerSecond,
      double writesPerSecond,
      double errorsPerSecond,
      long readP99Micros,
      long writeP99Micros) {

    static final Point NONE = new Point(0, 0, 0, 0, 0);
  }

  History(long nowNanos) {
    lastNanos = nowNanos;
  }

  /** Counts records that an import has stored as writes of the current step. */
  public synchronized void countImported(int records) {
    imported += records;
  }

  /** Adds a point if a step has passed. After a pause of the process, the missed steps are 0. */
  synchronized void sample(Latency reads, Latency writes, long errors, long nowNanos) {
    long passed = nowNanos - lastNanos;
    if (passed < STEP.toNanos()) return;
    for (long missed = Math.min(MAX_POINTS, passed / STEP.toNanos() - 1); missed > 0; missed--)
      add(Point.NONE);
    double seconds = passed / NANOS_PER_SECOND;
    long readTotal = reads.total();
    long writeTotal = writes.total() + imported;
    add(
        new Point(
            (readTotal - lastReads) / seconds,
            (writeTotal - lastWrites) / seconds,
            (errors - lastErrors) / seconds,
            reads.lastSeconds(nowNanos).p99(),
            writes.lastSeconds(nowNanos).p99()));
    lastNanos = nowNanos;
    lastReads = readTotal;
    lastWrites = writeTotal;
    lastErrors = errors;
  }

  private void add(Point point) {
    if (points.size() == MAX_POINTS) points.removeFirst();
    points.addLast(point);
  }

  /** The points, oldest first. */
  public synchronized List<Point> points() {
    return List.copyOf(points);
  }
}
