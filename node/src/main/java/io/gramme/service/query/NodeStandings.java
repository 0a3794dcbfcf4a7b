package io.gramme.service.query;

import io.gramme.core.model.NodeId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** What a page knows about the nodes: their standing in the latest plan, and their responses. */
final class NodeStandings {

  /** A late node has this fraction of the replica timeout. */
  private static final int LATE_DIVISOR = 4;

  private final Map<NodeId, Long> lastResponseMillis = new HashMap<>();
  private final Set<NodeId> slow = new HashSet<>();
  private final Set<NodeId> withAbandonedRead = new HashSet<>();
  private QueryPlan plan;

  NodeStandings(QueryPlan plan) {
    this.plan = plan;
  }

  void onPlan(QueryPlan current) {
    plan = current;
  }

  void onResponse(NodeId from, long nowMillis) {
    lastResponseMillis.put(from, nowMillis);
    slow.remove(from);
  }

  void onOverdue(NodeId node) {
    slow.add(node);
  }

  /** A node that works through many scans is not silent, although the last of them wait long. */
  boolean isOverdue(NodeId node, long askedMillis, long nowMillis, long timeoutMillis) {
    long silentSince = Math.max(askedMillis, lastResponseMillis.getOrDefault(node, askedMillis));
    boolean isLate = plan.standing().apply(node) == QueryPlan.Standing.LATE;
    return nowMillis - silentSince >= (isLate ? timeoutMillis / LATE_DIVISOR : timeoutMillis);
  }

  /**
   * Whether a read has waited long enough for a late node. It is true once for each node, because
   * the quorum may need it.
   */
  boolean givesUpRead(NodeId node, long waitedMillis, long timeoutMillis) {
    return plan.standing().apply(node) == QueryPlan.Standing.LATE
        && waitedMillis >= timeoutMillis / LATE_DIVISOR
        && withAbandonedRead.add(node);
  }

  /** The preference of a replica that has no request and has rejected none. */
  Preference preference(NodeId node) {
    return switch (plan.standing().apply(node)) {
      case REACHABLE -> {
        if (slow.contains(node)) yield Preference.DOUBTFUL;
        yield node.equals(plan.self()) ? Preference.THIS_NODE : Preference.REACHABLE;
      }
      case LATE -> Preference.DOUBTFUL;
      case SUSPECTED -> Preference.SUSPECTED;
      case UNREACHABLE -> Preference.UNUSABLE;
    };
  }

  Optional<Obstacle> obstacle(NodeId node) {
    return switch (plan.standing().apply(node)) {
      case REACHABLE, LATE, SUSPECTED -> Optional.empty();
      case UNREACHABLE -> Optional.of(Obstacle.UNREACHABLE);
    };
  }
}
