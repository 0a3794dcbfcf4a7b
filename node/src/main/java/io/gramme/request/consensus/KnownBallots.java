package io.gramme.request.consensus;

import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

/**
 * For each partition, the highest ballot that this node has used or that has outbid it. It only
 * saves rejections: a replica promises each number once, so any ballot is safe. Thread-safe.
 */
final class KnownBallots {

  private final ConcurrentMap<Integer, Long> highest = new ConcurrentHashMap<>();

  /**
   * A ballot above all known ones.
   *
   * @param promised highest promise of this node's own replica
   */
  long next(int partition, long promised) {
    return highest.merge(partition, promised + 1, (known, least) -> Math.max(known + 1, least));
  }

  void observe(int partition, long ballot) {
    highest.merge(partition, ballot, Math::max);
  }
}
