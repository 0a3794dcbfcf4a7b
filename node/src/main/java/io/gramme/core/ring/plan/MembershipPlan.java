package io.gramme.core.ring.plan;

import io.gramme.core.codec.ByteWriter;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.NewMembership;
import io.gramme.core.ring.PreviousLayouts;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingId;
import io.gramme.core.ring.RingVersion;
import io.gramme.core.ring.Stage;
import io.gramme.core.ring.claim.PlacementViolation;
import io.gramme.core.ring.plan.PlanProblem.Kind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The result of staged membership changes: the next ring version, the data that moves, its
 * duration, and the problems.
 *
 * @param id a hash of the current ring and the members, owners and removed nodes of the target. It
 *     does not depend on the reports of nodes
 * @param current the current version
 * @param target the next version, without the author and time of a commit; the current version if
 *     the changes are invalid
 * @param staged the changes that the plan applies
 * @param moves the partitions that get new replicas, in the order of partitions
 * @param balances of each member before or after the change, by id
 * @param etaSeconds the expected duration of all transfers, at the recently measured rate
 * @param violations the placement rules that the target breaks, avoidably or not
 * @param problems the reasons not to commit the plan; empty if there are none
 * @param warnings risks that do not prevent a commit
 * @param takeBack present if the plan may overtake the unfinished transfers
 */
public record MembershipPlan(
    RingId id,
    RingVersion current,
    RingVersion target,
    List<Change> staged,
    List<Move> moves,
    List<Balance> balances,
    long etaSeconds,
    List<PlacementViolation> violations,
    List<PlanProblem> problems,
    List<String> warnings,
    Optional<TakeBack> takeBack) {

  /** The previous layouts that only removals may use, so that a lost node always has a way out. */
  private static final int LAYOUTS_FOR_REMOVALS = 4;

  /** Copies the lists. */
  public MembershipPlan {
    staged = List.copyOf(staged);
    moves = List.copyOf(moves);
    balances = List.copyOf(balances);
    violations = List.copyOf(violations);
    problems = List.copyOf(problems);
    warnings = List.copyOf(warnings);
  }

  /**
   * Computes a plan.
   *
   * @param current the current ring
   * @param staged the changes in the order of their application
   * @param inputs the reports of all nodes that answered, including this one
   */
  public static MembershipPlan of(Ring current, List<Change> staged, PlanInputs inputs) {
    RingVersion version = current.version();
    Ring now = current.with(inputs.known(current.progress()));
    MembershipBuilder builder = new MembershipBuilder(now, inputs.reachable());
    for (Change change : staged) change.accept(builder);
    List<PlanProblem> problems = new ArrayList<>(builder.problems());
    preconditions(now, builder.newMembership(), problems);
    boolean hasTarget = problems.stream().noneMatch(problem -> preventsTarget(problem.kind()));
    RingVersion target =
        hasTarget
            ? version.next(
                version.author(),
                version.time(),
                builder.newMembership(),
                now.progress(),
                inputs.fencedReplicas())
            : version;
    Set<NodeId> lost = new TreeSet<>(target.removed());
    lost.addAll(builder.newMembership().removed());
    DataMovement movement = DataMovement.of(hasTarget ? target : version.withoutMoves(), inputs);
    Optional<TakeBack> takeBack = TakeBack.of(now, staged, inputs);
    if (hasTarget)
      problems.addAll(
          new PlanChecks(now, target, lost, movement, inputs, takeBack.isPresent()).all());
    return new MembershipPlan(
        id(version, target),
        version,
        target,
        staged,
        movement.moves(),
        balances(version, target, movement),
        movement.seconds(inputs.rate()),
        target.violations(),
        problems,
        builder.warnings(),
        takeBack);
  }

  /** Whether a problem makes a next version impossible. */
  private static boolean preventsTarget(Kind kind) {
    return kind == Kind.NOTHING_TO_DO
        || kind == Kind.NOBODY_LEFT
        || kind == Kind.TOO_MANY_UNDER_WAY;
  }

  private static void preconditions(
      Ring now, NewMembership newMembership, List<PlanProblem> problems) {
    if (newMembership.members().isEmpty())
      problems.add(
          new PlanProblem(
              Kind.NOBODY_LEFT,
              "the ring would have no members. To end a cluster, stop its nodes instead",
              "cannot be forced: a ring needs at least one member"));
    else if (newMembership.members().equals(now.version().members())
        && newMembership.removed().isEmpty())
      problems.add(
          new PlanProblem(
              Kind.NOTHING_TO_DO,
              "the staged changes do not change the ring",
              "cannot be forced: there is nothing to commit"));
    int inUse = layoutsInUse(now);
    if (!hasRoom(now, newMembership, inUse))
      problems.add(
          new PlanProblem(
              Kind.TOO_MANY_UNDER_WAY,
              inUse + " membership changes are in progress: wait for their transfers",
              "cannot be forced: this is the limit of unfinished changes"));
  }

  /** The removal of a leaving node changes no owner, and so needs no further layout. */
  private static boolean hasRoom(Ring now, NewMembership newMembership, int inUse) {
    if (newMembership.members().equals(now.version().members())) return true;
    int reserved = newMembership.removed().isEmpty() ? LAYOUTS_FOR_REMOVALS : 0;
    return inUse < PreviousLayouts.MAX_LAYOUTS - reserved;
  }

  private static int layoutsInUse(Ring now) {
    Set<Integer> inUse = new TreeSet<>();
    for (int p = 0; p < now.partitions(); p++) {
      if (now.stage(p) != Stage.SETTLED) inUse.add(now.version().previousLayouts().at().get(p));
    }
    return inUse.size();
  }

  private static RingId id(RingVersion current, RingVersion target) {
    ByteWriter out = ByteWriter.growing(1024);
    out.writeRaw(current.id().bytes());
    target.layout().writeTo(out);
    for (NodeId node : target.removed()) out.writeNode(node);
    return RingId.ofContent(out.toByteArray());
  }

  private static List<Balance> balances(
      RingVersion before, RingVersion after, DataMovement movement) {
    Set<NodeId> nodes = new TreeSet<>();
    before.members().forEach(member -> nodes.add(member.id()));
    after.members().forEach(member -> nodes.add(member.id()));
    Map<NodeId, Double> idealBefore = before.claim().ideal();
    Map<NodeId, Double> idealAfter = after.claim().ideal();
    return nodes.stream()
        .map(node ->
            new Balance(
                node,
                Collections.frequency(before.owners(), node),
                idealBefore.getOrDefault(node, 0.0),
                Collections.frequency(after.owners(), node),
                idealAfter.getOrDefault(node, 0.0),
                movement.in(node),
                movement.out(node)))
        .toList();
  }

  /** This plan with further problems. */
  public MembershipPlan with(List<PlanProblem> more) {
    List<PlanProblem> all = new ArrayList<>(problems);
    all.addAll(more);
    return new MembershipPlan(
        id,
        current,
        target,
        staged,
        moves,
        balances,
        etaSeconds,
        violations,
        all,
        warnings,
        takeBack);
  }

  /** This plan with a further warning, which precedes the others. */
  public MembershipPlan withWarning(String warning) {
    List<String> all = new ArrayList<>(warnings);
    all.add(0, warning);
    return new MembershipPlan(
        id,
        current,
        target,
        staged,
        moves,
        balances,
        etaSeconds,
        violations,
        problems,
        all,
        takeBack);
  }

  /** The risks of a forced commit, and the reasons why some problems cannot be forced. */
  public List<String> risks() {
    return problems.stream().map(PlanProblem::risk).distinct().toList();
  }

  /** Whether the plan may be committed; {@code force} overrides the problems that allow it. */
  public boolean mayBeCommitted(boolean force) {
    return problems.stream().allMatch(problem -> force && problem.canBeForced());
  }

  /** The number of bytes that move. */
  public long bytes() {
    return moves.stream().mapToLong(Move::bytes).sum();
  }

  /**
   * The next ring version.
   *
   * @param author the node that commits the plan
   * @param timeMillis now, since 1970
   * @throws IllegalStateException if the plan may not be committed
   */
  public RingVersion commit(NodeId author, long timeMillis, boolean force) {
    if (!mayBeCommitted(force))
      throw new IllegalStateException("the plan has problems: " + problems);
    return new RingVersion(
        target.epoch(),
        target.parent(),
        author,
        timeMillis,
        target.replicas(),
        target.members(),
        target.owners(),
        target.previousLayouts(),
        target.removed());
  }
}
