package io.gramme.cluster.liveness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.ConfigFactory;
import io.gramme.cluster.SilentListeners;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.ReapMark;
import io.gramme.core.ring.RingIdentity;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.eventstream.EventStream;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.remote.UniqueAddress;
import org.apache.pekko.remote.artery.QuarantinedEvent;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two members of a Pekko cluster, one of which quarantines the other. */
@Tag("cluster")
class QuarantineTest {

  private static final NodeId ANN = new NodeId("ann");
  private static final NodeId BOB = new NodeId("bob");
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  @AutoClose("shutdownTestKit")
  private final ActorTestKit ann = member(ANN, 0);

  @AutoClose("shutdownTestKit")
  private final ActorTestKit bob = member(BOB, 0);

  private final Cluster atBob = Cluster.get(bob.system());
  private final AtomicInteger probes = new AtomicInteger();
  private final AtomicInteger restarts = new AtomicInteger();

  @BeforeEach
  void formCluster() {
    atBob.join(atBob.selfAddress());
    Map<NodeId, String> peers = Map.of(BOB, "127.0.0.1:1");
    ann.spawn(PeerMonitor.create(dependencies(atBob.selfAddress().toString())))
        .tell(
            new PeerMonitor.EndpointsChanged(
                new PeerEndpoints(RingIdentity.NONE, 1, 2, peers, Map.of(), true)));
    await().atMost(TIMEOUT).until(() -> new PekkoCluster(ann.system()).size() == 2);
  }

  @Test
  void restartsOnlyWhenQuarantinedSystemStillRuns() {
    long uid = atBob.selfUniqueAddress().longUid();
    quarantine(new UniqueAddress(atBob.selfAddress(), uid + 1));
    int before = probes.get();
    await().atMost(TIMEOUT).until(() -> probes.get() > before + 3);
    assertThat(restarts).as("an earlier start with the same port").hasValue(0);

    quarantine(new UniqueAddress(atBob.selfAddress(), uid));
    await().atMost(TIMEOUT).until(() -> restarts.get() > 0);
  }

  /** The new system sends nothing, like a node without a ring and without seeds. */
  @Test
  void reachesNodeWithoutRingAtPortOfQuarantinedSystem() {
    Cluster atAnn = Cluster.get(ann.system());
    await().atMost(TIMEOUT).until(() -> atAnn.selfMember().status().equals(MemberStatus.up()));
    bob.shutdownTestKit();
    atAnn.down(atBob.selfAddress());
    await().atMost(TIMEOUT).until(() -> atAnn.state().members().size() == 1);

    ActorTestKit wiped = member(BOB, atBob.selfAddress().getPort().orElseThrow());
    try {
      AtomicInteger received = new AtomicInteger();
      ActorRef<String> local =
          wiped.spawn(
              Behaviors.receiveMessage(message -> {
                received.incrementAndGet();
                return Behaviors.same();
              }));
      ActorRef<String> remote =
          ActorRefResolver.get(ann.system())
              .resolveActorRef(ActorRefResolver.get(wiped.system()).toSerializationFormat(local));
      await()
          .atMost(TIMEOUT)
          .until(() -> {
            remote.tell("gossip");
            return received.get() > 0;
          });
    } finally {
      wiped.shutdownTestKit();
    }
  }

  private void quarantine(UniqueAddress system) {
    ann.system().eventStream().tell(new EventStream.Publish<>(new QuarantinedEvent(system)));
  }

  private PeerMonitor.Dependencies dependencies(String bobsAddress) {
    Duration ages = Duration.ofHours(1);
    return new PeerMonitor.Dependencies(
        new Bootstrap.Self(ANN, ages, ages, "fresh"),
        new NodeDescriptor(ANN, 100, "", "127.0.0.1:2", "d".repeat(16), 1),
        (frontEnd, asker, isPeer) -> {
          probes.incrementAndGet();
          return CompletableFuture.completedFuture(
              Optional.of(new ProbeAnswer(BOB, 1, bobsAddress, "bobs", 1)));
        },
        address -> false,
        new MemoryDisk(ReapMark.NEW),
        () -> 0,
        Duration.ofMillis(50),
        new RunningClock(System::nanoTime),
        () -> false,
        () -> false,
        new SilentListeners.OfPeerMonitor() {
          @Override
          public void restartActorSystem() {
            restarts.incrementAndGet();
          }
        });
  }

  private static ActorTestKit member(NodeId id, int port) {
    return ActorTestKit.create(
        "quarantine",
        ConfigFactory.parseString(
            """
            pekko.actor.provider = cluster
            pekko.remote.artery.canonical { hostname = "127.0.0.1", port = %d }
            pekko.cluster.jmx.enabled = off
            pekko.cluster.roles = [node-%s, inc-1]
            pekko.coordinated-shutdown.run-by-actor-system-terminate = off
            pekko.loglevel = OFF
            """
                .formatted(port, id)));
  }
}
