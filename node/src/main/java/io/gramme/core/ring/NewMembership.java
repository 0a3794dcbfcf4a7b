package io.gramme.core.ring;

import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The membership after a change.
 *
 * @param members the members after the change
 * @param removed nodes that the operator declares lost: transfers neither read from them nor wait
 *     for them
 * @param successors for each replaced node, the node that takes over its partitions
 */
public record NewMembership(
    List<Member> members, Set<NodeId> removed, Map<NodeId, NodeId> successors) {

  public NewMembership {
    members = List.copyOf(members);
    removed = Set.copyOf(removed);
    successors = Map.copyOf(successors);
  }

  /** A membership of these nodes. All others leave. */
  static NewMembership to(Collection<Member> members) {
    return new NewMembership(List.copyOf(members), Set.of(), Map.of());
  }

  /** These owners, with each replaced node exchanged for its successor. */
  List<NodeId> inherited(List<NodeId> owners) {
    return owners.stream().map(owner -> successors.getOrDefault(owner, owner)).toList();
  }
}
