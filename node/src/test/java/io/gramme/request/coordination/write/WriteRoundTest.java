package io.gramme.request.coordination.write;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.machine.Step;
import io.gramme.core.model.Durability;
import io.gramme.core.model.NodeId;
import io.gramme.core.quorum.Requirement;
import io.gramme.core.quorum.Tally.Need;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import io.gramme.request.coordination.Reach;
import io.gramme.request.coordination.Refusal;
import io.gramme.request.coordination.WriteOutcome;
import io.gramme.request.coordination.WritePlan;
import io.gramme.request.coordination.write.WriteEffect.CreateVersion;
import io.gramme.request.coordination.write.WriteEffect.Forward;
import io.gramme.request.coordination.write.WriteEffect.Replicate;
import io.gramme.request.coordination.write.WriteRound.Completing;
import io.gramme.request.coordination.write.WriteRound.Finished;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class WriteRoundTest extends WriteRoundFixture {

  private static final Set<NodeId> ALL = Set.copyOf(PRIMARIES);

  @BeforeEach
  void beginWrite() {
    step = begin(plan(2), ANN);
  }

  @Test
  void createsVersionLocallyAndReplicatesIt() {
    assertThat(step.effects()).containsExactly(new CreateVersion(Durability.OS), WAIT);
    created(ALL);
    assertThat(step.effects())
        .containsExactly(
            new Replicate(BOB, MADE, Durability.OS), new Replicate(CAT, MADE, Durability.OS));
  }

  @Test
  void returnsWrittenWhenQuorumStores() {
    created(ALL);
    stored(CAT);
    assertThat(step.effects()).containsExactly(WRITTEN);
    assertThat(step.next()).isInstanceOf(Completing.class);
    stored(BOB);
    assertThat(step.effects()).isEmpty();
    assertThat(step.next()).isEqualTo(new Finished());
  }

  @Test
  void returnsWrittenAfterOneReplicaWhenWIsOne() {
    step = begin(plan(1), ANN);
    created(ALL);
    assertThat(step.effects()).hasSize(3).endsWith(WRITTEN);
  }

  @Test
  void countsReplicaOnce() {
    step = begin(plan(3), ANN);
    created(ALL);
    stored(BOB);
    stored(BOB);
    stored(ANN);
    stored(new NodeId("mallory"));
    assertThat(step.effects()).isEmpty();
    stored(CAT);
    assertThat(step.effects()).containsExactly(WRITTEN);
  }

  @Test
  void storesLocalHintsOneByOneForUnreachablePrimaries() {
    created(Set.of(ANN));
    assertThat(step.effects())
        .containsExactly(
            storeLocalHint(BOB), WAIT, refused(new Refusal.Unsatisfied(Requirement.W, 1, 2)));
    stored(ANN);
    assertThat(step.effects()).containsExactly(storeLocalHint(CAT), WAIT);
    stored(ANN);
    assertThat(step.next()).isEqualTo(new Finished());
  }

  @Test
  void reportsQuorumOutOfReachAfterFailures() {
    created(ALL);
    refusedBy(BOB, Reason.DISK_FULL);
    assertThat(step.effects()).containsExactly(storeLocalHint(BOB), WAIT);
    lost(CAT);
    assertThat(step.effects())
        .containsExactly(refused(new Refusal.Unsatisfied(Requirement.W, 1, 2)));
    assertThat(step.next()).isInstanceOf(Completing.class);
  }

  /** A local hint is on the same disk as the version. */
  @Test
  void doesNotCountLocalHint() {
    created(Set.of(ANN, CAT));
    assertThat(step.effects()).containsExactly(storeLocalHint(BOB), replicate(CAT), WAIT);
    stored(ANN);
    assertThat(step.effects()).isEmpty();
    stored(CAT);
    assertThat(step.effects()).containsExactly(WRITTEN);
    assertThat(step.next()).isEqualTo(new Finished());
  }

  @Test
  void returnsShortfallAndStoresLocalHintsAtDeadline() {
    created(ALL);
    deadline();
    assertThat(step.effects())
        .containsExactly(
            refused(new Refusal.Unsatisfied(Requirement.W, 1, 2)), storeLocalHint(BOB), WAIT);
    stored(CAT);
    stored(ANN);
    assertThat(step.next()).isEqualTo(new Finished());
  }

  @Test
  void timesOutWhenLocalReplicaDoesNotRespond() {
    deadline();
    assertThat(step.effects()).containsExactly(refused(new Refusal.TimedOut()), WAIT);
    timeoutEnds();
    assertThat(step.next()).isEqualTo(new Finished());
  }

  /** The version was not acknowledged, but it exists and must reach all replicas. */
  @Test
  void replicatesVersionCreatedAfterDeadline() {
    deadline();
    created(ALL);
    assertThat(step.effects()).containsExactly(replicate(BOB), replicate(CAT), WAIT);
    stored(BOB);
    assertThat(step.effects()).isEmpty();
    stored(CAT);
    assertThat(step.next()).isEqualTo(new Finished());
  }

  @Test
  void triesNextCandidateAfterTimeoutAndAcceptsLateVersion() {
    timeoutEnds();
    assertThat(step.effects()).containsExactly(new Forward(BOB), WAIT);
    created(ALL);
    assertThat(step.effects()).containsExactly(replicate(BOB), replicate(CAT));
    stored(CAT);
    assertThat(step.effects()).containsExactly(WRITTEN);
  }

  @Test
  void triesNextCoordinatorAfterTimeoutAndCountsLateAnswer() {
    step = begin(plan(2), BOB);
    timeoutEnds();
    assertThat(step.effects()).containsExactly(new Forward(CAT), WAIT);
    answered(CAT, new Refusal.Overloaded("busy"));
    assertThat(step.effects()).isEmpty();
    timeoutEnds();
    assertThat(step.effects()).isEmpty();
    step = step.next().onForwardAnswered(BOB, WRITTEN.outcome());
    assertThat(step.effects()).containsExactly(WRITTEN);
    assertThat(step.next()).isEqualTo(new Finished());
  }

  /** The local version is replicated whatever node answered the client. */
  @Test
  void continuesReplicationAfterForwardedWriteAnswers() {
    step = WriteRound.begin(plan(3), ANN, RULES, List.of(BOB, ANN));
    timeoutEnds();
    assertThat(step.effects()).containsExactly(new CreateVersion(Durability.OS), WAIT);
    created(ALL);
    step = step.next().onForwardAnswered(BOB, WRITTEN.outcome());
    assertThat(step.effects()).containsExactly(WRITTEN);
    refusedBy(CAT, Reason.OVERLOADED);
    assertThat(step.effects()).containsExactly(storeLocalHint(CAT), WAIT);
    deadline();
    assertThat(step.effects()).isEmpty();
    assertThat(step.next()).isInstanceOf(Completing.class);
  }

  @ParameterizedTest
  @EnumSource(Reason.class)
  void triesNextCandidateExceptAfterLimitRingChangeOrLateRepeat(Reason why) {
    versionRefused(why);
    switch (why) {
      case TOO_MANY_SIBLINGS ->
          assertThat(step.effects()).containsExactly(refused(new Refusal.TooManySiblings(5)));
      case OBJECT_TOO_LARGE ->
          assertThat(step.effects()).containsExactly(refused(new Refusal.ObjectTooLarge(1_000)));
      case RING_CHANGED ->
          assertThat(step.effects()).containsExactly(refused(new Refusal.RingChanged()));
      case WRONG_DATA_TYPE ->
          assertThat(step.effects()).containsExactly(refused(new Refusal.WrongDataType()));
      case STATE_TOO_LARGE ->
          assertThat(step.effects()).containsExactly(refused(new Refusal.StateTooLarge(1 << 20)));
      case REPEAT_TOO_LATE ->
          assertThat(step.effects()).containsExactly(refused(new Refusal.OutcomeUnknown()));
      default -> assertThat(step.effects()).containsExactly(new Forward(BOB), WAIT);
    }
  }

  @Test
  void ignoresRefusalOfUnknownNode() {
    refusedBy(BOB, Reason.DISK_FULL);
    assertThat(step.effects()).isEmpty();
  }

  @Test
  void triesEachCandidateOnceInOrder() {
    versionRefused(Reason.STORE_FAILED);
    assertThat(step.effects()).containsExactly(new Forward(BOB), WAIT);
    lost(BOB);
    assertThat(step.effects()).containsExactly(new Forward(CAT), WAIT);
    answered(CAT, new Refusal.Overloaded("busy"));
    assertThat(step.effects())
        .as("the lost candidate may have written")
        .containsExactly(refused(new Refusal.NotReady(Refusal.NO_COORDINATOR)));
    assertThat(step.next()).isEqualTo(new Finished());
  }

  @Test
  void returnsNotReadyWhenNoCandidateExists() {
    step = WriteRound.begin(plan(2), ANN, RULES, List.of());
    assertThat(step.effects())
        .containsExactly(refused(new Refusal.NotReady(Refusal.NO_COORDINATOR)));
  }

  @Test
  void returnsResponseOfRemoteCoordinator() {
    step = begin(plan(2), BOB);
    assertThat(step.effects()).containsExactly(new Forward(BOB), WAIT);
    step = step.next().onForwardAnswered(BOB, WRITTEN.outcome());
    assertThat(step.effects()).containsExactly(WRITTEN);
  }

  @Test
  void returnsShortfallOfRemoteCoordinator() {
    step = begin(plan(2), BOB);
    answered(BOB, new Refusal.Unsatisfied(Requirement.W, 1, 2));
    assertThat(step.effects())
        .containsExactly(refused(new Refusal.Unsatisfied(Requirement.W, 1, 2)));
  }

  @Test
  void ignoresResponsesOfOtherCoordinators() {
    step = begin(plan(2), BOB);
    step = step.next().onForwardAnswered(CAT, WRITTEN.outcome());
    assertThat(step.effects()).isEmpty();
    lost(CAT);
    assertThat(step.effects()).isEmpty();
    stored(CAT);
    created(ALL);
    assertThat(step.effects()).isEmpty();
  }

  @Test
  void ignoresSecondAnswerOfSameNode() {
    created(ALL);
    Step<WriteRound, WriteEffect> again = step.next().onVersionCreated(MADE, Reach.of(ALL));
    assertThat(again.effects()).isEmpty();
    stored(BOB);
    stored(CAT);
    assertThat(step.effects()).isEmpty();
  }

  @Test
  void syncsCoordinatorFirstForDurableWrite() {
    step = begin(plan(Durability.BUFFERED, 1, new Need(Requirement.DW, 1)), ANN);
    assertThat(step.effects()).containsExactly(new CreateVersion(Durability.SYNC), WAIT);
    created(ALL);
    assertThat(step.effects())
        .startsWith(
            new Replicate(BOB, MADE, Durability.BUFFERED),
            new Replicate(CAT, MADE, Durability.BUFFERED));
    assertThat(step.effects()).endsWith(WRITTEN);
  }

  @Test
  void acknowledgesDurableWriteWhicheverDiskIsFull() {
    for (List<NodeId> order : List.of(List.of(BOB, CAT), List.of(CAT, BOB))) {
      step = begin(plan(Durability.OS, 2, new Need(Requirement.DW, 2)), ANN);
      created(ALL);
      assertThat(step.effects())
          .containsExactly(
              new Replicate(BOB, MADE, Durability.SYNC), new Replicate(CAT, MADE, Durability.SYNC));
      refusedBy(order.get(0), Reason.DISK_FULL);
      stored(order.get(1));
      assertThat(step.effects()).containsExactly(WRITTEN);
    }
  }

  /** The only fallback replaces the primary that rejects first, whichever that is. */
  @Test
  void acknowledgesDurableWriteWithOneFallbackForTwoFullDisks() {
    step = begin(plan(List.of(DAN), Durability.OS, 2, new Need(Requirement.DW, 2)), ANN);
    created(Set.of(ANN, BOB, CAT, DAN));
    refusedBy(CAT, Reason.DISK_FULL);
    assertThat(step.effects()).contains(new WriteEffect.SendHint(DAN, CAT, MADE, Durability.SYNC));
    refusedBy(BOB, Reason.DISK_FULL);
    stored(DAN);
    assertThat(step.effects()).containsExactly(WRITTEN);
  }

  @Test
  void asksCoordinatorOfEarlierVersionForTheSameSyncs() {
    assertThat(plan(Durability.OS, 2).relayed().durability()).isEqualTo(Durability.SYNC);
    assertThat(plan(Durability.OS, 1).relayed().durability()).isEqualTo(Durability.OS);
  }

  /** The request has {@code sync_on_write=one}, and the bucket's dw is a quorum. */
  @Test
  void countsUnsyncedReplicasAsDurableWhenOneReplicaSyncs() {
    step =
        begin(plan(Durability.OS, 1, new Need(Requirement.W, 2), new Need(Requirement.DW, 2)), ANN);
    assertThat(step.effects()).containsExactly(new CreateVersion(Durability.SYNC), WAIT);
    created(ALL);
    stored(CAT);
    assertThat(step.effects()).containsExactly(WRITTEN);
  }

  @Test
  void doesNotCountBufferedReplicaAsDurable() {
    step = begin(plan(Durability.BUFFERED, 0, new Need(Requirement.DW, 1)), ANN);
    created(ALL);
    stored(BOB);
    stored(CAT);
    assertThat(step.effects())
        .containsExactly(refused(new Refusal.Unsatisfied(Requirement.DW, 0, 1)));
  }

  private void answered(NodeId from, Refusal why) {
    step = step.next().onForwardAnswered(from, new WriteOutcome.Refused(why));
  }

  /** Starts a write on ann, with the replicas from {@code first} as candidates. */
  private static Step<WriteRound, WriteEffect> begin(WritePlan plan, NodeId first) {
    List<NodeId> candidates = PRIMARIES.subList(PRIMARIES.indexOf(first), PRIMARIES.size());
    return WriteRound.begin(plan, ANN, RULES, candidates);
  }

  private static WritePlan plan(int required) {
    return plan(Durability.OS, 0, new Need(Requirement.W, required));
  }

  private static WritePlan plan(Durability durability, int synced, Need... needs) {
    return plan(List.of(), durability, synced, needs);
  }
}
