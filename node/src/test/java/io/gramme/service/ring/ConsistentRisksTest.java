package io.gramme.service.ring;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingVersion;
import io.gramme.core.ring.plan.Change;
import io.gramme.core.ring.plan.MembershipPlan;
import io.gramme.core.ring.plan.PlanInputs;
import io.gramme.documents.Plan;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ConsistentRisksTest {

  private static final NodeId ANN = new NodeId("ann");
  private static final NodeId BOB = new NodeId("bob");
  private static final NodeId CAT = new NodeId("cat");
  private static final NodeId DAN = new NodeId("dan");
  private static final NodeId EVE = new NodeId("eve");
  private static final Ring RING =
      Ring.of(RingVersion.first(Stream.of(ANN, BOB, CAT).map(Member::of).toList(), 8, 3));
  private static final List<String> NAMES = List.of("names");

  private final Map<NodeId, Set<Integer>> withoutVote =
      new HashMap<>(Map.of(ANN, Set.of(), BOB, Set.of()));

  private Ring ring = RING;

  private MembershipPlan unchecked(List<NodeId> answering, Change... changes) {
    SortedMap<NodeId, PlanInputs.Report> reports = new TreeMap<>();
    for (NodeId node : answering)
      reports.put(
          node,
          new PlanInputs.Report(
              ring.id(), ring.version().epoch(), ring.progress(), new TreeMap<>(), Long.MAX_VALUE));
    return MembershipPlan.of(ring, List.of(changes), new PlanInputs(reports, 0));
  }

  private Plan plan(List<String> types, List<NodeId> answering, Change... changes) {
    MembershipPlan plan = unchecked(answering, changes);
    MembershipPlan checked = new ConsistentRisks(ring, plan, types, withoutVote).checked();
    return new PlanReport(checked, new ConsistentRisks(ring, checked, types, withoutVote).ofForce())
        .document();
  }

  /** BOB and CAT have acknowledged a write, and no comparison has brought it to ANN since. */
  @Test
  void objectsToSecondRemovalFromRingOfThree() {
    ring =
        Ring.of(
            unchecked(List.of(ANN, BOB), new Change.ForceRemove(CAT))
                .commit(ANN, 1, false)
                .withoutMoves());

    assertThat(plan(NAMES, List.of(ANN), new Change.ForceRemove(BOB)).refusals())
        .singleElement()
        .asString()
        .contains("may lose their guarantee", "when the ring had more members");
    assertThat(plan(NAMES, List.of(ANN, BOB), new Change.Leave(BOB)).refusals()).isEmpty();
  }

  @Test
  void acceptsRemovalFromRingThatBeganWithTwo() {
    ring = Ring.of(RingVersion.first(List.of(Member.of(ANN), Member.of(BOB)), 8, 3));

    assertThat(plan(NAMES, List.of(ANN), new Change.ForceRemove(BOB)).refusals()).isEmpty();
  }

  @Test
  void objectsWhenAMajorityIsRemovedOrReplacedWithoutATransfer() {
    Plan plan =
        plan(
            NAMES,
            List.of(ANN, DAN),
            new Change.ForceRemove(BOB),
            new Change.Replace(CAT, Member.of(DAN)));

    assertThat(plan.refusals())
        .singleElement()
        .asString()
        .startsWith("consistent types (names) would lose their guarantee, because 8 of 8");
    assertThat(plan.risks()).singleElement().asString().contains("lose their guarantee");
  }

  @Test
  void objectsToRemovedMajorityWithoutConsistentType() {
    Plan plan =
        plan(List.of(), List.of(ANN), new Change.ForceRemove(BOB), new Change.ForceRemove(CAT));

    assertThat(plan.refusals())
        .anyMatch(it -> it.startsWith("conditional writes would lose their"));
  }

  /** BOB has lost its disk, and ANN may lack a write that BOB and CAT have acknowledged. */
  @Test
  void objectsToRemovalWhileAnotherReplicaDoesNotVote() {
    withoutVote.put(BOB, Set.of(1, 2));

    assertThat(plan(NAMES, List.of(ANN, BOB), new Change.ForceRemove(CAT)).refusals())
        .singleElement()
        .asString()
        .contains("2 of 8 partitions", "do not vote (bob)");
    withoutVote.put(CAT, Set.of());
    assertThat(plan(NAMES, List.of(ANN, CAT), new Change.ForceRemove(BOB)).refusals()).isEmpty();
    assertThat(
            plan(NAMES, List.of(ANN, BOB, CAT, DAN), new Change.Replace(CAT, Member.of(DAN)))
                .refusals())
        .isEmpty();
  }

  @Test
  void objectsToRemovalWhileAnotherReplicaHasNotReportedItsVotes() {
    withoutVote.remove(BOB);

    assertThat(plan(NAMES, List.of(ANN, BOB), new Change.ForceRemove(CAT)).refusals())
        .singleElement()
        .asString()
        .contains("may lose their guarantee", "8 of 8 partitions", "whether they vote (bob)");
    assertThat(plan(NAMES, List.of(ANN, BOB, CAT, DAN), new Change.Join(Member.of(DAN))).refusals())
        .isEmpty();
  }

  @Test
  void acceptsTheLossOfAMinority() {
    Plan plan = plan(NAMES, List.of(ANN, BOB), new Change.ForceRemove(CAT));

    assertThat(plan.refusals()).isEmpty();
    assertThat(plan.risks()).isEmpty();
    assertThat(plan.warnings()).noneMatch(it -> it.startsWith(Plan.CONSISTENT_TYPES));
  }

  @Test
  void acceptsTheReplacementOfAMajorityThatTransfersItsData() {
    Plan plan =
        plan(
            NAMES,
            List.of(ANN, BOB, CAT, DAN, EVE),
            new Change.Replace(BOB, Member.of(DAN)),
            new Change.Replace(CAT, Member.of(EVE)));

    assertThat(plan.refusals()).isEmpty();
    assertThat(plan.warnings()).anyMatch(it -> it.contains("return 503 in 8 of 8 partitions"));
  }

  @Test
  void expectsNoInterruptionFromOneJoin() {
    Plan plan = plan(NAMES, List.of(ANN, BOB, CAT, DAN), new Change.Join(Member.of(DAN)));

    assertThat(plan.warnings()).isEmpty();
  }

  @Test
  void namesTheGuaranteeFirstAmongTheRisksOfAnyForcedCommit() {
    Plan plan = plan(NAMES, List.of(ANN, BOB, DAN), new Change.Join(Member.of(DAN)));

    assertThat(plan.risks()).hasSize(2).first().asString().startsWith(Plan.CONSISTENT_TYPES);
  }

  @Test
  void addsNothingWithoutConsistentTypes() {
    Plan plan =
        plan(List.of(), List.of(ANN), new Change.ForceRemove(BOB), new Change.ForceRemove(CAT));

    assertThat(plan.toString()).doesNotContain("consistent");
  }
}
