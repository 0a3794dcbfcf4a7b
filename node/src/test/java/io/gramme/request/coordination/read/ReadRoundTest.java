package io.gramme.request.coordination.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.causality.Context;
import io.gramme.core.causality.Dot;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.ImportWriter;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.causality.RequestEntries;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.causality.WriteIdentity;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.Tombstone;
import io.gramme.core.quorum.Requirement;
import io.gramme.core.quorum.Tally.Need;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.ReadPlan;
import io.gramme.request.coordination.Refusal;
import io.gramme.request.coordination.read.ReadEffect.Ask;
import io.gramme.request.coordination.read.ReadEffect.Repair;
import io.gramme.request.coordination.read.ReadEffect.Reply;
import io.gramme.request.coordination.read.ReadRound.Finished;
import io.gramme.request.coordination.read.ReadRound.Gathering;
import io.gramme.request.coordination.read.ReadRound.Repairing;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ReadRoundTest extends ReadRoundFixture {

  @Test
  void asksAllReachableReplicas() {
    assertThat(step.effects()).containsExactly(new Ask(ANN), new Ask(BOB), new Ask(CAT));
    assertThat(ReadRound.begin(plan(1), Set.of(CAT)).effects()).containsExactly(new Ask(CAT));
  }

  @Test
  void returnsValueWhenQuorumAnswers() {
    answer(BOB, NEW);
    assertThat(step.effects()).isEmpty();
    answer(ANN, OLD);
    assertThat(step.effects()).containsExactly(found(NEW, BOB));
    assertThat(step.next()).isInstanceOf(Repairing.class);
  }

  @Test
  void keepsConcurrentVersions() {
    answer(ANN, NEW);
    answer(BOB, OTHER);
    assertThat(step.effects()).containsExactly(found(NEW.merge(OTHER), ANN));
  }

  @Test
  void contextCoversAllReturnedVersions() {
    answer(ANN, OLD);
    answer(CAT, OTHER);
    Context context = ((ReadOutcome.Found) ((Reply) step.effects().get(0)).outcome()).context();
    assertThat(context.seen().covers(OLD.seen())).isTrue();
    assertThat(context.seen().covers(OTHER.seen())).isTrue();
    assertThat(context.fastest()).isEqualTo("ann");
  }

  @Test
  void returnsNewestVersionWithContextOfAllWhenBucketAllowsNoSiblings() {
    step = begin(plan(2, Reconciliation.LAST_WRITE_WINS, true, false));
    answer(ANN, OTHER);
    answer(BOB, NEW);
    Context ofBoth = new Context(OTHER.merge(NEW).seen(), "ann");
    Siblings withHidden = OTHER.newestFor(ofBoth.seen());
    assertThat(step.effects())
        .containsExactly(new Reply(new ReadOutcome.Found(OTHER, ofBoth, List.of(), withHidden)));
    answer(CAT, OTHER);
    assertThat(step.effects()).containsExactly(new Repair(BOB, OTHER, false));
  }

  @Test
  void importAfterReadReplacesBothTwins() {
    WriteIdentity request = WriteIdentity.first(HybridTime.ofMillis(10), 7L << 40);
    answer(ANN, twin(1, request));
    answer(BOB, twin(2, request.repeated()));
    var found = (ReadOutcome.Found) ((Reply) step.effects().get(0)).outcome();
    assertThat(found.siblings()).isEqualTo(twin(1, request));

    ImportWriter writer = new ImportWriter(9, 1);
    VersionVector past = writer.past(found.withHidden());
    Siblings imported =
        Siblings.of(writer.version(0, HybridTime.ofMillis(20), past, new Tombstone()));

    assertThat(twin(1, request).merge(imported)).isEqualTo(imported);
    assertThat(twin(2, request.repeated()).merge(imported)).isEqualTo(imported);
  }

  private static Siblings twin(long writerId, WriteIdentity request) {
    RequestEntries own = RequestEntries.NONE.with(request, new Dot(writerId, 1), false);
    return Siblings.of(version(writerId, 10, VersionVector.EMPTY.withRequests(own), "milk"));
  }

  @Test
  void repairsStaleReplicasWhenAllHaveAnswered() {
    answer(ANN, NEW);
    answer(BOB, OLD);
    answer(CAT, NOTHING);
    assertThat(step.effects())
        .containsExactly(new Repair(BOB, NEW, false), new Repair(CAT, NEW, true));
    assertThat(step.next()).isEqualTo(new Finished());
  }

  @Test
  void repairsReplicasWithVersionOfLateReplica() {
    answer(ANN, OLD);
    answer(BOB, OLD);
    assertThat(step.effects()).containsExactly(found(OLD, ANN));
    answer(CAT, NEW);
    assertThat(step.effects())
        .containsExactly(new Repair(ANN, NEW, true), new Repair(BOB, NEW, true));
  }

  @Test
  void repairsStaleReplicasAfterRepairTimeout() {
    answer(ANN, NEW);
    answer(BOB, OLD);
    deadline();
    assertThat(step.effects()).containsExactly(new Repair(BOB, NEW, false));
    assertThat(step.next()).isEqualTo(new Finished());
  }

  @Test
  void repairsNothingWhenReplicasAreEqual() {
    answer(ANN, NEW);
    answer(BOB, NEW);
    answer(CAT, NEW);
    assertThat(step.effects()).isEmpty();
    assertThat(step.next()).isEqualTo(new Finished());
  }

  @Test
  void returnsTombstone() {
    Siblings deleted =
        Siblings.of(
            new Version(new Dot(4, 1), HybridTime.ofMillis(40), OLD.seen(), new Tombstone()));
    answer(ANN, OLD);
    answer(BOB, deleted);
    assertThat(step.effects()).containsExactly(found(deleted, ANN));
  }

  @Test
  void returnsNotFoundWhenQuorumFindsNothing() {
    answer(ANN, NOTHING);
    answer(BOB, NOTHING);
    assertThat(step.effects()).containsExactly(new Reply(new ReadOutcome.NotFound()));
  }

  /** The bucket has more replicas than before, and the new ones are still empty. */
  @Test
  void returnsValueThatOnlyLastPrimaryStores() {
    step = begin(plan(2).waitingForAll(true));
    answer(ANN, NOTHING);
    answer(BOB, NOTHING);
    assertThat(step.effects()).isEmpty();
    answer(CAT, NEW);
    assertThat(step.effects()).contains(found(NEW, ANN));
  }

  @Test
  void returnsNotFoundWhenAllPrimariesAnsweredOrFailed() {
    step = begin(plan(2).waitingForAll(true));
    answer(ANN, NOTHING);
    answer(BOB, NOTHING);
    fail(CAT);
    assertThat(step.effects()).containsExactly(new Reply(new ReadOutcome.NotFound()));
  }

  @Test
  void answersNotFoundAfterTimeoutWhenPrimaryDoesNotRespond() {
    step = begin(plan(2).waitingForAll(true));
    answer(ANN, NOTHING);
    answer(BOB, NOTHING);
    step = step.next().onTimeout();
    assertThat(step.effects()).contains(new Reply(new ReadOutcome.NotFound()));
  }

  @Test
  void returnsUnsatisfiedWhenQuorumIsOutOfReach() {
    answer(CAT, NEW);
    fail(ANN);
    fail(BOB);
    assertThat(step.effects()).containsExactly(unsatisfied(Requirement.R, 1, 2));
    assertThat(step.next()).isEqualTo(new Finished());
  }

  @Test
  void returnsUnsatisfiedAtOnceWhenTooFewReplicasAreReachable() {
    step = ReadRound.begin(plan(2), Set.of(CAT));
    assertThat(step.effects()).containsExactly(new Ask(CAT), unsatisfied(Requirement.R, 1, 2));
  }

  @Test
  void reportsQuorumBeyondReplicasAsOutOfReach() {
    step = begin(plan(4));
    assertThat(step.effects()).endsWith(unsatisfied(Requirement.R, 3, 4));
    assertThat(step.next()).isEqualTo(new Finished());
  }

  @Test
  void reportsRequirementOutOfReach() {
    step =
        begin(
            new ReadPlan(
                CART,
                7,
                REPLICAS,
                List.of(),
                List.of(new Need(Requirement.R, 1), new Need(Requirement.PR, 3)),
                new ReplicationPolicy(3, Reconciliation.KEEP_SIBLINGS),
                true,
                false));
    answer(ANN, NEW);
    assertThat(step.effects()).isEmpty();
    fail(CAT);
    assertThat(step.effects()).containsExactly(unsatisfied(Requirement.PR, 2, 3));
  }

  @Test
  void returnsShortfallAtDeadline() {
    answer(ANN, NEW);
    deadline();
    assertThat(step.effects()).containsExactly(unsatisfied(Requirement.R, 1, 2));
  }

  @Test
  void returnsTimedOutAtDeadlineWithoutAnswers() {
    deadline();
    assertThat(step.effects())
        .containsExactly(new Reply(new ReadOutcome.Refused(new Refusal.TimedOut())));
  }

  @Test
  void ignoresRepeatedAnswers() {
    answer(ANN, NEW);
    answer(ANN, NEW);
    assertThat(step.next()).isInstanceOf(Gathering.class);
  }

  @Test
  void countsLateAnswer() {
    fail(ANN);
    answer(ANN, NEW);
    assertThat(step.effects()).isEmpty();
    answer(BOB, OLD);
    assertThat(step.effects()).containsExactly(found(NEW, ANN));
  }

  @Test
  void ignoresUnknownNodes() {
    answer(new NodeId("mallory"), NEW);
    answer(ANN, OLD);
    assertThat(step.next()).isInstanceOf(Gathering.class);
    assertThat(step.effects()).isEmpty();
  }

  @Test
  void ignoresNotFoundWhenBucketForbidsIt() {
    step = begin(plan(2, Reconciliation.KEEP_SIBLINGS, false, false));
    answer(ANN, NOTHING);
    answer(BOB, NEW);
    assertThat(step.effects()).isEmpty();
    answer(CAT, NEW);
    assertThat(step.effects()).containsExactly(found(NEW, ANN), new Repair(ANN, NEW, false));
  }

  @Test
  void returnsNotFoundWhenNoReplicaFindsKey() {
    step = begin(plan(2, Reconciliation.KEEP_SIBLINGS, false, false));
    answer(ANN, NOTHING);
    answer(BOB, NOTHING);
    assertThat(step.effects()).isEmpty();
    answer(CAT, NOTHING);
    assertThat(step.effects()).containsExactly(new Reply(new ReadOutcome.NotFound()));
  }

  @Test
  void returnsNotFoundWithBasicQuorumWhenMajorityFindsNothing() {
    step = begin(plan(2, Reconciliation.KEEP_SIBLINGS, false, true));
    answer(ANN, NOTHING);
    assertThat(step.effects()).isEmpty();
    answer(BOB, NOTHING);
    assertThat(step.effects()).containsExactly(new Reply(new ReadOutcome.NotFound()));
  }

  /** A bucket with R=N and W=1 requires the answers of all replicas. */
  @Test
  void basicQuorumHasNoEffectWhenNotFoundCounts() {
    step = begin(plan(3, Reconciliation.KEEP_SIBLINGS, true, true));
    answer(ANN, NOTHING);
    answer(BOB, NOTHING);
    assertThat(step.effects()).isEmpty();
    answer(CAT, NEW);
    assertThat(step.effects()).contains(found(NEW, ANN));
  }

  private static ReadPlan plan(int required) {
    return plan(required, Reconciliation.KEEP_SIBLINGS, true, false);
  }
}
