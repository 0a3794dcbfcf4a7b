package io.gramme.request.consensus;

import static io.gramme.request.consensus.RoundFixture.A;
import static io.gramme.request.consensus.RoundFixture.ABSENT;
import static io.gramme.request.consensus.RoundFixture.ACCEPTED;
import static io.gramme.request.consensus.RoundFixture.B;
import static io.gramme.request.consensus.RoundFixture.C;
import static io.gramme.request.consensus.RoundFixture.D;
import static io.gramme.request.consensus.RoundFixture.EGGS;
import static io.gramme.request.consensus.RoundFixture.MILK;
import static io.gramme.request.consensus.RoundFixture.copied;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.causality.Dot;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.Proposals;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Tag;
import io.gramme.core.causality.Version;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.causality.WriteIdentity;
import io.gramme.core.model.Payload;
import io.gramme.core.model.Tombstone;
import io.gramme.request.coordination.Refusal;
import io.gramme.request.coordination.ReplicaSet;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The round of a conditional write in an ordinary bucket. */
class ConditionalRoundTest {

  private static final Version BASE =
      new Version(new Dot(1, 1), HybridTime.ofMillis(10), VersionVector.EMPTY, MILK);
  private static final Check IF_MATCH = new Check.TagIn(List.of(Tag.of(BASE.dot())));
  private static final WriteIdentity FIRST =
      WriteIdentity.first(HybridTime.ofMillis(500), -1).relayed();

  @Test
  void failsCheckWithoutProposalIfOneReplicaHasLaterVersion() {
    RoundFixture round = write(IF_MATCH).attempt(5).vote(copied(BASE), A).vote(copied(rival(4)), B);
    assertThat(round.decision()).contains(new Decision.Refused(new Refusal.CheckFailed(0)));
    assertThat(round.proposals()).isEmpty();
  }

  @Test
  void proposesAgainIfItFindsItsProposalOrItsBase() {
    for (boolean findsOwn : List.of(true, false)) {
      RoundFixture round = outbidAfterProposal(write(IF_MATCH));
      Version first = round.proposals().get(0);
      round.attempt(7).vote(copied(findsOwn ? first : BASE), A, B).vote(ACCEPTED, A, B);
      Version second = round.proposals().get(1);
      assertThat(second.supersedes(first)).isTrue();
      assertThat(round.decision()).contains(new Decision.Chosen(Siblings.of(second)));
    }
  }

  @Test
  void reportsUnknownOutcomeAfterProposalIfKeyHasChanged() {
    for (Check check : List.of(IF_MATCH, new Check.HasValue())) {
      RoundFixture round =
          outbidAfterProposal(write(check)).attempt(7).vote(copied(rival(6)), A, B);
      assertThat(round.decision()).contains(Decision.Refused.UNKNOWN);
    }
  }

  @Test
  void repeatCompletesItsFirstAttemptAndNeverReportsFailedCheck() {
    Version first =
        write(IF_MATCH, EGGS, FIRST, 0).attempt(5).vote(copied(BASE), A, B).proposals().get(0);
    RoundFixture repeat =
        write(IF_MATCH, EGGS, FIRST.repeated(), 0)
            .attempt(7)
            .vote(copied(first), A, B)
            .vote(ACCEPTED, A, B);
    assertThat(repeat.decision()).containsInstanceOf(Decision.Chosen.class);
    repeat = write(IF_MATCH, EGGS, FIRST.repeated(), 0).attempt(7).vote(copied(rival(6)), A, B);
    assertThat(repeat.decision()).contains(Decision.Refused.UNKNOWN);
  }

  @Test
  void repeatDoesNotCreateKeyThatWasDeletedSinceItsFirstAttempt() {
    Version deleted =
        new Version(new Dot(2, 1), HybridTime.ofMillis(600), VersionVector.EMPTY, new Tombstone());
    RoundFixture repeat =
        write(new Check.HasNoValue(), EGGS, FIRST.repeated(), 0)
            .attempt(7)
            .vote(copied(deleted), A, B);
    assertThat(repeat.decision()).contains(Decision.Refused.UNKNOWN);
  }

  @Test
  void deleteWritesOverTombstoneThatMayLackItsQuorum() {
    RoundFixture round = write(new Check.HasNoValue(), new Tombstone(), WriteIdentity.NONE, 0);
    round.attempt(5).vote(copied(BASE.toTombstone()), A).vote(ABSENT, B);
    assertThat(round.decision()).isEmpty();
    assertThat(round.vote(ACCEPTED, A, B).decision()).contains(new Decision.NothingToDelete());
  }

  @Test
  void proposesNothingWithoutTheQuorumOfItsRequest() {
    RoundFixture round =
        write(IF_MATCH, EGGS, WriteIdentity.NONE, 3)
            .attempt(5)
            .vote(copied(BASE), A, B)
            .vote(Vote.Denied.DOWN, C);
    assertThat(round.proposals()).isEmpty();
    assertThat(round.decision().orElseThrow().ofWrite().toString()).contains("c is down", "need 3");
  }

  @Test
  void waitsForEnrolmentUnlessReplicaIsDown() {
    RoundFixture round = write(IF_MATCH).attempt(5).vote(Vote.Denied.NOT_ENROLLED, A, B);
    assertThat(round.decision()).isEmpty();
    assertThat(round.attempt(7).vote(copied(BASE), A, B).proposals()).hasSize(1);

    round = write(IF_MATCH).attempt(5).vote(Vote.Denied.NOT_ENROLLED, A).vote(Vote.Denied.DOWN, B);
    assertThat(round.decision()).containsInstanceOf(Decision.Refused.class);
  }

  @Test
  void needsMajoritiesOfVotersAndOfBucket() {
    RoundFixture round = write(IF_MATCH);
    round.replicas =
        ReplicaSet.unfenced(List.of(A, B, C)).and(ReplicaSet.unfenced(List.of(A, B, C, D)));
    assertThat(round.attempt(5).vote(copied(BASE), A, B).proposals()).isEmpty();
    assertThat(round.vote(copied(BASE), D).proposals()).hasSize(1);
  }

  @Test
  void takesHigherBallotIfPrimaryWithoutVoteHasLaterProposal() {
    RoundFixture round = write(new Check.HasValue());
    round.replicas =
        ReplicaSet.unfenced(List.of(A, B, C)).and(ReplicaSet.unfenced(List.of(A, B, C, D)));
    round.attempt(5).vote(copied(BASE), A, B).vote(copied(rival(6)), D).vote(Vote.Denied.DOWN, C);
    assertThat(round.proposals()).isEmpty();
    assertThat(round.attempt(7).vote(copied(rival(6)), A, B, D).proposals()).hasSize(1);
  }

  private static RoundFixture outbidAfterProposal(RoundFixture round) {
    return round.attempt(5).vote(copied(BASE), A, B).vote(Vote.Denied.OUTBID, A, B);
  }

  private static Version rival(long ballot) {
    var turn =
        new Proposals.Turn(
            ballot, HybridTime.ZERO, HybridTime.ofMillis(20), WriteIdentity.NONE, 20);
    return Proposals.after(Siblings.of(BASE), MILK, turn, List.of());
  }

  private static RoundFixture write(Check check) {
    return write(check, EGGS, WriteIdentity.NONE, 0);
  }

  private static RoundFixture write(
      Check check, Payload payload, WriteIdentity identity, int required) {
    var write = new ConditionalWrite(List.of(check), payload);
    return new RoundFixture(
        new KeyOperation.Conditional(
            write, identity, Reconciliation.LAST_WRITE_WINS, new Majorities(3, 3, required)),
        true);
  }
}
