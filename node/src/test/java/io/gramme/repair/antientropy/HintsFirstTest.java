package io.gramme.repair.antientropy;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.config.NodeSettings.AntiEntropySettings;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.NodeId;
import io.gramme.documents.AntiEntropyStatus.Totals;
import io.gramme.documents.HintStatus.Target;
import io.gramme.repair.antientropy.SessionOutcome.Ending;
import io.gramme.replica.hints.HintsView;
import io.gramme.replica.vnode.VerifiedReplicas;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Bob and cat have just become reachable for ann, whose settings are the shipped ones. */
class HintsFirstTest implements RunningSessions.Ports<Long> {

  private static final NodeId BOB = new NodeId("bob");
  private static final NodeId CAT = new NodeId("cat");
  static final HintsView NO_HINTS = hints(Map.of());
  static final HintsView HINTS_FOR_BOB =
      hints(Map.of(BOB, new Target(5, 500, 0, 0, 0, 0, true, "", 0)));

  private final Deque<Long> running = new ArrayDeque<>();
  private final List<ReplicaPair> compared = new ArrayList<>();
  private final VerifiedReplicas verified = VerifiedReplicas.allVerified();
  private long nowMillis;
  private long received;
  private final RunningSessions<Long> sessions =
      new RunningSessions<>(
          new RunningSessions.Dependencies(
              new NodeId("ann"),
              new AntiEntropySettings(
                  Duration.ofMinutes(10), 4, 64, 1 << 18, Duration.ofSeconds(2)),
              verified,
              new AntiEntropy.RepairLog(List::of, start -> {}),
              () -> nowMillis,
              new Random(1)),
          this);

  @BeforeEach
  void meetPeers() {
    sessions.onRing(SessionSchedulerTest.ring(3, "ann", "bob", "cat"));
    sessions.onPeers(Set.of(BOB, CAT));
  }

  @Test
  void waitsOnlyForPeerThatHasHints() {
    pass(100, HINTS_FOR_BOB, 0);
    assertThat(compared).extracting(ReplicaPair::peer).containsOnly(CAT);
    assertThat(duePeers()).containsOnly(BOB);
    pass(42, NO_HINTS, 0);
    assertThat(compared).extracting(ReplicaPair::peer).contains(BOB);
    assertThat(duePeers()).isEmpty();
  }

  @Test
  void waitsWhileHintsArrive() {
    pass(100, NO_HINTS, 1);
    assertThat(compared).isEmpty();
    pass(42, NO_HINTS, 0);
    assertThat(compared).extracting(ReplicaPair::peer).contains(BOB, CAT);
  }

  @Test
  void waitsWhileHintsOfEarlierStartsAreUncounted() {
    pass(100, HintsView.NONE, 0);
    assertThat(compared).isEmpty();
  }

  @Test
  void waitsAtMostSevenMinutes() {
    pass(7 * 60, HINTS_FOR_BOB, 1);
    assertThat(compared).extracting(ReplicaPair::peer).contains(BOB, CAT);
    assertThat(duePeers()).isEmpty();
  }

  @Test
  void verifiesReplicaWithoutWaiting() {
    verified.markUnverified(3);
    pass(1, HINTS_FOR_BOB, 1);
    assertThat(compared).containsOnly(new ReplicaPair(3, BOB), new ReplicaPair(3, CAT));
    assertThat(verified.isVerified(3)).isTrue();
  }

  private void pass(int seconds, HintsView stored, int receivedEachSecond) {
    for (int second = 0; second < seconds; second++) {
      nowMillis += 1_000;
      received += receivedEachSecond;
      sessions.onTick(stored, received);
      while (!running.isEmpty())
        sessions.onEnded(running.remove(), SessionSchedulerTest.outcome(Ending.COMPLETE, 3));
    }
  }

  private List<NodeId> duePeers() {
    return sessions.view(Totals.NONE, sessions.filled()).pairs().stream()
        .filter(AntiEntropyView.PairView::isDue)
        .map(AntiEntropyView.PairView::peer)
        .toList();
  }

  private static HintsView hints(Map<NodeId, Target> targets) {
    return new HintsView(true, false, new TreeMap<>(targets), new TreeMap<>(), 0, 0);
  }

  @Override
  public Long start(long number, ReplicaPair pair, SessionRound.Bounds bounds) {
    running.add(number);
    compared.add(pair);
    return number;
  }

  @Override
  public void tellPeerLost(Long session) {}

  @Override
  public ToIntFunction<Bucket> bucketReplicas() {
    return bucket -> 3;
  }
}
