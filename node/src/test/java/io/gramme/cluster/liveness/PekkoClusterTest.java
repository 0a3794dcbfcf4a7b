package io.gramme.cluster.liveness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.gramme.platform.wire.ShippedConfig;
import io.gramme.storage.PortFile;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.MemberStatus;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Three members of a Pekko cluster, each of which monitors one other. */
class PekkoClusterTest {

  /** Pekko never gossips on its own. */
  private static final Config CONFIG =
      ConfigFactory.parseString(
              """
              pekko.cluster.roles = [inc-1]
              pekko.cluster.gossip-interval = 1h
              pekko.cluster.failure-detector.monitored-by-nr-of-members = 1
              pekko.coordinated-shutdown.run-by-actor-system-terminate = off
              """)
          .withFallback(ShippedConfig.load());

  private final List<ActorTestKit> kits = new ArrayList<>();

  PekkoClusterTest() {
    for (int i = 0; i < 3; i++) kits.add(ActorTestKit.create("gramme", CONFIG));
  }

  @AfterEach
  void stop() {
    kits.forEach(ActorTestKit::shutdownTestKit);
  }

  @Test
  void spreadsChangesAndReportsOfOtherMembers() {
    for (ActorTestKit kit : kits) cluster(kit).join(cluster(kits.get(0)).selfAddress());
    awaitSpreading(() -> kits.stream().allMatch(PekkoClusterTest::seesAllMembers));

    String lost = cluster(kits.get(2)).selfAddress().toString();
    kits.remove(2).shutdownTestKit();
    awaitSpreading(
        () -> reports(lost, 1).equals(Set.of(ClusterReport.SILENT, ClusterReport.SUSPECTED)));
    assertThat(new PekkoCluster(kits.get(0).system()).size()).isEqualTo(2);
    assertThat(reports(lost, 1 + PortFile.PORTS))
        .as("a later start with the same port")
        .containsExactly(ClusterReport.ABSENT);
  }

  private void awaitSpreading(Callable<Boolean> condition) {
    await()
        .atMost(Duration.ofMinutes(1))
        .pollInterval(Duration.ofMillis(200))
        .until(() -> {
          for (ActorTestKit kit : kits) new PekkoCluster(kit.system()).spreadChange(false, 0);
          return condition.call();
        });
  }

  private Set<ClusterReport> reports(String address, long startCount) {
    Set<ClusterReport> reports = EnumSet.noneOf(ClusterReport.class);
    for (ActorTestKit kit : kits)
      reports.add(
          new PekkoCluster(kit.system())
              .reports()
              .apply(PeerAddresses.Entry.reported(address, RingPaths.DIRECT, startCount)));
    return reports;
  }

  private static boolean seesAllMembers(ActorTestKit kit) {
    int up = 0;
    for (var member : cluster(kit).state().getMembers())
      if (member.status().equals(MemberStatus.up())) up++;
    return up == 3 && cluster(kit).state().getSeenBy().size() == 3;
  }

  private static Cluster cluster(ActorTestKit kit) {
    return Cluster.get(kit.system());
  }
}
