package io.gramme.cluster.liveness;

import static io.gramme.cluster.ringstate.Nodes.ANN;
import static io.gramme.cluster.ringstate.Nodes.BOB;
import static io.gramme.cluster.ringstate.Nodes.CAT;
import static io.gramme.cluster.ringstate.Nodes.DAN;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import io.gramme.cluster.liveness.Lateness.Work;
import io.gramme.core.model.NodeId;
import io.gramme.platform.wire.ShippedConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import scala.Option;

/** A node counts no time against its peers in which it was itself stalled. */
class OwnStallTest {

  private static final Config SETTINGS =
      ShippedConfig.load().getConfig("pekko.cluster.failure-detector");
  private static final int TICK_MILLIS = 200;
  private static final int PAUSE_MILLIS = 12_000;

  private long nowMillis;
  private final RunningClock clock = new RunningClock(this::nanos);
  private final HeartbeatDetector detector = new HeartbeatDetector(SETTINGS, Option.empty(), clock);
  private final Lateness lateness = new Lateness(this::nanos, clock::stalledNanos);
  private final List<CompletableFuture<Optional<ProbeAnswer>>> probes = new ArrayList<>();

  OwnStallTest() {
    for (int i = 0; i < 100; i++) {
      run(300);
      detector.heartbeat();
    }
  }

  @Test
  void shipsDetectorOnRunningClock() {
    assertThat(SETTINGS.getString("implementation-class"))
        .isEqualTo(HeartbeatDetector.class.getName());
  }

  @Test
  void keepsPeerReachableAfterOwnPause() {
    run(300);
    nowMillis += PAUSE_MILLIS;
    assertThat(detector.isAvailable()).as("before the late tick").isTrue();
    clock.onTick();
    run(1_000);
    assertThat(detector.isAvailable()).as("while the node works off its queues").isTrue();
  }

  @Test
  void keepsPeerReachableWhileEachActorWaitsLongForItsTurn() {
    for (int turn = 0; turn < 60; turn++) {
      tickAfter(700);
      assertThat(detector.isAvailable()).isTrue();
      if (turn % 6 == 5) detector.heartbeat();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {TICK_MILLIS, 290, 700, PAUSE_MILLIS})
  void noticesDeadPeerWithinElevenTicksHoweverLateTheyAre(int tickMillis) {
    for (int i = 0; i < 11; i++) tickAfter(tickMillis);
    assertThat(detector.isAvailable()).isFalse();
  }

  @Test
  void noticesDeadPeerWithoutTicks() {
    clock.onTicksEnded();
    nowMillis += 2_200;
    assertThat(detector.isAvailable()).isFalse();
  }

  @Test
  void keepsDeadPeerUnreachableAfterOwnPause() {
    run(3_000);
    tickAfter(PAUSE_MILLIS);
    assertThat(detector.isAvailable()).isFalse();
  }

  @Test
  void keepsSuspectingPeerAfterOwnPause() {
    Suspicions suspicions = new Suspicions();
    Peers peers = new Peers(Map.of(BOB, new Peers.Peer(BOB, "pekko://gramme@bob:1", false)));
    suspicions.mark(peers, clock.millis());
    tickAfter(PAUSE_MILLIS);
    assertThat(suspicions.mark(peers, clock.millis()).suspected()).containsOnly(BOB);
    run(10_000);
    assertThat(suspicions.mark(peers, clock.millis()).suspected()).isEmpty();
  }

  @Test
  void repeatsProbeOnceAfterOwnStall() {
    CompletableFuture<Optional<ProbeAnswer>> result = probe();
    tickAfter(PAUSE_MILLIS);
    probes.get(0).complete(Optional.empty());
    assertThat(result).isNotDone();
    tickAfter(PAUSE_MILLIS);
    probes.get(1).complete(Optional.empty());
    assertThat(result).isCompletedWithValue(Optional.empty());
  }

  @Test
  void doesNotRepeatProbeWithoutStall() {
    CompletableFuture<Optional<ProbeAnswer>> result = probe();
    run(500);
    probes.get(0).complete(Optional.empty());
    assertThat(result).isCompletedWithValue(Optional.empty());
  }

  @Test
  void keepsAnswerThatArrivesAfterOwnStall() {
    CompletableFuture<Optional<ProbeAnswer>> result = probe();
    tickAfter(PAUSE_MILLIS);
    Optional<ProbeAnswer> answer = Optional.of(new ProbeAnswer(BOB, 1, "", "", 0));
    probes.get(0).complete(answer);
    assertThat(result).isCompletedWithValue(answer);
  }

  @ParameterizedTest
  @ValueSource(ints = {400, PAUSE_MILLIS})
  void namesNoNodeLateWhoseResponseHasWaitedForThisOne(int stallMillis) {
    awaitBobAndCat();
    nowMillis += stallMillis;
    lateness.onResponse(BOB, 2);
    assertThat(lateness.late(Work.READ)).isEmpty();
    clock.onTick();
    run(30);
    lateness.onResponse(CAT, 2);
    run(30);
    assertThat(lateness.late(Work.READ)).isEmpty();
  }

  @Test
  void namesNodeLateThatStaysSilentAfterOwnStall() {
    awaitBobAndCat();
    tickAfter(400);
    lateness.onResponse(BOB, 2);
    run(100);
    assertThat(lateness.late(Work.READ)).containsOnly(CAT);
  }

  /** They are a minority, so the median does not excuse them. */
  private void awaitBobAndCat() {
    List<NodeId> nodes = List.of(ANN, BOB, CAT, DAN, new NodeId("eve"));
    nodes.forEach(node -> lateness.onSent(node, Work.READ, 1));
    run(1);
    nodes.forEach(node -> lateness.onResponse(node, 1));
    lateness.onSent(BOB, Work.READ, 2);
    lateness.onSent(CAT, Work.READ, 2);
  }

  private CompletableFuture<Optional<ProbeAnswer>> probe() {
    PeerProbe single =
        (http, asker, isPeer) -> {
          probes.add(new CompletableFuture<>());
          return probes.get(probes.size() - 1);
        };
    return new RepeatingProbe(single, clock).probe("bob:1", ANN, any -> true).toCompletableFuture();
  }

  /** Lets time pass without a stall. */
  private void run(int millis) {
    for (int left = millis; left > 0; left -= TICK_MILLIS) tickAfter(Math.min(left, TICK_MILLIS));
  }

  private void tickAfter(int millis) {
    nowMillis += millis;
    clock.onTick();
  }

  private long nanos() {
    return nowMillis * 1_000_000;
  }
}
