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
import io.gramme.request.coordination.WritePlan;
import io.gramme.request.coordination.write.WriteEffect.CreateHintedVersion;
import io.gramme.request.coordination.write.WriteEffect.CreateVersion;
import io.gramme.request.coordination.write.WriteEffect.Forward;
import io.gramme.request.coordination.write.WriteEffect.Replicate;
import io.gramme.request.coordination.write.WriteEffect.Reply;
import io.gramme.request.coordination.write.WriteEffect.RequireRepair;
import io.gramme.request.coordination.write.WriteEffect.SendHint;
import io.gramme.request.coordination.write.WriteRound.Completing;
import io.gramme.request.coordination.write.WriteRound.Finished;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Writes with unreachable, slow or failing primaries and their fallbacks. */
class SloppyWriteTest extends WriteRoundFixture {

  private static final List<NodeId> FALLBACKS = List.of(DAN, EVE);
  private static final Set<NodeId> ALL = Set.of(ANN, BOB, CAT, DAN, EVE);
  private static final Set<NodeId> PRIMARIES_ALONE = Set.copyOf(PRIMARIES);

  /** The number of timeouts after which an answered write stores its hints. */
  private static final int LATE = 10;

  @BeforeEach
  void beginWrite() {
    step = begin(plan(2), ANN);
  }

  @Test
  void sendsHintToNextFallbackForEachUnreachablePrimary() {
    created(Set.of(ANN, CAT, EVE));
    assertThat(step.effects()).containsExactly(sendHint(EVE, BOB), replicate(CAT), WAIT);
    stored(EVE);
    assertThat(step.effects()).as("a prompt primary can complete the quorum").isEmpty();
    stored(CAT);
    assertThat(step.effects()).containsExactly(WRITTEN);
    assertThat(step.next()).isEqualTo(new Finished());
  }

  @Test
  void countsHintAtOnceIfPrimaryIsLate() {
    step =
        step.next().onVersionCreated(MADE, new Reach(Set.of(ANN, CAT, EVE), Set.of(), Set.of(CAT)));
    stored(EVE);
    assertThat(step.effects()).containsExactly(WRITTEN);
  }

  @Test
  void countsHintAfterTimeout() {
    created(Set.of(ANN, CAT, EVE));
    stored(EVE);
    timeoutEnds();
    assertThat(step.effects()).contains(WRITTEN);
  }

  @Test
  void countsHintAtDeadline() {
    created(Set.of(ANN, CAT, EVE));
    stored(EVE);
    deadline();
    assertThat(step.effects()).contains(WRITTEN);
  }

  @Test
  void countsHintForWButNotForPw() {
    step = begin(plan(Durability.OS, 0, new Need(Requirement.PW, 2)), ANN);
    created(Set.of(ANN, CAT, DAN));
    stored(DAN);
    assertThat(step.effects()).isEmpty();
    refusedBy(CAT, Reason.DISK_FULL);
    assertThat(step.effects())
        .containsExactly(storeLocalHint(CAT), WAIT, refused(Requirement.PW, 1, 2));
  }

  @Test
  void sendsToNextFallbackAndAtLastStoresLocalHintWhenNodesFail() {
    step = begin(plan(3), ANN);
    created(ALL);
    refusedBy(BOB, Reason.OVERLOADED);
    assertThat(step.effects()).containsExactly(sendHint(DAN, BOB), WAIT);
    refusedBy(DAN, Reason.HINTS_FULL);
    assertThat(step.effects()).containsExactly(sendHint(EVE, BOB), WAIT);
    lost(EVE);
    assertThat(step.effects())
        .containsExactly(storeLocalHint(BOB), WAIT, refused(Requirement.W, 2, 3));
    stored(ANN);
    stored(CAT);
    assertThat(step.next()).isEqualTo(new Finished());
  }

  @Test
  void staysPendingWhileFallbackCanBeAsked() {
    step = begin(plan(3), ANN);
    created(ALL);
    refusedBy(BOB, Reason.OVERLOADED);
    refusedBy(CAT, Reason.OVERLOADED);
    assertThat(step.effects()).containsExactly(sendHint(EVE, CAT), WAIT);
    stored(DAN);
    stored(EVE);
    assertThat(step.effects()).containsExactly(WRITTEN);
    assertThat(step.next()).isEqualTo(new Finished());
  }

  @Test
  void sendsToFallbackAfterTimeoutAndCountsLateAnswer() {
    created(ALL);
    timeoutEnds();
    assertThat(step.effects()).containsExactly(sendHint(DAN, BOB), sendHint(EVE, CAT), WAIT);
    stored(CAT);
    assertThat(step.effects()).containsExactly(WRITTEN);
    stored(EVE);
    assertThat(step.next()).isInstanceOf(Completing.class);
    stored(BOB);
    assertThat(step.next()).isEqualTo(new Finished());
  }

  @Test
  void replacesFallbackAfterTimeoutAndCountsLateAnswer() {
    step = begin(plan(3), ANN);
    created(Set.of(ANN, CAT, DAN, EVE));
    stored(CAT);
    timeoutEnds();
    assertThat(step.effects()).containsExactly(sendHint(EVE, BOB), WAIT);
    stored(DAN);
    assertThat(step.effects()).containsExactly(WRITTEN);
    assertThat(step.next()).isEqualTo(new Finished());
  }

  @Test
  void countsPrimaryAndItsFallbackOnce() {
    step = begin(plan(3), ANN);
    created(ALL);
    refusedBy(CAT, Reason.OVERLOADED);
    timeoutEnds();
    stored(BOB);
    stored(EVE);
    assertThat(step.effects()).isEmpty();
    stored(DAN);
    assertThat(step.effects()).containsExactly(WRITTEN);
  }

  /** A local hint would slow the node down and not count toward the quorum. */
  @Test
  void storesNoLocalHintWhileClientWaits() {
    step = begin(plan(3), ANN);
    created(PRIMARIES_ALONE);
    timeoutEnds();
    assertThat(step.effects()).containsExactly(WAIT);
    stored(BOB);
    stored(CAT);
    assertThat(step.effects()).containsExactly(WRITTEN);
    assertThat(step.next()).isEqualTo(new Finished());
  }

  @Test
  void waitsLongerForSlowPrimariesAfterReply() {
    created(ALL);
    stored(CAT);
    assertThat(step.effects()).containsExactly(WRITTEN);
    for (int i = 0; i < LATE; i++) {
      timeoutEnds();
      assertThat(step.effects()).containsExactly(WAIT);
    }
    stored(BOB);
    assertThat(step.next()).isEqualTo(new Finished());
  }

  @Test
  void storesHintsForMissingPrimariesAfterReply() {
    created(ALL);
    stored(CAT);
    muchTimePasses();
    assertThat(step.effects()).containsExactly(storeLocalHint(BOB), WAIT);
    refusedBy(ANN, Reason.HINTS_FULL);
    assertThat(step.effects()).containsExactly(new RequireRepair(BOB));
    assertThat(step.next()).isEqualTo(new Finished());
  }

  @Test
  void storesLocalHintsAtDeadline() {
    created(ALL);
    stored(CAT);
    deadline();
    assertThat(step.effects()).containsExactly(storeLocalHint(BOB), WAIT);
    stored(ANN);
    assertThat(step.next()).isEqualTo(new Finished());
  }

  @Test
  void requiresRepairWhenHintIsRejected() {
    step = begin(plan(1), ANN);
    created(Set.of(ANN));
    assertThat(step.effects()).containsExactly(storeLocalHint(BOB), WAIT, WRITTEN);
    refusedBy(ANN, Reason.HINTS_FULL);
    assertThat(step.effects()).containsExactly(new RequireRepair(BOB), storeLocalHint(CAT), WAIT);
    muchTimePasses();
    assertThat(step.effects()).containsExactly(new RequireRepair(CAT));
    assertThat(step.next()).isEqualTo(new Finished());
  }

  /** A late response could be mistaken for that of another hint. */
  @Test
  void requiresRepairWhenLocalHintsDoNotRespond() {
    step = begin(plan(1), ANN);
    created(Set.of(ANN, CAT));
    muchTimePasses();
    assertThat(step.effects()).containsExactly(new RequireRepair(BOB), new RequireRepair(CAT));
    assertThat(step.next()).isEqualTo(new Finished());
  }

  @Test
  void usesDurabilityOfPrimaryForFallback() {
    step = begin(plan(Durability.BUFFERED, 2, new Need(Requirement.DW, 2)), ANN);
    assertThat(step.effects()).contains(new CreateVersion(Durability.SYNC));
    created(ALL);
    assertThat(step.effects())
        .containsExactly(
            new Replicate(BOB, MADE, Durability.SYNC), new Replicate(CAT, MADE, Durability.SYNC));
    refusedBy(BOB, Reason.DISK_FULL);
    assertThat(step.effects()).containsExactly(new SendHint(DAN, BOB, MADE, Durability.SYNC), WAIT);
    stored(DAN);
    assertThat(step.effects()).containsExactly(WRITTEN);
  }

  @Test
  void fallbackCreatesVersionForFirstPrimary() {
    step = WriteRound.begin(plan(2), DAN, RULES, List.of(DAN));
    assertThat(step.effects()).containsExactly(new CreateHintedVersion(ANN, Durability.OS), WAIT);
    created(Set.of(DAN, EVE));
    assertThat(step.effects()).containsExactly(sendHint(EVE, BOB), storeLocalHint(CAT), WAIT);
    stored(EVE);
    assertThat(step.effects()).containsExactly(written(DAN));
    stored(DAN);
    assertThat(step.next()).isEqualTo(new Finished());
  }

  @Test
  void fallbackReplicatesToReachablePrimary() {
    step = begin(plan(Durability.OS, 0, new Need(Requirement.PW, 1)), DAN, DAN);
    created(Set.of(DAN, ANN, EVE));
    assertThat(step.effects())
        .containsExactly(sendHint(EVE, BOB), storeLocalHint(CAT), replicate(ANN), WAIT);
    stored(DAN);
    stored(EVE);
    assertThat(step.effects()).isEmpty();
    stored(ANN);
    assertThat(step.effects()).containsExactly(written(DAN));
  }

  @Test
  void asksFallbackWhenAllPrimariesFail() {
    step = WriteRound.begin(plan(2), ANN, RULES, List.of(ANN, EVE));
    versionRefused(Reason.DISK_FULL);
    assertThat(step.effects()).containsExactly(new Forward(EVE), WAIT);
  }

  /** Enough timeouts for an answered write. */
  private void muchTimePasses() {
    for (int i = 0; i <= LATE; i++) timeoutEnds();
  }

  private static SendHint sendHint(NodeId fallback, NodeId primary) {
    return new SendHint(fallback, primary, MADE, Durability.OS);
  }

  private static Reply refused(Requirement requirement, int got, int required) {
    return refused(new Refusal.Unsatisfied(requirement, got, required));
  }

  private static Step<WriteRound, WriteEffect> begin(WritePlan plan, NodeId self) {
    return begin(plan, self, self);
  }

  private static Step<WriteRound, WriteEffect> begin(
      WritePlan plan, NodeId self, NodeId candidate) {
    return WriteRound.begin(plan, self, RULES, List.of(candidate));
  }

  private static WritePlan plan(int required) {
    return plan(Durability.OS, 0, new Need(Requirement.W, required));
  }

  private static WritePlan plan(Durability durability, int synced, Need... needs) {
    return plan(FALLBACKS, durability, synced, needs);
  }
}
