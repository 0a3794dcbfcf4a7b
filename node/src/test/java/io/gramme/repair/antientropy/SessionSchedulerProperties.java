package io.gramme.repair.antientropy;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.repair.antientropy.SessionOutcome.Ending;
import io.gramme.repair.antientropy.SessionScheduler.Begin;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** Schedulers with random failures and changes of reachability. */
class SessionSchedulerProperties {

  private static final long SECOND = 1_000;
  private static final long EVERY = 600 * SECOND;
  private static final SessionScheduler.Settings SETTINGS =
      new SessionScheduler.Settings(Duration.ofMillis(EVERY), 3, Duration.ofSeconds(1));
  private static final Ring RING = SessionSchedulerTest.ring(3, "ann", "bob", "cat", "dan");
  private static final NodeId ANN = new NodeId("ann");

  /** The losses before a session, to check which partitions it can verify. */
  private record Held(ReplicaPair pair, long begun) {}

  @Property(tries = 200)
  void limitsSessionsAndVerifiesOnlyComparedPartitions(@ForAll long seed) {
    Random random = new Random(seed);
    SessionScheduler scheduler = new SessionScheduler(ANN, SETTINGS);
    scheduler.onRing(RING, 0, random);
    List<Held> running = new ArrayList<>();
    Map<ReplicaPair, Long> compared = new HashMap<>();
    Map<Integer, Long> lossSteps = new HashMap<>();
    for (long step = 1; step <= 400; step++) {
      long now = step * SECOND;
      if (random.nextInt(20) == 0) scheduler.onPeers(somePeers(random), now, random);
      if (random.nextInt(20) == 0) lossSteps.put(random.nextInt(8), step);
      for (int partition : lossSteps.keySet()) {
        int count = lossSteps.get(partition).intValue();
        if (!scheduler.onUnverified(partition, count)) continue;
        assertThat(RING.isPrimary(ANN, partition, 3)).isTrue();
        for (NodeId peer : RING.preferenceList(partition).subList(0, 3)) {
          if (peer.equals(ANN)) continue;
          assertThat(compared.getOrDefault(new ReplicaPair(partition, peer), 0L))
              .isGreaterThanOrEqualTo(lossSteps.get(partition));
        }
      }
      for (Begin begin : scheduler.begin(now)) running.add(new Held(begin.pair(), step));
      assertThat(running.size()).isLessThanOrEqualTo(SETTINGS.sessionsLimit());
      assertThat(running.stream().map(Held::pair).distinct().count()).isEqualTo(running.size());
      if (!running.isEmpty() && random.nextBoolean()) {
        Held held = running.remove(random.nextInt(running.size()));
        Ending ending = Ending.values()[1 + random.nextInt(Ending.values().length - 1)];
        if (ending == Ending.COMPLETE) compared.put(held.pair(), held.begun());
        scheduler.onEnded(held.pair(), SessionSchedulerTest.outcome(ending, 0), now, random);
      }
    }
  }

  /** Without failures, only one node of each pair starts sessions, about as often as configured. */
  @Property(tries = 30)
  void startsRegularSessionsOfEachPairOnOneNode(@ForAll long seed) {
    Random random = new Random(seed);
    Map<NodeId, SessionScheduler> schedulers = new HashMap<>();
    for (String name : List.of("ann", "bob", "cat", "dan")) {
      NodeId node = new NodeId(name);
      SessionScheduler scheduler = new SessionScheduler(node, SETTINGS);
      scheduler.onRing(RING, 0, random);
      scheduler.onPeers(others(node), 0, random);
      schedulers.put(node, scheduler);
    }
    Map<Set<Object>, Long> last = new HashMap<>();
    Map<Set<Object>, NodeId> beginner = new HashMap<>();
    for (long now = 0; now < 5 * EVERY; now += SECOND) {
      for (Map.Entry<NodeId, SessionScheduler> each : schedulers.entrySet()) {
        for (Begin begin : each.getValue().begin(now)) {
          Set<Object> pair = Set.of(begin.pair().partition(), each.getKey(), begin.pair().peer());
          assertThat(beginner.computeIfAbsent(pair, first -> each.getKey()))
              .isEqualTo(each.getKey());
          assertThat(now - last.getOrDefault(pair, 0L)).isLessThan(EVERY * 5 / 4 + 60 * SECOND);
          last.put(pair, now);
          each.getValue()
              .onEnded(begin.pair(), SessionSchedulerTest.outcome(Ending.COMPLETE, 0), now, random);
        }
      }
    }
    assertThat(last).hasSize(8 * 3);
  }

  private static Set<NodeId> others(NodeId node) {
    Set<NodeId> others = new HashSet<>(RING.preferenceList(0));
    others.remove(node);
    return others;
  }

  private static Set<NodeId> somePeers(Random random) {
    Set<NodeId> some = others(ANN);
    some.removeIf(peer -> random.nextInt(3) == 0);
    return some;
  }
}
