package io.gramme.cluster.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cluster.liveness.Bootstrap.CreateCluster;
import io.gramme.cluster.liveness.Bootstrap.Effect;
import io.gramme.cluster.liveness.Bootstrap.Inside;
import io.gramme.cluster.liveness.Bootstrap.Join;
import io.gramme.cluster.liveness.Bootstrap.Joining;
import io.gramme.cluster.liveness.Bootstrap.Outside;
import io.gramme.cluster.liveness.Bootstrap.ProbeResults;
import io.gramme.cluster.liveness.Bootstrap.RestartActorSystem;
import io.gramme.cluster.liveness.Bootstrap.Self;
import io.gramme.core.machine.Step;
import io.gramme.core.model.BuildVersion;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.ReapMark;
import io.gramme.core.ring.RingIdentity;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class BootstrapTest {

  private static final NodeId ANN = new NodeId("ann");
  private static final NodeId BOB = new NodeId("bob");
  private static final NodeId CAT = new NodeId("cat");
  private static final Duration MAJORITY_TIMEOUT = Duration.ofSeconds(4);
  private static final Duration JOIN_TIMEOUT = Duration.ofSeconds(8);

  private Step<Bootstrap, Effect> step = Step.to(Bootstrap.outside(self(ANN)));
  private int ringSize = 3;
  private long nowMillis;

  @Test
  void lowestNodeCreatesClusterWhenAllAnswer() {
    sees(false, 0, alone(BOB), alone(CAT));
    assertThat(step.effects()).containsExactly(new CreateCluster());
    sees(true, 1, alone(BOB), alone(CAT));
    assertThat(step.next()).isInstanceOf(Inside.class);
    assertThat(step.next().clusterId()).isEqualTo("fresh-ann");
  }

  @Test
  void otherNodesWaitForLowest() {
    step = Step.to(Bootstrap.outside(self(BOB)));
    sees(false, 0, alone(ANN), alone(CAT));
    passes(MAJORITY_TIMEOUT.multipliedBy(10));
    sees(false, 0, alone(ANN), alone(CAT));
    assertThat(step.effects()).isEmpty();
  }

  @Test
  void majorityCreatesClusterOnlyAfterTimeout() {
    sees(false, 0, alone(BOB));
    passes(MAJORITY_TIMEOUT);
    sees(false, 0, alone(BOB));
    assertThat(step.effects()).isEmpty();
    passes(Duration.ofMillis(1));
    sees(false, 0, alone(BOB));
    assertThat(step.effects()).containsExactly(new CreateCluster());
  }

  @Test
  void timeoutStartsAgainAfterMajorityIsLost() {
    sees(false, 0, alone(BOB));
    passes(MAJORITY_TIMEOUT);
    sees(false, 0);
    passes(Duration.ofMillis(500));
    sees(false, 0, alone(BOB));
    assertThat(step.effects()).isEmpty();
  }

  @Test
  void minorityNeverCreatesCluster() {
    for (int i = 0; i < 100; i++) {
      sees(false, 0);
      assertThat(step.effects()).isEmpty();
      passes(MAJORITY_TIMEOUT);
    }
  }

  @Test
  void halfOfRingIsNoMajority() {
    ringSize = 4;
    sees(false, 0, alone(BOB));
    passes(MAJORITY_TIMEOUT.multipliedBy(2));
    sees(false, 0, alone(BOB));
    assertThat(step.effects()).isEmpty();
  }

  @Test
  void onlyMemberCreatesClusterAtOnce() {
    ringSize = 1;
    sees(false, 0);
    assertThat(step.effects()).containsExactly(new CreateCluster());
  }

  @Test
  void joinsClusterOfPeer() {
    sees(false, 0, inCluster(BOB, "x", 2), inCluster(CAT, "x", 2));
    assertThat(step.effects()).containsExactly(new Join(List.of(address(BOB), address(CAT))));
    assertThat(step.next().clusterId()).isEqualTo("x");
  }

  @Test
  void joinsLargerOfTwoClusters() {
    sees(false, 0, inCluster(BOB, "x", 2), inCluster(CAT, "y", 1));
    assertThat(step.effects()).containsExactly(new Join(List.of(address(BOB))));
  }

  @Test
  void startsAgainWhenJoinTimesOut() {
    sees(false, 0, inCluster(BOB, "x", 1));
    passes(JOIN_TIMEOUT);
    sees(false, 0, inCluster(BOB, "x", 1));
    assertThat(step.next()).isInstanceOf(Joining.class);
    passes(Duration.ofMillis(1));
    sees(false, 0, inCluster(BOB, "x", 1));
    assertThat(step.next()).isInstanceOf(Outside.class);
  }

  /**
   * After a restart, the node has another port. While a peer is unreachable, there is no other way
   * to join.
   */
  @Test
  void restartsWhenEarlierStartStillHasItsAddress() {
    ProbeAnswer shut = withDownAddress(BOB, "x", address(ANN));
    sees(false, 0, shut);
    passes(JOIN_TIMEOUT.dividedBy(2));
    sees(false, 0, shut);
    assertThat(step.effects()).as("the cluster may still remove the address").isEmpty();
    passes(Duration.ofMillis(1));
    sees(false, 0, withDownAddress(BOB, "x", address(CAT)));
    assertThat(step.effects()).as("another address is taken").isEmpty();
    sees(false, 0, shut);
    assertThat(step.effects()).containsExactly(new RestartActorSystem());
    assertThat(step.next()).isInstanceOf(Outside.class);
  }

  @Test
  void takesTheIdOfAnotherMemberAfterALateJoin() {
    sees(false, 0, inCluster(BOB, "x", 1));
    passes(JOIN_TIMEOUT.plusMillis(1));
    sees(false, 0);
    sees(true, 2, inCluster(CAT, "y", 1));
    assertThat(step.effects()).isEmpty();
    assertThat(step.next().clusterId()).as("cat is in another cluster").isEmpty();
    sees(true, 2, inCluster(CAT, "y", 1), inCluster(BOB, "x", 2));
    assertThat(step.next()).isEqualTo(inside("x"));
  }

  @Test
  void findsThatAnEarlierJoinHasSucceeded() {
    sees(false, 0, inCluster(CAT, "y", 1));
    sees(true, 2, inCluster(CAT, "y", 1), inCluster(BOB, "x", 2));
    assertThat(step.next()).isEqualTo(inside("x"));
  }

  @Test
  void keepsItsIdIfAPeerJoinsBeforeItsNextRound() {
    sees(false, 0, alone(BOB), alone(CAT));
    sees(true, 2, alone(BOB), alone(CAT));
    assertThat(step.next()).isEqualTo(inside("fresh-" + ANN));
  }

  @Test
  void keepsTheClusterThatItHasCreatedLate() {
    sees(true, 1, alone(BOB));
    assertThat(step.next()).isEqualTo(inside("fresh-" + ANN));
  }

  @Test
  void lowestMemberGivesTheIdIfAllJoinsHaveTimedOut() {
    sees(true, 3, alone(BOB));
    assertThat(step.next().clusterId()).as("cat may know the id").isEmpty();
    sees(true, 3, alone(BOB), alone(CAT));
    assertThat(step.next()).isEqualTo(inside("fresh-" + ANN));
  }

  @Test
  void restartsIfNoMemberTellsTheId() {
    for (int i = 0; i < Bootstrap.Admitted.ROUNDS_BEFORE_RESTART; i++) sees(true, 2, alone(CAT));
    assertThat(step.effects()).isEmpty();
    sees(true, 2, alone(CAT));
    assertThat(step.effects()).containsExactly(new RestartActorSystem());
  }

  @Test
  void staysOutsideWhenItMayNotJoin() {
    ringSize = 0;
    sees(false, 0, alone(BOB), alone(CAT));
    assertThat(step.effects()).isEmpty();
    sees(false, 0, inCluster(BOB, "x", 2));
    assertThat(step.effects()).isEmpty();
    ringSize = 3;
    sees(false, 0, inCluster(BOB, "x", 2));
    assertThat(step.effects()).hasSize(1);
  }

  @Test
  void restartsForLargerClusterAfterSeveralRounds() {
    step = Step.to(inside("x"));
    sees(true, 1, inCluster(BOB, "y", 2));
    sees(true, 1, inCluster(BOB, "y", 2));
    assertThat(step.effects()).isEmpty();
    sees(true, 1, inCluster(BOB, "y", 2));
    assertThat(step.effects()).containsExactly(new RestartActorSystem());
  }

  @Test
  void staysWhenLargerClusterWasSeenOnce() {
    step = Step.to(inside("x"));
    for (int i = 0; i < 10; i++) {
      sees(true, 1, inCluster(BOB, "y", 2));
      sees(true, 1, inCluster(BOB, "y", 2));
      sees(true, 1);
      assertThat(step.effects()).isEmpty();
    }
  }

  @Test
  void clusterWithLowerIdRestartsWhenSizesAreEqual() {
    step = Step.to(inside("x"));
    for (int i = 0; i < 3; i++) sees(true, 1, inCluster(BOB, "w", 1));
    assertThat(step.effects()).isEmpty();
    for (int i = 0; i < 3; i++) sees(true, 1, inCluster(BOB, "y", 1));
    assertThat(step.effects()).containsExactly(new RestartActorSystem());
  }

  @Test
  void staysInClusterWithoutPeers() {
    step = Step.to(inside("x"));
    for (int i = 0; i < 20; i++) {
      passes(JOIN_TIMEOUT);
      sees(true, 1);
      assertThat(step.effects()).isEmpty();
    }
    assertThat(step.next().clusterId()).isEqualTo("x");
  }

  @Test
  void clusterIsWholeWhenItContainsRing() {
    ProbeAnswer bob = inCluster(BOB, "x", 3);
    ProbeAnswer cat = inCluster(CAT, "x", 3);
    assertThat(results(true, 3, bob, cat).isWhole("x")).isTrue();
    // In a large ring, each round probes only some peers.
    assertThat(results(true, 3, bob).isWhole("x")).isTrue();
    assertThat(results(false, 3, bob, cat).isWhole("x")).isFalse();
    assertThat(results(true, 2, bob).isWhole("x")).isFalse();
    assertThat(results(true, 3, bob, alone(CAT)).isWhole("x")).isFalse();
    assertThat(results(true, 3, bob, inCluster(CAT, "y", 1)).isWhole("x")).isFalse();
  }

  private void sees(boolean isMember, int clusterSize, ProbeAnswer... answers) {
    step = step.next().onProbes(results(isMember, clusterSize, answers));
  }

  private ProbeResults results(boolean isMember, int clusterSize, ProbeAnswer... answers) {
    Set<String> members =
        Set.copyOf(
            List.of(address(ANN), address(BOB), address(CAT))
                .subList(0, isMember ? clusterSize : 0));
    return new ProbeResults(
        List.of(answers), ringSize, members, clusterSize, address(ANN), nowMillis);
  }

  private void passes(Duration time) {
    nowMillis += time.toMillis();
  }

  private static Bootstrap inside(String clusterId) {
    return new Inside(self(ANN), clusterId, 0);
  }

  private static Self self(NodeId self) {
    return new Self(self, MAJORITY_TIMEOUT, JOIN_TIMEOUT, "fresh-" + self);
  }

  private static ProbeAnswer alone(NodeId id) {
    return new ProbeAnswer(id, 1, address(id), "", 0);
  }

  private static ProbeAnswer inCluster(NodeId id, String clusterId, int size) {
    return new ProbeAnswer(id, 1, address(id), clusterId, size);
  }

  private static ProbeAnswer withDownAddress(NodeId id, String clusterId, String from) {
    return new ProbeAnswer(
        id,
        1,
        address(id),
        clusterId,
        1,
        "",
        "",
        0,
        RingIdentity.NONE,
        FormatVersions.OURS,
        BuildVersion.OURS.number(),
        Set.of(from),
        ReapMark.NEW,
        false,
        0,
        0);
  }

  private static String address(NodeId id) {
    return "pekko://gramme@" + id + ":25520";
  }
}
