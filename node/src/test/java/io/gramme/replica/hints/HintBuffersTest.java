package io.gramme.replica.hints;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.gramme.FastTicks;
import io.gramme.cluster.liveness.Peers;
import io.gramme.cluster.liveness.Peers.Peer;
import io.gramme.config.NodeSettings.HintSettings;
import io.gramme.core.causality.Dot;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.Identities;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.model.Durability;
import io.gramme.core.model.Key;
import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.Value;
import io.gramme.core.ring.NewMembership;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingProgress;
import io.gramme.core.ring.RingVersion;
import io.gramme.core.ring.TransferProgress;
import io.gramme.platform.admission.Admission;
import io.gramme.platform.admission.FreeAdmission;
import io.gramme.platform.stats.Metric;
import io.gramme.platform.stats.NodeStats;
import io.gramme.replica.hints.HintProtocol.CountHints;
import io.gramme.replica.hints.HintProtocol.CreateHintedVersion;
import io.gramme.replica.hints.HintProtocol.GetHints;
import io.gramme.replica.hints.HintProtocol.HintsCounted;
import io.gramme.replica.hints.HintProtocol.RangeRepaired;
import io.gramme.replica.hints.HintProtocol.RepairRange;
import io.gramme.replica.hints.HintProtocol.RequireRepair;
import io.gramme.replica.hints.HintProtocol.StoreHint;
import io.gramme.replica.vnode.Fences;
import io.gramme.replica.vnode.RecordRules;
import io.gramme.replica.vnode.TestNodes;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol.KeyRead;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Merge;
import io.gramme.replica.vnode.protocol.VnodeProtocol.MergeCause;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Refused;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Stored;
import io.gramme.replica.vnode.protocol.VnodeProtocol.VersionCreated;
import io.gramme.storage.DataDirectory;
import io.gramme.storage.FailingEngine;
import io.gramme.storage.Harmless;
import io.gramme.storage.TestDirectory;
import io.gramme.storage.commit.GroupCommit;
import io.gramme.storage.commit.SpaceGuard;
import io.gramme.storage.engine.EngineChoice;
import io.gramme.storage.engine.MemoryEngine;
import io.gramme.storage.engine.StorageSettings;
import io.gramme.storage.records.BrokenDisk;
import io.gramme.storage.records.HintStore;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The hints of one node in a real directory. The target is a probe. */
@Tag("cluster")
class HintBuffersTest {

  private static final NodeId ANN = new NodeId("ann");
  private static final NodeId BOB = new NodeId("bob");
  private static final Key CART = Key.of("carts", "ann");
  private static final int PARTITION = 5;
  private static final ReplicationPolicy POLICY =
      new ReplicationPolicy(3, Reconciliation.KEEP_SIBLINGS);
  private static final Duration LONG = Duration.ofSeconds(20);
  private static final Ring RING =
      Ring.of(
          RingVersion.first(
              List.of(Member.of(ANN), Member.of(BOB), Member.of(new NodeId("cat"))), 16, 3));

  @TempDir Path root;
  private Duration grace = Duration.ZERO;
  private final NodeStats stats = new NodeStats(0);
  private volatile Supplier<HintsView> view = () -> HintsView.NONE;
  private final Fences fences = new Fences();
  private ActorTestKit kit;
  private DataDirectory directory;
  private TestProbe<VnodeProtocol.Command> target;
  private TestProbe<RepairRange> antiEntropy;
  private TestProbe<Reply> replies;
  private ActorRef<Object> hints;
  private volatile int bucketReplicas = 1;

  @BeforeEach
  void open() {
    kit =
        ActorTestKit.create(
            "hints",
            ConfigFactory.parseString(
                    "gramme.vnode-dispatcher {"
                        + " executor = thread-pool-executor,"
                        + " thread-pool-executor.fixed-pool-size = 2 }")
                .withFallback(FastTicks.CONFIG)
                .withFallback(ConfigFactory.load()));
    target = kit.createTestProbe();
    antiEntropy = kit.createTestProbe();
    replies = kit.createTestProbe();
    kit.spawn(forwarding(target.getRef()), "vnodes");
    kit.spawn(forwarding(antiEntropy.getRef()), "anti-entropy");
    Random random = new Random(1);
    directory =
        TestDirectory.at(root, StorageSettings.DEFAULTS.withEngine(EngineChoice.MEMORY))
            .node(ANN)
            .randomness(random::nextLong)
            .open();
  }

  @AfterEach
  void close() {
    kit.shutdownTestKit();
    directory.close();
  }

  private static <T> Behavior<T> forwarding(ActorRef<T> to) {
    return Behaviors.receiveMessage(message -> {
      to.tell(message);
      return Behaviors.same();
    });
  }

  private void start(long bytesLimit) {
    start(bytesLimit, directory.hints());
  }

  private void start(long bytesLimit, HintStore store) {
    ActorRef<Admission.Command> admission = kit.spawn(FreeAdmission.create());
    var settings =
        new HintSettings(bytesLimit, Duration.ofHours(3), Duration.ofMillis(100), 4, 1 << 20, LONG);
    hints =
        kit.spawn(
            HintBuffers.create(
                new HintBuffers.Dependencies(
                    TestNodes.of(ANN, System::currentTimeMillis, 1_000, stats),
                    store,
                    directory::incarnation,
                    target.getRef(),
                    admission,
                    new HintRules(
                        settings, new RecordRules(20, 10, 1_000), grace, bucket -> bucketReplicas),
                    fences,
                    source -> view = source)),
            HintBuffers.PATH);
    adopt(RING);
  }

  private void adopt(Ring ring) {
    fences.adopt(ring);
    hints.tell(new HintBuffers.RingChanged(ring));
  }

  private void setBobReachable(boolean isReachable) {
    String address = kit.system().address().toString();
    hints.tell(
        new HintBuffers.PeersChanged(new Peers(Map.of(BOB, new Peer(BOB, address, isReachable)))));
  }

  @Test
  void storesFindsAndCountsHint() {
    start(1 << 20);
    storeHint(1, "milk");
    assertThat(reply()).isEqualTo(new Stored(1, ANN));
    assertThat(storedSiblings()).isEqualTo(sibling(1, "milk"));
    assertThat(getHints()).isEqualTo(new KeyRead(7, ANN, sibling(1, "milk"), POLICY, false));
    // The request itself counts until the buffer has finished it, which can be after its response.
    Awaitility.await().atMost(LONG).until(() -> count() == 1);
    target.expectNoMessage(Duration.ZERO);
  }

  @Test
  void deliversHintWhenTargetReturnsAndRemovesItAfterConfirmation() {
    start(1 << 20);
    storeHint(1, "milk");
    reply();
    setBobReachable(true);
    Merge merge = merge();
    assertThat(merge.siblings()).isEqualTo(sibling(1, "milk"));
    assertThat(merge.cause()).isEqualTo(MergeCause.HANDOFF);
    assertThat(storedSiblings()).isEqualTo(sibling(1, "milk"));
    merge.replyTo().tell(new Stored(merge.request(), BOB));
    Awaitility.await().atMost(LONG).until(() -> storedSiblings().isEmpty());
    Awaitility.await().atMost(LONG).until(() -> stats.total(Metric.HINTS_DELIVERED) == 1);
    Awaitility.await().atMost(LONG).until(() -> count() == 0);
    Awaitility.await().atMost(LONG).until(() -> view.get().targets().get(BOB).delivered() == 1);
    assertThat(view.get().bytes()).isZero();
  }

  @Test
  void releasesFenceOfLeavingNodeOnlyAfterItsLastHint() {
    start(1 << 20);
    storeHint(1, "milk");
    assertThat(reply()).isEqualTo(new Stored(1, ANN));
    List<Member> staying = RING.version().members().subList(1, 3);
    Ring pending = Ring.of(RING.version().next(BOB, 1, staying, RING.progress()));
    RingProgress progress = pending.progress();
    for (int p = 0; p < pending.partitions(); p++)
      for (NodeId node : pending.gaining(p))
        progress = progress.with(p, node, TransferProgress.READY);
    adopt(pending.with(progress));

    Awaitility.await()
        .during(HintBuffers.TICK.multipliedBy(2))
        .atMost(LONG)
        .until(() -> fences.awaitsHints(ANN));
    setBobReachable(true);
    Merge merge = merge();
    merge.replyTo().tell(new Stored(merge.request(), BOB));
    Awaitility.await().atMost(LONG).until(() -> !fences.awaitsHints(ANN));
  }

  /** A backup of all members compares these numbers directly before and after its work. */
  @Test
  void showsHintAtItsAcknowledgementAndDeliveryAtItsRemoval() {
    start(1 << 20);
    storeHint(1, "milk");
    assertThat(reply()).isEqualTo(new Stored(1, ANN));
    assertThat(view.get().hints()).isEqualTo(1);
    assertThat(view.get().mayHaveHintsFor(BOB)).isTrue();

    setBobReachable(true);
    Merge merge = merge();
    merge.replyTo().tell(new Stored(merge.request(), BOB));
    Awaitility.await()
        .atMost(LONG)
        .pollInterval(Duration.ofMillis(1))
        .until(() -> storedSiblings().isEmpty());
    assertThat(view.get().targets().get(BOB).delivered()).isEqualTo(1);
  }

  @Test
  void countsOnlyWithRingOfReaperAndThenRejectsHintsOfEarlierRing() {
    start(1 << 20);
    Ring later = without(new NodeId("cat"));
    TestProbe<HintsCounted> counted = kit.createTestProbe();
    hints.tell(new CountHints(1, PARTITION, later.participantsStamp(), soon(), counted.getRef()));
    adopt(later);
    hints.tell(new CountHints(2, PARTITION, later.participantsStamp(), soon(), counted.getRef()));
    assertThat(counted.receiveMessage(LONG).request()).isEqualTo(2);

    storeHint(1, "milk");

    assertThat(reply()).isEqualTo(new Refused(1, ANN, Reason.RING_CHANGED));
  }

  @Test
  void keepsAndReportsHintThatRingRefusesAfterRemoval() {
    start(1 << 20);
    storeHint(1, "milk");
    reply();
    adopt(without(ANN));
    storeHint(2, "tea");
    assertThat(reply()).isInstanceOf(Refused.class);
    setBobReachable(true);

    Merge merge = merge();
    assertThat(merge.stamp()).isEqualTo(RING.participantsStamp());
    merge.replyTo().tell(new Refused(merge.request(), BOB, Reason.RING_CHANGED));

    Awaitility.await()
        .atMost(LONG)
        .until(() -> view.get().hints() == 1 && view.get().document().deliverable() == 0);
    assertThat(view.get().targets().get(BOB).lastError()).startsWith("1 refused");
    assertThat(storedSiblings()).isEqualTo(sibling(1, "milk"));
  }

  @Test
  void countsYoungHintAsDeliverableAfterRefusal() {
    grace = Duration.ofDays(100_000);
    start(1 << 20);
    storeHint(1, "milk");
    reply();
    adopt(without(ANN));
    setBobReachable(true);

    Merge merge = merge();
    merge.replyTo().tell(new Refused(merge.request(), BOB, Reason.RING_CHANGED));

    Awaitility.await()
        .atMost(LONG)
        .ignoreExceptions()
        .until(() -> !view.get().targets().get(BOB).lastError().isEmpty());
    assertThat(view.get().document().deliverable()).isEqualTo(1);
  }

  private static Ring without(NodeId removed) {
    List<Member> others =
        RING.version().members().stream().filter(it -> !it.id().equals(removed)).toList();
    return Ring.of(
        RING.version()
            .next(BOB, 1, new NewMembership(others, Set.of(removed), Map.of()), RING.progress()));
  }

  @Test
  void deliversHintWithRaisedReplicasAndRequestsRepair() {
    start(1 << 20);
    storeHint(1, "milk");
    reply();
    bucketReplicas = POLICY.replicas() + 1;
    setBobReachable(true);
    Merge merge = merge();
    assertThat(merge.policy().replicas()).isEqualTo(bucketReplicas);
    merge.replyTo().tell(new Stored(merge.request(), BOB));
    RepairRange repair = antiEntropy.receiveMessage(LONG);
    assertThat(repair.partition()).isEqualTo(PARTITION);
    Awaitility.await().atMost(LONG).until(() -> view.get().targets().get(BOB).delivered() == 1);
    assertThat(view.get().isEmpty()).isFalse();
    repair.replyTo().tell(new HintProtocol.RangeRepaired(BOB, PARTITION));
    Awaitility.await().atMost(LONG).until(() -> view.get().isEmpty());
  }

  @Test
  void syncsRemovalOfDeliveredHint() {
    start(1 << 20);
    storeHint(1, "milk");
    reply();
    long synced = directory.writer().stats().totals().syncedBatches();
    setBobReachable(true);
    Merge merge = merge();
    merge.replyTo().tell(new Stored(merge.request(), BOB));
    Awaitility.await().atMost(LONG).until(() -> count() == 0);
    assertThat(directory.writer().stats().totals().syncedBatches()).isEqualTo(synced + 1);
  }

  @Test
  void sendsHintAgainWhenItChangedDuringDelivery() {
    start(1 << 20);
    storeHint(1, "milk");
    reply();
    setBobReachable(true);
    Merge first = merge();
    storeHint(2, "egg");
    reply();
    first.replyTo().tell(new Stored(first.request(), BOB));
    Merge second = merge();
    Siblings both = sibling(1, "milk").merge(sibling(2, "egg"));
    assertThat(second.siblings()).isEqualTo(both);
    assertThat(storedSiblings()).isEqualTo(both);
  }

  @Test
  void keepsHintWhenTargetRejectsIt() {
    start(1 << 20);
    storeHint(1, "milk");
    reply();
    setBobReachable(true);
    Merge first = merge();
    first.replyTo().tell(new Refused(first.request(), BOB, Reason.OVERLOADED));
    assertThat(merge().siblings()).isEqualTo(sibling(1, "milk"));
    assertThat(storedSiblings()).isEqualTo(sibling(1, "milk"));
  }

  @Test
  void rejectsHintBeyondBytesLimit() {
    start(1);
    storeHint(1, "milk");
    assertThat(reply()).isEqualTo(new Refused(1, ANN, Reason.HINTS_FULL));
    assertThat(storedSiblings().isEmpty()).isTrue();
    assertThat(stats.total(Metric.HINTS_REFUSED)).isEqualTo(1);
  }

  @Test
  void storesHintsForLimitedNumberOfNodesThatItsRingLacks() {
    start(1 << 20);
    int stored = 0;
    VnodeProtocol.Reply reply;
    do {
      storeHint(new NodeId("new" + stored), 1, "milk", soon());
      reply = reply();
    } while (reply instanceof VnodeProtocol.Stored
        && ++stored < 2 * BuffersByTarget.MAX_UNKNOWN_TARGETS);
    assertThat(stored).isGreaterThanOrEqualTo(BuffersByTarget.MAX_UNKNOWN_TARGETS);
    assertThat(reply).isEqualTo(new Refused(1, ANN, Reason.HINTS_FULL));
    storeHint(BOB, 1, "milk", soon());
    assertThat(reply()).isInstanceOf(VnodeProtocol.Stored.class);
  }

  @Test
  void rejectsHintAfterDeadline() {
    start(1 << 20);
    storeHint(BOB, 1, "milk", soon() - 3_600_000);
    assertThat(reply()).isEqualTo(new Refused(1, ANN, Reason.DEADLINE_PASSED));
  }

  /** Its write was acknowledged from memory, so no listener receives the failure. */
  @Test
  void stopsCountingBufferedHintWhenItsBatchFails() {
    var broken = new FailingEngine.Switch();
    var engine = new FailingEngine(new MemoryEngine(), broken);
    var space = new SpaceGuard(() -> Long.MAX_VALUE, 0, () -> 0);
    var writer =
        GroupCommit.withoutThread(engine, StorageSettings.DEFAULTS, space, why -> {}, () -> 0);
    start(1 << 20, new HintStore(writer, new Harmless()));
    hints.tell(
        new StoreHint(
            1,
            BOB,
            PARTITION,
            RING.stamp(PARTITION),
            CART,
            sibling(1, "milk"),
            POLICY,
            Durability.BUFFERED,
            soon(),
            replies.getRef()));
    assertThat(reply()).isEqualTo(new Stored(1, ANN));
    Awaitility.await().atMost(LONG).until(() -> count() == 1);
    broken.next(FailingEngine.Next.FAILS);
    writer.commitNext();
    Awaitility.await().atMost(LONG).until(() -> count() == 0);
  }

  /** Writes need its slot for their quorum among the old replicas. */
  @Test
  void storesHintForRemovedNodeUntilPartitionHasSettled() {
    NodeId dan = new NodeId("dan");
    List<Member> members = List.of(Member.of(ANN), Member.of(dan), Member.of(new NodeId("cat")));
    var replacement = new NewMembership(members, Set.of(BOB), Map.of(BOB, dan));
    Ring replacing = Ring.of(RING.version().next(ANN, 0, replacement, RING.progress()));
    start(1 << 20);
    hints.tell(new HintBuffers.RingChanged(replacing));
    storeHint(BOB, 1, "milk", soon());
    assertThat(replacing.participants()).doesNotContain(BOB);
    assertThat(reply()).isEqualTo(new Stored(1, ANN));
  }

  @Test
  void countsDiscardWhenLastWriteWinsInHint() {
    start(1 << 20);
    createVersion(
        "milk", VersionVector.EMPTY, new ReplicationPolicy(3, Reconciliation.LAST_WRITE_WINS));
    reply();
    assertThat(stats.total(Metric.LAST_WRITE_DISCARDS)).isZero();
    createVersion(
        "egg", VersionVector.EMPTY, new ReplicationPolicy(3, Reconciliation.LAST_WRITE_WINS));
    assertThat(((VersionCreated) reply()).siblings().size()).isEqualTo(1);
    assertThat(stats.total(Metric.LAST_WRITE_DISCARDS)).isEqualTo(1);
  }

  @Test
  void countsPruningWhenHintHasLongPast() {
    start(1 << 20);
    VersionVector past = VersionVector.EMPTY;
    for (int actor = 1; actor <= 130; actor++)
      past = past.with(new Dot(actor, 1), new HybridTime(actor));
    createVersion("milk", past, POLICY);
    reply();
    assertThat(stats.total(Metric.VECTOR_PRUNINGS)).isEqualTo(2);
  }

  @Test
  void rejectsWriteWhenHintHasTooManySiblings() {
    start(1 << 20);
    for (int i = 0; i < 10; i++) {
      createVersion("milk " + i, VersionVector.EMPTY, POLICY);
      reply();
    }
    createVersion("one more", VersionVector.EMPTY, POLICY);
    assertThat(reply()).isEqualTo(new Refused(3, ANN, Reason.TOO_MANY_SIBLINGS));
    assertThat(stats.total(Metric.SIBLING_CAP_REFUSALS)).isEqualTo(1);
  }

  @Test
  void storesVersionThatWasCreatedForTarget() {
    start(1 << 20);
    createVersion("milk", VersionVector.EMPTY, POLICY);
    VersionCreated created = (VersionCreated) reply();
    assertThat(created.siblings().size()).isEqualTo(1);
    assertThat(storedSiblings()).isEqualTo(created.siblings());
  }

  @Test
  void deliversHintsOfEarlierStart() {
    start(1 << 20);
    storeHint(1, "milk");
    reply();
    kit.stop(hints);
    view = () -> HintsView.NONE;
    start(1 << 20);
    Awaitility.await().atMost(LONG).until(() -> view.get().isCounted());
    assertThat(view.get().hints()).isEqualTo(1);
    assertThat(count()).isEqualTo(1);
    setBobReachable(true);
    assertThat(merge().siblings()).isEqualTo(sibling(1, "milk"));
  }

  @Test
  void completesRangeRepairWhenTargetHasCompared() {
    start(1 << 20);
    hints.tell(new RequireRepair(BOB, PARTITION));
    Awaitility.await().atMost(LONG).until(() -> pendingPartitions().contains(PARTITION));
    setBobReachable(true);
    RepairRange request = antiEntropy.receiveMessage(LONG);
    assertThat(request.partition()).isEqualTo(PARTITION);
    assertThat(pendingPartitions()).contains(PARTITION);
    request.replyTo().tell(new RangeRepaired(BOB, PARTITION));
    Awaitility.await().atMost(LONG).until(() -> directory.hints().pendingRepairs().isEmpty());
    assertThat(stats.total(Metric.RANGE_REPAIRS_REQUIRED)).isEqualTo(1);
    Awaitility.await().atMost(LONG).until(() -> stats.total(Metric.RANGES_REPAIRED) == 1);
  }

  @Test
  void repairsRangeOfDamagedHintAndDeliversOthers() {
    start(1 << 20);
    storeHint(1, "milk");
    reply();
    Key first = Key.of("carts", "aaa");
    new BrokenDisk(directory).breakHint(BOB, PARTITION, first);
    setBobReachable(true);
    Merge merge = merge();
    assertThat(merge.siblings()).isEqualTo(sibling(1, "milk"));
    merge.replyTo().tell(new Stored(merge.request(), BOB));
    assertThat(antiEntropy.receiveMessage(LONG).partition()).isEqualTo(PARTITION);
    assertThat(pendingPartitions()).containsExactly(PARTITION);
    Awaitility.await().atMost(LONG).until(() -> directory.hints().targets().isEmpty());
    Awaitility.await().atMost(LONG).until(() -> view.get().targets().get(BOB).damaged() == 1);
    Awaitility.await().atMost(LONG).until(() -> stats.total(Metric.HINTS_DROPPED) == 1);
    Awaitility.await().atMost(LONG).until(() -> count() == 0);
  }

  @Test
  void recountsWhenCountedHintIsDamaged() {
    start(1 << 20);
    storeHint(1, "milk");
    reply();
    Awaitility.await().atMost(LONG).until(() -> count() == 1);
    new BrokenDisk(directory).breakHint(BOB, PARTITION, CART);
    storeHint(2, "egg");
    assertThat(reply()).isEqualTo(new Refused(2, ANN, Reason.RECORD_DAMAGED));
    Awaitility.await().atMost(LONG).until(() -> count() == 0);
    Awaitility.await().atMost(LONG).until(() -> view.get().bytes() == 0);
    assertThat(pendingPartitions()).containsExactly(PARTITION);
    storeHint(3, "tea");
    assertThat(reply()).isEqualTo(new Stored(3, ANN));
    assertThat(storedSiblings()).isEqualTo(sibling(3, "tea"));
  }

  @Test
  void repairsAllPartitionsWhenDamagedHintNamesNone() {
    new BrokenDisk(directory).breakHint(BOB);
    start(1 << 20);
    Awaitility.await().atMost(LONG).until(() -> pendingPartitions().size() == RING.partitions());
    Awaitility.await().atMost(LONG).until(() -> directory.hints().targets().isEmpty());
    Awaitility.await().atMost(LONG).until(() -> view.get().isCounted());
  }

  private SortedSet<Integer> pendingPartitions() {
    return directory.hints().pendingRepairs().getOrDefault(BOB, new TreeSet<>());
  }

  private Siblings storedSiblings() {
    return directory
        .hints()
        .get(BOB, PARTITION, CART)
        .map(hint -> hint.record().siblings())
        .orElse(Siblings.NONE);
  }

  private void storeHint(long actor, String text) {
    storeHint(BOB, actor, text, soon());
  }

  private void storeHint(NodeId targetNode, long actor, String text, long deadlineMillis) {
    hints.tell(
        new StoreHint(
            actor,
            targetNode,
            PARTITION,
            RING.stamp(PARTITION),
            CART,
            sibling(actor, text),
            POLICY,
            Durability.SYNC,
            deadlineMillis,
            replies.getRef()));
  }

  private void createVersion(String text, VersionVector seen, ReplicationPolicy policy) {
    hints.tell(
        new CreateHintedVersion(
            3,
            BOB,
            PARTITION,
            CART,
            seen,
            Value.text(text),
            Identities.atMillis(System.currentTimeMillis()),
            policy,
            Durability.SYNC,
            soon(),
            bytes -> true,
            replies.getRef()));
  }

  private Reply getHints() {
    hints.tell(new GetHints(7, PARTITION, CART, Long.MAX_VALUE, soon(), replies.getRef()));
    return reply();
  }

  private long count() {
    TestProbe<HintsCounted> counted = kit.createTestProbe();
    hints.tell(new CountHints(8, PARTITION, RING.participantsStamp(), soon(), counted.getRef()));
    return counted.receiveMessage(LONG).count();
  }

  /** Passes over the report that a version is queued, which can precede or follow its result. */
  private Reply reply() {
    Reply reply = replies.receiveMessage(LONG);
    return reply instanceof VnodeProtocol.VersionQueued ? reply() : reply;
  }

  private Merge merge() {
    return (Merge) target.receiveMessage(LONG);
  }

  private static long soon() {
    return System.currentTimeMillis() + 60_000;
  }

  private static Siblings sibling(long actor, String text) {
    return Siblings.of(
        new Version(
            new Dot(actor, 1), new HybridTime(actor), VersionVector.EMPTY, Value.text(text)));
  }
}
