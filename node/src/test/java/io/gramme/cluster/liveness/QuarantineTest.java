package io.gramme.cluster.liveness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.ConfigFactory;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.ReapMark;
import io.gramme.core.ring.RingId;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.eventstream.EventStream;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.remote.UniqueAddress;
import org.apache.pekko.remote.artery.QuarantinedEvent;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Two members of a Pekko cluster. One of them receives Pekko's event of a quarantine. */
class QuarantineTest {

  private static final NodeId ANN = new NodeId("ann");
  private static final NodeId BOB = new NodeId("bob");
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  @AutoClose("shutdownTestKit")
  private final ActorTestKit ann = member(ANN);

  @AutoClose("shutdownTestKit")
  private final ActorTestKit bob = member(BOB);

  private final AtomicInteger probes = new AtomicInteger();
  private final AtomicInteger restarts = new AtomicInteger();

  @Test
  void restartsOnlyWhenQuarantinedSystemStillRuns() {
    Cluster atBob = Cluster.get(bob.system());
    atBob.join(atBob.selfAddress());
    Map<NodeId, String> peers = Map.of(BOB, "127.0.0.1:1");
    ann.spawn(PeerMonitor.create(dependencies(atBob.selfAddress().toString())))
        .tell(
            new PeerMonitor.EndpointsChanged(
                new PeerEndpoints(RingId.NONE, 1, 2, peers, Map.of(), true)));
    await().atMost(TIMEOUT).until(() -> new PekkoCluster(ann.system()).size() == 2);

    long uid = atBob.selfUniqueAddress().longUid();
    quarantine(new UniqueAddress(atBob.selfAddress(), uid + 1));
    int before = probes.get();
    await().atMost(TIMEOUT).until(() -> probes.get() > before + 3);
    assertThat(restarts).as("an earlier start with the same port").hasValue(0);

    quarantine(new UniqueAddress(atBob.selfAddress(), uid));
    await().atMost(TIMEOUT).until(() -> restarts.get() > 0);
  }

  private void quarantine(UniqueAddress system) {
    ann.system().eventStream().tell(new EventStream.Publish<>(new QuarantinedEvent(system)));
  }

  private PeerMonitor.Dependencies dependencies(String bobsAddress) {
    Duration ages = Duration.ofHours(1);
    return new PeerMonitor.Dependencies(
        new Bootstrap.Self(ANN, ages, ages, "fresh"),
        new NodeDescriptor(ANN, 100, "", "127.0.0.1:2", "d".repeat(16), 1),
        (frontEnd, asker) -> {
          probes.incrementAndGet();
          return CompletableFuture.completedFuture(
              Optional.of(new ProbeAnswer(BOB, 1, bobsAddress, "bobs", 1)));
        },
        address -> false,
        new MemoryDisk(ReapMark.NEW),
        () -> FormatVersions.OURS,
        Duration.ofMillis(50),
        System::currentTimeMillis,
        peers -> {},
        self -> {},
        lastAnswers -> {},
        () -> false,
        () -> {},
        restarts::incrementAndGet);
  }

  private static ActorTestKit member(NodeId id) {
    return ActorTestKit.create(
        "quarantine",
        ConfigFactory.parseString(
            """
            pekko.actor.provider = cluster
            pekko.remote.artery.canonical { hostname = "127.0.0.1", port = 0 }
            pekko.cluster.jmx.enabled = off
            pekko.cluster.roles = [node-%s, inc-1]
            pekko.coordinated-shutdown.run-by-actor-system-terminate = off
            pekko.loglevel = OFF
            """
                .formatted(id)));
  }
}
