package io.gramme.request.coordination.write;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.datatypes.Operation;
import io.gramme.core.datatypes.OperationFormat;
import io.gramme.core.machine.Step;
import io.gramme.core.model.DataType;
import io.gramme.core.model.Durability;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.core.quorum.Requirement;
import io.gramme.core.quorum.Tally.Need;
import io.gramme.platform.stats.FailedRequests;
import io.gramme.replica.vnode.RecordRules;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import io.gramme.request.coordination.Refusal;
import io.gramme.request.coordination.WriteOutcome;
import io.gramme.request.coordination.WritePlan;
import io.gramme.request.coordination.write.WriteEffect.Forward;
import io.gramme.request.coordination.write.WriteEffect.Reply;
import java.util.List;
import org.junit.jupiter.api.Test;

/** An increment must not be applied twice, so only a rejection permits another candidate. */
class IncrementRoundTest {

  private static final NodeId ANN = new NodeId("ann");
  private static final NodeId BOB = new NodeId("bob");
  private static final NodeId CAT = new NodeId("cat");
  private static final RecordRules RULES = new RecordRules(20, 5, 1_000);
  private static final Reply UNKNOWN =
      new Reply(new WriteOutcome.Refused(new Refusal.OutcomeUnknown()));

  private Step<WriteRound, WriteEffect> step =
      WriteRound.begin(plan(), ANN, RULES, List.of(ANN, BOB, CAT));

  @Test
  void triesNextCandidateAfterRejection() {
    step = step.next().onVersionRefused(Reason.OVERLOADED).next().onProbed(BOB);
    assertThat(step.effects()).contains(new Forward(BOB));
    var refused = new WriteOutcome.Refused(new Refusal.Overloaded("busy"));
    step = step.next().onForwardAnswered(BOB, refused);
    assertThat(step.effects()).contains(new Forward(CAT));
  }

  @Test
  void triesNextCandidateWhenDiskIsFull() {
    step = step.next().onVersionRefused(Reason.DISK_FULL).next().onProbed(BOB);
    assertThat(step.effects()).contains(new Forward(BOB));
  }

  @Test
  void namesDiskAndAsksNoOtherCandidateAfterFailedStore() {
    step = step.next().onVersionRefused(Reason.STORE_FAILED);
    var refused = new WriteOutcome.Refused(new Refusal.FailedOnDisk());
    assertThat(step.effects()).containsExactly(new Reply(refused));
    assertThat(refused.why().mayBeApplied()).isTrue();
    assertThat(refused.why().cause()).contains(FailedRequests.Cause.DISK);
  }

  @Test
  void leavesIncrementToOtherCandidateWhileOwnDiskFails() {
    var failing = new WriteRound.Constants(plan(), ANN, RULES, true);
    assertThat(WriteRound.begin(failing, List.of(ANN, BOB)).effects())
        .containsExactly(new Forward(BOB), new WriteEffect.StartTimeout());
    Refusal error = new Refusal.DiskError(Refusal.DiskError.Kind.FAILING);
    assertThat(WriteRound.begin(failing, List.of(ANN)).effects())
        .containsExactly(new Reply(new WriteOutcome.Refused(error)));
  }

  @Test
  void reportsUnknownOutcomeWhenCandidateIsLost() {
    step = step.next().onVersionRefused(Reason.OVERLOADED).next().onProbed(BOB);
    assertThat(step.next().onLost(CAT).effects()).isEmpty();
    assertThat(step.next().onSuspected(BOB).effects()).isEmpty();
    step = step.next().onLost(BOB);
    assertThat(step.effects()).containsExactly(UNKNOWN);
  }

  @Test
  void waitsForSlowCandidate() {
    step = step.next().onVersionRefused(Reason.OVERLOADED).next().onProbed(BOB);
    step = step.next().onTimeout();
    assertThat(step.effects()).isEmpty();
    step = step.next().onDeadline();
    assertThat(step.effects())
        .containsExactly(new Reply(new WriteOutcome.Refused(new Refusal.TimedOut())));
  }

  @Test
  void goesOnlyToFirstCandidateThatResponds() {
    step = WriteRound.begin(plan(), ANN, RULES, List.of(BOB, CAT));
    assertThat(step.effects())
        .containsExactly(new WriteEffect.Probe(BOB), new WriteEffect.StartTimeout());
    step = step.next().onTimeout();
    assertThat(step.effects()).contains(new WriteEffect.Probe(CAT));

    step = step.next().onProbed(CAT);
    assertThat(step.effects()).contains(new Forward(CAT));
    assertThat(step.next().onProbed(BOB).effects()).isEmpty();
    assertThat(step.next().onProbed(CAT).effects()).isEmpty();
  }

  @Test
  void hasWrittenNothingWhenNoCandidateResponds() {
    WriteRound both =
        WriteRound.begin(plan(), ANN, RULES, List.of(BOB, CAT)).next().onSuspected(BOB).next();
    var unwritten =
        new Reply(new WriteOutcome.Refused(new Refusal.NotReady(Refusal.NO_COORDINATOR)));
    assertThat(both.onDeadline().effects()).containsExactly(unwritten);
    assertThat(both.onLost(CAT).next().onLost(BOB).effects()).containsExactly(unwritten);
  }

  private static WritePlan plan() {
    return new WritePlan(
        Key.of("pages", "home"),
        7,
        List.of(ANN, BOB, CAT),
        List.of(),
        VersionVector.EMPTY,
        OperationFormat.encode(DataType.COUNTER, new Operation.Increment(1)),
        List.of(new Need(Requirement.W, 2)),
        new ReplicationPolicy(3, Reconciliation.KEEP_SIBLINGS),
        Durability.OS,
        0);
  }
}
