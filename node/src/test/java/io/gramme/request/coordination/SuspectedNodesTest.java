package io.gramme.request.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.causality.Context;
import io.gramme.core.causality.Dot;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.machine.Step;
import io.gramme.core.model.Durability;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.Value;
import io.gramme.core.quorum.Requirement;
import io.gramme.core.quorum.Tally.Need;
import io.gramme.replica.vnode.RecordRules;
import io.gramme.replica.vnode.protocol.VnodeProtocol.DigestRead;
import io.gramme.request.coordination.read.ReadEffect;
import io.gramme.request.coordination.read.ReadEffect.Ask;
import io.gramme.request.coordination.read.ReadEffect.AskAgain;
import io.gramme.request.coordination.read.ReadEffect.AskFallback;
import io.gramme.request.coordination.read.ReadEffect.AskForDigest;
import io.gramme.request.coordination.read.ReadEffect.AskSuspected;
import io.gramme.request.coordination.read.ReadRound;
import io.gramme.request.coordination.write.CoordinatorChoice;
import io.gramme.request.coordination.write.WriteEffect;
import io.gramme.request.coordination.write.WriteEffect.ReplicateToSuspected;
import io.gramme.request.coordination.write.WriteEffect.StoreLocalHint;
import io.gramme.request.coordination.write.WriteRound;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Requests ask nodes that seem to be down only if they would otherwise fail. */
class SuspectedNodesTest {

  private static final Key CART = Key.of("carts", "ann");
  private static final NodeId ANN = new NodeId("ann");
  private static final NodeId BOB = new NodeId("bob");
  private static final NodeId CAT = new NodeId("cat");
  private static final NodeId DAN = new NodeId("dan");
  private static final NodeId EVE = new NodeId("eve");
  private static final Reach ALONE = new Reach(Set.of(ANN), Set.of(BOB, CAT));
  private static final ReplicationPolicy POLICY =
      new ReplicationPolicy(3, Reconciliation.KEEP_SIBLINGS);
  private static final Siblings MILK =
      Siblings.of(
          new Version(
              new Dot(1, 1), HybridTime.ofMillis(10), VersionVector.EMPTY, Value.text("milk")));

  private Step<ReadRound, ReadEffect> read;
  private Step<WriteRound, WriteEffect> write;

  @Test
  void readAsksSuspectedPrimariesBeforeItFails() {
    beginRead(2, List.of(), ALONE);
    assertThat(read.effects())
        .containsExactly(new Ask(ANN), new AskSuspected(BOB), new AskSuspected(CAT));
    answer(ANN, MILK);
    answer(CAT, MILK);
    assertThat(read.effects()).containsExactly(found(ANN));
  }

  @Test
  void readAsksNoSuspectedPrimaryWhenOthersSuffice() {
    beginRead(2, List.of(), new Reach(Set.of(ANN, CAT), Set.of(BOB)));
    assertThat(read.effects()).containsExactly(new Ask(ANN), new AskForDigest(CAT));
    answer(ANN, MILK);
    answer(CAT, MILK);
    assertThat(read.effects()).containsExactly(found(ANN));
  }

  @Test
  void readFailsWhenSuspectedPrimariesAreDown() {
    beginRead(2, List.of(), ALONE);
    answer(ANN, MILK);
    read = read.next().onFailure(BOB);
    assertThat(read.effects()).isEmpty();
    read = read.next().onFailure(CAT);
    assertThat(read.effects()).containsExactly(readRefused(1, 2));
  }

  @Test
  void readFailsAtOnceWhenSuspectedPrimariesAreTooFew() {
    beginRead(3, List.of(), new Reach(Set.of(ANN), Set.of(BOB)));
    assertThat(read.effects()).containsExactly(new Ask(ANN), readRefused(1, 3));
  }

  /** Its first response may be lost with the connection. */
  @Test
  void readAsksPrimaryAgainThatBecomesSuspected() {
    beginRead(2, List.of(), Reach.of(Set.of(ANN, BOB)));
    read = read.next().onSuspected(BOB);
    assertThat(read.effects()).containsExactly(new AskSuspected(BOB));
    answer(ANN, MILK);
    answer(BOB, MILK);
    assertThat(read.effects()).containsExactly(found(ANN));
  }

  @Test
  void readAsksFallbacksBeforeSuspectedPrimaries() {
    beginRead(2, List.of(DAN, EVE), new Reach(Set.of(ANN, DAN, EVE), Set.of(BOB, CAT)));
    assertThat(read.effects())
        .containsExactly(new Ask(ANN), new AskFallback(DAN), new AskFallback(EVE));
    answer(ANN, Siblings.NONE);
    read = read.next().onAnswer(DAN, Siblings.NONE, false);
    read = read.next().onAnswer(EVE, Siblings.NONE, false);
    assertThat(read.effects()).containsExactly(new AskSuspected(BOB), new AskSuspected(CAT));
    answer(BOB, Siblings.NONE);
    assertThat(read.effects()).containsExactly(new ReadEffect.Reply(new ReadOutcome.NotFound()));
  }

  @Test
  void readAsksSuspectedPrimaryForValueBehindItsDigest() {
    beginRead(1, List.of(), new Reach(Set.of(), Set.of(BOB)));
    assertThat(read.effects()).containsExactly(new AskSuspected(BOB));
    read = read.next().onDigest(BOB, DigestRead.of(CART, MILK));
    assertThat(read.effects()).containsExactly(new AskAgain(BOB));
    answer(BOB, MILK);
    assertThat(read.effects()).containsExactly(found(BOB));
  }

  @Test
  void writeGoesToSuspectedPrimariesBeforeItFails() {
    beginWrite(new Need(Requirement.W, 2), ALONE);
    assertThat(write.effects())
        .contains(new StoreLocalHint(BOB, MILK, Durability.OS), replicate(BOB), replicate(CAT));
    write = write.next().onStored(CAT);
    assertThat(write.effects()).containsExactly(written());
  }

  @Test
  void writeGoesToSuspectedPrimaryThatPwNeeds() {
    beginWrite(new Need(Requirement.PW, 3), new Reach(Set.of(ANN, BOB), Set.of(CAT)));
    assertThat(write.effects()).contains(replicate(CAT));
    write = write.next().onStored(BOB);
    write = write.next().onStored(CAT);
    assertThat(write.effects()).containsExactly(written());
  }

  @Test
  void writeFailsWhenSuspectedPrimariesAreDown() {
    beginWrite(new Need(Requirement.W, 2), ALONE);
    write = write.next().onLost(BOB);
    assertThat(write.effects()).isEmpty();
    write = write.next().onLost(CAT);
    assertThat(write.effects()).containsExactly(writeRefused(1, 2));
  }

  @Test
  void writeGoesAgainToPrimaryThatBecomesSuspected() {
    beginWrite(new Need(Requirement.W, 3), Reach.of(Set.of(ANN, BOB, CAT)));
    write = write.next().onSuspected(CAT);
    assertThat(write.effects()).contains(replicate(CAT));
    write = write.next().onStored(BOB);
    write = write.next().onStored(CAT);
    assertThat(write.effects()).containsExactly(written());
  }

  @Test
  void waitsForOnlyCoordinatorThatBecomesSuspected() {
    write = WriteRound.begin(plan(new Need(Requirement.W, 1)), DAN, RULES, List.of(BOB));
    write = write.next().onSuspected(BOB);
    assertThat(write.effects()).isEmpty();
    write = write.next().onForwardAnswered(BOB, written().outcome());
    assertThat(write.effects()).containsExactly(written());
  }

  @Test
  void suspectedPrimaryCoordinatesWhenNoOtherNodeCan() {
    WritePlan plan = plan(new Need(Requirement.W, 1));
    assertThat(CoordinatorChoice.candidates(plan, DAN, "", Set.of(), reach(Set.of(DAN))))
        .containsExactly(BOB, CAT);
    assertThat(CoordinatorChoice.candidates(plan, DAN, "", Set.of(), reach(Set.of(ANN, DAN))))
        .containsExactly(ANN);
  }

  private static Reach reach(Set<NodeId> reachable) {
    return new Reach(reachable, Set.of(BOB, CAT));
  }

  private static final RecordRules RULES = new RecordRules(20, 5, 1_000);

  private void beginRead(int required, List<NodeId> fallbacks, Reach reach) {
    ReadPlan plan =
        new ReadPlan(
            CART,
            7,
            List.of(ANN, BOB, CAT),
            fallbacks,
            List.of(new Need(Requirement.R, required)),
            POLICY,
            true,
            false);
    read = ReadRound.begin(plan, reach, ANN);
  }

  private void answer(NodeId from, Siblings found) {
    read = read.next().onAnswer(from, found, true);
  }

  private void beginWrite(Need need, Reach reach) {
    write =
        WriteRound.begin(plan(need), ANN, RULES, List.of(ANN)).next().onVersionCreated(MILK, reach);
  }

  private static WritePlan plan(Need need) {
    return new WritePlan(
        CART,
        7,
        List.of(ANN, BOB, CAT),
        List.of(),
        VersionVector.EMPTY,
        Value.text("milk"),
        List.of(need),
        POLICY,
        Durability.OS,
        0);
  }

  private static ReplicateToSuspected replicate(NodeId to) {
    return new ReplicateToSuspected(to, MILK, Durability.OS);
  }

  private static ReadEffect.Reply found(NodeId fastest) {
    return new ReadEffect.Reply(
        new ReadOutcome.Found(MILK, new Context(MILK.seen(), fastest.value())));
  }

  private static ReadEffect.Reply readRefused(int got, int required) {
    return new ReadEffect.Reply(
        new ReadOutcome.Refused(new Refusal.Unsatisfied(Requirement.R, got, required)));
  }

  private static WriteEffect.Reply written() {
    return new WriteEffect.Reply(
        new WriteOutcome.Written(MILK, new Context(MILK.seen(), ANN.value())));
  }

  private static WriteEffect.Reply writeRefused(int got, int required) {
    return new WriteEffect.Reply(
        new WriteOutcome.Refused(new Refusal.Unsatisfied(Requirement.W, got, required)));
  }
}
