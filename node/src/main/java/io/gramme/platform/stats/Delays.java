package io.gramme.platform.stats;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The latest periods in which a part of the node made requests wait. Short ones cost their caller
 * one comparison. Thread-safe.
 */
public final class Delays {

  /** Shorter periods are not recorded. */
  public static final Duration MIN = Duration.ofMillis(5);

  private static final int MAX_PERIODS = 1_000;

  /**
   * One period.
   *
   * @param cause what requests waited for
   * @param startNanos as {@link System#nanoTime}
   * @param endNanos as {@link System#nanoTime}
   */
  public record Period(Wait cause, long startNanos, long endNanos) {}

  /** The periods at one moment. Each time has one cause, in the order of the fields. */
  public static final class Causes {
    private final CoveredTime collector;
    private final CoveredTime orScheduler;
    private final CoveredTime orDisk;

    private Causes(List<Period> periods) {
      collector = new CoveredTime(periods, Set.of(Wait.COLLECTOR));
      orScheduler = new CoveredTime(periods, Set.of(Wait.COLLECTOR, Wait.SCHEDULER));
      orDisk = new CoveredTime(periods, Set.of(Wait.COLLECTOR, Wait.SCHEDULER, Wait.DISK));
    }

    /** Divides a wait among its causes, and adds their nanoseconds to the sums. */
    void explain(Wait wait, long fromNanos, long toNanos, Map<Wait, Long> sums) {
      long collecting = collector.between(fromNanos, toNanos);
      long paused = orScheduler.between(fromNanos, toNanos);
      long explained = wait == Wait.MAILBOX ? orDisk.between(fromNanos, toNanos) : paused;
      sums.merge(Wait.COLLECTOR, collecting, Long::sum);
      sums.merge(Wait.SCHEDULER, paused - collecting, Long::sum);
      sums.merge(Wait.DISK, explained - paused, Long::sum);
      sums.merge(wait, toNanos - fromNanos - explained, Long::sum);
    }
  }

  private final Deque<Period> latest = new ArrayDeque<>();

  /** Records a period, if it is long. */
  public void record(Wait cause, long startNanos, long endNanos) {
    if (endNanos - startNanos >= MIN.toNanos()) add(new Period(cause, startNanos, endNanos));
  }

  private synchronized void add(Period period) {
    if (latest.size() == MAX_PERIODS) latest.removeFirst();
    latest.addLast(period);
  }

  public Causes causes() {
    return new Causes(latest());
  }

  /** The latest periods in the order of their end. */
  public synchronized List<Period> latest() {
    return List.copyOf(latest);
  }
}
