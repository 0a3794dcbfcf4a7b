package io.gramme.platform.admission;

import io.gramme.platform.stats.Latency.Tail;

/** The latencies of client reads and writes over a period. */
public record ForegroundLatency(Tail reads, Tail writes) {

  /** No client requests. */
  public static final ForegroundLatency NONE = new ForegroundLatency(Tail.NOTHING, Tail.NOTHING);

  /** The number of requests, including failed ones. */
  public long count() {
    return reads.count() + writes.count();
  }

  /**
   * The higher 99th percentile of reads and writes, in microseconds. Many fast reads must not hide
   * slow writes.
   */
  public long p99() {
    return Math.max(reads.p99(), writes.p99());
  }
}
