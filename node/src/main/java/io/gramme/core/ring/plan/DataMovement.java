package io.gramme.core.ring.plan;

import io.gramme.core.model.NodeId;
import io.gramme.core.ring.PreferenceListCache;
import io.gramme.core.ring.ReplicaSetChange;
import io.gramme.core.ring.RingVersion;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The data that a ring change moves. For each partition, every new replica among the first N
 * receives it from a replica that leaves the first N.
 *
 * @param moves in the order of partitions
 * @param in the bytes that each node receives; an entry for each node with a new replica
 * @param out the bytes that each node sends; no entry for 0
 * @param released the bytes that each node deletes when their partitions have settled
 */
record DataMovement(
    List<Move> moves, Map<NodeId, Long> in, Map<NodeId, Long> out, Map<NodeId, Long> released) {

  /** The movement from a version's previous layouts to its current one. */
  static DataMovement of(RingVersion target, PlanInputs inputs) {
    PreferenceListCache lists = new PreferenceListCache(target);
    List<Move> moves = new ArrayList<>();
    Map<NodeId, Long> in = new HashMap<>();
    Map<NodeId, Long> out = new HashMap<>();
    Map<NodeId, Long> released = new HashMap<>();
    for (int p = 0; p < target.partitions(); p++) {
      if (!lists.moves(p)) continue;
      ReplicaSetChange change = lists.change(p);
      long bytes = inputs.bytesOf(p);
      List<NodeId> leaving = without(change.origin(), change.target());
      List<NodeId> arriving = without(change.target(), change.origin());
      for (NodeId node : leaving) released.merge(node, bytes, Long::sum);
      for (int i = 0; i < arriving.size(); i++) {
        NodeId from = i < leaving.size() ? leaving.get(i) : change.origin().get(0);
        moves.add(new Move(p, from, arriving.get(i), bytes));
        in.merge(arriving.get(i), bytes, Long::sum);
        out.merge(sender(from, change, target.removed()), bytes, Long::sum);
      }
    }
    return new DataMovement(
        List.copyOf(moves), Map.copyOf(in), Map.copyOf(out), Map.copyOf(released));
  }

  private static List<NodeId> without(List<NodeId> some, List<NodeId> others) {
    return some.stream().filter(node -> !others.contains(node)).toList();
  }

  /** The node that sends the data: the first remaining replica if {@code from} is removed. */
  private static NodeId sender(NodeId from, ReplicaSetChange change, Set<NodeId> removed) {
    if (!removed.contains(from)) return from;
    return change.origin().stream().filter(n -> !removed.contains(n)).findFirst().orElse(from);
  }

  long in(NodeId node) {
    return in.getOrDefault(node, 0L);
  }

  long out(NodeId node) {
    return out.getOrDefault(node, 0L);
  }

  long released(NodeId node) {
    return released.getOrDefault(node, 0L);
  }

  /** The number of seconds until the node with the most traffic has finished. */
  long seconds(double bytesPerSecond) {
    long max = 0;
    for (long bytes : in.values()) max = Math.max(max, bytes);
    for (long bytes : out.values()) max = Math.max(max, bytes);
    return (long) Math.ceil(max / bytesPerSecond);
  }
}
