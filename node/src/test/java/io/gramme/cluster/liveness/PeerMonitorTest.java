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
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class PeerMonitorTest {

  private static final NodeId ANN = new NodeId("ann");
  private static final NodeId BOB = new NodeId("bob");
  private static final int MANY = 50;

  @AutoClose("shutdownTestKit")
  private final ActorTestKit kit =
      ActorTestKit.create(
          "membership",
          ConfigFactory.parseString(
              """
              pekko.actor.provider = cluster
              pekko.remote.artery.canonical { hostname = "127.0.0.1", port = 0 }
              pekko.cluster.jmx.enabled = off
              pekko.loglevel = OFF
              """));

  /** Probes that have no answer yet. */
  private final Queue<CompletableFuture<Optional<ProbeAnswer>>> probes =
      new ConcurrentLinkedQueue<>();

  private final CompletableFuture<ProbeAnswer> hasBegun = new CompletableFuture<>();

  private final AtomicLong nanos = new AtomicLong();
  private final RunningClock clock = new RunningClock(nanos::get);

  private final ActorRef<PeerMonitor.Command> ann = kit.spawn(PeerMonitor.create(dependencies()));

  @Test
  void probesSlowPeerOnceForManyRequests() {
    follow();
    for (int i = 0; i < MANY; i++) ann.tell(new PeerMonitor.ProbeReceived(BOB));
    await().until(() -> !probes.isEmpty());
    await().during(Duration.ofMillis(300)).until(() -> probes.size() == 1);
  }

  @Test
  void probesPeerAgainAfterMissingAnswer() {
    follow();
    ann.tell(new PeerMonitor.ProbeReceived(BOB));
    await().until(() -> probes.size() == 1);
    probes.element().complete(Optional.empty());
    await()
        .untilAsserted(() -> {
          ann.tell(new PeerMonitor.ProbeReceived(BOB));
          assertThat(probes).hasSize(2);
        });
  }

  @Test
  void probesPeerAgainAfterFailedProbe() {
    follow();
    ann.tell(new PeerMonitor.ProbeReceived(BOB));
    await().until(() -> probes.size() == 1);
    probes.element().completeExceptionally(new IllegalStateException("no such host"));
    await()
        .untilAsserted(() -> {
          ann.tell(new PeerMonitor.ProbeReceived(BOB));
          assertThat(probes).hasSize(2);
        });
  }

  @Test
  void givesClockItsTicksUntilItStops() {
    await().until(() -> stallOfNextMinute() > 0);
    kit.stop(ann);
    await().until(() -> stallOfNextMinute() == 0);
  }

  private long stallOfNextMinute() {
    long before = clock.stalledNanos();
    nanos.addAndGet(Duration.ofMinutes(1).toNanos());
    return clock.stalledNanos() - before;
  }

  /** The first round of probes must not run before, so that it has no peer to probe. */
  private void follow() {
    await().until(hasBegun::isDone);
    ann.tell(
        new PeerMonitor.EndpointsChanged(
            new PeerEndpoints(
                RingIdentity.NONE, 1, 2, Map.of(BOB, "127.0.0.1:1"), Map.of(), true)));
  }

  private PeerMonitor.Dependencies dependencies() {
    Duration ages = Duration.ofHours(1);
    return new PeerMonitor.Dependencies(
        new Bootstrap.Self(ANN, ages, ages, "fresh"),
        new NodeDescriptor(ANN, 100, "", "127.0.0.1:2", "d".repeat(16), 1),
        (frontEnd, asker, isPeer) -> {
          CompletableFuture<Optional<ProbeAnswer>> probe = new CompletableFuture<>();
          probes.add(probe);
          return probe;
        },
        address -> false,
        new MemoryDisk(ReapMark.NEW),
        () -> 0,
        ages,
        clock,
        () -> false,
        () -> false,
        new SilentListeners.OfPeerMonitor() {
          @Override
          public void ownAnswerChanged(ProbeAnswer now) {
            hasBegun.complete(now);
          }
        });
  }
}
