package io.gramme.request.consensus;

import static io.gramme.request.consensus.RoundFixture.A;
import static io.gramme.request.consensus.RoundFixture.ABSENT;
import static io.gramme.request.consensus.RoundFixture.ACCEPTED;
import static io.gramme.request.consensus.RoundFixture.B;
import static io.gramme.request.consensus.RoundFixture.C;
import static io.gramme.request.consensus.RoundFixture.D;
import static io.gramme.request.consensus.RoundFixture.EGGS;
import static io.gramme.request.consensus.RoundFixture.LIMITS;
import static io.gramme.request.consensus.RoundFixture.MILK;
import static io.gramme.request.consensus.RoundFixture.WALL_MILLIS;
import static io.gramme.request.consensus.RoundFixture.copied;
import static io.gramme.request.consensus.RoundFixture.read;
import static io.gramme.request.consensus.RoundFixture.version;
import static io.gramme.request.consensus.RoundFixture.voted;
import static io.gramme.request.consensus.RoundFixture.write;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.causality.Ballots;
import io.gramme.core.causality.Dot;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.model.Expiry;
import io.gramme.core.model.Tombstone;
import io.gramme.core.model.Value;
import io.gramme.core.quorum.Tally.Group;
import io.gramme.request.consensus.ConsensusEffect.AwaitConfirmation;
import io.gramme.request.consensus.ConsensusEffect.AwaitTurn;
import io.gramme.request.consensus.ConsensusEffect.Prepare;
import io.gramme.request.consensus.ConsensusEffect.Retry;
import io.gramme.request.consensus.ConsensusEffect.StartTimer;
import io.gramme.request.consensus.Vote.Denied;
import io.gramme.request.coordination.Reach;
import io.gramme.request.coordination.Refusal;
import io.gramme.request.coordination.ReplicaSet;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ConsensusRoundTest {

  private static final Version OLD = version(3, 3, MILK);
  private static final Version NEW = version(5, 5, EGGS);
  private static final Version EXPIRED = version(5, 5, MILK.expiring(new Expiry.At(WALL_MILLIS)));
  private static final Vote OMITTED =
      new Vote.Promised(Siblings.of(version(5, 5, Value.text(""))), true, 50_000);

  @Test
  void readReturnsChosenVersionAfterOneRoundTrip() {
    RoundFixture read = read().attempt(0).vote(voted(NEW), A, B);
    assertThat(read.decision()).contains(chosen(NEW));
    assertThat(read.proposals()).isEmpty();
  }

  @Test
  void readOfAbsentKeyWritesNothing() {
    RoundFixture read = read().attempt(0).vote(ABSENT, A, C);
    assertThat(read.decision()).contains(new Decision.Chosen(Siblings.NONE));
    assertThat(read.proposals()).isEmpty();
  }

  @Test
  void readWaitsForThirdReplicaWhenOneIsStale() {
    RoundFixture read = read().attempt(0).vote(voted(OLD), C).vote(voted(NEW), A);
    assertThat(read.last()).isEqualTo(new StartTimer(LIMITS.grace()));
    assertThat(read.vote(voted(NEW), B).decision()).contains(chosen(NEW));
  }

  @Test
  void readIgnoresProposalAtMinorityWhenMajorityAgrees() {
    RoundFixture read = read().attempt(0).vote(voted(NEW), A).vote(voted(OLD), B, C);
    assertThat(read.decision()).contains(chosen(OLD));
  }

  @Test
  void readNeedsBallotAtOnceWhenThirdReplicaIsSuspected() {
    RoundFixture read = read();
    read.reach = new Reach(Set.of(A, C), Set.of(B));
    read.attempt(0).vote(voted(OLD), C).vote(voted(NEW), A);
    assertThat(read.last()).isEqualTo(new AwaitTurn());
  }

  @Test
  void readProposesCopiesAgainBeforeItReturnsThem() {
    RoundFixture read = read().attempt(0).vote(voted(NEW), A).vote(copied(NEW), B, C);
    assertThat(read.last()).isEqualTo(new AwaitTurn());
    read.attempt(9).vote(copied(NEW), B, C).timeout();
    assertThat(read.proposals()).containsExactly(version(9, 5, EGGS));
    assertThat(read.vote(ACCEPTED, B).decision()).isEmpty();
    assertThat(read.vote(ACCEPTED, C).decision()).contains(chosen(version(9, 5, EGGS)));
  }

  @Test
  void expiredValueEndsOnlyByVote() {
    RoundFixture read = read().attempt(0).vote(voted(EXPIRED), A, B, C);
    assertThat(read.last()).isEqualTo(new AwaitTurn());
    read.attempt(9).vote(voted(EXPIRED), A, B, C).vote(ACCEPTED, A, B);
    assertThat(read.decision()).contains(chosen(version(9, 5, new Tombstone())));
  }

  @Test
  void twoFormsOfOneBallotDoNotAgree() {
    Version lease = version(5, 5, MILK.expiring(new Expiry.At(WALL_MILLIS + 1)));
    RoundFixture read = read().attempt(9).vote(voted(lease), A);
    read.vote(voted(lease.toTombstone()), B).timeout();
    assertThat(read.proposals()).containsExactly(version(9, 5, new Tombstone()));
  }

  @Test
  void writeProposesItsBallotAsRevisionAfterFirstMajority() {
    RoundFixture write = write(revision(5), MILK).attempt(9);
    write.vote(voted(OLD), A).vote(copied(NEW), B);
    HybridTime time = HybridTime.ofMillis(WALL_MILLIS);
    Version proposal =
        Ballots.withWriters(
            Ballots.proposal(9, 9, time, MILK),
            Ballots.writersOf(Siblings.of(NEW)).after(RoundFixture.WRITER, 9, time));
    assertThat(write.proposals()).containsExactly(proposal);
    assertThat(write.vote(ACCEPTED, C, A).decision()).contains(chosen(proposal));
  }

  @Test
  void writeIsLaterThanVersionFromFasterClock() {
    Version early = Ballots.proposal(5, 5, HybridTime.ofMillis(2 * WALL_MILLIS), MILK);
    RoundFixture write = write(Condition.NONE, EGGS).attempt(9).vote(voted(early), A, B);
    assertThat(write.proposals().get(0).time()).isGreaterThan(early.time());
  }

  @Test
  void failedConditionWritesNothingWhenVersionIsChosen() {
    RoundFixture write = write(revision(3), MILK).attempt(9).vote(voted(NEW), A, B);
    assertThat(write.decision()).contains(refused(new Refusal.ConditionFailed(5, 5)));
    assertThat(write.proposals()).isEmpty();
  }

  @Test
  void failedConditionNeedsVoteWhenVersionIsNotChosen() {
    RoundFixture write = write(revision(3), MILK).attempt(9);
    write.vote(voted(NEW), A).vote(voted(OLD), B).timeout();
    assertThat(write.proposals()).containsExactly(version(9, 5, EGGS));
    assertThat(write.decision()).isEmpty();
    assertThat(write.vote(ACCEPTED, A, B).decision())
        .contains(refused(new Refusal.ConditionFailed(5, 5)));
  }

  @Test
  void expiredLeaseCannotBeRenewedButTaken() {
    RoundFixture renew = write(revision(5), MILK).attempt(9).vote(voted(EXPIRED), A, B, C);
    assertThat(renew.vote(ACCEPTED, A, B).decision())
        .contains(refused(new Refusal.ConditionFailed(Condition.NO_VALUE, 0)));
    RoundFixture take = write(Condition.HAS_NO_VALUE, EGGS).attempt(9).vote(voted(EXPIRED), A, B);
    assertThat(take.proposals()).extracting(Version::payload).containsExactly(EGGS);
  }

  @Test
  void deleteWithoutValueWritesNothing() {
    RoundFixture delete = write(Condition.NONE, new Tombstone()).attempt(9).vote(ABSENT, A, B);
    assertThat(delete.decision()).contains(new Decision.NothingToDelete());
    assertThat(delete.proposals()).isEmpty();
  }

  @Test
  void retrySucceedsWhenItFindsItsOwnProposal() {
    RoundFixture write = outbidAfterProposal(revision(5));
    Version own = Ballots.withBallot(write.proposals().get(0), 11);
    write.attempt(12).vote(voted(own), A, B);
    assertThat(write.decision()).contains(chosen(write.proposals().get(0)));
  }

  @Test
  void retryReturnsOwnRevisionOnceItsSuccessorIsAccepted() {
    RoundFixture write = outbidAfterProposal(Condition.NONE);
    Version own = write.proposals().get(0);
    Version successor = ofRival(own);
    write.attempt(12).vote(copied(successor), A, B);
    assertThat(write.decision()).isEmpty();
    assertThat(write.proposals()).endsWith(Ballots.withBallot(successor, 12));

    assertThat(write.vote(ACCEPTED, A, B).decision()).contains(chosen(own));
  }

  @Test
  void retryProposesAgainWhenLaterRevisionIsNotBuiltOnItsOwn() {
    RoundFixture write = outbidAfterProposal(Condition.NONE);
    write.attempt(12).vote(voted(ofRival(version(5, 5, EGGS))), A, B).vote(ACCEPTED, A, B);
    assertThat(Ballots.revisionOf(write.proposals().get(1))).isEqualTo(12);
    assertThat(write.decision()).contains(chosen(write.proposals().get(1)));
  }

  @Test
  void retriesAtOnceWhenOnlyLateReplicaCouldSaveTheAttempt() {
    RoundFixture write = write(Condition.NONE, MILK);
    write.reach = write.reach.withLate(Set.of(C));
    assertThat(write.attempt(9).vote(ABSENT, A).vote(Denied.OUTBID, B).last())
        .isEqualTo(Retry.AT_ONCE);
  }

  @Test
  void retriesAtOnceWhenOnlySuspectedReplicaCouldSaveTheAttempt() {
    RoundFixture write = write(Condition.NONE, MILK);
    write.reach = write.reach.suspecting(C);
    assertThat(write.attempt(9).vote(ABSENT, A).vote(Denied.OUTBID, B).last())
        .isEqualTo(Retry.AT_ONCE);
  }

  @Test
  void writeGivesUpAtOnceWhenItHasProposedNothing() {
    assertThat(write(Condition.NONE, MILK).attempt(0).decision())
        .contains(refused(Preparing.OVERTAKEN));
  }

  @Test
  void writeThatGivesUpSucceedsWhenChosenVersionIsBuiltOnItsOwn() {
    RoundFixture write = outbidAfterProposal(Condition.NONE);
    Version own = write.proposals().get(0);
    assertThat(write.attempt(0).vote(voted(ofRival(own)), A, B).decision()).contains(chosen(own));
  }

  @Test
  void writeGivesUpWhenChosenVersionHasOvertakenItsProposal() {
    RoundFixture write = outbidAfterProposal(Condition.NONE);
    write.attempt(0).vote(voted(ofRival(NEW)), A, B);
    assertThat(write.decision()).contains(refused(Preparing.OVERTAKEN));
  }

  @Test
  void writeDoesNotGiveUpWhileItsProposalCanTakeEffect() {
    RoundFixture beforeRival =
        outbidAfterProposal(Condition.NONE).attempt(0).vote(voted(NEW), A, B);
    assertThat(beforeRival.last()).isEqualTo(Retry.AT_ONCE);
    RoundFixture duringRival = outbidAfterProposal(Condition.NONE).attempt(0);
    duringRival.vote(voted(ofRival(NEW)), A).vote(voted(NEW), B).timeout();
    assertThat(duringRival.last()).isEqualTo(new Retry(Duration.ZERO, true));
  }

  private static Version ofRival(Version found) {
    return Ballots.withWriters(
        version(11, 11, EGGS), Ballots.writersOf(Siblings.of(found)).after(1, 11, found.time()));
  }

  @Test
  void retryIsUnknownWhenItFindsLaterRevisionWithoutWriters() {
    RoundFixture write = outbidAfterProposal(Condition.NONE);
    write.attempt(12).vote(voted(version(11, 11, EGGS)), A, B);
    assertThat(write.decision()).contains(Decision.Refused.UNKNOWN);
    assertThat(write.proposals()).hasSize(1);
  }

  @Test
  void retryDefeatsItsOwnProposalBeforeItReportsFailedCondition() {
    RoundFixture write = outbidAfterProposal(revision(5));
    write.attempt(12).vote(voted(version(7, 7, EGGS)), A, B);
    assertThat(write.decision()).isEmpty();
    assertThat(write.proposals()).endsWith(version(12, 7, EGGS));
  }

  @Test
  void writeIsUnknownWhenNoMajorityRespondsAfterProposal() {
    RoundFixture write = outbidAfterProposal(Condition.NONE).attempt(12);
    assertThat(write.after(LIMITS.request()).timeout().decision())
        .contains(Decision.Refused.UNKNOWN);
  }

  @Test
  void namesTheDisksThatHaveKeptAProposalFromItsMajority() {
    RoundFixture write = outbidAfterProposal(Condition.NONE).attempt(12).vote(Denied.DISK_FULL, A);
    assertThat(write.after(LIMITS.request()).timeout().decision())
        .contains(new Decision.Refused(new Refusal.FailedOnDisk()));
  }

  @Test
  void namesReplicasThatDoNotVote() {
    RoundFixture write = write(Condition.NONE, MILK);
    write.reach = Reach.of(Set.of(A, B));
    write.attempt(9).vote(Denied.NOT_ENROLLED, B);
    assertThat(write.decision())
        .contains(refused(new Refusal.NoMajority("b does not vote yet, c is down")));
  }

  @Test
  void sendsNothingWhenMajorityIsDown() {
    RoundFixture write = write(Condition.NONE, MILK);
    write.reach = Reach.of(Set.of(A));
    assertThat(write.attempt(9).effects)
        .containsExactly(
            new ConsensusEffect.Reply(refused(new Refusal.NoMajority("b is down, c is down"))));
  }

  @Test
  void retriesSoonWhenOneReplicaOutbidsAndAnotherIsSilent() {
    RoundFixture write = write(Condition.NONE, MILK).attempt(9).vote(ABSENT, A);
    assertThat(write.vote(Denied.OUTBID, B).last()).isEqualTo(new StartTimer(LIMITS.grace()));
    assertThat(write.timeout().last()).isEqualTo(Retry.AT_ONCE);
  }

  @Test
  void endsAfterLastAttempt() {
    RoundFixture write = write(Condition.NONE, MILK);
    for (int ballot = 1; write.decision().isEmpty(); ballot++)
      write.attempt(ballot).vote(Denied.OUTBID, A, B);
    assertThat(write.all(Prepare.class)).hasSize(LIMITS.attempts());
  }

  @Test
  void responseAfterEndOfPhaseDoesNotCountEvenBeforeTimer() {
    RoundFixture prepare = write(Condition.NONE, MILK).attempt(9).vote(ABSENT, A);
    assertThat(prepare.after(LIMITS.phase()).vote(ABSENT, B).proposals()).isEmpty();
    RoundFixture accept = write(Condition.NONE, MILK).attempt(9).vote(ABSENT, A, B);
    accept.vote(ACCEPTED, A).after(LIMITS.phase()).vote(ACCEPTED, B);
    assertThat(accept.last()).isInstanceOf(Retry.class);
  }

  @Test
  void repeatedResponseAndResponseToEarlierPhaseDoNotCount() {
    RoundFixture read = read().attempt(0).after(LIMITS.phase()).timeout().attempt(0);
    read.vote(voted(NEW), A, A, D).vote(1, voted(NEW), B);
    assertThat(read.decision()).isEmpty();
  }

  @Test
  void needsMajorityOfEachGroupInRingOfAttempt() {
    RoundFixture write = write(Condition.NONE, MILK).attempt(9).vote(Denied.RING_CHANGED, A, B);
    List<Group> groups = List.of(new Group(List.of(0, 1, 2)), new Group(List.of(1, 2, 3)));
    write.replicas = new ReplicaSet(List.of(A, B, C, D), groups, List.of(), 77);
    assertThat(write.attempt(10).last()).isEqualTo(new Prepare(3, List.of(A, B, C, D), 77, 10, 0));
    assertThat(write.vote(ABSENT, A, B).proposals()).isEmpty();
    assertThat(write.vote(ABSENT, D).vote(ACCEPTED, C, D).decision()).isEmpty();
    assertThat(write.vote(ACCEPTED, A).decision()).containsInstanceOf(Decision.Chosen.class);
  }

  @Test
  void forwardedWriteProposesOnlyAfterConfirmation() {
    RoundFixture write = new RoundFixture(new KeyOperation.Write(Condition.NONE, MILK), false);
    assertThat(write.attempt(9).vote(ABSENT, A, B, C).proposals()).isEmpty();
    assertThat(write.confirm().proposals()).hasSize(1);
  }

  @Test
  void forwardedWriteLeavesKeyWhenOriginIsSilent() {
    RoundFixture write = new RoundFixture(new KeyOperation.Write(Condition.NONE, MILK), false);
    write.attempt(9).vote(ABSENT, A, B).timeout();
    assertThat(write.last()).isEqualTo(new AwaitConfirmation());
  }

  @Test
  void readTakesLargeValueFromReplicaThatSendsIt() {
    RoundFixture read = read().attempt(0).vote(OMITTED, B, C).vote(copied(NEW), A);
    assertThat(read.decision()).contains(chosen(NEW));
  }

  @Test
  void asksAgainWhenItMustReturnOrProposeOmittedValue() {
    RoundFixture read = read().attempt(0).vote(OMITTED, A, B, C).attempt(0);
    RoundFixture write = write(revision(3), MILK).attempt(9);
    write.vote(OMITTED, A).vote(voted(OLD), B).timeout().attempt(10);
    for (RoundFixture round : List.of(read, write)) {
      assertThat(round.proposals()).isEmpty();
      assertThat(((Prepare) round.last()).valueBytes()).isEqualTo(50_000);
    }
  }

  @Test
  void conditionNeedsNoValue() {
    assertThat(write(revision(5), MILK).attempt(9).vote(OMITTED, A, B).proposals()).hasSize(1);
    assertThat(write(revision(3), MILK).attempt(9).vote(OMITTED, A, B).decision())
        .contains(refused(new Refusal.ConditionFailed(5, 5)));
  }

  @Test
  void restoredOrdinaryValueGetsRevisionOfItsFirstBallot() {
    Version ordinary =
        new Version(new Dot(7, 1), HybridTime.ofMillis(9), VersionVector.EMPTY, MILK);
    RoundFixture create = write(Condition.HAS_NO_VALUE, EGGS).attempt(9);
    create.vote(copied(ordinary), A, B, C).vote(ACCEPTED, A, B);
    assertThat(create.proposals()).containsExactly(version(9, 9, MILK));
    assertThat(create.decision()).contains(refused(new Refusal.ConditionFailed(9, 9)));
  }

  /** A write whose proposal with revision 9 may be stored at C. */
  private static RoundFixture outbidAfterProposal(Condition condition) {
    return write(condition, MILK).attempt(9).vote(voted(NEW), A, B).vote(Denied.OUTBID, A, B);
  }

  private static Condition revision(long revision) {
    return Condition.revisionIn(List.of(revision));
  }

  private static Decision chosen(Version version) {
    return new Decision.Chosen(Siblings.of(version));
  }

  private static Decision refused(Refusal why) {
    return new Decision.Refused(why);
  }
}
