package io.gramme.request.coordination;

import io.gramme.core.model.NodeId;
import io.gramme.core.quorum.Requirement;
import java.util.List;
import java.util.Optional;

/**
 * The replicas that have all keys while anti-entropy fills the others after a rise of {@code
 * n_val}. The new replicas are verified, but their "not found" says nothing about earlier writes.
 *
 * @param groups the former replicas of each quorum group; empty if all replicas are filled
 */
public record FormerReplicas(List<List<NodeId>> groups) {
  public static final FormerReplicas NONE = new FormerReplicas(List.of());

  static FormerReplicas of(ReplicaSet filled) {
    return new FormerReplicas(
        filled.groups().stream()
            .map(group -> group.slots().stream().map(filled.primaries()::get).toList())
            .toList());
  }

  /** The fewest of some replicas that include one of each majority. */
  public static int enoughOf(int replicas) {
    return (replicas + 1) / 2;
  }

  /**
   * What a read lacks beside its quorum. Any node with versions can stand for a former replica, so
   * keys that are copied or written again stay available.
   *
   * @param readQuorum the R of the read; no group needs more
   * @param withVersions number of nodes that have returned versions
   * @param withoutKey the verified primaries that have returned "not found"
   */
  public Optional<Refusal> shortfall(int readQuorum, int withVersions, List<NodeId> withoutKey) {
    for (List<NodeId> group : groups) {
      List<NodeId> unfilled = withoutKey.stream().filter(it -> !group.contains(it)).toList();
      int got = withVersions + withoutKey.size() - unfilled.size();
      int required = Math.min(readQuorum, enoughOf(group.size()));
      if (got < required)
        return Optional.of(new Refusal.Unsatisfied(Requirement.R, got, required, unfilled));
    }
    return Optional.empty();
  }
}
