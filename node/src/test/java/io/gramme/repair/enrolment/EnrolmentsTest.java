package io.gramme.repair.enrolment;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cluster.liveness.Peers;
import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingProgress;
import io.gramme.core.ring.RingVersion;
import io.gramme.core.ring.TransferProgress;
import io.gramme.repair.QueueHost;
import io.gramme.repair.ReplyTo;
import io.gramme.repair.antientropy.AntiEntropy;
import io.gramme.replica.vnode.Voters.Standing;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.replica.vnode.protocol.VoteProtocol;
import io.gramme.replica.vnode.protocol.VoteProtocol.Floor;
import io.gramme.replica.vnode.protocol.VoteProtocol.GetPromise;
import io.gramme.replica.vnode.protocol.VoteProtocol.HighestPromise;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The replicas of ann enrol, in virtual time. */
class EnrolmentsTest {

  private static final NodeId ANN = new NodeId("ann");
  private static final NodeId BOB = new NodeId("bob");
  private static final NodeId CAT = new NodeId("cat");
  private static final NodeId DAN = new NodeId("dan");
  private static final NodeId EVE = new NodeId("eve");
  private static final Map<NodeId, Long> PROMISES = Map.of(BOB, 7L, CAT, 3L, DAN, 9L, EVE, 11L);
  private static final long WAIT = EnrolmentRound.WAIT.toMillis();
  private static final long TICK = Enrolments.TICK.toMillis();

  private final QueueHost host = new QueueHost(ANN, this::receive);
  private final List<Set<Integer>> published = new ArrayList<>();
  private final Enrolments enrolments =
      new Enrolments(
          host,
          new Enrolments.Dependencies(
              this::elapsedMillis,
              this::standing,
              this::lossCount,
              this::isNewRing,
              new ReplyTo<>(this::compare),
              published::add),
          0);
  private final Map<Integer, Long> floors = new TreeMap<>();
  private final Map<Integer, Long> losses = new HashMap<>();
  private final List<Runnable> heldComparisons = new ArrayList<>();
  private final Set<NodeId> asked = new HashSet<>();
  private final List<GetPromise> questions = new ArrayList<>();
  private final Set<Integer> unread = new HashSet<>();
  private boolean holdsComparisons;
  private boolean isNewRing;
  private int replies;
  private long now;

  @Test
  void enrolsWithoutWaitInNewRing() {
    isNewRing = true;
    start(ring(4, ANN, BOB, CAT));
    run(TICK);
    assertThat(enrolments.withoutVote()).isEmpty();
  }

  @Test
  void enrolsAllReplicasTogetherAfterTheWait() {
    start(ring(1_024, ANN, BOB, CAT));
    run(WAIT - TICK);
    assertThat(questions).isEmpty();
    assertThat(enrolments.withoutVote()).hasSize(1_024);
    run(TICK);
    assertThat(floors).hasSize(Enrolments.MAX_STEPS_PER_TICK);
    run(3 * TICK);
    assertThat(enrolments.withoutVote()).isEmpty();
    assertThat(floors.values()).containsOnly(7L);
    run(3 * WAIT);
    assertThat(questions).hasSize(2 * 1_024);
  }

  @Test
  void furtherReplicasFollowAtTheLimit() {
    holdsComparisons = true;
    start(ring(2 * Enrolments.MAX_ROUNDS, ANN));
    run(2 * WAIT - TICK);
    assertThat(heldComparisons).hasSize(Enrolments.MAX_ROUNDS);
    holdsComparisons = false;
    run(WAIT);
    assertThat(enrolments.withoutVote()).isEmpty();
  }

  @Test
  void enrolsOwnReplicasAtOnceWhenRingArrivesLongAfterStart() {
    Ring ring = ring(16, ANN, BOB, CAT, DAN, EVE);
    run(2 * WAIT);
    reach(PROMISES.keySet());
    enrolments.onRing(ring);
    run(TICK);
    for (int partition = 0; partition < 16; partition++)
      assertThat(floors.containsKey(partition)).isEqualTo(ring.isPrimary(ANN, partition, 3));
  }

  @Test
  void enrolsAfterStartOnlyWhereEntryIsMissing() {
    unread.addAll(List.of(0, 1));
    floors.put(0, 1L);
    start(ring(2, ANN, BOB));
    run(2 * WAIT);
    assertThat(floors).isEqualTo(Map.of(0, 1L, 1, 7L));
  }

  @Test
  void waitsForEveryOtherReplica() {
    start(ring(1, ANN, BOB, CAT));
    reach(Set.of(CAT));
    run(10 * WAIT);
    assertThat(asked).isEmpty();
    assertThat(floors).isEmpty();
    reach(Set.of(BOB, CAT));
    run(EnrolmentRound.RETRY.toMillis());
    assertThat(floors).containsEntry(0, 7L);
  }

  @Test
  void beginsAgainAfterLossDuringComparison() {
    startComparison(ring(1, ANN, BOB, CAT));
    losses.put(0, 1L);
    expectNewRoundAfter(WAIT);
  }

  @Test
  void beginsAgainAfterChangeOfRingDuringComparison() {
    Ring first = ring(1, ANN, BOB, CAT);
    startComparison(first);
    enrolments.onRing(next(first, ANN, BOB, CAT));
    expectNewRoundAfter(0);
  }

  @Test
  void beginsAgainWhenRingOfSameEpochSupersedes() {
    Ring first = ring(1, ANN, BOB, CAT);
    startComparison(next(first, ANN, BOB, CAT));
    enrolments.onRing(next(first, ANN, BOB));
    expectNewRoundAfter(0);
  }

  @Test
  void beginsAgainAndAsksNewReplicaWhenPartitionBecomesJoint() {
    Ring pending = next(ring(1, ANN, BOB, CAT), ANN, BOB, DAN);
    startComparison(pending);
    assertThat(asked).containsExactlyInAnyOrder(BOB, CAT);
    enrolments.onRing(progressed(pending, TransferProgress.READY));
    expectNewRoundAfter(0);
    assertThat(floors).containsEntry(0, 9L);
  }

  @Test
  void enrolsAgainAfterLossOfVoterEntry() {
    start(ring(2, ANN, BOB));
    run(WAIT);
    floors.remove(1);
    losses.put(1, 1L);
    assertThat(enrolments.withoutVote()).containsExactly(1);
    expectNewRoundAfter(WAIT);
  }

  @Test
  void gainedReplicaEnrolsWithOldReplicasOnlyAfterItsFences() {
    Ring joint = progressed(next(ring(1, BOB, CAT, EVE), ANN, CAT, DAN), TransferProgress.READY);
    start(joint);
    run(3 * WAIT);
    assertThat(questions).isEmpty();
    assertThat(enrolments.withoutVote()).containsExactly(0);
    reportFences(joint);
    reportFences(joint);
    assertThat(replies).isZero();
    run(TICK);
    assertThat(replies).isOne();
    assertThat(floors).containsEntry(0, 11L);
  }

  /** The entry lacks the promises from the time in which the node was no replica. */
  @Test
  void gainedReplicaEnrolsAlthoughItHasEntryFromEarlierRing() {
    floors.put(0, 1L);
    Ring joint = progressed(next(ring(1, BOB, CAT, EVE), ANN, BOB, CAT), TransferProgress.READY);
    start(joint);
    reportFences(joint);
    run(WAIT + TICK);
    assertThat(floors).containsEntry(0, 11L);
    assertThat(replies).isOne();
  }

  @Test
  void roundFromBeforeFencesDoesNotEndTransfer() {
    Ring joint = progressed(next(ring(1, ANN, BOB, CAT), ANN), TransferProgress.READY);
    startComparison(joint);
    reportFences(joint);
    expectNewRoundAfter(0);
    assertThat(replies).isOne();
  }

  @Test
  void forgetsRequestOfEarlierRing() {
    Ring first = ring(1, BOB, CAT, EVE);
    Ring joint = progressed(next(first, ANN, BOB, CAT), TransferProgress.READY);
    start(joint);
    reportFences(joint);
    enrolments.onRing(progressed(next(first, ANN, BOB, DAN), TransferProgress.READY));
    reportFences(joint);
    run(3 * WAIT);
    assertThat(questions).isEmpty();
  }

  @Test
  void gainedReplicaEnrolsByItselfAfterItsTransfer() {
    Ring joint = progressed(next(ring(1, BOB, CAT, EVE), ANN, CAT, DAN), TransferProgress.READY);
    start(joint.with(joint.progress().with(0, ANN, TransferProgress.COMPLETE)));
    run(WAIT);
    assertThat(floors).containsEntry(0, 11L);
  }

  @Test
  void publishesPartitionsWithoutVoteOnlyWhenTheyChange() {
    start(ring(2, ANN, BOB));
    run(2 * WAIT);
    assertThat(published).containsExactly(Set.of(0, 1), Set.of());
  }

  private void reach(Set<NodeId> nodes) {
    Map<NodeId, Peers.Peer> peers = new HashMap<>();
    for (NodeId node : nodes) peers.put(node, new Peers.Peer(node, "", true));
    enrolments.onPeers(new Peers(peers));
  }

  private void start(Ring ring) {
    enrolments.onRing(ring);
    reach(PROMISES.keySet());
  }

  private void reportFences(Ring ring) {
    enrolments.onEnrolGained(
        new Enrolments.EnrolGained(0, ring.id(), new ReplyTo<>(done -> replies++)));
  }

  private void startComparison(Ring ring) {
    holdsComparisons = true;
    start(ring);
    run(WAIT);
    assertThat(heldComparisons).isNotEmpty();
    holdsComparisons = false;
  }

  /** The responses to the earlier round have no effect. */
  private void expectNewRoundAfter(long millis) {
    heldComparisons.forEach(Runnable::run);
    host.respond();
    run(millis);
    assertThat(enrolments.withoutVote()).isNotEmpty();
    run(TICK);
    assertThat(enrolments.withoutVote()).isEmpty();
  }

  private void run(long millis) {
    for (long end = now + millis; now < end; ) {
      now += TICK;
      enrolments.onTick();
      host.respond();
    }
  }

  private static Ring ring(int partitions, NodeId... members) {
    return Ring.of(RingVersion.first(Stream.of(members).map(Member::of).toList(), partitions, 3));
  }

  private static Ring next(Ring ring, NodeId... members) {
    List<Member> all = Stream.of(members).map(Member::of).toList();
    return Ring.of(ring.version().next(BOB, 1, all, ring.progress()));
  }

  private static Ring progressed(Ring ring, TransferProgress reached) {
    RingProgress progress = ring.progress();
    for (NodeId node : ring.gaining(0)) progress = progress.with(0, node, reached);
    return ring.with(progress);
  }

  private boolean isNewRing() {
    return isNewRing;
  }

  private long elapsedMillis() {
    return now;
  }

  private Standing standing(int partition) {
    if (unread.contains(partition)) return Standing.UNKNOWN;
    return floors.containsKey(partition) ? Standing.VOTING : Standing.NOT_VOTING;
  }

  private long lossCount(int partition) {
    return losses.getOrDefault(partition, 0L);
  }

  private void receive(NodeId replica, VnodeProtocol.Command command) {
    if (command instanceof VoteProtocol.Enrol enrol) {
      floors.put(enrol.partition(), enrol.floor().ballot());
      enrol.replyTo().tell(new VnodeProtocol.Stored(enrol.request(), replica));
    } else if (replica.equals(ANN)) {
      host.enqueue(() -> unread.remove(command.partition()));
    } else {
      asked.add(replica);
      questions.add((GetPromise) command);
      command
          .replyTo()
          .tell(new HighestPromise(command.request(), replica, Floor.of(PROMISES.get(replica))));
    }
  }

  private void compare(AntiEntropy.Command command) {
    var it = (AntiEntropy.Compare) command;
    Runnable reply = () -> it.replyTo().tell(new AntiEntropy.Compared(it.partition(), it.number()));
    if (holdsComparisons) heldComparisons.add(reply);
    else reply.run();
  }
}
