package io.gramme.service.query;

import io.gramme.core.index.Query;
import java.time.Duration;

/**
 * Decides when a page of a query may begin, so that reads and writes of keys go first. While they
 * and the running pages need all cores, a pause follows the beginning of each page. It grows with
 * the requests for keys, up to a limit, and does not depend on the end of a page. Neither a silent
 * member nor a steady load of keys therefore stops the queries. Not thread-safe.
 */
final class PagePace {

  /** The shortest pause of one core, for each partition: about five times the cost of its scans. */
  static final long NANOS_PER_PARTITION = 300_000;

  /** A shared scan and its messages cost about as much as the scans of this many partitions. */
  private static final int COST_OF_NODE = 4;

  /** A partition with scans of its own costs about this many times one in a shared scan. */
  private static final int SHARING_FACTOR = 16;

  /** The longest pause, as a multiple of the shortest. */
  static final int MAX_STRETCH = 10;

  /** Keys count as served for this time after a request for one was in flight. */
  static final long KEYS_NANOS = Duration.ofSeconds(1).toNanos();

  /** Timers are up to this much late, and later pages make up for that. */
  private static final long LATE_NANOS = Duration.ofMillis(10).toNanos();

  /** The sentence for a page that has waited until its timeout. */
  static final String REFUSAL =
      "the queries of this node wait behind reads and writes of keys; send fewer at once";

  private final int cores;
  private long nextNanos;
  private long keysUntilNanos;

  PagePace(int cores, long nowNanos) {
    this.cores = cores;
    nextNanos = nowNanos;
    keysUntilNanos = nowNanos;
  }

  /**
   * The time for which the next page waits, unless a request ends earlier.
   *
   * @param pages the pages that run on this node
   * @param keyRequests the reads and writes of clients that are in flight on this node
   */
  Duration delay(long nowNanos, int pages, long keyRequests) {
    if (keyRequests > 0) keysUntilNanos = nowNanos + KEYS_NANOS;
    boolean hasRoom = keysUntilNanos - nowNanos <= 0 || pages + keyRequests < cores;
    return hasRoom ? Duration.ZERO : Duration.ofNanos(Math.max(0, nextNanos - nowNanos));
  }

  /** The cost of a page, as a number of partitions that have scans of their own. */
  static int costOf(QueryPlan plan, Query query) {
    int partitions = plan.ring().partitions();
    if (!query.sharesScans()) return partitions;
    int ofNodes = COST_OF_NODE * plan.ring().participants().size();
    return Math.min(partitions, ofNodes + partitions / SHARING_FACTOR);
  }

  /** A page that begins ahead of the pace delays the next one only by its own pause. */
  void onBegin(long nowNanos, int cost, long keyRequests) {
    long lateNanos = Math.max(0, Math.min(LATE_NANOS, nowNanos - nextNanos));
    long stretch = Math.min(MAX_STRETCH, 1 + keyRequests / cores);
    nextNanos = nowNanos - lateNanos + stretch * cost * NANOS_PER_PARTITION / cores;
  }
}
