package io.gramme.service.ring;

import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.plan.MembershipPlan;
import io.gramme.core.ring.plan.PlanProblem;
import io.gramme.documents.Plan;
import io.gramme.service.overview.findings.Names;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Where a change of the ring ends the guarantee of consistent types and conditional writes, or
 * interrupts consistent types.
 *
 * @param now the current ring
 * @param types the names of the consistent types
 * @param withoutVote for each member that has reported, the partitions in which it does not vote
 */
record ConsistentRisks(
    Ring now, MembershipPlan plan, List<String> types, Map<NodeId, Set<Integer>> withoutVote) {

  private static final String EFFECT =
      "acknowledged writes can be lost, two conditional writes can both succeed, and revisions can"
          + " repeat";

  /** The plan with the problem and the warning. */
  MembershipPlan checked() {
    return interruption()
        .map(plan::withWarning)
        .orElse(plan)
        .with(lostMajority().stream().toList());
  }

  /** The risk of a commit that overrides any problem; empty if the plan needs or permits none. */
  Optional<String> ofForce() {
    return types.isEmpty() || plan.mayBeCommitted(false) || !plan.mayBeCommitted(true)
        ? Optional.empty()
        : Optional.of(risk());
  }

  /** The problem if the nodes that remain can lack a write that a majority has acknowledged. */
  Optional<PlanProblem> lostMajority() {
    return certainLoss()
        .or(this::possibleLoss)
        .or(this::lossOfEarlierWrites)
        .map(message -> new PlanProblem(PlanProblem.Kind.LAST_COPIES, message, risk()));
  }

  /**
   * The joint stage needs a majority of the target's replicas, and the new ones enrol during it.
   */
  private Optional<String> interruption() {
    if (types.isEmpty()) return Optional.empty();
    Ring next = Ring.of(plan.target());
    long partitions =
        IntStream.range(0, next.partitions()).filter(it -> needsNewVotes(next, it)).count();
    if (partitions == 0 || !plan.mayBeCommitted(true)) return Optional.empty();
    return Optional.of(
        "%s return 503 in %d of %d partitions while new replicas enrol, because the old ones are no majority there"
            .formatted(subject(), partitions, next.partitions()));
  }

  private static boolean needsNewVotes(Ring next, int partition) {
    List<NodeId> target =
        next.targetList(partition).stream().limit(next.version().replicas()).toList();
    return 2 * next.voters(partition).stream().filter(target::contains).count() <= target.size();
  }

  private Optional<String> certainLoss() {
    List<Integer> partitions = losingMajority(this::lacksVote);
    if (partitions.isEmpty()) return Optional.empty();
    return Optional.of(
        "%s would lose their guarantee, because %d of %d partitions lose a majority of their replicas%s: bring back one of these nodes or its disk"
            .formatted(subject(), partitions.size(), now.partitions(), enrolling(partitions)));
  }

  /** A member without a report may have lost its disk. */
  private Optional<String> possibleLoss() {
    List<Integer> partitions =
        losingMajority(
            (node, partition) -> lacksVote(node, partition) || !withoutVote.containsKey(node));
    if (partitions.isEmpty()) return Optional.empty();
    Set<NodeId> remaining = remaining();
    List<String> silent =
        partitions.stream()
            .flatMap(partition -> groups(partition).get(0).stream())
            .filter(node -> remaining.contains(node) && !withoutVote.containsKey(node))
            .map(NodeId::value)
            .distinct()
            .sorted()
            .toList();
    return Optional.of(
        "%s may lose their guarantee, because %d of %d partitions depend on members that have not reported whether they vote (%s): plan again when they respond"
            .formatted(subject(), partitions.size(), now.partitions(), Names.first(silent)));
  }

  /**
   * A ring with fewer members than replicas may have had more. No step copies the writes of that
   * time to all members, so the missing replicas count as lost. A first version has no such past.
   */
  private Optional<String> lossOfEarlierWrites() {
    if (now.version().epoch() == 1) return Optional.empty();
    Set<NodeId> remaining = remaining();
    int replicas = now.version().replicas();
    boolean isAtRisk =
        IntStream.range(0, now.partitions())
            .mapToObj(partition -> groups(partition).get(0))
            .filter(group -> removesAny(group, remaining))
            .anyMatch(group -> 2 * group.stream().filter(remaining::contains).count() < replicas);
    if (!isAtRisk) return Optional.empty();
    return Optional.of(
        "%s may lose their guarantee, because the remaining members can lack writes from a time when the ring had more members: bring back the node or its disk"
            .formatted(subject()));
  }

  /** An old replica without a vote may have lost its disk. A new one has had no votes to lose. */
  private List<Integer> losingMajority(BiPredicate<NodeId, Integer> lacksVote) {
    Set<NodeId> remaining = remaining();
    return IntStream.range(0, now.partitions())
        .filter(partition -> {
          List<List<NodeId>> groups = groups(partition);
          return losesMajority(groups.get(0), remaining, node -> lacksVote.test(node, partition))
              || losesMajority(groups.get(groups.size() - 1), remaining, node -> false);
        })
        .boxed()
        .toList();
  }

  private Set<NodeId> remaining() {
    return Ring.of(plan.target()).participants();
  }

  private List<List<NodeId>> groups(int partition) {
    return now.groups(partition, now.version().replicas());
  }

  /** Nodes that an unfinished change has removed count too, if this one removes a further one. */
  private boolean losesMajority(
      List<NodeId> group, Set<NodeId> remaining, Predicate<NodeId> lacksVote) {
    Predicate<NodeId> isRemoved = node -> !remaining.contains(node);
    return 2 * group.stream().filter(isRemoved.or(lacksVote)).count() > group.size()
        && removesAny(group, remaining);
  }

  private boolean removesAny(List<NodeId> group, Set<NodeId> remaining) {
    return group.stream()
        .filter(now.participants()::contains)
        .anyMatch(node -> !remaining.contains(node));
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
    if (types.isEmpty()) return "conditional writes";
    return Plan.CONSISTENT_TYPES + " (" + Names.first(types) + ")";
  }
}
