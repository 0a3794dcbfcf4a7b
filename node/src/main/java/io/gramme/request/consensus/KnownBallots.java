package io.gramme.request.consensus;

import io.gramme.core.causality.HybridTime;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.TimeUnit;

/**
 * For each partition, the highest ballot that this node has used or that has outbid it, and the
 * highest horizon that a replica has required. A replica promises each number once, so any ballot
 * is safe. Thread-safe.
 *
 * <p>Ballots follow the time in microseconds. Revisions therefore also grow where no promise has
 * survived: after a restore, and in a second ring.
 */
final class KnownBallots {
  /** Each jump to the time costs the replicas a sync of their ceiling, so ballots may lag. */
  private static final long MAX_LAG_MICROS = TimeUnit.MINUTES.toMicros(1);

  /**
   * Within that minute, ballots grow at this fraction of the time, which one ceiling covers. A node
   * without a replica thus exceeds the earlier ballots of other nodes, although it has seen none.
   */
  private static final int SLOWDOWN = 64;

  /** The year 2112. A wrong clock leaves room for revisions that fit a JavaScript number. */
  private static final long MAX_MICROS = 1L << 52;

  private final ConcurrentMap<Integer, Long> highest = new ConcurrentHashMap<>();
  private final ConcurrentMap<Integer, HybridTime> horizons = new ConcurrentHashMap<>();

  /** The highest horizon of a partition, now that this one is known too. */
  HybridTime horizon(int partition, HybridTime known) {
    return horizons.merge(partition, known, HybridTime::latest);
  }

  /**
   * A ballot above all known ones. The first one after a start has no lag.
   *
   * @param promised highest promise of this node's own replica
   * @param nowMillis milliseconds since 1970
   */
  long next(int partition, long promised, long nowMillis) {
    long micros = Math.min(TimeUnit.MILLISECONDS.toMicros(nowMillis), MAX_MICROS);
    long sinceJump = micros % MAX_LAG_MICROS;
    long lagging = micros - sinceJump + sinceJump / SLOWDOWN;
    return highest.merge(
        partition,
        Math.max(promised + 1, micros),
        (known, first) -> Math.max(Math.max(known, promised) + 1, lagging));
  }

  /** It has no effect before the first ballot, which follows the time. */
  void observe(int partition, long ballot) {
    if (ballot > highest.getOrDefault(partition, Long.MAX_VALUE))
      highest.merge(partition, ballot, Math::max);
  }
}
