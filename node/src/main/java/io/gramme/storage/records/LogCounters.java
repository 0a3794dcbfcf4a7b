package io.gramme.storage.records;

import io.gramme.core.model.LogPosition;
import java.util.TreeMap;

/**
 * The positions of one start. Vnodes submit their entries in any order, so a position is
 * <i>open</i> from its taking until its write is submitted. Readers stop before the lowest open
 * one. Thread-safe.
 */
final class LogCounters {

  private final int start;

  /** The first counter of each open write, with the id of its log. */
  private final TreeMap<Long, Long> open = new TreeMap<>();

  private long last;

  /**
   * @param first the position before the first entry
   */
  LogCounters(LogPosition first) {
    this.start = first.start();
    this.last = first.counter();
  }

  /** Takes consecutive positions for one write to a log, and returns the first. */
  synchronized LogPosition take(long log, int count) {
    long first = last + 1;
    last += count;
    open.put(first, log);
    return new LogPosition(start, first);
  }

  /** Reports that the write with this result of {@link #take} is submitted or rejected. */
  synchronized void close(LogPosition first) {
    open.remove(first.counter());
  }

  /** The highest position that was taken. */
  synchronized LogPosition last() {
    return new LogPosition(start, last);
  }

  /** The position up to which no entry is going to be added. */
  synchronized LogPosition end() {
    return new LogPosition(start, open.isEmpty() ? last : open.firstKey() - 1);
  }

  synchronized boolean hasOpenWrite(long log) {
    return open.containsValue(log);
  }
}
