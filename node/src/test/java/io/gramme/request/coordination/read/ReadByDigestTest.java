package io.gramme.request.coordination.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.causality.Siblings;
import io.gramme.core.machine.Step;
import io.gramme.core.model.NodeId;
import io.gramme.core.quorum.Requirement;
import io.gramme.core.quorum.Tally.Need;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.request.coordination.Reach;
import io.gramme.request.coordination.ReadPlan;
import io.gramme.request.coordination.read.ReadEffect.Ask;
import io.gramme.request.coordination.read.ReadEffect.AskAgain;
import io.gramme.request.coordination.read.ReadEffect.AskFallback;
import io.gramme.request.coordination.read.ReadEffect.AskForDigest;
import io.gramme.request.coordination.read.ReadEffect.Repair;
import io.gramme.request.coordination.read.ReadRound.Finished;
import io.gramme.request.coordination.read.ReadRound.Repairing;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** bob coordinates a read with R=2 of ann, bob and cat. He reads the value locally. */
class ReadByDigestTest extends ReadRoundFixture {

  private static final NodeId DAN = new NodeId("dan");
  private static final List<NodeId> ALL = List.of(ANN, BOB, CAT, DAN);

  @BeforeEach
  void begin() {
    step = begin(plan(true, false), ALL, BOB);
  }

  @Test
  void requestsValueLocallyAndDigestsFromOthers() {
    assertThat(step.effects())
        .containsExactly(new AskForDigest(ANN), new Ask(BOB), new AskForDigest(CAT));
  }

  @Test
  void requestsValueFromFirstPrimaryWhenNotAReplica() {
    assertThat(begin(plan(true, false), ALL, DAN).effects())
        .containsExactly(new Ask(ANN), new AskForDigest(BOB), new AskForDigest(CAT));
    assertThat(begin(plan(true, false), List.of(BOB, CAT), DAN).effects())
        .containsExactly(new Ask(BOB), new AskForDigest(CAT));
  }

  @Test
  void countsDigestThatMatchesAnotherAnswer() {
    answer(BOB, NEW);
    digest(CAT, NEW);
    assertThat(step.effects()).containsExactly(found(NEW, BOB));
    digest(ANN, NEW);
    assertThat(step.effects()).isEmpty();
    assertThat(step.next()).isEqualTo(new Finished());
  }

  @Test
  void resolvesEarlyDigestsWhenValueArrives() {
    digest(ANN, NEW);
    digest(CAT, NEW);
    assertThat(step.effects()).isEmpty();
    answer(BOB, NEW);
    assertThat(step.effects()).containsExactly(found(NEW, BOB));
    assertThat(step.next()).isEqualTo(new Finished());
  }

  @Test
  void doesNotCountDigestThatDiffers() {
    digest(ANN, NEW);
    answer(BOB, OLD);
    assertThat(step.effects()).containsExactly(new AskAgain(ANN));
    answer(ANN, NEW);
    assertThat(step.effects()).containsExactly(found(NEW, BOB));
    digest(CAT, NEW);
    assertThat(step.effects()).containsExactly(new Repair(BOB, NEW, false));
  }

  @Test
  void requestsValueOnceWhenDigestsAreEqual() {
    digest(ANN, NEW);
    digest(CAT, NEW);
    answer(BOB, OLD);
    assertThat(step.effects()).containsExactly(new AskAgain(ANN));
    answer(ANN, NEW);
    assertThat(step.effects()).containsExactly(found(NEW, BOB), new Repair(BOB, NEW, false));
  }

  @Test
  void requestsBothValuesWhenDigestsDiffer() {
    answer(BOB, OLD);
    digest(ANN, NEW);
    assertThat(step.effects()).containsExactly(new AskAgain(ANN));
    digest(CAT, OTHER);
    assertThat(step.effects()).containsExactly(new AskAgain(CAT));
  }

  @Test
  void requestsValueFromOtherReplicaWhenFirstFails() {
    digest(ANN, NEW);
    digest(CAT, NEW);
    fail(BOB);
    assertThat(step.effects()).containsExactly(new AskFallback(DAN), new AskAgain(ANN));
    fail(ANN);
    assertThat(step.effects()).containsExactly(new AskAgain(CAT));
    answer(CAT, NEW);
    assertThat(step.effects()).containsExactly(found(NEW, CAT));
  }

  @Test
  void doesNotWaitForReplicaWithNewerRing() {
    digest(CAT, NEW);
    step = step.next().onRingChanged(BOB);
    assertThat(step.effects()).containsExactly(new AskAgain(CAT));
  }

  @Test
  void doesNotResolveDigestWithNotFound() {
    digest(ANN, NEW);
    answer(BOB, Siblings.NONE);
    assertThat(step.effects()).containsExactly(new AskAgain(ANN));
  }

  @Test
  void requestsAllUnresolvedValuesAfterTimeout() {
    digest(ANN, NEW);
    digest(CAT, NEW);
    step = step.next().onTimeout();
    assertThat(step.effects())
        .containsExactly(new AskFallback(DAN), new AskAgain(ANN), new AskAgain(CAT));
    answer(CAT, NEW);
    assertThat(step.effects()).containsExactly(found(NEW, CAT));
  }

  @Test
  void requestsValueAtOnceWhenDigestArrivesAfterTimeout() {
    step = step.next().onTimeout();
    digest(CAT, NEW);
    assertThat(step.effects()).containsExactly(new AskAgain(CAT));
  }

  @Test
  void resolvesDigestWithValueOfFallback() {
    digest(ANN, NEW);
    step = step.next().onTimeout();
    step = step.next().onAnswer(DAN, NEW, false);
    assertThat(step.effects()).containsExactly(found(NEW, DAN));
  }

  @Test
  void requestsDifferingValuesAfterReplyAndRepairsStaleReplicas() {
    answer(BOB, OLD);
    digest(ANN, OLD);
    assertThat(step.effects()).containsExactly(found(OLD, BOB));
    digest(CAT, NEW);
    assertThat(step.effects()).containsExactly(new AskAgain(CAT));
    assertThat(step.next()).isInstanceOf(Repairing.class);
    answer(CAT, NEW);
    assertThat(step.effects())
        .containsExactly(new Repair(BOB, NEW, true), new Repair(ANN, NEW, true));
  }

  @Test
  void countsRepeatedDigestOnce() {
    digest(ANN, NEW);
    digest(ANN, NEW);
    assertThat(step.effects()).isEmpty();
    step = step.next().onDigest(new NodeId("mallory"), 7);
    fail(CAT);
    assertThat(step.effects()).doesNotContain(new AskAgain(new NodeId("mallory")));
    answer(BOB, NEW);
    assertThat(step.effects()).contains(found(NEW, BOB));
  }

  /** A majority found nothing, but the digest proves that a version exists. */
  @Test
  void doesNotReturnNotFoundAfterDigest() {
    step = begin(plan(1, false, true), ALL, BOB);
    digest(ANN, NEW);
    answer(BOB, Siblings.NONE);
    answer(CAT, Siblings.NONE);
    assertThat(step.effects()).isEmpty();
    answer(ANN, NEW);
    assertThat(step.effects()).contains(found(NEW, BOB));
  }

  private void digest(NodeId from, Siblings siblings) {
    step = step.next().onDigest(from, VnodeProtocol.DigestRead.of(CART, siblings));
  }

  private static Step<ReadRound, ReadEffect> begin(
      ReadPlan plan, List<NodeId> reachable, NodeId self) {
    return ReadRound.begin(plan, Reach.of(Set.copyOf(reachable)), self);
  }

  private static ReadPlan plan(boolean notfoundOk, boolean basicQuorum) {
    return plan(2, notfoundOk, basicQuorum);
  }

  private static ReadPlan plan(int required, boolean notfoundOk, boolean basicQuorum) {
    return new ReadPlan(
        CART,
        7,
        REPLICAS,
        List.of(DAN),
        List.of(new Need(Requirement.R, required)),
        new ReplicationPolicy(3, Reconciliation.KEEP_SIBLINGS),
        notfoundOk,
        basicQuorum);
  }
}
