package io.gramme.core.ring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.gramme.core.model.NodeId;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Partition 0 moves from (ann, bob, cat) to (dan, bob, cat), and ann leaves. Partition 1 stays. */
class MovingRingTest {

  private static final NodeId ANN = new NodeId("ann");
  private static final NodeId BOB = new NodeId("bob");
  private static final NodeId CAT = new NodeId("cat");
  private static final NodeId DAN = new NodeId("dan");
  private static final Layout BEFORE =
      new Layout(Memberships.of("ann", "bob", "cat"), List.of(ANN, BOB, CAT, CAT));
  private static final Layout AFTER =
      new Layout(Memberships.of("bob", "cat", "dan"), List.of(DAN, BOB, CAT, CAT));
  private static final RingVersion MOVING = moving(BEFORE, AFTER, Set.of());
  private static final Ring PENDING = Ring.of(MOVING);
  private static final Ring JOINT =
      PENDING.with(PENDING.progress().with(0, DAN, TransferProgress.READY));
  private static final Ring SETTLED =
      JOINT.with(JOINT.progress().with(0, DAN, TransferProgress.COMPLETE));

  private static RingVersion moving(Layout before, Layout after, Set<NodeId> removed) {
    return new RingVersion(
        2,
        RingVersion.first(before.members(), 4, 3).id(),
        BOB,
        1,
        3,
        after.members(),
        after.owners(),
        new PreviousLayouts(List.of(before), List.of(1, 0, 0, 0)),
        new TreeSet<>(removed));
  }

  @Test
  void partitionSettlesWhenGainingNodesPublishTheirProgress() {
    assertThat(PENDING.gaining(0)).containsExactly(DAN);
    assertThat(PENDING.stage(0)).isEqualTo(Stage.PENDING);
    assertThat(JOINT.stage(0)).isEqualTo(Stage.JOINT);
    assertThat(SETTLED.stage(0)).isEqualTo(Stage.SETTLED);
    assertThat(SETTLED.gaining(0)).isEmpty();
    assertThat(PENDING.stage(1)).isEqualTo(Stage.SETTLED);
    assertThat(PENDING.isSettled()).isFalse();
    assertThat(SETTLED.isSettled()).isTrue();
    assertThat(PENDING.with(PENDING.progress().with(0, BOB, TransferProgress.COMPLETE)).stage(0))
        .isEqualTo(Stage.PENDING);
  }

  @Test
  void usesPreviousPreferenceListUntilPartitionSettles() {
    assertThat(PENDING.preferenceList(0)).containsExactly(ANN, BOB, CAT, DAN);
    assertThat(JOINT.preferenceList(0)).containsExactly(ANN, BOB, CAT, DAN);
    assertThat(SETTLED.preferenceList(0)).containsExactly(DAN, BOB, CAT);
    assertThat(PENDING.originList(0)).containsExactly(ANN, BOB, CAT);
    assertThat(PENDING.targetList(0)).containsExactly(DAN, BOB, CAT);
  }

  @Test
  void oldAndNewNodesStoreMovingPartition() {
    assertThat(PENDING.replicaNodes(0, 2)).containsExactly(ANN, BOB, DAN);
    assertThat(JOINT.replicaNodes(0, 1)).containsExactly(ANN, DAN);
    assertThat(SETTLED.replicaNodes(0, 2)).containsExactly(DAN, BOB);
    assertThat(PENDING.rank(0, DAN)).isZero();
    assertThat(PENDING.rank(0, ANN)).isZero();
    assertThat(SETTLED.rank(0, ANN)).isEqualTo(Integer.MAX_VALUE);
  }

  @Test
  void hasTwoQuorumGroupsOnlyInJointStage() {
    assertThat(PENDING.groups(0, 2)).containsExactly(List.of(ANN, BOB));
    assertThat(JOINT.groups(0, 2)).containsExactly(List.of(ANN, BOB), List.of(DAN, BOB));
    assertThat(SETTLED.groups(0, 2)).containsExactly(List.of(DAN, BOB));
  }

  @Test
  void stampGrowsWithStage() {
    assertThat(PENDING.stamp(0)).isEqualTo(8);
    assertThat(List.of(JOINT.stamp(0), SETTLED.stamp(0), PENDING.stamp(1)))
        .containsExactly(9L, 10L, 10L);
  }

  @Test
  void leavingNodeParticipatesUntilItsPartitionsSettle() {
    assertThat(PENDING.participants()).containsExactlyInAnyOrder(ANN, BOB, CAT, DAN);
    assertThat(SETTLED.participants()).containsExactlyInAnyOrder(BOB, CAT, DAN);
    assertThat(PENDING.isMember(ANN)).isFalse();
    Ring lost = Ring.of(moving(BEFORE, AFTER, Set.of(ANN)));
    assertThat(lost.participants()).containsExactlyInAnyOrder(BOB, CAT, DAN);
    assertThat(lost.replicaNodes(0, 1)).containsExactly(ANN, DAN);
  }

  @Test
  void nodeThatMovesForwardGainsKeysOfFewReplicas() {
    Layout rotated = new Layout(BEFORE.members(), List.of(CAT, ANN, BOB, CAT));
    Ring ring = Ring.of(moving(BEFORE, rotated, Set.of()));
    assertThat(ring.gaining(0)).containsExactly(CAT);
    assertThat(ring.range(0, CAT)).contains(new ReplicaCountRange(1, 2));
    assertThat(ring.range(0, ANN)).isEmpty();
    assertThat(PENDING.range(0, DAN)).contains(new ReplicaCountRange(1, Integer.MAX_VALUE));
    assertThat(SETTLED.range(0, DAN)).isEmpty();
  }

  @Test
  void firstNodeCollectsKeysOfLeavingNodesWhenFewerThanNRemain() {
    Layout two = new Layout(Memberships.of("ann", "bob"), List.of(ANN, BOB, ANN, BOB));
    Ring ring = Ring.of(moving(BEFORE, two, Set.of()));
    assertThat(ring.gaining(0)).containsExactly(ANN);
    assertThat(ring.range(0, ANN)).contains(new ReplicaCountRange(3, Integer.MAX_VALUE));
    List<Integer> from = List.of(0, 0, 0, 0);
    assertThat(PreviousLayouts.leading(two, List.of(BEFORE), from, 3, Set.of(), Set.of()).moves(0))
        .isTrue();
    assertThat(
            PreviousLayouts.leading(two, List.of(BEFORE), from, 3, Set.of(CAT), Set.of()).moves(0))
        .isFalse();
  }

  @Test
  void rejectsProgressOfAnotherVersion() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Ring.of(MOVING, RingProgress.none(RingId.NONE)))
        .withMessageContaining("does not apply to ring");
  }

  @Test
  void sharesPreferenceListsWhenProgressChanges() {
    assertThat(JOINT.preferenceList(0)).isSameAs(PENDING.preferenceList(0));
    assertThat(PENDING.with(PENDING.progress())).isSameAs(PENDING);
    assertThat(JOINT).isNotEqualTo(PENDING);
  }

  @Test
  void forcedChangeKeepsPreviousLayoutOfUnsettledPartitions() {
    RingVersion first = RingVersion.first(Memberships.of("ann", "bob", "cat", "dan"), 16, 3);
    RingVersion second =
        Memberships.next(first, ANN, 1, Memberships.of("ann", "bob", "cat", "dan", "eve"));
    Ring ring = Ring.of(second);
    int moving = firstMoving(ring);
    RingProgress done = ring.progress();
    for (NodeId node : ring.gaining(moving))
      done = done.with(moving, node, TransferProgress.COMPLETE);
    RingVersion third = second.next(BOB, 2, Memberships.of("ann", "bob", "cat", "eve"), done);
    List<Integer> unsettled =
        IntStream.range(0, 16)
            .filter(p ->
                p != moving
                    && second.previousLayouts().moves(p)
                    && third.previousLayouts().moves(p))
            .boxed()
            .toList();
    assertThat(unsettled).isNotEmpty();
    for (int p : unsettled) assertThat(third.previousLayouts().of(p)).isEqualTo(first.layout());
    if (third.previousLayouts().moves(moving))
      assertThat(third.previousLayouts().of(moving)).isEqualTo(second.layout());
  }

  private static int firstMoving(Ring ring) {
    int p = 0;
    while (ring.stage(p) == Stage.SETTLED) p++;
    return p;
  }
}
