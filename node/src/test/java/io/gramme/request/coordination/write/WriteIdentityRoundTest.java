package io.gramme.request.coordination.write;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.causality.Context;
import io.gramme.core.causality.Dot;
import io.gramme.core.causality.HybridClock;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.causality.WriteIdentity;
import io.gramme.core.machine.Step;
import io.gramme.core.model.Durability;
import io.gramme.core.model.Expiry;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.Value;
import io.gramme.core.quorum.Requirement;
import io.gramme.core.quorum.Tally.Need;
import io.gramme.replica.vnode.RecordRules;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import io.gramme.request.coordination.Reach;
import io.gramme.request.coordination.Refusal;
import io.gramme.request.coordination.WriteOutcome;
import io.gramme.request.coordination.WritePlan;
import io.gramme.request.coordination.write.WriteEffect.ChangeIdentity;
import io.gramme.request.coordination.write.WriteEffect.Forward;
import io.gramme.request.coordination.write.WriteEffect.Reply;
import io.gramme.request.coordination.write.WriteEffect.StartTimeout;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The origin of a write fixes its identity, and raises its time only while there is one copy. */
class WriteIdentityRoundTest {

  private static final NodeId ANN = new NodeId("ann");
  private static final NodeId BOB = new NodeId("bob");
  private static final NodeId CAT = new NodeId("cat");
  private static final RecordRules RULES = new RecordRules(20, 5, 1_000);
  private static final long NOW = 1_000_000;
  private static final Value MILK = Value.text("milk");
  private static final WriteIdentity FIRST = WriteIdentity.first(HybridTime.ofMillis(NOW), -1);
  private static final HybridTime LATER = HybridTime.ofMillis(NOW + 500);
  private static final WriteOutcome TOO_EARLY = refused(new Refusal.WrongTime(LATER));

  private final WriteIdentities identities =
      new WriteIdentities(new HybridClock(() -> NOW, 10_000), () -> NOW, 2_000, () -> 7);
  private final WriteRound atBob = begin(FIRST, BOB, CAT).next();

  @Test
  void sendsRepeatToNextCandidateAfterTimeout() {
    assertThat(atBob.onTimeout().effects())
        .containsExactly(
            new ChangeIdentity(FIRST.repeated()), new Forward(CAT), new StartTimeout());
  }

  @Test
  void leavesRaiseToRepeatOnceThereIsOne() {
    var lost = new WriteOutcome.Written(Siblings.NONE, Context.NONE, Optional.of(LATER));
    assertThat(atBob.onForwardAnswered(BOB, lost).effects()).containsExactly(new Reply(lost));
    assertThat(atBob.onTimeout().next().onForwardAnswered(BOB, lost).effects()).isEmpty();
    WriteRound here = begin(FIRST, BOB, ANN).next().onTimeout().next();
    var replicating =
        here.onVersionCreated(WriteRoundFixture.MADE, Reach.of(Set.of(ANN, BOB, CAT)));
    assertThat(replicating.next()).isInstanceOf(WriteRound.Replicating.class);
    assertThat(replicating.next().onForwardAnswered(BOB, lost).effects()).isEmpty();
  }

  @Test
  void asksSameCandidateAgainWithLaterTime() {
    assertThat(atBob.onForwardAnswered(BOB, TOO_EARLY).effects())
        .containsExactly(
            new ChangeIdentity(FIRST.correctedTo(LATER)), new Forward(BOB), new StartTimeout());
  }

  @Test
  void keepsTimeOnceThereIsASecondCopy() {
    assertThat(atBob.onTimeout().next().onForwardAnswered(BOB, TOO_EARLY).effects()).isEmpty();
  }

  @Test
  void keepsTimeAfterRequestHasFailed() {
    WriteRound failed = begin(FIRST, ANN).next().onDeadline().next();
    assertThat(failed.onLaterVersion(LATER).effects()).isEmpty();
  }

  @Test
  void leavesCorrectionToOtherOrigin() {
    assertThat(begin(FIRST.relayed(), ANN, BOB).next().onLaterVersion(LATER).effects())
        .containsExactly(new Reply(TOO_EARLY));
  }

  @Test
  void reportsOverloadWhenAllCandidatesHaveRejectedTheWrite() {
    WriteOutcome busy = refused(new Refusal.Overloaded("busy"));
    assertThat(atBob.onForwardAnswered(BOB, busy).next().onForwardAnswered(CAT, busy).effects())
        .containsExactly(new Reply(busy));
  }

  @Test
  void waitsForFirstCopyWhenRepeatIsTooLate() {
    WriteOutcome unknown = refused(new Refusal.OutcomeUnknown());
    assertThat(atBob.onTimeout().next().onForwardAnswered(CAT, unknown).effects()).isEmpty();
  }

  @Test
  void asksNoFurtherCandidateWhenRepeatIsTooLate() {
    WriteOutcome unknown = refused(new Refusal.OutcomeUnknown());
    var waiting =
        begin(FIRST, BOB, CAT, ANN).next().onTimeout().next().onForwardAnswered(CAT, unknown);
    assertThat(waiting.and(WriteRound::onTimeout).effects()).isEmpty();
    assertThat(waiting.next().onDeadline().effects())
        .containsExactly(new Reply(refused(new Refusal.TimedOut())));
  }

  @Test
  void reportsUnknownOutcomeWhenRepeatOfClientIsTooLate() {
    WriteRound here = begin(FIRST.repeated(), ANN, BOB).next();
    assertThat(here.onVersionRefused(Reason.REPEAT_TOO_LATE).effects())
        .containsExactly(new Reply(refused(new Refusal.OutcomeUnknown())));
  }

  @Test
  void givesNextWriteLaterTimeThanOneWithContextFromFastClock() {
    VersionVector ahead = VersionVector.EMPTY.with(new Dot(1, 1), LATER);
    HybridTime first = identities.identify(plan(ahead, MILK)).identity().time();
    assertThat(first).isGreaterThan(LATER);
    assertThat(identities.identify(plan(VersionVector.EMPTY, MILK)).identity().time())
        .isGreaterThan(first);
  }

  @Test
  void countsLifetimeFromWallClockWhateverTheContextSays() {
    VersionVector ahead = VersionVector.EMPTY.with(new Dot(1, 1), HybridTime.ofMillis(NOW * 1_000));
    assertThat(identities.identify(plan(ahead, MILK.expiring(new Expiry.After(60)))).payload())
        .isEqualTo(MILK.expiring(new Expiry.At(NOW + 60_000)));
  }

  @Test
  void countsLifetimeFromFirstAttemptOfClient() {
    WritePlan plan = plan(VersionVector.EMPTY, MILK.expiring(new Expiry.After(60)));
    assertThat(identities.identify(plan.with(sentAt(NOW - 5_000).repeated())).payload())
        .isEqualTo(MILK.expiring(new Expiry.At(NOW + 55_000)));
  }

  @Test
  void rejectsFirstAttemptOfClientBeyondClockTolerance() {
    assertThat(refusal(sentAt(NOW - 2_000))).isEmpty();
    assertThat(refusal(sentAt(NOW - 2_001))).containsInstanceOf(Refusal.WrongTime.class);
    assertThat(refusal(sentAt(NOW + 2_001))).containsInstanceOf(Refusal.WrongTime.class);
  }

  @Test
  void judgesClockOfClientByArrivalOfItsBatch() {
    assertThat(refusal(sentAt(NOW - 32_000), 30_000)).isEmpty();
    assertThat(refusal(sentAt(NOW - 32_001), 30_000)).containsInstanceOf(Refusal.WrongTime.class);
    assertThat(refusal(sentAt(NOW - 27_999), 30_000)).containsInstanceOf(Refusal.WrongTime.class);
    assertThat(refusal(sentAt(NOW - 60_001), 60_001))
        .as("older than the request entries")
        .containsInstanceOf(Refusal.WrongTime.class);
  }

  @Test
  void rejectsRepeatOfClientAfterOneMinute() {
    assertThat(refusal(sentAt(NOW - 60_000).repeated())).isEmpty();
    assertThat(refusal(sentAt(NOW - 60_001).repeated())).contains(new Refusal.OutcomeUnknown());
  }

  @Test
  void rejectsFirstAttemptOfClientThatHasReadLaterTime() {
    VersionVector ahead = VersionVector.EMPTY.with(new Dot(1, 1), LATER);
    assertThat(identities.refusal(plan(ahead, MILK).with(sentAt(NOW)), Duration.ZERO))
        .contains(new Refusal.WrongTime(LATER.next()));
  }

  private Optional<Refusal> refusal(WriteIdentity identity) {
    return refusal(identity, 0);
  }

  private Optional<Refusal> refusal(WriteIdentity identity, long queuedMillis) {
    return identities.refusal(
        plan(VersionVector.EMPTY, MILK).with(identity), Duration.ofMillis(queuedMillis));
  }

  private static WriteIdentity sentAt(long millis) {
    return WriteIdentity.first(HybridTime.ofMillis(millis), -1).relayed();
  }

  private static WriteOutcome refused(Refusal why) {
    return new WriteOutcome.Refused(why);
  }

  private static Step<WriteRound, WriteEffect> begin(WriteIdentity identity, NodeId... candidates) {
    WritePlan plan = plan(VersionVector.EMPTY, MILK).with(identity);
    return WriteRound.begin(plan, ANN, RULES, List.of(candidates));
  }

  private static WritePlan plan(VersionVector seen, Value value) {
    return new WritePlan(
        Key.of("carts", "ann"),
        7,
        List.of(ANN, BOB, CAT),
        List.of(),
        seen,
        value,
        List.of(new Need(Requirement.W, 2)),
        new ReplicationPolicy(3, Reconciliation.LAST_WRITE_WINS),
        Durability.OS,
        0);
  }
}
