package io.gramme.request.coordination.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.causality.Context;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.causality.Siblings;
import io.gramme.core.machine.Step;
import io.gramme.core.model.NodeId;
import io.gramme.core.quorum.Requirement;
import io.gramme.core.quorum.Tally.Need;
import io.gramme.request.coordination.Reach;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.ReadPlan;
import io.gramme.request.coordination.Refusal;
import io.gramme.request.coordination.read.ReadEffect.Ask;
import io.gramme.request.coordination.read.ReadEffect.AskFallback;
import io.gramme.request.coordination.read.ReadEffect.IgnoreNotFound;
import io.gramme.request.coordination.read.ReadEffect.Repair;
import io.gramme.request.coordination.read.ReadEffect.Reply;
import io.gramme.request.coordination.read.ReadRound.Finished;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Reads with unreachable, slow or unverified primaries and their fallbacks. */
class SloppyReadTest extends ReadRoundFixture {

  private static final NodeId DAN = new NodeId("dan");
  private static final NodeId EVE = new NodeId("eve");

  @Test
  void asksOneFallbackPerUnreachablePrimary() {
    step = ReadRound.begin(sloppy(2), Set.of(ANN, DAN, EVE));
    assertThat(step.effects())
        .containsExactly(new Ask(ANN), new AskFallback(DAN), new AskFallback(EVE));
    step = ReadRound.begin(sloppy(2), Set.of(ANN, CAT, EVE));
    assertThat(step.effects()).containsExactly(new Ask(ANN), new AskFallback(EVE), new Ask(CAT));
  }

  @Test
  void waitsForPromptPrimaryInPlaceOfHint() {
    step = ReadRound.begin(sloppy(2), Set.of(ANN, CAT, DAN));
    answer(ANN, OLD);
    askFallback(DAN, OLD);
    assertThat(step.effects()).isEmpty();
    answer(CAT, NEW);
    assertThat(step.effects()).startsWith(found(NEW, ANN));
  }

  @Test
  void waitsForPromptPrimaryInPlaceOfUnverifiedOne() {
    step = ReadRound.begin(sloppy(2), Set.of(ANN, BOB, CAT));
    answer(ANN, OLD);
    step = step.next().onAnswer(BOB, OLD, false);
    assertThat(step.effects()).isEmpty();
    answer(CAT, NEW);
    assertThat(step.effects()).startsWith(found(NEW, ANN));
  }

  @Test
  void countsHintAtOnceIfPrimaryIsLate() {
    step = ReadRound.begin(sloppy(2), new Reach(Set.of(ANN, CAT, DAN), Set.of(), Set.of(CAT)), ANN);
    answer(ANN, OLD);
    askFallback(DAN, NEW);
    assertThat(step.effects()).containsExactly(foundAsHint(NEW, ANN, DAN));
  }

  @Test
  void countsHintAtDeadline() {
    step = ReadRound.begin(sloppy(2), Set.of(ANN, CAT, DAN));
    answer(ANN, OLD);
    askFallback(DAN, NEW);
    deadline();
    assertThat(step.effects()).startsWith(foundAsHint(NEW, ANN, DAN));
  }

  @Test
  void countsHintsOfFallbackAfterTimeout() {
    step = ReadRound.begin(sloppy(2), Set.of(ANN, CAT, DAN));
    answer(ANN, OLD);
    askFallback(DAN, NEW);
    timeoutEnds();
    assertThat(step.effects()).containsExactly(foundAsHint(NEW, ANN, DAN));
    answer(CAT, OLD);
    assertThat(step.effects())
        .containsExactly(new Repair(ANN, NEW, false), new Repair(CAT, NEW, true));
  }

  @Test
  void repairsNoFallback() {
    step = ReadRound.begin(sloppy(2), Set.of(ANN, CAT, DAN));
    askFallback(DAN, OLD);
    answer(ANN, NEW);
    answer(CAT, NEW);
    assertThat(step.effects()).containsExactly(found(NEW, DAN));
    assertThat(step.next()).isEqualTo(new Finished());
  }

  @Test
  void doesNotCountFallbackForPr() {
    step = ReadRound.begin(sloppy(new Need(Requirement.PR, 2)), Set.of(ANN, CAT, DAN));
    askFallback(DAN, NEW);
    answer(ANN, NEW);
    assertThat(step.effects()).isEmpty();
    fail(CAT);
    assertThat(step.effects()).containsExactly(unsatisfied(Requirement.PR, 1, 2));
  }

  @Test
  void ignoresNotFoundOfFallback() {
    step = ReadRound.begin(sloppy(2), Set.of(ANN, DAN, EVE));
    answer(ANN, NOTHING);
    askFallback(DAN, NOTHING);
    assertThat(step.effects()).isEmpty();
    askFallback(EVE, NOTHING);
    assertThat(step.effects()).containsExactly(unsatisfied(Requirement.R, 1, 2));
  }

  @Test
  void asksAnotherFallbackBeforeRefusal() {
    step = ReadRound.begin(sloppy(3), Set.of(ANN, CAT, DAN, EVE));
    askFallback(DAN, NOTHING);
    assertThat(step.effects()).containsExactly(new AskFallback(EVE));
    answer(ANN, OLD);
    answer(CAT, OLD);
    assertThat(step.effects()).isEmpty();
    askFallback(EVE, NEW);
    assertThat(step.effects()).startsWith(foundAsHint(NEW, ANN, EVE));
  }

  @Test
  void asksNoFallbacksWhenQuorumStaysOutOfReach() {
    step = ReadRound.begin(sloppy(new Need(Requirement.PR, 3)), Set.of(ANN, CAT, DAN, EVE));
    assertThat(step.effects()).endsWith(unsatisfied(Requirement.PR, 2, 3));
    step = ReadRound.begin(sloppy(2), Set.of(ANN, CAT, DAN, EVE));
    askFallback(DAN, NOTHING);
    assertThat(step.effects()).isEmpty();
  }

  @Test
  void asksFallbackWhenPrimaryFails() {
    step = beginSloppy(2);
    assertThat(step.effects()).containsExactly(new Ask(ANN), new Ask(BOB), new Ask(CAT));
    fail(BOB);
    assertThat(step.effects()).containsExactly(new AskFallback(DAN));
    fail(BOB);
    assertThat(step.effects()).isEmpty();
  }

  @Test
  void hedgesPrimaryOnceAfterTimeoutAndCountsLateAnswer() {
    step = beginSloppy(3);
    answer(ANN, OLD);
    timeoutEnds();
    assertThat(step.effects()).containsExactly(new AskFallback(DAN), new AskFallback(EVE));
    timeoutEnds();
    assertThat(step.effects()).isEmpty();
    askFallback(DAN, NEW);
    answer(CAT, OLD);
    assertThat(step.effects()).containsExactly(foundAsHint(NEW, ANN, DAN));
    answer(BOB, OLD);
    askFallback(EVE, NOTHING);
    assertThat(step.effects())
        .containsExactly(
            new Repair(ANN, NEW, false), new Repair(CAT, NEW, false), new Repair(BOB, NEW, true));
  }

  /** Both answer for the same replica. */
  @Test
  void countsPrimaryAndItsFallbackOnce() {
    step = beginSloppy(2);
    timeoutEnds();
    askFallback(DAN, NEW);
    answer(ANN, NEW);
    assertThat(step.effects()).isEmpty();
    answer(BOB, NEW);
    assertThat(step.effects()).containsExactly(found(NEW, DAN));
  }

  @Test
  void ignoresNotFoundOfUnverifiedReplica() {
    step = beginSloppy(2);
    answerUnverifiedNotFound(ANN);
    assertThat(step.effects()).containsExactly(new IgnoreNotFound(ANN), new AskFallback(DAN));
    answerUnverifiedNotFound(ANN);
    assertThat(step.effects()).isEmpty();
    answer(BOB, NOTHING);
    answer(CAT, NOTHING);
    assertThat(step.effects()).containsExactly(new Reply(new ReadOutcome.NotFound()));
  }

  @Test
  void repairsUnverifiedReplica() {
    answerUnverifiedNotFound(ANN);
    answer(BOB, NEW);
    answer(CAT, NEW);
    assertThat(step.effects()).containsExactly(found(NEW, BOB), new Repair(ANN, NEW, false));
  }

  @Test
  void countsValueOfUnverifiedReplica() {
    step = step.next().onAnswer(ANN, NEW, false);
    answer(BOB, NEW);
    fail(CAT);
    assertThat(step.effects()).containsExactly(found(NEW, ANN));
  }

  @Test
  void refusalNamesUnverifiedReplicas() {
    answerUnverifiedNotFound(ANN);
    answer(BOB, NOTHING);
    deadline();
    Refusal why = new Refusal.Unsatisfied(Requirement.R, 1, 2, List.of(ANN));
    assertThat(step.effects()).containsExactly(new Reply(new ReadOutcome.Refused(why)));
  }

  @Test
  void ignoresUnverifiedReplicasInBasicQuorum() {
    step = begin(plan(1, Reconciliation.KEEP_SIBLINGS, false, true));
    answerUnverifiedNotFound(ANN);
    answer(BOB, NOTHING);
    assertThat(step.effects()).isEmpty();
    answer(CAT, NOTHING);
    assertThat(step.effects())
        .containsExactly(
            new Reply(
                new ReadOutcome.Refused(
                    new Refusal.Unsatisfied(Requirement.R, 0, 1, List.of(ANN)))));
  }

  private void askFallback(NodeId from, Siblings siblings) {
    step = step.next().onAnswer(from, siblings, false);
  }

  private void answerUnverifiedNotFound(NodeId from) {
    step = step.next().onAnswer(from, NOTHING, false);
  }

  private void timeoutEnds() {
    step = step.next().onTimeout();
  }

  private static Step<ReadRound, ReadEffect> beginSloppy(int required) {
    return ReadRound.begin(sloppy(required), Set.of(ANN, BOB, CAT, DAN, EVE));
  }

  private static ReadPlan sloppy(int required) {
    return sloppy(new Need(Requirement.R, required));
  }

  private static ReadPlan sloppy(Need need) {
    return new ReadPlan(
        CART,
        7,
        REPLICAS,
        List.of(DAN, EVE),
        List.of(need),
        new ReplicationPolicy(3, Reconciliation.KEEP_SIBLINGS),
        true,
        false);
  }

  private static Reply foundAsHint(Siblings siblings, NodeId fastest, NodeId holder) {
    Context context = new Context(siblings.seen(), fastest.value());
    return new Reply(new ReadOutcome.Found(siblings, context, List.of(holder)));
  }
}
