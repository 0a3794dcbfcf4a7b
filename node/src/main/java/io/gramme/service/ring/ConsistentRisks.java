package io.gramme.service.ring;

import io.gramme.documents.Plan;
import io.gramme.model.NodeId;
import io.gramme.overview.Names;
import io.gramme.ring.Ring;
import io.gramme.ring.plan.MembershipPlan;
import io.gramme.ring.plan.PlanProblem;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Where a change of the ring ends the guarantee of consistent types.
 *
 * @param now the current ring
 * @param types the names of the consistent types
 * @param withoutVote for some members, the partitions in which they do not vote
 */
record ConsistentRisks(
    Ring now, MembershipPlan plan, List<String> types, Map<NodeId, Set<Integer>> withoutVote) {

  private static final String EFFECT =
      "acknowledged writes can be lost, two conditional writes can both succeed, and revisions can"
          + " repeat";

  /** The plan with the problem and the warning of consistent types. */
  MembershipPlan checked() {
    if (types.isEmpty()) return plan;
    return plan.with(lostMajority().stream().toList())
        .withWarning(
            subject()
                + " keep their guarantee only without --force, and if no other member commits a"
                + " change at the same time: one of two such ring versions is superseded");
  }

  /** The risk of a commit that overrides any problem; empty if the plan needs or permits none. */
  Optional<String> ofForce() {
    return types.isEmpty() || plan.mayBeCommitted(false) || !plan.mayBeCommitted(true)
        ? Optional.empty()
        : Optional.of(risk());
  }

  /** The problem if the nodes that remain can lack a write that a majority has acknowledged. */
  Optional<PlanProblem> lostMajority() {
    Set<NodeId> remaining = Ring.of(plan.target()).participants();
    List<Integer> partitions =
        IntStream.range(0, now.partitions())
            .filter(partition -> losesMajority(partition, remaining))
            .boxed()
            .toList();
    if (types.isEmpty() || partitions.isEmpty()) return Optional.empty();
    return Optional.of(
        new PlanProblem(
            PlanProblem.Kind.LAST_COPIES,
            "%s would lose their guarantee, because %d of %d partitions lose a majority of their replicas%s: bring back one of these nodes or its disk"
                .formatted(subject(), partitions.size(), now.partitions(), enrolling(partitions)),
            risk()));
  }

  /** An old replica without a vote may have lost its disk. A new one has had no votes to lose. */
  private boolean losesMajority(int partition, Set<NodeId> remaining) {
    List<List<NodeId>> groups = now.groups(partition, now.version().replicas());
    return losesMajority(groups.get(0), remaining, node -> lacksVote(node, partition))
        || losesMajority(groups.get(groups.size() - 1), remaining, node -> false);
  }

  /** Nodes that an unfinished change has removed count too, if this one removes a further one. */
  private boolean losesMajority(
      List<NodeId> group, Set<NodeId> remaining, Predicate<NodeId> lacksVote) {
    Predicate<NodeId> isRemoved = node -> !remaining.contains(node);
    return 2 * group.stream().filter(isRemoved.or(lacksVote)).count() > group.size()
        && group.stream().filter(isRemoved).anyMatch(now.participants()::contains);
  }

  private boolean lacksVote(NodeId node, int partition) {
    return withoutVote.getOrDefault(node, Set.of()).contains(partition);
  }

  private String enrolling(List<Integer> partitions) {
    List<String> nodes =
        withoutVote.keySet().stream()
            .filter(node -> partitions.stream().anyMatch(partition -> lacksVote(node, partition)))
            .map(NodeId::value)
            .sorted()
            .toList();
    return nodes.isEmpty() ? "" : ", counting those that do not vote (" + Names.first(nodes) + ")";
  }

  private String risk() {
    return subject() + " lose their guarantee: " + EFFECT;
  }

  private String subject() {
    return Plan.CONSISTENT_TYPES + " (" + Names.first(types) + ")";
  }
}
