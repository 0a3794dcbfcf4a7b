package io.gramme.repair.reaping;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.causality.VersionVector;
import io.gramme.core.machine.Step;
import io.gramme.core.merkle.LeafEntry;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.repair.reaping.ReapEffect.AwaitAnswers;
import io.gramme.repair.reaping.ReapEffect.AwaitDrained;
import io.gramme.repair.reaping.ReapEffect.AwaitMark;
import io.gramme.repair.reaping.ReapEffect.Compare;
import io.gramme.repair.reaping.ReapEffect.Confirm;
import io.gramme.repair.reaping.ReapEffect.CountHints;
import io.gramme.repair.reaping.ReapEffect.ReadRoots;
import io.gramme.repair.reaping.ReapEffect.Reap;
import io.gramme.repair.reaping.ReapEffect.Report;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.DeletedKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReapRoundTest {

  private static final NodeId ANN = new NodeId("ann");
  private static final NodeId BOB = new NodeId("bob");
  private static final NodeId CAT = new NodeId("cat");
  private static final NodeId DAN = new NodeId("dan");
  private static final LeafEntry CART = new LeafEntry(Key.of("carts", "ann"), 1);
  private static final LeafEntry BOX = new LeafEntry(Key.of("carts", "bob"), 2);
  private static final ReapPlan PLAN =
      new ReapPlan(
          List.of(ANN, BOB, CAT, DAN),
          List.of(),
          List.of(new DeletedKey(CART, 3), new DeletedKey(BOX, 2)));

  private final List<ReapEffect> effects = new ArrayList<>();
  private ReapRound round;

  @Test
  void reapsTombstonesThatAllPrimariesStore() {
    begin();
    assertThat(effects)
        .containsExactly(
            new CountHints(ANN),
            new CountHints(BOB),
            new CountHints(CAT),
            new CountHints(DAN),
            new ReadRoots(ANN),
            new ReadRoots(BOB),
            new ReadRoots(CAT),
            new ReadRoots(DAN),
            new AwaitAnswers());
    noHints();
    assertThat(effects)
        .containsExactlyInAnyOrder(
            new Confirm(ANN, List.of(CART, BOX)),
            new Confirm(BOB, List.of(CART, BOX)),
            new Confirm(CAT, List.of(CART)),
            new Confirm(DAN, List.of()),
            new AwaitAnswers());
    effects.clear();
    apply(round.onConfirmed(ANN, List.of(CART, BOX)));
    apply(round.onConfirmed(BOB, List.of(CART, BOX)));
    apply(round.onConfirmed(CAT, List.of(CART)));
    assertThat(effects).isEmpty();
    apply(round.onConfirmed(DAN, List.of()));
    apply(round.onMarked());
    assertThat(effects).containsExactly(new AwaitMark(), new AwaitDrained());
    effects.clear();
    apply(round.onDeadline());
    for (NodeId node : List.of(ANN, BOB, CAT)) apply(round.onConfirmed(node, List.of()));
    assertThat(effects).contains(new Confirm(DAN, List.of())).noneMatch(Reap.class::isInstance);
    effects.clear();
    apply(round.onConfirmed(DAN, List.of()));
    assertThat(effects)
        .containsExactlyInAnyOrder(
            new Reap(ANN, List.of(CART, BOX)),
            new Reap(BOB, List.of(CART, BOX)),
            new Reap(CAT, List.of(CART)),
            new AwaitAnswers());
    effects.clear();
    for (NodeId node : List.of(ANN, BOB, CAT)) apply(round.onReaped(node));
    assertThat(effects).containsExactly(new Report(ReapEnding.REAPED, 2));
  }

  /** The tombstone of BOX records two replicas. CAT, the third, can store an old copy. */
  @Test
  void comparesOtherCopiesBeforeConfirmation() {
    begin();
    countNothing();
    assertThat(effects).containsExactly(new Compare(), new AwaitDrained());
    effects.clear();
    apply(round.onCompared(List.of(new DeletedKey(CART, 3), new DeletedKey(BOX, 3))));
    assertThat(effects).contains(new Confirm(CAT, List.of(CART, BOX)));
  }

  @Test
  void skipsTombstonesThatOwnerNoLongerStoresAfterComparison() {
    begin();
    countNothing();
    effects.clear();
    apply(round.onCompared(List.of(new DeletedKey(new LeafEntry(CART.key(), 99), 3))));
    assertThat(effects).containsExactly(new Report(ReapEnding.NOTHING_TO_DO, 0));
  }

  @Test
  void reapsNothingWhenComparisonDoesNotEnd() {
    begin();
    countNothing();
    effects.clear();
    apply(round.onDeadline());
    assertThat(effects).containsExactly(new Report(ReapEnding.NO_ANSWER, 0));
  }

  @Test
  void reapsNothingWhenMemberIsUnreachable() {
    apply(ReapRound.begin(PLAN, Set.of(ANN, BOB, CAT)));
    assertThat(effects).containsExactly(new Report(ReapEnding.MEMBER_UNREACHABLE, 0));
  }

  @Test
  void reapsNothingWhenMemberStoresHints() {
    begin();
    effects.clear();
    apply(round.onHints(ANN, 0));
    apply(round.onHints(DAN, 1));
    assertThat(effects).containsExactly(new Report(ReapEnding.HINTS_OUTSTANDING, 0));
  }

  @Test
  void reapsNothingWhenMemberDoesNotReportHints() {
    begin();
    effects.clear();
    for (NodeId node : List.of(ANN, BOB, CAT)) apply(round.onHints(node, 0));
    apply(round.onHints(CAT, 0));
    assertThat(effects).isEmpty();
    apply(round.onDeadline());
    assertThat(effects).containsExactly(new Report(ReapEnding.NO_ANSWER, 0));
  }

  /** The old copy can lack the tombstone, and its cleanup would send the value to the primaries. */
  @Test
  void reapsNothingWhenMemberStoresOldCopy() {
    begin();
    effects.clear();
    apply(round.onRoots(CAT, Set.of(3)));
    apply(round.onRoots(DAN, Set.of(3)));
    assertThat(effects).containsExactly(new Report(ReapEnding.OLD_COPIES_LEFT, 0));
  }

  @Test
  void reapsNothingBeforeCleanupOfLeavingNode() {
    ReapPlan plan = new ReapPlan(List.of(ANN), List.of(DAN), List.of(new DeletedKey(CART, 1)));
    apply(ReapRound.begin(plan, Set.of(ANN)));
    assertThat(effects).containsExactly(new Report(ReapEnding.MEMBER_UNREACHABLE, 0));
    effects.clear();
    apply(ReapRound.begin(plan, Set.of(ANN, DAN)));
    apply(round.onRoots(DAN, Set.of(5)));
    assertThat(effects).contains(new Report(ReapEnding.OLD_COPIES_LEFT, 0));
  }

  @Test
  void reapsNothingWhenMemberDoesNotReportRecords() {
    begin();
    effects.clear();
    for (NodeId node : List.of(ANN, BOB, CAT, DAN)) apply(round.onHints(node, 0));
    for (NodeId node : List.of(ANN, BOB, CAT)) apply(round.onRoots(node, Set.of(3)));
    assertThat(effects).isEmpty();
    apply(round.onDeadline());
    assertThat(effects).containsExactly(new Report(ReapEnding.NO_ANSWER, 0));
  }

  @Test
  void keepsTombstoneThatOnePrimaryLacks() {
    begin();
    noHints();
    effects.clear();
    apply(round.onConfirmed(ANN, List.of(CART, BOX)));
    apply(round.onConfirmed(BOB, List.of(CART, BOX)));
    apply(round.onConfirmed(CAT, List.of(new LeafEntry(CART.key(), 99))));
    apply(round.onConfirmed(DAN, List.of()));
    apply(round.onMarked());
    apply(round.onDeadline());
    for (NodeId node : PLAN.participants()) apply(round.onConfirmed(node, List.of()));
    assertThat(effects)
        .filteredOn(Reap.class::isInstance)
        .containsExactlyInAnyOrder(new Reap(ANN, List.of(BOX)), new Reap(BOB, List.of(BOX)));
  }

  @Test
  void reapsNothingWhenNoTombstoneIsOnAllItsPrimaries() {
    begin();
    noHints();
    effects.clear();
    apply(round.onConfirmed(ANN, List.of(CART, BOX)));
    for (NodeId node : List.of(BOB, CAT, DAN)) apply(round.onConfirmed(node, List.of()));
    assertThat(effects).containsExactly(new Report(ReapEnding.NOT_HELD_BY_ALL, 0));
  }

  /** DAN is no primary, but may be the only member that knows of a new replica. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void reapsNothingWhenAnyMemberDoesNotConfirm(boolean refuses) {
    begin();
    noHints();
    effects.clear();
    for (NodeId node : List.of(ANN, BOB, CAT)) apply(round.onConfirmed(node, List.of(CART, BOX)));
    apply(refuses ? round.onFailure(DAN) : round.onDeadline());
    assertThat(effects).containsExactly(new Report(ReapEnding.NO_ANSWER, 0));
  }

  /** DAN confirms, and commits a join. The new replica copies the value before CAT deletes it. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void reapsNothingWhenMoveHasBegunBetweenTwoConfirmations(boolean refuses) {
    begin();
    noHints();
    apply(round.onConfirmed(DAN, List.of()));
    for (NodeId node : List.of(ANN, BOB, CAT)) apply(round.onConfirmed(node, List.of(CART, BOX)));
    apply(round.onMarked());
    apply(round.onDeadline());
    effects.clear();
    for (NodeId node : List.of(ANN, BOB, CAT)) apply(round.onConfirmed(node, List.of()));
    apply(refuses ? round.onFailure(DAN) : round.onDeadline());
    assertThat(effects).containsExactly(new Report(ReapEnding.NO_ANSWER, 0));
  }

  @Test
  void drainsAfterMarkThatFollowsConfirmations() {
    confirmWithMarks();
    assertThat(effects).containsExactly(new AwaitMark());
    effects.clear();
    apply(round.onMarked());
    assertThat(effects).containsExactly(new AwaitDrained());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void reapsNothingWhenMemberDoesNotStoreMark(boolean isLost) {
    confirmWithMarks();
    effects.clear();
    apply(isLost ? round.onFailure(BOB) : round.onDeadline());
    apply(round.onMarked());
    assertThat(effects).containsExactly(new Report(ReapEnding.NO_ANSWER, 0));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void provesSurplusOnlyIfNoHintHasAppeared(int hints) {
    List<LeafEntry> surplus = List.of(LeafEntry.ofSurplus(CART.key(), VersionVector.EMPTY));
    var plan = new ReapPlan(List.of(ANN), List.of(), List.of(new DeletedKey(surplus.get(0), 3)));
    apply(ReapRound.begin(plan, Set.of(ANN)));
    apply(round.onHints(ANN, 0));
    apply(round.onRoots(ANN, Set.of(3)));
    apply(round.onConfirmed(ANN, surplus));
    apply(round.onMarked());
    effects.clear();
    apply(round.onDeadline());
    apply(round.onConfirmed(ANN, List.of()));
    apply(round.onHints(ANN, hints));
    assertThat(effects).contains(new CountHints(ANN));
    assertThat(effects.contains(new Reap(ANN, surplus))).isEqualTo(hints == 0);
  }

  private void confirmWithMarks() {
    ReapPlan plan = new ReapPlan(List.of(ANN, BOB), List.of(), List.of(new DeletedKey(CART, 3)));
    apply(ReapRound.begin(plan, Set.of(ANN, BOB)));
    for (NodeId node : List.of(ANN, BOB)) {
      apply(round.onHints(node, 0));
      apply(round.onRoots(node, Set.of(3)));
    }
    apply(round.onConfirmed(ANN, List.of(CART)));
    effects.clear();
    apply(round.onMarked());
    apply(round.onConfirmed(BOB, List.of(CART)));
  }

  @Test
  void reapsInRingWithFewerMembersThanReplicas() {
    apply(
        ReapRound.begin(
            new ReapPlan(List.of(ANN), List.of(), List.of(new DeletedKey(CART, 3))), Set.of(ANN)));
    apply(round.onHints(ANN, 0));
    apply(round.onRoots(ANN, Set.of(3)));
    apply(round.onConfirmed(ANN, List.of(CART)));
    apply(round.onMarked());
    apply(round.onDeadline());
    apply(round.onConfirmed(ANN, List.of()));
    assertThat(effects).contains(new Reap(ANN, List.of(CART)));
  }

  private void begin() {
    apply(ReapRound.begin(PLAN, Set.of(ANN, BOB, CAT, DAN)));
  }

  private void noHints() {
    countNothing();
    effects.clear();
    apply(round.onCompared(PLAN.tombstones()));
  }

  private void countNothing() {
    effects.clear();
    for (NodeId node : List.of(ANN, BOB, CAT, DAN)) apply(round.onHints(node, 0));
    apply(round.onRoots(ANN, Set.of(1, 2, 3)));
    apply(round.onRoots(BOB, Set.of(2, 3)));
    apply(round.onRoots(CAT, Set.of(3)));
    apply(round.onRoots(DAN, Set.of()));
  }

  private void apply(Step<ReapRound, ReapEffect> step) {
    round = step.next();
    effects.addAll(step.effects());
  }
}
