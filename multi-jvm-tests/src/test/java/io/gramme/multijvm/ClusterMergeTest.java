package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.multijvm.ClientGroup.RequestOptions;
import io.gramme.multijvm.Network.Delivery;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * A majority that restarts during a network partition forms a second Pekko cluster. Both merge
 * later.
 */
@Tag("outages")
class ClusterMergeTest {

  @RegisterExtension static final Jvms JVMS = SharedRings.THREE;

  private static final RequestOptions ONE = new RequestOptions(1, 1, 3_000);
  private static final RequestOptions TWO = new RequestOptions(2, 2, 3_000);

  private final NodeProcess first = JVMS.node(1);
  private final NodeProcess second = JVMS.node(2);
  private final NodeProcess third = JVMS.node(3);

  @Test
  void mergesTwoPekkoClustersOfOneRing() {
    Object former = third.self().get("cluster_id");
    try (Workload workload = new Workload("islands", JVMS)) {
      ClientGroup old = workload.addClients("the disconnected node, W=1", ONE, third);
      workload.awaitServed(30, old);
      workload.begin("split");
      JVMS.network().split(Delivery.LOST, Set.of(1, 2), Set.of(3));
      first.kill();
      second.kill();
      first.start();
      second.start();
      workload.assertServedAfterDetection(old);
      awaitIsland(former);

      workload.begin("two clusters");
      ClientGroup fresh = workload.addClients("the new cluster, W=2", TWO, first, second);
      workload.awaitServed(60, old, fresh);
      assertThat(third.self().get("cluster_id")).as("its cluster is unchanged").isEqualTo(former);

      workload.begin("healed");
      JVMS.network().heal();
      JVMS.awaitSettled();
      workload.awaitServed(60, old, fresh);
      workload.closeAndCheck();
    }
    assertThat(third.self().get("cluster_id"))
        .as("it joins the greater cluster")
        .isNotEqualTo(former);
  }

  private void awaitIsland(Object former) {
    first.awaitServing();
    second.awaitServing();
    Waiting.that("two nodes have formed a new cluster")
        .until(() -> {
          Object island = first.self().get("cluster_id");
          return !island.equals("")
              && !island.equals(former)
              && island.equals(second.self().get("cluster_id"))
              && Integer.valueOf(2).equals(first.self().get("cluster_size"));
        });
  }
}
