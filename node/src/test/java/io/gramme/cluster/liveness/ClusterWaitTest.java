package io.gramme.cluster.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cluster.liveness.Bootstrap.ProbeResults;
import io.gramme.cluster.liveness.ClusterWait.Awaited;
import io.gramme.core.model.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The node is Ann. Its cluster, if it has one, is "ours". */
class ClusterWaitTest {
  private static final Bootstrap.Self ANN =
      new Bootstrap.Self(new NodeId("ann"), Duration.ZERO, Duration.ZERO, "ours");
  private static final String NONE = "";

  private ClusterWait wait = ClusterWait.NONE;
  private int ringSize = 5;
  private Awaited awaited = Awaited.RESPONDING;
  private boolean isJoining;
  private long nowMillis;

  @Test
  void memberOfNewRingWaitsUntilAllAreInOneCluster() {
    awaited = Awaited.ALL;
    assertThat(isOver(0)).as("all probes are late").isFalse();
    assertThat(isOver(3, "ours", "ours")).as("two are silent").isFalse();
    assertThat(isOver(3, "ours", "ours", "other", "other")).isFalse();
    assertThat(isOver(4, "ours", "ours", "ours", NONE)).isFalse();
    assertThat(isOver(5, "ours", "ours", "ours", "ours")).isTrue();
  }

  @Test
  void onlyMemberDoesNotWait() {
    awaited = Awaited.ALL;
    ringSize = 1;
    assertThat(isOver(0)).isTrue();
  }

  @Test
  void nodeOutsideWaitsOnlyIfClusterExistsOrCanForm() {
    assertThat(isOver(0)).isTrue();
    assertThat(isOver(0, NONE)).isTrue();
    assertThat(isOver(0, NONE, NONE)).isFalse();
    assertThat(isOver(0, "other")).isFalse();
  }

  @Test
  void nodeInsideWaitsOnlyForPeersThatRespond() {
    assertThat(isOver(2, "ours")).isTrue();
    assertThat(isOver(2, "ours", NONE)).isFalse();
    assertThat(isOver(3, "ours", "ours", NONE)).isTrue();
    assertThat(isOver(3, "ours", "ours", "other")).isFalse();
  }

  @Test
  void endsWhenClusterStopsGrowingUnlessAnotherClusterResponds() {
    awaited = Awaited.ALL;
    isOver(1);
    nowMillis += ClusterWait.TIMEOUT.toMillis() + 1;
    assertThat(isOver(2, "ours")).as("it has grown").isFalse();
    nowMillis += ClusterWait.TIMEOUT.toMillis() + 1;
    assertThat(isOver(2, "ours")).isTrue();
    assertThat(isOver(2, "ours", "other")).isFalse();
    nowMillis += ClusterWait.TIMEOUT.toMillis() + 1;
    assertThat(isOver(2, "ours", "other")).isFalse();
    assertThat(isOver(2, "ours")).as("the other cluster has missed one probe").isFalse();
  }

  @Test
  void nodeOutsideWaitsBeyondTimeoutWhileClusterResponds() {
    isOver(0, "other");
    nowMillis += ClusterWait.TIMEOUT.toMillis() + 1;
    assertThat(isOver(0, "other")).isFalse();
  }

  /** A join that succeeds after its timeout restarts the actor system. */
  @Test
  void nodeThatHasTriedToJoinWaitsForSilentPeersUntilTimeout() {
    isJoining = true;
    assertThat(isOver(0)).isFalse();
    isJoining = false;
    assertThat(isOver(0)).isFalse();
    nowMillis += ClusterWait.TIMEOUT.toMillis() + 1;
    assertThat(isOver(0)).isTrue();
  }

  @Test
  void nodeWithoutDataWaitsForClusterOfMajority() {
    awaited = Awaited.MAJORITY;
    assertThat(isOver(0)).as("all probes are late").isFalse();
    assertThat(isOver(2, "ours")).isFalse();
    assertThat(isOver(3, "ours")).isTrue();
  }

  /**
   * @param size of Ann's cluster; 0 without one
   * @param clusters those of the peers that respond
   */
  private boolean isOver(int size, String... clusters) {
    List<ProbeAnswer> answers = new ArrayList<>();
    for (String cluster : clusters)
      answers.add(new ProbeAnswer(new NodeId("n" + answers.size()), 1, "there", cluster, 2));
    ProbeResults results =
        new ProbeResults(
            answers, ringSize, size > 0 ? Set.of("here") : Set.of(), size, "here", nowMillis);
    Bootstrap state = size > 0 ? new Bootstrap.Inside(ANN, "ours", 0) : Bootstrap.outside(ANN);
    if (isJoining) state = new Bootstrap.Joining(ANN, "ours", nowMillis);
    wait = wait.onProbes(results, state);
    return wait.isOver(results, state, awaited);
  }
}
