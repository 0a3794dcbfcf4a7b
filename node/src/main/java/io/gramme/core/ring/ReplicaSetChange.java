package io.gramme.core.ring;

import io.gramme.core.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The old and new replicas of a partition. They determine which nodes must fetch keys before the
 * partition settles.
 *
 * <p>A node gains keys if its position among the first N is lower after the change. If the ring now
 * has fewer than N members, a read needs fewer responses. The first node then also collects the
 * keys of the leaving nodes.
 *
 * @param origin the first N nodes of the preference list before the change
 * @param target the first N nodes after the change
 * @param replicas N, for which the partitions are assigned
 * @param removed nodes that no longer participate, so that none can read from them
 */
public record ReplicaSetChange(
    List<NodeId> origin, List<NodeId> target, int replicas, Set<NodeId> removed) {

  /** The nodes that gain keys, in the order of the target; empty if the partition does not move. */
  List<NodeId> gaining() {
    List<NodeId> gaining = new ArrayList<>();
    for (int i = 0; i < target.size(); i++) {
      int before = origin.indexOf(target.get(i));
      if (before < 0 || before > i || i == 0 && collects()) gaining.add(target.get(i));
    }
    return List.copyOf(gaining);
  }

  /** Whether the first node of the target collects the keys of the leaving nodes. */
  boolean collects() {
    return target.size() < replicas
        && origin.stream().anyMatch(node -> !target.contains(node) && !removed.contains(node));
  }
}
