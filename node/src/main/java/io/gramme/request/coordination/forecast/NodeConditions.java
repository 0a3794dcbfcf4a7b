package io.gramme.request.coordination.forecast;

import io.gramme.core.model.NodeId;
import java.util.Map;
import java.util.Set;

/**
 * The conditions of the nodes that decide whether a request succeeds.
 *
 * @param reachable the nodes that respond
 * @param rejectingWrites the nodes that respond, but store neither writes nor hints
 * @param unverified for some nodes, the partitions whose "not found" does not count
 * @param withoutVote for some nodes, the partitions in which they have not enrolled
 */
public record NodeConditions(
    Set<NodeId> reachable,
    Set<NodeId> rejectingWrites,
    Map<NodeId, Set<Integer>> unverified,
    Map<NodeId, Set<Integer>> withoutVote) {

  public NodeConditions {
    reachable = Set.copyOf(reachable);
    rejectingWrites = Set.copyOf(rejectingWrites);
    unverified = Map.copyOf(unverified);
    withoutVote = Map.copyOf(withoutVote);
  }

  /** These nodes have no fault, and all others are down. */
  public static NodeConditions healthy(Set<NodeId> reachable) {
    return new NodeConditions(reachable, Set.of(), Map.of(), Map.of());
  }

  /** Whether a node responds, and votes in a partition. */
  public boolean votes(NodeId node, int partition) {
    return reachable.contains(node)
        && !withoutVote.getOrDefault(node, Set.of()).contains(partition);
  }

  /** Whether a node responds, and stores writes. */
  public boolean acceptsWrites(NodeId node) {
    return reachable.contains(node) && !rejectingWrites.contains(node);
  }

  boolean isVerified(NodeId node, int partition) {
    return !unverified.getOrDefault(node, Set.of()).contains(partition);
  }
}
