package io.gramme.request.coordination.write;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.causality.Context;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.causality.WriteIdentity;
import io.gramme.core.machine.Step;
import io.gramme.core.model.Durability;
import io.gramme.core.model.NodeId;
import io.gramme.core.quorum.Requirement;
import io.gramme.core.quorum.Tally.Group;
import io.gramme.core.quorum.Tally.Need;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.ReadPlan;
import io.gramme.request.coordination.Refusal;
import io.gramme.request.coordination.ReplicaSet;
import io.gramme.request.coordination.WriteOutcome;
import io.gramme.request.coordination.WritePlan;
import io.gramme.request.coordination.read.ReadEffect;
import io.gramme.request.coordination.read.ReadEffect.Ask;
import io.gramme.request.coordination.read.ReadEffect.AskFallback;
import io.gramme.request.coordination.read.ReadRound;
import io.gramme.request.coordination.write.WriteEffect.Replicate;
import io.gramme.request.coordination.write.WriteEffect.RequireRepair;
import io.gramme.request.coordination.write.WriteEffect.SendHint;
import io.gramme.request.coordination.write.WriteEffect.SendToLearner;
import io.gramme.request.coordination.write.WriteEffect.StartTimeout;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Reads and writes while a replica moves from ann to dan. bob and cat stay replicas. */
class MovingPartitionTest extends WriteRoundFixture {

  private static final NodeId FAY = new NodeId("fay");
  private static final Set<NodeId> ALL = Set.of(ANN, BOB, CAT, DAN, EVE, FAY);
  private static final ReplicaSet PENDING =
      new ReplicaSet(List.of(ANN, BOB, CAT), Group.ofAll(3), List.of(DAN), 4);
  private static final ReplicaSet JOINT =
      new ReplicaSet(
          List.of(ANN, BOB, CAT, DAN),
          List.of(new Group(List.of(0, 1, 2)), new Group(List.of(3, 1, 2))),
          List.of(),
          5);
  private static final WriteEffect.Reply WRITE_MOVED = refused(new Refusal.RingChanged());
  private static final ReadEffect.Reply READ_MOVED =
      new ReadEffect.Reply(new ReadOutcome.Refused(new Refusal.RingChanged()));

  private Step<ReadRound, ReadEffect> read;

  @Test
  void sendsWritesToLearnersWithoutCountingThem() {
    beginWrite(PENDING, 0, new Need(Requirement.W, 2));
    created(ALL);
    assertThat(step.effects())
        .containsExactly(
            replicate(BOB), replicate(CAT), new SendToLearner(DAN, MADE, Durability.OS));
    stored(DAN);
    assertThat(step.effects()).isEmpty();
    stored(BOB);
    assertThat(step.effects()).containsExactly(WRITTEN);
    stored(CAT);
    assertThat(step.next()).isEqualTo(new WriteRound.Finished());
  }

  @Test
  void sendsNoHintForLearner() {
    beginWrite(PENDING, 0, new Need(Requirement.W, 2));
    created(Set.of(ANN, BOB, CAT, EVE));
    assertThat(step.effects()).containsExactly(replicate(BOB), replicate(CAT));
  }

  @Test
  void readsFromNoLearner() {
    beginRead(PENDING, 2, true, false);
    assertThat(read.effects()).containsExactly(new Ask(ANN), new Ask(BOB), new Ask(CAT));
  }

  /** A reader with the new ring may ask none of the W old replicas. */
  @Test
  void requiresWriteQuorumInOldAndNewReplicas() {
    beginWrite(JOINT, 0, new Need(Requirement.W, 2));
    created(ALL);
    assertThat(step.effects()).containsExactly(replicate(BOB), replicate(CAT), replicate(DAN));
    stored(DAN);
    assertThat(step.effects()).isEmpty();
    stored(BOB);
    assertThat(step.effects()).containsExactly(WRITTEN);
  }

  @Test
  void requiresReadQuorumInOldAndNewReplicas() {
    beginRead(JOINT, 2, true, false);
    assertThat(read.effects())
        .containsExactly(new Ask(ANN), new Ask(BOB), new Ask(CAT), new Ask(DAN));
    answer(ANN, Siblings.NONE);
    answer(BOB, Siblings.NONE);
    assertThat(read.effects()).isEmpty();
    answer(DAN, MADE);
    assertThat(read.effects()).startsWith(found(ANN, DAN));
  }

  @Test
  void returnsNotFoundWhenMajorityOfEachGroupFindsNothing() {
    beginRead(JOINT, 1, false, true);
    answer(ANN, Siblings.NONE);
    answer(BOB, Siblings.NONE);
    assertThat(read.effects()).isEmpty();
    answer(DAN, Siblings.NONE);
    assertThat(read.effects()).containsExactly(new ReadEffect.Reply(new ReadOutcome.NotFound()));
  }

  @Test
  void waitsForOneSyncInEachGroupWhicheverDiskIsFull() {
    beginWrite(JOINT, 1, new Need(Requirement.DW, 1));
    created(Set.of(ANN, BOB, CAT, DAN));
    assertThat(step.effects())
        .containsExactly(
            new Replicate(BOB, MADE, Durability.SYNC),
            new Replicate(CAT, MADE, Durability.SYNC),
            new Replicate(DAN, MADE, Durability.SYNC));
    refusedBy(BOB, Reason.DISK_FULL);
    assertThat(step.effects()).doesNotContain(WRITTEN);
    stored(DAN);
    assertThat(step.effects()).containsExactly(WRITTEN);
  }

  @Test
  void countsFallbackInGroupsOfItsPrimary() {
    beginWrite(JOINT, 0, new Need(Requirement.W, 2));
    created(Set.of(ANN, BOB, CAT, EVE));
    assertThat(step.effects())
        .containsExactly(
            replicate(BOB),
            replicate(CAT),
            new SendHint(EVE, DAN, MADE, Durability.OS),
            new StartTimeout());
    stored(EVE);
    assertThat(step.effects()).isEmpty();
    stored(CAT);
    timeoutEnds();
    assertThat(step.effects()).contains(WRITTEN);
  }

  @Test
  void sendsNoHintForReplicaWithNewerRing() {
    beginWrite(PENDING, 0, new Need(Requirement.W, 2));
    created(ALL);
    refusedBy(BOB, Reason.RING_CHANGED);
    assertThat(step.effects()).containsExactly(new RequireRepair(BOB));
    refusedBy(BOB, Reason.RING_CHANGED);
    assertThat(step.effects()).isEmpty();
    refusedBy(CAT, Reason.RING_CHANGED);
    assertThat(step.effects()).containsExactly(new RequireRepair(CAT), WRITE_MOVED);
    assertThat(step.next()).isEqualTo(new WriteRound.Finished());
  }

  @Test
  void returnsRingChangedWhenFallbackHasNewerRing() {
    beginWrite(PENDING, 0, new Need(Requirement.W, 2));
    created(Set.of(ANN, BOB, EVE));
    refusedBy(EVE, Reason.RING_CHANGED);
    assertThat(step.effects()).containsExactly(new RequireRepair(CAT));
    assertThat(step.next().onDeadline().effects()).startsWith(WRITE_MOVED);
  }

  @Test
  void returnsWrittenWhenEnoughOtherReplicasStore() {
    beginWrite(PENDING, 0, new Need(Requirement.W, 2));
    created(ALL);
    refusedBy(BOB, Reason.RING_CHANGED);
    stored(CAT);
    assertThat(step.effects()).containsExactly(WRITTEN);
    assertThat(step.next()).isEqualTo(new WriteRound.Finished());
  }

  @Test
  void returnsRingChangedWhenWriteTimesOutDuringChange() {
    beginWrite(PENDING, 0, new Need(Requirement.W, 2));
    created(ALL);
    refusedBy(BOB, Reason.RING_CHANGED);
    step = step.next().onDeadline();
    assertThat(step.effects()).startsWith(WRITE_MOVED);
  }

  @Test
  void forwardsToNoFallbackWhenCandidateRejectsWrite() {
    step = WriteRound.begin(plan(PENDING, 0), ANN, RULES, List.of(ANN, BOB, EVE));
    versionRefused(Reason.RING_CHANGED);
    assertThat(step.effects()).containsExactly(WRITE_MOVED);
    step = WriteRound.begin(plan(PENDING, 0), FAY, RULES, List.of(BOB, EVE));
    step = step.next().onForwardAnswered(BOB, new WriteOutcome.Refused(new Refusal.RingChanged()));
    assertThat(step.effects()).containsExactly(WRITE_MOVED);
  }

  @Test
  void asksNoFallbackForReplicaWithNewerRing() {
    beginRead(PENDING, 2, true, false);
    moved(ANN);
    assertThat(read.effects()).isEmpty();
    read = read.next().onFailure(CAT);
    assertThat(read.effects()).containsExactly(new AskFallback(DAN));
    moved(BOB);
    assertThat(read.effects()).containsExactly(READ_MOVED);
  }

  @Test
  void returnsRingChangedWhenReadTimesOutDuringChange() {
    beginRead(PENDING, 2, true, false);
    moved(ANN);
    read = read.next().onDeadline();
    assertThat(read.effects()).containsExactly(READ_MOVED);
  }

  @Test
  void returnsValueWhenEnoughOtherReplicasAnswer() {
    beginRead(PENDING, 2, true, false);
    moved(ANN);
    answer(BOB, MADE);
    answer(CAT, MADE);
    assertThat(read.effects()).containsExactly(found(BOB));
    assertThat(read.next()).isEqualTo(new ReadRound.Finished());
  }

  private void beginWrite(ReplicaSet replicas, int synced, Need need) {
    step = WriteRound.begin(plan(replicas, synced, need), ANN, RULES, List.of(ANN));
  }

  private void beginRead(
      ReplicaSet replicas, int required, boolean notfoundOk, boolean basicQuorum) {
    List<NodeId> fallbacks =
        ALL.stream().filter(node -> !replicas.primaries().contains(node)).sorted().toList();
    ReadPlan plan =
        new ReadPlan(
            CART,
            7,
            replicas,
            fallbacks,
            List.of(new Need(Requirement.R, required)),
            POLICY,
            notfoundOk,
            basicQuorum);
    read = ReadRound.begin(plan, ALL);
  }

  private void answer(NodeId from, Siblings found) {
    read = read.next().onAnswer(from, found, true);
  }

  private void moved(NodeId from) {
    read = read.next().onRingChanged(from);
  }

  private static ReadEffect.Reply found(NodeId fastest, NodeId... holders) {
    return new ReadEffect.Reply(
        new ReadOutcome.Found(MADE, new Context(MADE.seen(), fastest.value()), List.of(holders)));
  }

  private static WritePlan plan(ReplicaSet replicas, int synced, Need... needs) {
    return new WritePlan(
        CART,
        7,
        replicas,
        List.of(EVE, FAY),
        VersionVector.EMPTY,
        MILK,
        WriteIdentity.NONE,
        List.of(needs),
        POLICY,
        Durability.OS,
        synced);
  }
}
