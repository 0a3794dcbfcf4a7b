package io.gramme.platform.stats;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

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
  public record Period(Wait cause, long startNanos, long endNanos) {

    /** Whether the period covers the time between two successive points. */
    boolean covers(long fromNanos, long toNanos) {
      return startNanos - fromNanos <= 0 && toNanos - endNanos <= 0;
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

  /** The latest periods in the order of their end. */
  public synchronized List<Period> latest() {
    return List.copyOf(latest);
  }
}
