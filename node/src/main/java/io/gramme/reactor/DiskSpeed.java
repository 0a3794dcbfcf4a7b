package io.gramme.reactor;

import java.time.Duration;
import java.util.OptionalLong;

/**
 * Decides whether tasks that use the disk are so fast that the threads of a {@link Reactor} may run
 * them. Each sign of a wait makes them count as slow for {@link #SLOW_FOR}. Times are those of
 * {@link System#nanoTime}.
 *
 * @param fastFromNanos the time from which tasks count as fast
 * @param readBytes the bytes that the process has read from disks; empty if that is unknown
 * @param measured the totals at the last judgement of the mean time
 */
record DiskSpeed(long fastFromNanos, OptionalLong readBytes, Totals measured) {

  static final Duration SLOW_FOR = Duration.ofSeconds(1);

  /**
   * The time of a task includes its waits for a core. On busy processors, these cause means of
   * several hundred microseconds.
   */
  static final Duration MAX_MEAN = Duration.ofMillis(1);

  /** The time of tasks after which their mean counts. One task that loses its core is shorter. */
  static final Duration SAMPLE = Duration.ofMillis(100);

  /** The number of tasks that have ended, and their time. */
  record Totals(long tasks, long nanos) {}

  /** Tasks that count as fast. */
  static DiskSpeed begin(long nowNanos, OptionalLong readBytes) {
    return new DiskSpeed(nowNanos, readBytes, new Totals(0, 0));
  }

  /** Any read from a disk counts, because even the fastest takes longer than several requests. */
  DiskSpeed onReads(OptionalLong bytes, long nowNanos) {
    if (bytes.isPresent() && bytes.equals(readBytes)) return this;
    return new DiskSpeed(fastFromNanos, bytes, measured).onBlocked(nowNanos);
  }

  /** The mean time shows short waits of writes, for example for a compaction. */
  DiskSpeed onTasks(Totals totals, long nowNanos) {
    long nanos = totals.nanos() - measured.nanos();
    if (nanos < SAMPLE.toNanos()) return this;
    DiskSpeed next = new DiskSpeed(fastFromNanos, readBytes, totals);
    boolean isSlow = nanos > (totals.tasks() - measured.tasks()) * MAX_MEAN.toNanos();
    return isSlow ? next.onBlocked(nowNanos) : next;
  }

  /** A task has blocked its thread. */
  DiskSpeed onBlocked(long nowNanos) {
    return new DiskSpeed(nowNanos + SLOW_FOR.toNanos(), readBytes, measured);
  }

  boolean isFast(long nowNanos) {
    return nowNanos - fastFromNanos >= 0;
  }
}
