package io.gramme.cluster.catalog;

import io.gramme.core.causality.HybridClock;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.model.NodeId;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** When each other member last had the same catalog as this node. Not thread-safe. */
final class Agreements {

  /**
   * Longer than the error of a clock, and than the time in which a reset tells that a bucket may
   * have new replicas.
   */
  static final long MARGIN_MILLIS = HybridClock.MAX_ERROR_MILLIS;

  private final Map<NodeId, Long> millisByMember = new HashMap<>();

  void onRing(Set<NodeId> others) {
    millisByMember.keySet().retainAll(others);
    others.forEach(member -> millisByMember.putIfAbsent(member, 0L));
  }

  void onEqualCatalog(NodeId peer, long nowMillis) {
    millisByMember.replace(peer, nowMillis);
  }

  /**
   * The time before which this node has all changes of all members. A member that is away holds it
   * back, because it may have made changes of its own.
   */
  HybridTime settledTime(long nowMillis) {
    long earliest = millisByMember.values().stream().reduce(nowMillis, Math::min);
    return HybridTime.ofMillis(Math.max(0, earliest - MARGIN_MILLIS));
  }
}
