package io.gramme.storage;

import java.time.Duration;
import java.time.Instant;

/**
 * The minimum start count: the seconds since 2026. Of two starts of a node, peers accept the one
 * with the higher count. With right clocks, the count grows even after a wiped or restored disk;
 * otherwise the node needs a {@link KnownStartFile}. A directory and its copy also get different
 * counts, so peers can distinguish them.
 *
 * @param now the wall clock
 */
public record FirstStart(Instant now) {

  /** The seconds since this time fit a positive int until 2094. */
  private static final Instant START_OF_COUNT = Instant.parse("2026-01-01T00:00:00Z");

  /** A count that is ahead follows the clock modulo this number of seconds, about 36 hours. */
  private static final int PERIOD = 1 << 17;

  /** Starts in quick succession put a count this far ahead of the clock. */
  private static final int MAX_QUICK_STARTS = 256;

  /**
   * The count of a start of a directory with data.
   *
   * <p>After a wrong clock, the count can be years ahead. If it then grew by one, a copy would
   * repeat the counts of its original, and no peer would detect it.
   *
   * @param previous the count of the previous start
   * @param minimum a {@link #count}; 1 if there is no usable clock
   */
  static int countAfter(int previous, int minimum) {
    int next = previous + 1;
    int behind = minimum - next;
    if (behind < 0 && minimum > 1 && next < Integer.MAX_VALUE - PERIOD)
      behind = Math.floorMod(behind + MAX_QUICK_STARTS, PERIOD) - MAX_QUICK_STARTS;
    return next + Math.max(0, behind);
  }

  /** The start count, at least 1. */
  public int count() {
    return Math.toIntExact(Math.max(1, Duration.between(START_OF_COUNT, now).toSeconds()));
  }
}
