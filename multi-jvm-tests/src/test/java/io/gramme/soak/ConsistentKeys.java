package io.gramme.soak;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * The consistent keys of a run. A few are in use at a time, also from one round to the next, so
 * that races continue on keys whose replicas have lost their disk or have moved. Not thread-safe.
 */
final class ConsistentKeys {

  private static final int IN_USE = 6;

  private final List<ConsistentKey> all = new ArrayList<>();
  private final List<ConsistentKey> inUse = new ArrayList<>();
  private final Set<ConsistentKey> recent = new LinkedHashSet<>();

  /** One of the keys in use. */
  ConsistentKey next(SplittableRandom random) {
    inUse.removeIf(ConsistentKey::isFinished);
    while (inUse.size() < IN_USE) {
      ConsistentKey key = new ConsistentKey("c" + all.size());
      all.add(key);
      inUse.add(key);
    }
    recent.addAll(inUse);
    return inUse.get(random.nextInt(IN_USE));
  }

  List<ConsistentKey> all() {
    return List.copyOf(all);
  }

  /** Returns the keys that were in use since the last call. */
  List<ConsistentKey> takeRecent() {
    List<ConsistentKey> keys = List.copyOf(recent);
    recent.clear();
    return keys;
  }
}
