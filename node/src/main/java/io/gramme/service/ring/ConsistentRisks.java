package io.gramme.service.ring;

import io.gramme.documents.Plan;
import io.gramme.model.NodeId;
import io.gramme.overview.Names;
import io.gramme.ring.Ring;
import io.gramme.ring.plan.MembershipPlan;
import io.gramme.ring.plan.PlanProblem;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Where a change of the ring ends the guarantee of consistent types.
 *
 * @param now the current ring
 * @param types the names of the consistent types
 */
record ConsistentRisks(Ring now, MembershipPlan plan, List<String> types) {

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
    long partitions =
        IntStream.range(0, now.partitions())
            .filter(
                partition ->
                    now.groups(partition, now.version().replicas()).stream()
                        .anyMatch(group -> losesMajority(group, remaining)))
            .count();
    if (types.isEmpty() || partitions == 0) return Optional.empty();
    return Optional.of(
        new PlanProblem(
            PlanProblem.Kind.LAST_COPIES,
            "%s would lose their guarantee, because %d of %d partitions lose a majority of their replicas: bring back one of these nodes or its disk"
                .formatted(subject(), partitions, now.partitions()),
            risk()));
  }

  /** Nodes that an unfinished change has removed count too, if this one removes a further one. */
  private boolean losesMajority(List<NodeId> group, Set<NodeId> remaining) {
    List<NodeId> lost = group.stream().filter(node -> !remaining.contains(node)).toList();
    return 2 * lost.size() > group.size() && lost.stream().anyMatch(now.participants()::contains);
  }

  private String risk() {
    return subject() + " lose their guarantee: " + EFFECT;
  }

  private String subject() {
    return Plan.CONSISTENT_TYPES + " (" + Names.first(types) + ")";
  }
}
