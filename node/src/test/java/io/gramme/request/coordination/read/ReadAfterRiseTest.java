package io.gramme.request.coordination.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.cluster.buckets.RaisedReplicas;
import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;
import io.gramme.core.quorum.Requirement;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingVersion;
import io.gramme.request.coordination.ReadOptions;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.ReadPlan;
import io.gramme.request.coordination.Refusal;
import io.gramme.request.coordination.RequestPlanner;
import io.gramme.request.coordination.read.ReadEffect.Reply;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Reads in a ring of five members, while the new replicas of a higher {@code n_val} lack keys. */
class ReadAfterRiseTest extends ReadRoundFixture {
  private static final Ring RING =
      Ring.of(
          RingVersion.first(
              Stream.of("ann", "bob", "cat", "dan", "eve")
                  .map(NodeId::new)
                  .map(Member::of)
                  .toList(),
              8,
              3));
  private static final List<NodeId> NODES = RING.preferenceList(RING.partitionOf(CART));
  private static final Reply NOT_FOUND = new Reply(new ReadOutcome.NotFound());

  @Test
  void failsWhileTheFormerReplicaIsDown() {
    read(1, 3);
    fail(NODES.get(0));
    findNothing(1, 2);
    assertThat(step.effects()).containsExactly(refused(0, 1, NODES.subList(1, 3)));
  }

  @Test
  void waitsForSlowFormerReplica() {
    read(1, 3);
    findNothing(1, 2);
    step = step.next().onTimeout();
    assertThat(step.next().onDeadline().effects())
        .containsExactly(refused(0, 1, NODES.subList(1, 3)));
    answer(NODES.get(0), NEW);
    assertThat(step.effects()).contains(found(NEW, NODES.get(1)));
  }

  @Test
  void asksSuspectedFormerReplicaBeforeItFails() {
    read(1, 3);
    step = step.next().onSuspected(NODES.get(0));
    findNothing(1, 2);
    assertThat(step.effects()).containsExactly(new ReadEffect.AskSuspected(NODES.get(0)));
    findNothing(0);
    assertThat(step.effects()).containsExactly(NOT_FOUND);
  }

  @Test
  void returnsKeyThatANewReplicaStores() {
    read(1, 3);
    fail(NODES.get(0));
    answer(NODES.get(1), NEW);
    findNothing(2);
    assertThat(step.effects()).contains(found(NEW, NODES.get(1)));
  }

  @Test
  void returnsNotFoundWhileOneOfTwoFormerReplicasIsDown() {
    read(2, 3);
    fail(NODES.get(0));
    findNothing(1, 2);
    assertThat(step.effects()).containsExactly(NOT_FOUND);
  }

  @Test
  void emptyReplicasGiveAStaleOneNoQuorum() {
    read(3, 5);
    fail(NODES.get(0));
    fail(NODES.get(1));
    answer(NODES.get(2), OLD);
    findNothing(3, 4);
    assertThat(step.effects()).containsExactly(refused(1, 2, NODES.subList(3, 5)));
  }

  private void read(int former, int replicas) {
    var planner =
        new RequestPlanner(RING, BucketProperties.DEFAULT_TYPE.with(Map.of("n_val", replicas)));
    var raised = new RaisedReplicas(Map.of(Scope.of(CART.bucket()), former));
    var planned = planner.read(CART, ReadOptions.defaults(Duration.ofSeconds(1)), raised);
    ReadPlan plan = ((RequestPlanner.Plan<ReadPlan>) planned).plan().waitingForAll(true);
    step = ReadRound.begin(plan, Set.copyOf(plan.primaries()));
  }

  private void findNothing(int... slots) {
    for (int slot : slots) answer(NODES.get(slot), NOTHING);
  }

  private static Reply refused(int got, int required, List<NodeId> unfilled) {
    return new Reply(
        new ReadOutcome.Refused(new Refusal.Unsatisfied(Requirement.R, got, required, unfilled)));
  }
}
