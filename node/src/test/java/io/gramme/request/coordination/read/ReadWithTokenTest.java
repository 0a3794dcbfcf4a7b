package io.gramme.request.coordination.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.causality.Context;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Token;
import io.gramme.core.model.NodeId;
import io.gramme.core.quorum.Requirement;
import io.gramme.core.quorum.Tally.Group;
import io.gramme.core.quorum.Tally.Need;
import io.gramme.platform.stats.FailedRequests.Cause;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.request.coordination.Reach;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.ReadPlan;
import io.gramme.request.coordination.Refusal;
import io.gramme.request.coordination.ReplicaSet;
import io.gramme.request.coordination.read.ReadEffect.Ask;
import io.gramme.request.coordination.read.ReadEffect.AskAgain;
import io.gramme.request.coordination.read.ReadEffect.AskForToken;
import io.gramme.request.coordination.read.ReadEffect.AskSuspected;
import io.gramme.request.coordination.read.ReadEffect.Repair;
import io.gramme.request.coordination.read.ReadEffect.Reply;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Reads with R = 1 and the token of the version {@code NEW}. */
class ReadWithTokenTest extends ReadRoundFixture {

  private static final NodeId DAN = new NodeId("dan");
  private static final NodeId EVE = new NodeId("eve");
  private static final Set<NodeId> ALL = Set.of(ANN, BOB, CAT, DAN, EVE);
  private static final long WHILE_YOUNG = 20;
  private static final long ONCE_OLD = 21;
  private static final Reply NOT_FOUND = new Reply(new ReadOutcome.NotFound());

  @Test
  void repliesAtOnceWhenFirstAnswerSatisfiesToken() {
    step = ReadRound.begin(plan(ANN, WHILE_YOUNG), ALL);
    answer(BOB, NEW);
    assertThat(step.effects()).containsExactly(found(NEW, BOB));
  }

  @Test
  void waitsForOtherPrimariesBeforeItAsksFallbacks() {
    step = ReadRound.begin(plan(ANN, WHILE_YOUNG), ALL);
    answer(BOB, OLD);
    answer(CAT, NOTHING);
    assertThat(step.effects()).isEmpty();
    answer(ANN, NEW);
    assertThat(step.effects()).startsWith(found(NEW, BOB)).contains(new Repair(BOB, NEW, false));
  }

  @Test
  void requestsValueBehindDifferentDigest() {
    step = ReadRound.begin(plan(ANN, WHILE_YOUNG), Reach.of(ALL), BOB);
    answer(BOB, OLD);
    step = step.next().onDigest(ANN, VnodeProtocol.DigestRead.of(CART, NEW));
    assertThat(step.effects()).containsExactly(new AskAgain(ANN));
    answer(ANN, NEW);
    assertThat(step.effects()).containsExactly(found(NEW, BOB));
  }

  @Test
  void returnsHintAndNamesItsHolderInNextToken() {
    step = ReadRound.begin(plan(EVE, WHILE_YOUNG), ALL);
    primariesAnswer(OLD);
    assertThat(step.effects()).containsExactly(new AskForToken(DAN), new AskForToken(EVE));
    hints(EVE, NEW);
    var found = (ReadOutcome.Found) ((Reply) step.effects().get(0)).outcome();
    assertThat(found.token()).isEqualTo(token(EVE));
  }

  /** A node that has missed the move takes the new primary for a fallback. */
  @Test
  void namesNewPrimaryInNextTokenWhileOldOneLacksVersion() {
    assertThat(tokenOfMoveFromAnnToBob(OLD)).isEqualTo(token(BOB));
    assertThat(tokenOfMoveFromAnnToBob(NEW).sources()).isEmpty();
  }

  private Token tokenOfMoveFromAnnToBob(Siblings atAnn) {
    List<Group> groups = List.of(new Group(List.of(0)), new Group(List.of(1)));
    var plan =
        new ReadPlan(
            CART,
            7,
            new ReplicaSet(List.of(ANN, BOB), groups, List.of(), 1),
            List.of(),
            List.of(new Need(Requirement.R, 1)),
            new ReplicationPolicy(1, Reconciliation.KEEP_SIBLINGS),
            true,
            false);
    step = ReadRound.begin(plan, ALL);
    answer(ANN, atAnn);
    answer(BOB, NEW);
    return ((ReadOutcome.Found) ((Reply) step.effects().get(0)).outcome()).token();
  }

  @Test
  void asksAllFallbacksWhenPrimaryIsSlow() {
    step = ReadRound.begin(plan(ANN, WHILE_YOUNG), ALL);
    answer(BOB, OLD);
    answer(CAT, OLD);
    step = step.next().onTimeout();
    assertThat(step.effects()).contains(new AskForToken(EVE));
    deadline();
    assertThat(step.effects()).containsExactly(tokenUnsatisfied(ANN));
  }

  @Test
  void asksSuspectedPrimaryBeforeItFails() {
    var reach = new Reach(Set.of(BOB, CAT), Set.of(ANN));
    step = ReadRound.begin(plan(ANN, ONCE_OLD), reach, BOB);
    answer(BOB, OLD);
    answer(CAT, OLD);
    assertThat(step.effects()).containsExactly(new AskSuspected(ANN));
    fail(ANN);
    assertThat(step.effects()).containsExactly(tokenUnsatisfied(ANN));
  }

  @Test
  void failsWithoutSilentNodeWhenYoungWriteIsLost() {
    step = ReadRound.begin(plan(DAN, WHILE_YOUNG), ALL);
    primariesAnswer(NOTHING);
    hints(DAN, NOTHING);
    hints(EVE, NOTHING);
    assertThat(step.effects()).containsExactly(tokenUnsatisfied());
  }

  @Test
  void countsAsFailureOfRingOnlyWhileNodeIsSilent() {
    assertThat(new Refusal.TokenUnsatisfied(List.of(ANN)).cause()).contains(Cause.QUORUM);
    assertThat(new Refusal.TokenUnsatisfied(List.of()).cause()).isEmpty();
  }

  @Test
  void passesOldTokenWhenAllPrimariesAnswerAlthoughFallbacksAreDownOrSlow() {
    step = ReadRound.begin(plan(ANN, ONCE_OLD), Set.of(ANN, BOB, CAT, DAN));
    primariesAnswer(NOTHING);
    assertThat(step.effects()).containsExactly(new AskForToken(DAN));
    step = step.next().onTimeout();
    assertThat(step.effects()).containsExactly(NOT_FOUND);
  }

  @Test
  void passesOldTokenWithValueThatFollowsReaping() {
    step = ReadRound.begin(plan(ANN, ONCE_OLD), Set.copyOf(REPLICAS));
    primariesAnswer(OTHER);
    assertThat(step.effects()).containsExactly(found(OTHER, ANN));
  }

  @Test
  void failsOldTokenWhileItsHolderIsUnreachable() {
    step = ReadRound.begin(plan(DAN, ONCE_OLD), Set.copyOf(REPLICAS));
    primariesAnswer(OLD);
    assertThat(step.effects()).containsExactly(tokenUnsatisfied(DAN));
  }

  @Test
  void asksHolderOfOldTokenBeforePrimaries() {
    step = ReadRound.begin(plan(DAN, ONCE_OLD), Set.of(ANN, BOB, CAT, DAN));
    assertThat(step.effects()).containsExactly(new AskForToken(DAN));
    hints(DAN, NOTHING);
    assertThat(step.effects()).containsExactly(new Ask(ANN), new Ask(BOB), new Ask(CAT));
    primariesAnswer(NOTHING);
    hints(DAN, NOTHING);
    assertThat(step.effects()).containsExactly(NOT_FOUND);
  }

  @Test
  void failsOldTokenWhenHintMovesBetweenAnswers() {
    step = ReadRound.begin(plan(DAN, ONCE_OLD), Set.of(ANN, BOB, CAT, DAN));
    hints(DAN, NEW);
    primariesAnswer(OLD);
    hints(DAN, NOTHING);
    assertThat(step.effects()).containsExactly(tokenUnsatisfied());
  }

  @Test
  void readsPrimariesWhenHolderIsSlow() {
    step = ReadRound.begin(plan(DAN, ONCE_OLD), ALL);
    step = step.next().onTimeout();
    answer(ANN, NEW);
    assertThat(step.effects()).containsExactly(found(NEW, ANN));
  }

  @Test
  void selectsHolderBeyondUsualFallbacks() {
    List<NodeId> others = IntStream.range(0, 20).mapToObj(i -> new NodeId("n" + i)).toList();
    ReadPlan plan = plan(others).satisfying(token(others.get(19)));
    assertThat(plan.within(Set.copyOf(others)).fallbacks()).hasSize(7).endsWith(others.get(19));
  }

  private void primariesAnswer(Siblings siblings) {
    for (NodeId primary : REPLICAS) answer(primary, siblings);
  }

  private void hints(NodeId fallback, Siblings siblings) {
    step = step.next().onAnswer(fallback, siblings, false);
  }

  private static Reply tokenUnsatisfied(NodeId... silent) {
    return new Reply(new ReadOutcome.Refused(new Refusal.TokenUnsatisfied(List.of(silent))));
  }

  private static Token token(NodeId source) {
    return Token.of(NEW, new Context(NEW.context(), ""), List.of(source));
  }

  private static ReadPlan plan(NodeId coordinator, long reapableBeforeMillis) {
    return plan(List.of(DAN, EVE))
        .satisfying(token(coordinator))
        .withReapingBefore(reapableBeforeMillis);
  }

  private static ReadPlan plan(List<NodeId> fallbacks) {
    return new ReadPlan(
        CART,
        7,
        REPLICAS,
        fallbacks,
        List.of(new Need(Requirement.R, 1)),
        new ReplicationPolicy(3, Reconciliation.KEEP_SIBLINGS),
        true,
        false);
  }
}
