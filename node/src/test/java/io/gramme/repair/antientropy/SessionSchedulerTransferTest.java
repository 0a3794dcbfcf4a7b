package io.gramme.repair.antientropy;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingProgress;
import io.gramme.core.ring.RingVersion;
import io.gramme.core.ring.TransferProgress;
import io.gramme.repair.antientropy.SessionOutcome.Ending;
import io.gramme.repair.antientropy.SessionScheduler.Begin;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SortedSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Ann and bob are the replicas of all partitions. Cat joins and gains some. */
class SessionSchedulerTransferTest {

  private static final NodeId ANN = new NodeId("ann");
  private static final NodeId BOB = new NodeId("bob");
  private static final NodeId CAT = new NodeId("cat");
  private static final long HOUR = Duration.ofHours(1).toMillis();
  private static final SessionScheduler.Settings SETTINGS =
      new SessionScheduler.Settings(Duration.ofHours(1), 100, Duration.ofSeconds(1));

  private static final Ring BEFORE = Ring.of(RingVersion.first(members("ann", "bob"), 8, 2));
  private static final Ring AFTER =
      Ring.of(BEFORE.version().next(ANN, 1, members("ann", "bob", "cat"), BEFORE.progress()));

  /** A partition that cat gains. */
  private static final int MOVING =
      Stream.iterate(0, p -> p + 1)
          .filter(p -> AFTER.gaining(p).contains(CAT))
          .findFirst()
          .orElseThrow();

  private final Random random = new Random(1);

  @Test
  void doesNotCompareNewReplicaBeforeItsTransfer() {
    SessionScheduler scheduler = new SessionScheduler(ANN, SETTINGS);
    scheduler.onRing(BEFORE, 0, random);
    scheduler.onPeers(Set.of(BOB, CAT), 0, random);
    assertThat(scheduler.onRing(AFTER, 0, random)).isEmpty();
    assertThat(peersBegun(scheduler, 2 * HOUR)).doesNotContain(CAT);

    scheduler.onRing(ready(AFTER), 0, random);
    assertThat(peersBegun(scheduler, 0)).contains(CAT);
  }

  @Test
  void comparesNewReplicaOnlyOnRequest() {
    SessionScheduler scheduler = new SessionScheduler(CAT, SETTINGS);
    SortedSet<Integer> gained = scheduler.onRing(AFTER, 0, random);
    assertThat(gained).contains(MOVING).isEqualTo(scheduler.primaryPartitions());
    scheduler.onPeers(Set.of(ANN, BOB), 0, random);
    assertThat(scheduler.onUnverified(MOVING, 1)).isFalse();
    assertThat(scheduler.begin(2 * HOUR)).isEmpty();

    long since = scheduler.requestComparison(MOVING);
    List<Begin> begun = scheduler.begin(0);
    assertThat(begun)
        .extracting(Begin::pair)
        .containsExactlyInAnyOrder(new ReplicaPair(MOVING, ANN), new ReplicaPair(MOVING, BOB));
    scheduler.onEnded(begun.get(0).pair(), complete(), 0, random);
    assertThat(scheduler.isComparedSince(MOVING, since)).isFalse();
    scheduler.onEnded(begun.get(1).pair(), complete(), 0, random);
    assertThat(scheduler.isComparedSince(MOVING, since)).isTrue();
    assertThat(scheduler.onUnverified(MOVING, 1)).isTrue();
  }

  /** Otherwise the slower node would wait for a session that no node starts. */
  @Test
  void comparesSlowNewReplicaWithReadyOne() {
    NodeId dan = new NodeId("dan");
    Ring both =
        Ring.of(
            BEFORE.version().next(ANN, 1, members("ann", "bob", "cat", "dan"), BEFORE.progress()));
    int moving =
        Stream.iterate(0, p -> p + 1)
            .filter(p -> both.gaining(p).containsAll(Set.of(CAT, dan)))
            .findFirst()
            .orElseThrow();
    SessionScheduler scheduler = new SessionScheduler(CAT, SETTINGS);
    scheduler.onRing(both, 0, random);
    scheduler.onPeers(Set.of(ANN, BOB, dan), 0, random);
    long since = scheduler.requestComparison(moving);
    scheduler.begin(0).forEach(each -> scheduler.onEnded(each.pair(), complete(), 0, random));
    assertThat(scheduler.isComparedSince(moving, since)).isTrue();

    scheduler.onRing(
        both.with(both.progress().with(moving, dan, TransferProgress.READY)), 0, random);
    assertThat(scheduler.isComparedSince(moving, since)).isFalse();
    scheduler.begin(0).forEach(each -> scheduler.onEnded(each.pair(), complete(), 0, random));
    assertThat(scheduler.isComparedSince(moving, since)).isTrue();
  }

  @Test
  void keepsTransferredPartitionVerifiedAfterRestart() {
    SessionScheduler scheduler = new SessionScheduler(CAT, SETTINGS);
    assertThat(scheduler.onRing(ready(AFTER), 0, random)).isEmpty();
  }

  @Test
  void comparesOldReplicaUntilPartitionIsSettled() {
    NodeId leaver =
        BEFORE.preferenceList(MOVING).stream()
            .filter(node -> AFTER.targetList(MOVING).indexOf(node) >= 2)
            .findFirst()
            .orElseThrow();
    SessionScheduler scheduler = new SessionScheduler(leaver, SETTINGS);
    scheduler.onRing(AFTER, 0, random);
    assertThat(scheduler.primaryPartitions()).contains(MOVING);
    scheduler.onRing(progressed(AFTER, TransferProgress.COMPLETE), 0, random);
    assertThat(scheduler.primaryPartitions()).doesNotContain(MOVING);
  }

  private List<NodeId> peersBegun(SessionScheduler scheduler, long millis) {
    List<NodeId> peers = new ArrayList<>();
    for (Begin begin : scheduler.begin(millis)) {
      peers.add(begin.pair().peer());
      scheduler.onEnded(begin.pair(), complete(), millis, random);
    }
    return peers;
  }

  private static Ring ready(Ring ring) {
    return progressed(ring, TransferProgress.READY);
  }

  private static Ring progressed(Ring ring, TransferProgress reached) {
    RingProgress progress = ring.progress();
    for (int p = 0; p < ring.partitions(); p++) {
      for (NodeId node : ring.gaining(p)) progress = progress.with(p, node, reached);
    }
    return ring.with(progress);
  }

  private static SessionOutcome complete() {
    return SessionStats.EMPTY.outcome(Ending.COMPLETE, 0);
  }

  private static List<Member> members(String... names) {
    return Stream.of(names).map(NodeId::new).map(Member::of).toList();
  }
}
