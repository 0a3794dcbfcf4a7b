package io.gramme.core.ring.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Memberships;
import io.gramme.core.ring.PreviousLayouts;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingId;
import io.gramme.core.ring.RingProgress;
import io.gramme.core.ring.RingVersion;
import io.gramme.core.ring.TransferProgress;
import io.gramme.core.ring.plan.Change.Capacity;
import io.gramme.core.ring.plan.Change.ForceRemove;
import io.gramme.core.ring.plan.Change.Join;
import io.gramme.core.ring.plan.Change.Leave;
import io.gramme.core.ring.plan.Change.Replace;
import io.gramme.core.ring.plan.Change.Zone;
import io.gramme.core.ring.plan.PlanInputs.Report;
import io.gramme.core.ring.plan.PlanProblem.Kind;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class MembershipPlanTest {

  private static final NodeId ANN = new NodeId("ann");
  private static final NodeId BOB = new NodeId("bob");
  private static final NodeId CAT = new NodeId("cat");
  private static final NodeId DAN = new NodeId("dan");
  private static final NodeId EVE = new NodeId("eve");
  private static final NodeId FAY = new NodeId("fay");
  private static final NodeId GUS = new NodeId("gus");
  private static final NodeId HAL = new NodeId("hal");
  private static final long MIB = 1 << 20;

  private static final Ring RING =
      Ring.of(RingVersion.first(Memberships.of("ann", "bob", "cat", "dan", "eve", "fay"), 64, 3));

  private static MembershipPlan plan(PlanInputs inputs, Change... staged) {
    return MembershipPlan.of(RING, List.of(staged), inputs);
  }

  /** Every node answers, each partition has one MiB, and all disks have room. */
  private static PlanInputs all(Ring ring, NodeId... joining) {
    SortedMap<NodeId, Report> reports = new TreeMap<>();
    for (NodeId node : ring.participants()) {
      SortedMap<Integer, Long> stored = new TreeMap<>();
      for (int p = 0; p < ring.partitions(); p++) {
        if (ring.isPrimary(node, p, 3)) stored.put(p, MIB);
      }
      reports.put(
          node, new Report(ring.id(), ring.version().epoch(), ring.progress(), stored, 1000 * MIB));
    }
    for (NodeId node : joining) reports.put(node, joiningNode(1000 * MIB));
    return new PlanInputs(reports, MIB);
  }

  private static Report joiningNode(long freeBytes) {
    return new Report(RingId.NONE, 0, RingProgress.none(RingId.NONE), new TreeMap<>(), freeBytes);
  }

  private static PlanInputs without(PlanInputs inputs, NodeId absent) {
    SortedMap<NodeId, Report> reports = new TreeMap<>(inputs.reports());
    reports.remove(absent);
    return new PlanInputs(reports, inputs.bytesPerSecond());
  }

  private static PlanInputs with(PlanInputs inputs, NodeId node, Report report) {
    SortedMap<NodeId, Report> reports = new TreeMap<>(inputs.reports());
    reports.put(node, report);
    return new PlanInputs(reports, inputs.bytesPerSecond());
  }

  private static List<Kind> kinds(MembershipPlan plan) {
    return plan.problems().stream().map(PlanProblem::kind).toList();
  }

  @Test
  void awaitsNodeThatLeavesWithoutPartitionOrObjects() {
    Ring ring = Ring.of(RingVersion.first(Memberships.of("ann", "bob", "cat", "dan"), 1, 3));
    NodeId last = ring.preferenceList(0).get(3);
    List<Change> leave = List.of(new Change.Leave(last));

    Ring next = Ring.of(MembershipPlan.of(ring, leave, all(ring)).commit(last, 1, false));
    assertThat(next.isLeaving(last)).isTrue();
    assertThat(next.leavingWithoutPartition(0)).containsExactly(last);
    assertThat(next.awaited(3)).contains(last);
    var duringUpgrade = new PlanInputs(all(ring).reports(), 0, 0);
    assertThat(kinds(MembershipPlan.of(ring, leave, duringUpgrade))).containsExactly(Kind.HINTS);
  }

  @Test
  void planOfJoinHasMovesBytesAndDuration() {
    MembershipPlan plan = plan(all(RING, GUS), new Join(Member.of(GUS)));
    assertThat(plan.problems()).isEmpty();
    assertThat(plan.violations()).isEmpty();
    assertThat(plan.mayBeCommitted(false)).isTrue();
    assertThat(plan.moves()).isNotEmpty().allMatch(move -> move.bytes() == MIB);
    long received = plan.moves().stream().filter(move -> move.to().equals(GUS)).count();
    Balance gus = plan.balances().get(6);
    assertThat(gus.node()).isEqualTo(GUS);
    assertThat(gus.ownedBefore()).isZero();
    assertThat(gus.ownedAfter()).isBetween(9, 10);
    assertThat(gus.idealAfter()).isBetween(9.0, 9.2);
    assertThat(gus.bytesIn()).isEqualTo(received * MIB);
    assertThat(plan.etaSeconds()).isEqualTo(received);
    assertThat(plan.bytes()).isEqualTo(plan.moves().size() * MIB);
  }

  @Test
  void commitReturnsPlannedVersion() {
    MembershipPlan plan = plan(all(RING, GUS), new Join(Member.of(GUS)));
    RingVersion next = plan.commit(BOB, 1234, false);
    assertThat(next.descendsFrom(RING.version())).isTrue();
    assertThat(next.author()).isEqualTo(BOB);
    assertThat(next.time()).isEqualTo(1234);
    assertThat(next.owners()).isEqualTo(plan.target().owners());
    Ring ring = Ring.of(next);
    for (Move move : plan.moves()) {
      assertThat(ring.gaining(move.partition())).contains(move.to());
      assertThat(ring.replicaNodes(move.partition(), 3)).contains(move.from(), move.to());
    }
  }

  @Test
  void idDependsOnResultNotOnReports() {
    MembershipPlan plan = plan(all(RING, GUS), new Join(Member.of(GUS)));
    PlanInputs later = with(all(RING, GUS), GUS, joiningNode(5));
    assertThat(plan(later, new Join(Member.of(GUS))).id()).isEqualTo(plan.id());
    assertThat(plan(all(RING), new Leave(FAY)).id())
        .isNotEqualTo(plan.id())
        .isNotEqualTo(plan(without(all(RING), FAY), new ForceRemove(FAY)).id());
  }

  @Test
  void leavingNodeParticipatesUntilItsTransfersEnd() {
    MembershipPlan plan = plan(all(RING), new Leave(FAY));
    assertThat(plan.problems()).isEmpty();
    assertThat(plan.warnings()).isEmpty();
    RingVersion next = plan.commit(ANN, 1, false);
    assertThat(next.removed()).isEmpty();
    assertThat(Ring.of(next).participants()).contains(FAY);
    assertThat(plan.balances().get(5).ownedAfter()).isZero();
    assertThat(plan.balances().get(5).bytesOut()).isPositive();
  }

  @Test
  void replacesUnreachableNodeWithoutOtherMoves() {
    MembershipPlan plan = plan(without(all(RING, GUS), BOB), new Replace(BOB, Member.of(GUS)));
    assertThat(plan.problems()).isEmpty();
    assertThat(plan.warnings())
        .hasSize(1)
        .allMatch(it -> it.startsWith("bob is removed without a transfer"));
    assertThat(plan.target().owners())
        .isEqualTo(RING.version().owners().stream().map(o -> o.equals(BOB) ? GUS : o).toList());
    assertThat(plan.moves()).allMatch(move -> move.from().equals(BOB) && move.to().equals(GUS));
    Ring next = Ring.of(plan.commit(ANN, 1, false));
    assertThat(next.version().removed()).containsExactly(BOB);
    assertThat(next.participants()).doesNotContain(BOB).contains(GUS);
    assertThat(plan.balances())
        .filteredOn(b -> b.node().equals(BOB))
        .allMatch(b -> b.bytesOut() == 0);
  }

  @Test
  void reachableNodeTransfersItsPartitionsToReplacement() {
    MembershipPlan plan = plan(all(RING, GUS), new Replace(BOB, Member.of(GUS)));
    assertThat(plan.problems()).isEmpty();
    assertThat(plan.warnings()).isEmpty();
    assertThat(plan.target().removed()).isEmpty();
    assertThat(Ring.of(plan.target()).participants()).contains(BOB, GUS);
  }

  @Test
  void replacementCanBeReplacedInSamePlan() {
    MembershipPlan plan =
        plan(
            all(RING, GUS),
            new Replace(BOB, Member.of(new NodeId("hal"))),
            new Replace(new NodeId("hal"), Member.of(GUS)));
    assertThat(Collections.frequency(plan.target().owners(), GUS))
        .isEqualTo(Collections.frequency(RING.version().owners(), BOB));
    assertThat(plan.target().removed()).isEmpty();
  }

  @Test
  void reportsUnreachableMemberUnlessItIsRemoved() {
    MembershipPlan plan = plan(without(all(RING, GUS), BOB), new Join(Member.of(GUS)));
    assertThat(kinds(plan)).containsExactly(Kind.UNREACHABLE);
    assertThat(plan.problems().get(0).message()).startsWith("bob does not answer: start it");
    assertThat(plan.risks()).hasSize(1).allMatch(risk -> risk.contains("bob"));
    assertThat(plan.mayBeCommitted(false)).isFalse();
    assertThat(plan.mayBeCommitted(true)).isTrue();
    assertThatIllegalStateException().isThrownBy(() -> plan.commit(ANN, 1, false));
    assertThat(plan.commit(ANN, 1, true).epoch()).isEqualTo(2);
    assertThat(kinds(plan(without(all(RING), BOB), new ForceRemove(BOB)))).isEmpty();
    assertThat(kinds(plan(without(all(RING), BOB), new Leave(BOB))))
        .containsExactly(Kind.UNREACHABLE);
  }

  @Test
  void reportsUnreachableJoiningNode() {
    MembershipPlan plan = plan(all(RING), new Join(Member.of(GUS)));
    assertThat(kinds(plan)).containsExactly(Kind.NEWCOMER_UNREACHABLE);
    assertThat(plan.problems().get(0).message())
        .isEqualTo(
            "gus is to join, but does not answer: start it first, or clear the staged changes");
  }

  @Test
  void reportsNodeWithAnotherRing() {
    RingId other = new RingId("f".repeat(32));
    Report report = new Report(other, 7, RingProgress.none(other), new TreeMap<>(), 1000 * MIB);
    MembershipPlan plan = plan(with(all(RING), CAT, report), new Leave(FAY));
    assertThat(kinds(plan)).containsExactly(Kind.OTHER_RING);
    assertThat(plan.problems().get(0).message())
        .startsWith("cat has ring ffffffff of epoch 7 instead of " + RING.id() + " of epoch 1");
  }

  @Test
  void reportsUnfinishedChange() {
    Ring moving = Ring.of(plan(all(RING), new Leave(FAY)).commit(ANN, 1, false));
    MembershipPlan unfinished = MembershipPlan.of(moving, List.of(new Leave(EVE)), all(moving));
    assertThat(kinds(unfinished)).containsExactly(Kind.STILL_MOVING);
    assertThat(unfinished.problems().get(0).message()).contains("partitions (").contains("…");
    Ring settled = moving.with(settled(moving));
    PlanInputs reports = all(settled);
    assertThat(kinds(MembershipPlan.of(settled, List.of(new Leave(EVE)), reports))).isEmpty();
    // The reports of other nodes contain progress that the planning node has not received.
    assertThat(kinds(MembershipPlan.of(moving, List.of(new Leave(EVE)), reports))).isEmpty();
    PlanInputs outdated = with(reports, BOB, all(moving).reports().get(BOB));
    assertThat(MembershipPlan.of(settled, List.of(new Leave(EVE)), outdated).problems())
        .hasSize(1)
        .allMatch(it -> it.message().startsWith("[bob] have not received the end"));
  }

  @Test
  void removesNodeThatFailsWhileItLeaves() {
    Ring moving = Ring.of(plan(all(RING), new Leave(FAY)).commit(ANN, 1, false));
    PlanInputs inputs = without(all(moving), FAY);
    MembershipPlan plan = MembershipPlan.of(moving, List.of(new ForceRemove(FAY)), inputs);
    assertThat(kinds(plan)).containsExactly(Kind.STILL_MOVING);
    Ring next = Ring.of(plan.commit(ANN, 2, true));
    assertThat(next.participants()).doesNotContain(FAY);
    assertThat(next.version().removed()).containsExactly(FAY);
    assertThat(next.isSettled()).isFalse();
  }

  @Test
  void reportsForcedRemovalOfReachableMember() {
    MembershipPlan plan = plan(all(RING), new ForceRemove(FAY));
    assertThat(kinds(plan)).containsExactly(Kind.STILL_ANSWERS);
    assertThat(plan.mayBeCommitted(true)).isTrue();
  }

  @Test
  void reportsLossOfAllReplicas() {
    Ring two = Ring.of(RingVersion.first(Memberships.of("ann", "bob"), 8, 2));
    MembershipPlan lost =
        MembershipPlan.of(
            two,
            List.of(new Join(Member.of(GUS)), new ForceRemove(ANN), new ForceRemove(BOB)),
            new PlanInputs(new TreeMap<>(Map.of(GUS, joiningNode(MIB))), 0));
    assertThat(kinds(lost)).contains(Kind.LAST_COPIES);
    assertThat(lost.problems().get(0).message()).startsWith("all replicas of 8 partitions");
  }

  @Test
  void reportsDiskWithLessThanFifthMoreThanItReceives() {
    Change join = new Join(Member.of(GUS));
    long in = plan(all(RING, GUS), join).balances().get(6).bytesIn();
    PlanInputs enough = with(all(RING), GUS, joiningNode(in + in / 5));
    assertThat(kinds(plan(enough, join))).isEmpty();
    MembershipPlan plan = plan(with(all(RING), GUS, joiningNode(in + in / 5 - 1)), join);
    assertThat(kinds(plan)).containsExactly(Kind.DISK);
    assertThat(plan.problems().get(0).message())
        .startsWith("gus receives " + in / MIB + " MiB and needs a fifth more");
  }

  @Test
  void reportsNodeWithoutRoomAlsoIfItsPartitionsAreEmpty() {
    Report empty = new Report(RING.id(), 1, RING.progress(), new TreeMap<>(), MIB);
    SortedMap<NodeId, Report> reports = new TreeMap<>(Map.of(GUS, joiningNode(0)));
    RING.participants().forEach(node -> reports.put(node, empty));

    assertThat(kinds(plan(new PlanInputs(reports, 0), new Join(Member.of(GUS)))))
        .containsExactly(Kind.DISK);
  }

  @Test
  void acceptsLowerCapacityOfFullMemberThatGivesUpMoreThanItReceives() {
    Ring ring = Ring.of(RingVersion.first(Memberships.of("ann", "bob", "cat", "dan"), 64, 3));
    Report full = new Report(ring.id(), 1, ring.progress(), new TreeMap<>(), 0);
    PlanInputs inputs = with(all(ring), BOB, full);

    MembershipPlan plan = MembershipPlan.of(ring, List.of(new Capacity(BOB, 50)), inputs);

    assertThat(plan.balances().get(1).bytesIn()).isPositive();
    assertThat(kinds(plan)).isEmpty();
    assertThat(kinds(MembershipPlan.of(ring, List.of(new Leave(DAN)), inputs)))
        .containsExactly(Kind.DISK);
  }

  @Test
  void takesBackChangeWhoseTransfersAllWaitForOneNode() {
    Ring joining = stuckAt(GUS, new Join(Member.of(GUS)));
    Ring growing = stuckAt(FAY, new Capacity(FAY, 150));

    assertThat(kinds(planOf(joining, new Leave(GUS)))).isEmpty();
    assertThat(kinds(planOf(joining, new Replace(GUS, Member.of(HAL))))).isEmpty();
    assertThat(kinds(planOf(growing, new Capacity(FAY, 100)))).isEmpty();
    assertThat(Ring.of(planOf(joining, new Leave(GUS)).target()).awaited(3)).contains(GUS);
  }

  @Test
  void takesNothingBackWhileAnyPartitionCanSettleWithoutThatNode() {
    Ring both = stuckAt(GUS, new Join(Member.of(GUS)), new Join(Member.of(HAL)));
    Ring joining = stuckAt(GUS, new Join(Member.of(GUS)));
    Change leave = new Leave(GUS);

    assertThat(kinds(planOf(Ring.of(both.version()), leave))).containsExactly(Kind.STILL_MOVING);
    assertThat(kinds(planOf(joining, new Leave(FAY)))).containsExactly(Kind.STILL_MOVING);
    assertThat(kinds(planOf(joining, new Capacity(GUS, 200)))).containsExactly(Kind.STILL_MOVING);
    assertThat(kinds(planOf(joining, leave, new Leave(FAY)))).containsExactly(Kind.STILL_MOVING);
    assertThat(kinds(MembershipPlan.of(joining, List.of(leave), without(all(joining), GUS))))
        .contains(Kind.STILL_MOVING);
    Report behind = all(Ring.of(both.version())).reports().get(BOB);
    assertThat(MembershipPlan.of(both, List.of(leave), with(all(both), BOB, behind)).problems())
        .singleElement()
        .matches(it -> it.message().startsWith("[bob] have not received"));
  }

  @Test
  void warnsOfZonesAndCapacityThatPlanGivesUp() {
    List<Member> members =
        List.of(new Member(ANN, 100, "a"), new Member(BOB, 100, "b"), new Member(CAT, 200, "c"));
    Ring ring = Ring.of(RingVersion.first(members, 8, 3));

    assertThat(planOf(ring, new Replace(CAT, new Member(HAL, 200, "c"))).warnings()).isEmpty();
    assertThat(planOf(ring, new Zone(CAT, "renamed")).warnings()).isEmpty();
    for (Change change : List.of(new Leave(CAT), new Zone(CAT, "b")))
      assertThat(planOf(ring, change).warnings())
          .singleElement()
          .matches(it -> it.startsWith("the ring gives up zone c, and then has 2 zones"));
    assertThat(planOf(ring, new Replace(CAT, Member.of(HAL))).warnings())
        .satisfiesExactly(
            it -> assertThat(it).startsWith("hal has a capacity of 100 percent, and cat had 200"),
            it -> assertThat(it).startsWith("the ring gives up zone c"),
            it -> assertThat(it).startsWith("hal has no zone, unlike other members"));
  }

  private static MembershipPlan planOf(Ring ring, Change... staged) {
    PlanInputs inputs = ring.isMember(HAL) ? all(ring) : all(ring, HAL);
    return MembershipPlan.of(ring, List.of(staged), inputs);
  }

  /** The ring after a change in which all nodes but one have done what they can. */
  private static Ring stuckAt(NodeId node, Change... staged) {
    Ring ring = Ring.of(plan(all(RING, GUS, HAL), staged).commit(ANN, 1, false));
    RingProgress progress = ring.progress();
    for (int p = 0; p < ring.partitions(); p++) {
      List<NodeId> gaining = ring.gaining(p);
      TransferProgress reached =
          gaining.contains(node) ? TransferProgress.READY : TransferProgress.COMPLETE;
      for (NodeId each : gaining)
        if (!each.equals(node)) progress = progress.with(p, each, reached);
    }
    return ring.with(progress);
  }

  @Test
  void forceDoesNotOverrideInvalidChanges() {
    PlanInputs inputs = all(RING, GUS);
    assertNever(
        plan(inputs, new Leave(GUS)), Kind.UNKNOWN_NODE, "gus cannot leave: it is not a member");
    assertNever(plan(inputs, new ForceRemove(GUS)), Kind.UNKNOWN_NODE, "gus cannot be removed");
    assertNever(plan(inputs, new Zone(GUS, "a")), Kind.UNKNOWN_NODE, "gus cannot change its zone");
    assertNever(
        plan(inputs, new Capacity(GUS, 10)), Kind.UNKNOWN_NODE, "gus cannot change its capacity");
    assertNever(
        plan(inputs, new Replace(GUS, Member.of(DAN))),
        Kind.UNKNOWN_NODE,
        "gus cannot be replaced");
    assertNever(
        plan(inputs, new Join(Member.of(ANN))), Kind.ALREADY_A_MEMBER, "ann is already a member");
    assertNever(
        plan(inputs, new Replace(BOB, Member.of(ANN))),
        Kind.ALREADY_A_MEMBER,
        "ann is already a member: it cannot replace bob");
    assertNever(
        plan(inputs, new Capacity(ANN, 1001)),
        Kind.OUT_OF_RANGE,
        "the capacity of ann is 1 to 1000 percent, not 1001");
    assertNever(plan(inputs, new Zone(ANN, "rack 1")), Kind.OUT_OF_RANGE, "'rack 1' is not a zone");
    assertNever(plan(inputs), Kind.NOTHING_TO_DO, "the staged changes do not change");
    assertNever(
        plan(inputs, new Capacity(ANN, 100)),
        Kind.NOTHING_TO_DO,
        "the staged changes do not change");
    Ring alone = Ring.of(RingVersion.first(Memberships.of("ann"), 8, 3));
    assertNever(
        MembershipPlan.of(alone, List.of(new Leave(ANN)), all(alone)),
        Kind.NOBODY_LEFT,
        "the ring would have no members");
  }

  private static void assertNever(MembershipPlan plan, Kind kind, String beginning) {
    assertThat(kinds(plan)).contains(kind);
    assertThat(plan.problems())
        .filteredOn(problem -> problem.kind() == kind)
        .allMatch(problem -> problem.message().startsWith(beginning));
    assertThat(plan.mayBeCommitted(true)).isFalse();
    assertThatIllegalStateException().isThrownBy(() -> plan.commit(ANN, 1, true));
  }

  @Test
  void limitsUnfinishedForcedChanges() {
    Ring ring = RING;
    NodeId[] names = new NodeId[PreviousLayouts.MAX_LAYOUTS + 2];
    MembershipPlan plan = plan(all(RING));
    for (int i = 0; i < names.length; i++) {
      names[i] = new NodeId("x" + i);
      PlanInputs inputs = all(ring, names[i]);
      plan = MembershipPlan.of(ring, List.of(new Join(Member.of(names[i]))), inputs);
      if (!plan.mayBeCommitted(true)) break;
      ring = Ring.of(plan.commit(ANN, i, true));
    }
    assertThat(ring.version().previousLayouts().layouts())
        .hasSizeLessThanOrEqualTo(PreviousLayouts.MAX_LAYOUTS)
        .hasSizeGreaterThan(1);
  }

  private static RingProgress settled(Ring ring) {
    RingProgress all = ring.progress();
    for (int p = 0; p < ring.partitions(); p++) {
      for (NodeId node : ring.gaining(p)) all = all.with(p, node, TransferProgress.COMPLETE);
    }
    return all;
  }
}
