package io.gramme.request.coordination.write;

import static io.gramme.core.model.Durability.OS;
import static io.gramme.core.model.Durability.SYNC;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.NodeId;
import io.gramme.core.quorum.Requirement;
import io.gramme.core.quorum.Tally.Need;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import io.gramme.request.coordination.Refusal;
import io.gramme.request.coordination.WritePlan;
import io.gramme.request.coordination.write.WriteEffect.Forward;
import io.gramme.request.coordination.write.WriteEffect.Replicate;
import io.gramme.request.coordination.write.WriteEffect.SendHint;
import io.gramme.request.coordination.write.WriteEffect.StoreLocalHint;
import io.gramme.request.coordination.write.WriteRound.Finished;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Writes that are replicated while their coordinator syncs. */
class SyncedWriteTest extends WriteRoundFixture {

  private static final Set<NodeId> ALL = Set.of(ANN, BOB, CAT, DAN, EVE);
  private static final Need TWO = new Need(Requirement.W, 2);
  private static final WritePlan SYNCED = plan(List.of(DAN, EVE), SYNC, 0, TWO);
  private static final WritePlan WITHOUT_FALLBACKS = plan(List.of(), SYNC, 0, TWO);
  private static final WritePlan DW_ONE = plan(List.of(), OS, 1, TWO, new Need(Requirement.DW, 1));

  @Test
  void replicatesDuringOwnSyncAndCountsItselfAfterIt() {
    begin(SYNCED, ANN);
    queued(ALL);
    assertThat(step.effects()).containsExactly(synced(BOB), synced(CAT));
    stored(BOB);
    assertThat(step.effects()).isEmpty();
    created(ALL);
    assertThat(step.effects()).containsExactly(WRITTEN);
    stored(CAT);
    assertThat(step.next()).isEqualTo(new Finished());
  }

  @Test
  void respondsWithoutOwnSyncAndWaitsForItAfterwards() {
    begin(SYNCED, ANN);
    queued(ALL);
    stored(BOB);
    stored(CAT);
    assertThat(step.effects()).containsExactly(WRITTEN);
    assertThat(step.next()).isNotEqualTo(new Finished());
    created(ALL);
    assertThat(step.next()).isEqualTo(new Finished());
  }

  @Test
  void replicatesOnceWhenResultOvertakesFirstReport() {
    begin(SYNCED, ANN);
    created(ALL);
    queued(ALL);
    assertThat(step.effects()).isEmpty();
    stored(BOB);
    assertThat(step.effects()).containsExactly(WRITTEN);
  }

  @Test
  void replicatesNothingWhenFailureOvertakesFirstReport() {
    begin(SYNCED, ANN, BOB);
    versionRefused(Reason.STORE_FAILED);
    assertThat(step.effects()).contains(new Forward(BOB));
    queued(ALL);
    assertThat(step.effects()).isEmpty();
  }

  @Test
  void sendsHintForOwnReplicaWhenItsSyncFails() {
    begin(SYNCED, ANN);
    queued(ALL);
    versionRefused(Reason.STORE_FAILED);
    assertThat(step.effects()).containsExactly(new SendHint(DAN, ANN, MADE, SYNC), WAIT);
    stored(BOB);
    stored(DAN);
    stored(CAT);
    assertThat(step.effects()).containsExactly(written(DAN));
  }

  @Test
  void sendsHintForOwnReplicaWhenItsSyncIsLate() {
    begin(SYNCED, ANN);
    queued(ALL);
    stored(BOB);
    timeoutEnds();
    assertThat(step.effects()).contains(new SendHint(DAN, ANN, MADE, SYNC));
  }

  @Test
  void storesHintForOwnReplicaWhenNoFallbackExists() {
    begin(WITHOUT_FALLBACKS, ANN);
    queued(ALL);
    versionRefused(Reason.STORE_FAILED);
    assertThat(step.effects()).containsExactly(new StoreLocalHint(ANN, MADE, SYNC), WAIT);
    stored(ANN);
    stored(BOB);
    assertThat(step.effects()).isEmpty();
    refusedBy(CAT, Reason.DISK_FULL);
    assertThat(step.effects()).contains(refused(new Refusal.Unsatisfied(Requirement.W, 1, 2)));
  }

  @Test
  void countsHintOfCoordinatingFallbackOnlyAfterItsSync() {
    begin(SYNCED, DAN);
    queued(Set.of(DAN, EVE));
    assertThat(step.effects()).contains(new SendHint(EVE, BOB, MADE, SYNC));
    stored(EVE);
    assertThat(step.effects()).isEmpty();
    created(Set.of(DAN, EVE));
    assertThat(step.effects()).containsExactly(written(DAN));
  }

  @Test
  void waitsForOwnSyncWhenNoOtherReplicaSyncs() {
    begin(DW_ONE, ANN, BOB);
    queued(ALL);
    assertThat(step.effects()).containsExactly(replicate(BOB), replicate(CAT));
    stored(BOB);
    stored(CAT);
    assertThat(step.effects()).isEmpty();
    created(ALL);
    assertThat(step.effects()).containsExactly(WRITTEN);
  }

  @Test
  void asksNextCandidateWhenOnlySyncFails() {
    begin(DW_ONE, ANN, BOB);
    queued(ALL);
    stored(BOB);
    stored(CAT);
    versionRefused(Reason.STORE_FAILED);
    assertThat(step.effects()).contains(new Forward(BOB));
  }

  @Test
  void asksNextCandidateWhenOnlySyncIsLate() {
    begin(DW_ONE, ANN, BOB);
    queued(ALL);
    timeoutEnds();
    assertThat(step.effects()).contains(new Forward(BOB));
  }

  private void begin(WritePlan plan, NodeId... candidates) {
    step = WriteRound.begin(plan, candidates[0], RULES, List.of(candidates));
  }

  private static Replicate synced(NodeId to) {
    return new Replicate(to, MADE, SYNC);
  }
}
