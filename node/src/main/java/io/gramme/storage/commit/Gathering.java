package io.gramme.storage.commit;

/**
 * The time for which a sync waits for further writes. The clients that one sync has served usually
 * write again at once, and would otherwise just miss the next one. A lone client waits for nothing.
 *
 * @param expected the writes of the last sync, and those that waited for a sync at its end
 * @param sinceNanos the end of that sync
 */
record Gathering(int expected, long sinceNanos) {

  /** The wait for each expected write: 0.1 ms. */
  static final long NANOS_PER_WRITE = 100_000;

  /** The wait for all of them: 2 ms. */
  static final long MAX_NANOS = 2_000_000;

  /**
   * The remaining wait; not positive if the sync is due.
   *
   * @param waiting the writes that wait for the sync
   * @param firstNanos the arrival of the first of them
   */
  long leftNanos(int waiting, long firstNanos, long nowNanos) {
    if (waiting >= expected) return 0;
    long waitedNanos = Math.min(nowNanos - sinceNanos, nowNanos - firstNanos);
    return Math.min(expected * NANOS_PER_WRITE, MAX_NANOS) - waitedNanos;
  }
}
