package io.gramme.repair.antientropy;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingVersion;
import io.gramme.repair.antientropy.SessionOutcome.Ending;
import io.gramme.repair.antientropy.SessionScheduler.Begin;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SessionSchedulerTest {

  private static final NodeId ANN = new NodeId("ann");
  private static final NodeId BOB = new NodeId("bob");
  private static final NodeId CAT = new NodeId("cat");
  private static final long HOUR = Duration.ofHours(1).toMillis();

  /** The longest postponement. */
  private static final long WAIT = 40_000;

  private static final SessionScheduler.Settings SETTINGS =
      new SessionScheduler.Settings(Duration.ofHours(1), 2, Duration.ofSeconds(1));

  private final Random random = new Random(1);
  private final SessionScheduler scheduler = new SessionScheduler(ANN, SETTINGS);

  static Ring ring(int replicas, String... members) {
    return Ring.of(
        RingVersion.first(
            Stream.of(members).map(NodeId::new).map(Member::of).toList(), 8, replicas));
  }

  @Test
  void verifiesPartitionsImmediatelyInRingOfOne() {
    scheduler.onRing(ring(3, "ann"), 0, random);
    assertThat(scheduler.onUnverified(0, 1)).isTrue();
    assertThat(scheduler.begin(0)).isEmpty();
  }

  /** The clock of a machine can be turned back soon after its start. */
  @Test
  void startsSessionImmediatelyAfterClockWasTurnedBack() {
    scheduler.onRing(ring(3, "ann", "bob"), 3 * HOUR, random);
    scheduler.onPeers(Set.of(BOB), 3 * HOUR, random);
    List<Begin> begun = scheduler.begin(0);
    assertThat(begun).isNotEmpty();
    for (Begin begin : begun)
      scheduler.onEnded(begin.pair(), outcome(Ending.COMPLETE, 0), 0, random);
    finishAll(0);
    assertThat(scheduler.begin(0)).isEmpty();
  }

  @Test
  void verifiesPartitionAfterComparisonWithAllPrimaries() {
    scheduler.onRing(ring(3, "ann", "bob", "cat"), 0, random);
    scheduler.onPeers(Set.of(BOB, CAT), 0, random);
    finishAll(0);
    assertThat(scheduler.onUnverified(0, 1)).isFalse();
    List<Begin> begun = scheduler.begin(0);
    assertThat(begun)
        .extracting(Begin::pair)
        .containsExactlyInAnyOrder(new ReplicaPair(0, BOB), new ReplicaPair(0, CAT));
    scheduler.onEnded(begun.get(0).pair(), outcome(Ending.COMPLETE, 0), 0, random);
    assertThat(scheduler.onUnverified(0, 1)).isFalse();
    scheduler.onEnded(begun.get(1).pair(), outcome(Ending.DAMAGED, 0), 0, random);
    assertThat(scheduler.onUnverified(0, 1)).isFalse();
    finishAll(HOUR);
    assertThat(scheduler.onUnverified(0, 1)).isTrue();
  }

  @Test
  void replicasAreFilledOnlyAfterComparisonsWithAllMembersReachable() {
    scheduler.onRing(ring(3, "ann", "bob", "cat"), 0, random);
    scheduler.onPeers(Set.of(BOB), 0, random);
    scheduler.onReplicas(3, true, 0, random);
    assertThat(scheduler.onUnfilled()).isFalse();
    finishAll(0);
    scheduler.onPeers(Set.of(BOB, CAT), 0, random);
    assertThat(scheduler.onUnfilled()).isFalse();
    finishAll(0);
    scheduler.onPeers(Set.of(BOB), 0, random);
    assertThat(scheduler.onUnfilled()).isFalse();
    scheduler.onPeers(Set.of(BOB, CAT), 0, random);
    assertThat(scheduler.onUnfilled()).isTrue();
  }

  @Test
  void startsThoroughSessionsAfterBucketRaisedReplicas() {
    scheduler.onRing(ring(2, "ann", "bob", "cat"), 0, random);
    scheduler.onPeers(Set.of(BOB, CAT), 0, random);
    finishAll(0);
    scheduler.onReplicas(3, true, 0, random);
    Set<ReplicaPair> compared = new HashSet<>();
    for (List<Begin> begun = scheduler.begin(0); !begun.isEmpty(); begun = scheduler.begin(0)) {
      assertThat(begun).allMatch(Begin::isThorough);
      for (Begin begin : begun) {
        assertThat(compared.add(begin.pair())).isTrue();
        scheduler.onEnded(begin.pair(), outcome(Ending.COMPLETE, 0), 0, random);
      }
    }
    assertThat(compared).extracting(ReplicaPair::peer).contains(BOB, CAT);
    scheduler.requestComparison(compared.iterator().next().partition());
    assertThat(scheduler.begin(0))
        .filteredOn(begin -> compared.contains(begin.pair()))
        .isNotEmpty()
        .noneMatch(Begin::isThorough);
  }

  @Test
  void doesNotVerifyPartitionBySessionBeforeLoss() {
    scheduler.onRing(ring(2, "ann", "bob"), 0, random);
    scheduler.onPeers(Set.of(BOB), 0, random);
    finishAll(0);
    scheduler.onUnverified(0, 1);
    List<Begin> begun = scheduler.begin(0);
    assertThat(scheduler.onUnverified(0, 2)).isFalse();
    scheduler.onEnded(begun.get(0).pair(), outcome(Ending.COMPLETE, 0), 0, random);
    assertThat(scheduler.onUnverified(0, 2)).isFalse();
    assertThat(scheduler.begin(0)).hasSize(1);
    scheduler.onEnded(begun.get(0).pair(), outcome(Ending.COMPLETE, 0), 0, random);
    assertThat(scheduler.onUnverified(0, 2)).isTrue();
  }

  @Test
  void completesRangeRepairAfterLaterComparison() {
    scheduler.onRing(ring(2, "ann", "bob"), 0, random);
    scheduler.onPeers(Set.of(BOB), 0, random);
    finishAll(0);
    long asked = scheduler.requestComparison(3);
    assertThat(scheduler.isComparedSince(3, asked)).isFalse();
    finishAll(0);
    assertThat(scheduler.isComparedSince(3, asked)).isTrue();
  }

  @Test
  void neverVerifiesPartitionWhenNodeIsNotPrimary() {
    Ring ring = ring(1, "ann", "bob");
    scheduler.onRing(ring, 0, random);
    int others = ring.partitionsOf(BOB).get(0);
    assertThat(scheduler.isComparedSince(others, scheduler.requestComparison(others))).isTrue();
    assertThat(scheduler.onUnverified(others, 1)).isFalse();
  }

  @Test
  void startsNoSessionWithUnreachablePeer() {
    scheduler.onRing(ring(3, "ann", "bob", "cat"), 0, random);
    scheduler.onPeers(Set.of(BOB), 0, random);
    scheduler.requestComparison(0);
    assertThat(drain(0)).extracting(ReplicaPair::peer).containsOnly(BOB);
    scheduler.onPeers(Set.of(CAT), 0, random);
    assertThat(drain(0))
        .contains(new ReplicaPair(0, CAT))
        .extracting(ReplicaPair::peer)
        .containsOnly(CAT);
  }

  @Test
  void comparesEachPairOnceAfterReturnOfPeer() {
    Ring ring = ring(3, "ann", "bob", "cat");
    scheduler.onRing(ring, 0, random);
    SessionScheduler bobs = new SessionScheduler(BOB, SETTINGS);
    bobs.onRing(ring, 0, random);
    scheduler.onPeers(Set.of(BOB), 0, random);
    bobs.onPeers(Set.of(ANN), 0, random);
    assertThat(drain(9_999)).isEmpty();
    List<Integer> byAnn = drain(scheduler, WAIT).stream().map(ReplicaPair::partition).toList();
    List<Integer> byBob = drain(bobs, WAIT).stream().map(ReplicaPair::partition).toList();
    assertThat(byAnn).doesNotContainAnyElementsOf(byBob);
    assertThat(byAnn.size() + byBob.size()).isEqualTo(8);
  }

  @Test
  void comparesPeerThatComesAndGoes() {
    scheduler.onRing(ring(2, "ann", "bob"), 0, random);
    List<ReplicaPair> compared = new ArrayList<>();
    for (long now = 0; now <= PairState.MAX_POSTPONEMENTS * WAIT; now += 5_000) {
      scheduler.onPeers(Set.of(), now, random);
      scheduler.onPeers(Set.of(BOB), now, random);
      compared.addAll(drain(now));
    }
    assertThat(Set.copyOf(compared)).hasSize(4);
  }

  /** That session may have read the peer before it missed writes. */
  @Test
  void comparesAgainAfterReturnDuringSession() {
    scheduler.onRing(ring(2, "ann", "bob"), 0, random);
    scheduler.onPeers(Set.of(BOB), 0, random);
    List<Begin> begun = scheduler.begin(WAIT);
    scheduler.onPeers(Set.of(), WAIT, random);
    scheduler.onPeers(Set.of(BOB), WAIT, random);
    scheduler.onEnded(begun.get(0).pair(), outcome(Ending.COMPLETE, 0), WAIT, random);
    scheduler.onEnded(begun.get(1).pair(), outcome(Ending.NO_ANSWER, 0), WAIT, random);
    assertThat(drain(WAIT + 9_999)).isEmpty();
    assertThat(drain(2 * WAIT)).hasSize(4);
  }

  @Test
  void doublesBackoffAfterEachFailure() {
    scheduler.onRing(ring(2, "ann", "bob"), 0, random);
    scheduler.onPeers(Set.of(BOB), 0, random);
    finishAll(WAIT);
    scheduler.requestComparison(0);
    long now = WAIT;
    List<Long> tries = new ArrayList<>();
    while (tries.size() < 6) {
      for (Begin begin : scheduler.begin(now)) {
        tries.add(now);
        scheduler.onEnded(begin.pair(), outcome(Ending.NO_ANSWER, 0), now, random);
      }
      now += 100;
    }
    assertThat(tries.get(1) - tries.get(0)).isBetween(500L, 1_600L);
    assertThat(tries.get(5) - tries.get(4)).isGreaterThanOrEqualTo(8_000L);
  }

  @Test
  void addsPairsForKeysWithMoreReplicas() {
    Ring ring = ring(2, "ann", "bob", "cat");
    scheduler.onRing(ring, 0, random);
    scheduler.onPeers(Set.of(BOB, CAT), 0, random);
    assertThat(scheduler.primaryPartitions()).hasSizeLessThan(8);
    ReplicaPair first = scheduler.begin(WAIT).get(0).pair();
    scheduler.onEnded(first, outcome(Ending.COMPLETE, 3), 0, random);
    assertThat(scheduler.primaryPartitions()).hasSize(8);
    assertThat(drain(WAIT)).hasSizeGreaterThanOrEqualTo(8);
  }

  @Test
  void returnsPartitionsGainedByRingChange() {
    assertThat(scheduler.onRing(ring(1, "ann", "bob"), 0, random)).isEmpty();
    Set<Integer> before = Set.copyOf(scheduler.primaryPartitions());
    var gained = scheduler.onRing(ring(1, "ann"), 0, random);
    assertThat(gained).hasSize(8 - before.size()).doesNotContainAnyElementsOf(before);
  }

  @Test
  void comparesOnlyKeysForWhichBothNodesArePrimaries() {
    scheduler.onRing(ring(3, "ann", "bob", "cat"), 0, random);
    scheduler.onPeers(Set.of(BOB, CAT), 0, random);
    for (int p = 0; p < 8; p++) scheduler.requestComparison(p);
    List<NodeId> order = ring(3, "ann", "bob", "cat").preferenceList(0);
    for (Begin begin : scheduler.begin(0)) {
      if (begin.pair().partition() != 0) continue;
      int later = Math.max(order.indexOf(ANN), order.indexOf(begin.pair().peer()));
      assertThat(begin.minReplicas()).isEqualTo(later + 1);
    }
  }

  private void finishAll(long now) {
    drain(now);
  }

  private List<ReplicaPair> drain(long now) {
    return drain(scheduler, now);
  }

  /** Completes sessions successfully until none is due. */
  private List<ReplicaPair> drain(SessionScheduler scheduler, long now) {
    List<ReplicaPair> held = new ArrayList<>();
    List<Begin> begun = scheduler.begin(now);
    while (!begun.isEmpty()) {
      for (Begin begin : begun) {
        held.add(begin.pair());
        scheduler.onEnded(begin.pair(), outcome(Ending.COMPLETE, 0), now, random);
      }
      begun = scheduler.begin(now);
    }
    return held;
  }

  static SessionOutcome outcome(Ending ending, int maxReplicas) {
    return new SessionOutcome(ending, false, maxReplicas, 0, 0, 0, 0, 0, 0);
  }
}
