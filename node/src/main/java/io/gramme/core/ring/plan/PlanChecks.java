package io.gramme.core.ring.plan;

import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingVersion;
import io.gramme.core.ring.Stage;
import io.gramme.core.ring.claim.PlacementViolation;
import io.gramme.core.ring.plan.PlanInputs.Report;
import io.gramme.core.ring.plan.PlanProblem.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * Checks a plan for problems that an operator can override.
 *
 * @param now the current ring, with the transfer progress that all answering nodes have received
 * @param target the next version
 * @param lost the nodes that this change or an unfinished one removes without a transfer
 * @param movement the data that would move
 * @param inputs the reports of the nodes
 * @param isTakeBack whether the plan may overtake unfinished transfers, as a {@link TakeBack}
 */
record PlanChecks(
    Ring now,
    RingVersion target,
    Set<NodeId> lost,
    DataMovement movement,
    PlanInputs inputs,
    boolean isTakeBack) {

  /** The highest number of partitions that a message lists. */
  private static final int MAX_NAMED = 8;

  /** All problems, the most severe first. */
  List<PlanProblem> all() {
    List<PlanProblem> all = new ArrayList<>();
    lastCopies(all);
    for (NodeId node : expected()) reachability(node, all);
    stillMoving(all);
    undeliveredHints(all);
    for (PlacementViolation violation : target.violations()) placement(violation, all);
    for (Member member : target.members()) headroom(member.id(), all);
    return List.copyOf(all);
  }

  /** All participants before and after the change, except lost nodes. */
  private Set<NodeId> expected() {
    Set<NodeId> expected = new TreeSet<>(now.participants());
    target.members().forEach(member -> expected.add(member.id()));
    expected.removeAll(lost);
    return expected;
  }

  private void lastCopies(List<PlanProblem> all) {
    List<Integer> orphaned = new ArrayList<>();
    for (int p = 0; p < now.partitions(); p++) {
      if (lost.containsAll(now.replicaNodes(p, target.replicas()))) orphaned.add(p);
    }
    if (!orphaned.isEmpty())
      all.add(
          new PlanProblem(
              Kind.LAST_COPIES,
              "all replicas of "
                  + named(orphaned, "partition")
                  + " would be lost: bring back one of these nodes or its disk",
              "all keys of these partitions are lost"));
  }

  /**
   * A leave waits for hints only while some partition moves from a layout with that node. The node
   * of a {@link TakeBack} stores the plan first, and refuses it while it has hints.
   */
  private void undeliveredHints(List<PlanProblem> all) {
    if (isTakeBack) return;
    Set<NodeId> dropped = expected();
    dropped.removeAll(Ring.of(target).participants());
    for (NodeId node : dropped)
      all.add(
          new PlanProblem(
              Kind.HINTS,
              node
                  + " stores no partition, and no transfer could wait for its hints: finish the"
                  + " upgrade or the transfers first, or force the plan when it has no hints",
              "acknowledged writes that only the hints of " + node + " contain can be lost"));
  }

  private void reachability(NodeId node, List<PlanProblem> all) {
    boolean isJoining = !now.participants().contains(node);
    if (!inputs.reports().containsKey(node)) {
      all.add(isJoining ? unreachableJoiner(node) : unreachable(node));
      return;
    }
    Report report = inputs.reports().get(node);
    if (!isJoining && !report.ring().equals(now.id()))
      all.add(
          new PlanProblem(
              Kind.OTHER_RING,
              node
                  + " has ring "
                  + report.ring()
                  + " of epoch "
                  + report.epoch()
                  + " instead of "
                  + now.id()
                  + " of epoch "
                  + now.version().epoch()
                  + ": wait until it receives the current ring",
              "two membership changes may be in progress: one is then superseded, and reads may"
                  + " miss writes of its ring"));
  }

  private PlanProblem unreachable(NodeId node) {
    return new PlanProblem(
        Kind.UNREACHABLE,
        node
            + " does not answer: start it. If it will not return, "
            + (now.isLeaving(node) ? "" : "replace it or ")
            + "remove it by force",
        "if "
            + node
            + " still runs, it serves the old ring: reads may miss its writes. Partitions that move"
            + " away from it do not settle until it returns");
  }

  private static PlanProblem unreachableJoiner(NodeId node) {
    return new PlanProblem(
        Kind.NEWCOMER_UNREACHABLE,
        node + " is to join, but does not answer: start it first, or clear the staged changes",
        "partitions that " + node + " gains do not settle until it starts");
  }

  private void stillMoving(List<PlanProblem> all) {
    List<Integer> movingPartitions = unsettled(now);
    if (!movingPartitions.isEmpty() && !isTakeBack) {
      all.add(
          stillMoving(
              named(movingPartitions, "partition") + " of the last change have not settled"));
      return;
    }
    List<NodeId> outdated = new ArrayList<>();
    inputs
        .reports()
        .forEach((node, report) -> {
          boolean isSameRing = report.ring().equals(now.id());
          if (isSameRing && !unsettled(now.with(report.progress())).equals(movingPartitions))
            outdated.add(node);
        });
    if (!outdated.isEmpty())
      all.add(stillMoving(outdated + " have not received the end of the last change"));
  }

  private static List<Integer> unsettled(Ring ring) {
    return IntStream.range(0, ring.partitions())
        .filter(p -> ring.stage(p) != Stage.SETTLED)
        .boxed()
        .toList();
  }

  private static PlanProblem stillMoving(String what) {
    return new PlanProblem(
        Kind.STILL_MOVING,
        what + ": wait for it, or force the plan if a lost node prevents the end of the transfers",
        "unfinished transfers start again, and a node with newer transfer progress than this one may"
            + " miss writes");
  }

  private static void placement(PlacementViolation violation, List<PlanProblem> all) {
    if (violation.avoidable())
      all.add(
          new PlanProblem(
              Kind.PLACEMENT,
              violation.message(),
              "one failure may affect several replicas of these partitions"));
  }

  private void headroom(NodeId node, List<PlanProblem> all) {
    long bytes = movement.in(node);
    long needed = bytes + bytes / 5;
    long free = inputs.freeBytes(node);
    // The size of a partition can omit its latest writes, so a node without room never fits.
    if (!movement.in().containsKey(node) || free >= Math.max(1, needed)) return;
    // A lower capacity can give a member a few other partitions, for which its old ones make room.
    if (movement.released(node) > needed) return;
    String lack =
        free <= 0
            ? "partitions, but its disk is full"
            : "%s and needs a fifth more, but its disk has room for only %s"
                .formatted(mebibytes(bytes), mebibytes(free));
    all.add(
        new PlanProblem(
            Kind.DISK,
            node
                + " receives "
                + lack
                + ", counting gramme.storage.min-free-bytes: free some space, or lower its capacity",
            "the disk of "
                + node
                + " becomes full: it rejects writes, and partitions that move there do not"
                + " settle"));
  }

  private static String mebibytes(long bytes) {
    return (bytes >> 20) + " MiB";
  }

  private static String named(List<Integer> numbers, String what) {
    if (numbers.size() == 1) return what + " " + numbers.get(0);
    String first = numbers.subList(0, Math.min(MAX_NAMED, numbers.size())).toString();
    String some = first.substring(1, first.length() - 1);
    return numbers.size() + " " + what + "s (" + some + (numbers.size() > MAX_NAMED ? ", …)" : ")");
  }
}
