package io.gramme.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.liveness.Bootstrap.ProbeResults;
import io.gramme.model.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The node is Ann. Its cluster, if it has one, is "ours". */
class ClusterWaitTest {
  private static final Bootstrap.Self ANN =
      new Bootstrap.Self(new NodeId("ann"), Duration.ZERO, Duration.ZERO, "ours");
  private static final String NONE = "";

  private ClusterWait wait = ClusterWait.NONE;
  private int ringSize = 5;
  private boolean isNewRing;
  private int lesserRounds;
  private long nowMillis;

  @Test
  void memberOfNewRingWaitsUntilAllAreInOneCluster() {
    isNewRing = true;
    assertThat(isOver(0)).as("all probes are late").isFalse();
    assertThat(isOver(3, "ours", "ours")).as("two are silent").isFalse();
    assertThat(isOver(3, "ours", "ours", "other", "other")).isFalse();
    assertThat(isOver(4, "ours", "ours", "ours", NONE)).isFalse();
    assertThat(isOver(5, "ours", "ours", "ours", "ours")).isTrue();
  }

  @Test
  void onlyMemberDoesNotWait() {
    isNewRing = true;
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
  void endsWhenClusterStopsGrowingUnlessRestartIsDue() {
    isNewRing = true;
    isOver(1);
    nowMillis += ClusterWait.TIMEOUT.toMillis() + 1;
    assertThat(isOver(2, "ours")).as("it has grown").isFalse();
    nowMillis += ClusterWait.TIMEOUT.toMillis() + 1;
    assertThat(isOver(2, "ours")).isTrue();
    lesserRounds = 1;
    assertThat(isOver(2, "ours", "other")).isFalse();
  }

  /**
   * @param size of Ann's cluster; 0 without one
   * @param clusters those of the peers that respond
   */
  private boolean isOver(int size, String... clusters) {
    List<ProbeAnswer> answers = new ArrayList<>();
    for (String cluster : clusters)
      answers.add(new ProbeAnswer(new NodeId("n" + answers.size()), 1, "there", cluster, 2));
    ProbeResults results = new ProbeResults(answers, ringSize, size > 0, size, "here", nowMillis);
    Bootstrap state =
        size > 0 ? new Bootstrap.Inside(ANN, "ours", lesserRounds) : Bootstrap.outside(ANN);
    wait = wait.onProbes(results);
    return wait.isOver(results, state, isNewRing);
  }
}
