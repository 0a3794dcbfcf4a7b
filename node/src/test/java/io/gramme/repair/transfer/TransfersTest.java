package io.gramme.repair.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.gramme.FastTicks;
import io.gramme.cluster.liveness.Peers;
import io.gramme.config.NodeSettings;
import io.gramme.core.causality.Identities;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.model.Durability;
import io.gramme.core.model.Key;
import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.Value;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingProgress;
import io.gramme.core.ring.RingVersion;
import io.gramme.core.ring.Stage;
import io.gramme.core.ring.TransferProgress;
import io.gramme.platform.admission.FreeAdmission;
import io.gramme.repair.antientropy.AntiEntropy;
import io.gramme.repair.antientropy.FilledReplicasFile;
import io.gramme.repair.antientropy.LateRecords;
import io.gramme.repair.enrolment.Enrolments;
import io.gramme.repair.transfer.TransfersView.Phase;
import io.gramme.replica.hints.HintsView;
import io.gramme.replica.vnode.Fences;
import io.gramme.replica.vnode.MemoryVnodes;
import io.gramme.replica.vnode.TestNodes;
import io.gramme.replica.vnode.VerifiedReplicas;
import io.gramme.replica.vnode.Vnodes;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol.CreateVersion;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Get;
import io.gramme.replica.vnode.protocol.VnodeProtocol.KeyRead;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Merge;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Refused;
import io.gramme.replica.vnode.protocol.VnodeProtocol.VersionCreated;
import io.gramme.storage.DataDirectory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Transfers of ann with her own vnodes and those of bob, on in-memory stores. */
class TransfersTest {

  private static final NodeId ANN = new NodeId("ann");
  private static final NodeId BOB = new NodeId("bob");
  private static final int PARTITIONS = 4;
  private static final long LATER = Long.MAX_VALUE / 2;

  /** Small pages, so that a partition has many. */
  private static final NodeSettings.TransferSettings SETTINGS =
      new NodeSettings.TransferSettings(
          1,
          Duration.ofMillis(50),
          1_000,
          Duration.ofSeconds(2),
          Duration.ofMillis(50),
          Duration.ofMinutes(10));

  private final ActorTestKit kit =
      ActorTestKit.create(
          "transfers",
          FastTicks.CONFIG.withFallback(
              ConfigFactory.parseResources("gramme-node.conf")
                  .withOnlyPath("gramme.vnode-dispatcher")));
  private final TestProbe<VnodeProtocol.Reply> replies = kit.createTestProbe();
  private final AtomicReference<TransfersView> view = new AtomicReference<>(TransfersView.NONE);
  private final Map<Integer, TransferProgress> progress = new ConcurrentHashMap<>();
  private final Set<Key> refused = ConcurrentHashMap.newKeySet();
  private final VerifiedReplicas verified = VerifiedReplicas.allVerified();
  private final Fences fencesOfAnn = new Fences();
  private final Fences fencesOfBob = new Fences();
  @TempDir Path root;
  private DataDirectory annsDisk;
  private DataDirectory bobsDisk;
  private ActorRef<VnodeProtocol.Command> ann;
  private ActorRef<VnodeProtocol.Command> bob;
  private ActorRef<Object> antiEntropy;
  private ActorRef<Transfers.Command> transfers;
  private Checkpoints checkpoints;

  @BeforeEach
  void open() {
    checkpoints = new Checkpoints(root.resolve("transfers"));
    annsDisk = MemoryVnodes.open(root.resolve("ann"), ANN);
    bobsDisk = MemoryVnodes.open(root.resolve("bob"), BOB);
    ann = kit.spawn(vnodes(annsDisk, verified, fencesOfAnn), "vnodes-of-ann");
    bob = kit.spawn(vnodes(bobsDisk, VerifiedReplicas.allVerified(), fencesOfBob), Vnodes.PATH);
  }

  @AfterEach
  void close() {
    kit.shutdownTestKit();
    annsDisk.close();
    bobsDisk.close();
  }

  @Test
  void completesTransferAfterBobStoresFence() {
    Ring joining = joining(2);
    for (int i = 0; i < 200; i++) create(bob, i % PARTITIONS, key(i), 2);
    start();
    tell(joining);
    Awaitility.await().until(() -> allAre(TransferProgress.READY));
    for (int i = 0; i < 200; i++)
      assertThat(find(ann, i % PARTITIONS, key(i)).siblings().isEmpty()).as("key " + i).isFalse();
    assertThat(verified.isVerified(1)).isTrue();

    Ring joint = with(joining, TransferProgress.READY);
    assertThat(joint.stage(0)).isEqualTo(Stage.JOINT);
    tell(joint);
    Awaitility.await().until(() -> phase(0, Phase.FENCING) && phase(1, Phase.FENCING));
    assertThat(progress).containsEntry(0, TransferProgress.READY);
    Awaitility.await()
        .until(() -> view.get().incoming().get(0).lastError().equals("bob: RING_BEHIND"));

    create(bob, 0, key(1_000), 2);
    for (int p = 0; p < PARTITIONS; p++) fencesOfBob.adopt(p, joint.stamp(p));
    Awaitility.await().until(() -> allAre(TransferProgress.COMPLETE));
    assertThat(find(ann, 0, key(1_000)).siblings().isEmpty()).isFalse();
    assertThat(answerTo(bob, new Get(1, 0, joining.stamp(0), key(0), LATER, replies.getRef())))
        .isEqualTo(new Refused(1, BOB, Reason.RING_CHANGED));

    tell(with(joining, TransferProgress.COMPLETE));
    Awaitility.await().until(() -> view.get().incoming().isEmpty());
    assertThat(checkpoints.read(0, joining.id())).isEqualTo(Checkpoint.START);
  }

  @Test
  void savesCheckpointOnlyForStoredRecords() {
    Ring joining = joining(2);
    for (int i = 0; i < 200; i++) create(bob, 0, key(i), 2);
    refused.add(key(100));
    start();
    tell(joining);
    Awaitility.await().until(() -> hasError(0, "ann rejected the request: OVERLOADED"));
    Checkpoint checkpoint = checkpoints.read(0, joining.id());
    assertThat(checkpoint.keys()).isBetween(1L, 100L);
    for (int i = 0; i < checkpoint.keys(); i++)
      assertThat(find(ann, 0, key(i)).siblings().isEmpty()).as("key " + i).isFalse();
    refused.clear();
    Awaitility.await().until(() -> progress.get(0) == TransferProgress.READY);
    assertThat(find(ann, 0, key(100)).siblings().isEmpty()).isFalse();
    assertThat(checkpoints.read(0, joining.id()).keys()).isEqualTo(200);
  }

  @Test
  void continuesAtCheckpointAndStaysPausedAfterRestart() {
    Ring joining = joining(2);
    for (int i = 0; i < 200; i++) create(bob, 0, key(i), 2);
    refused.add(key(100));
    start();
    tell(joining);
    Awaitility.await().until(() -> hasError(0, "ann rejected the request: OVERLOADED"));
    TestProbe<TransfersView> operator = kit.createTestProbe();
    transfers.tell(new Transfers.Pause(operator.getRef()));
    assertThat(operator.receiveMessage().isPaused()).isTrue();
    long before = checkpoints.read(0, joining.id()).keys();
    kit.stop(transfers);

    refused.clear();
    startTransfers();
    tell(joining);
    Awaitility.await().until(() -> view.get().isPaused());
    assertThat(view.get().incoming()).isEmpty();
    assertThat(checkpoints.read(0, joining.id()).keys()).isEqualTo(before);
    transfers.tell(new Transfers.Resume(operator.getRef()));
    assertThat(operator.receiveMessage().isPaused()).isFalse();
    Awaitility.await().until(() -> progress.get(0) == TransferProgress.READY);
    assertThat(checkpoints.read(0, joining.id()).keys()).isEqualTo(200);
  }

  /** Ann was the only member. Bob takes over half of her partitions. */
  @Test
  void deletesRecordsAfterBobStoresThem() {
    Ring joining =
        Ring.of(
            RingVersion.first(List.of(Member.of(ANN)), PARTITIONS, 1)
                .next(ANN, 1, members("ann", "bob"), RingProgress.none(first(1, "ann").id())));
    int moved = joining.partitionsOf(BOB).get(0);
    int kept = joining.partitionsOf(ANN).get(0);
    for (int i = 0; i < 50; i++) create(ann, moved, key(i), 1);
    create(ann, kept, key(0), 1);
    fencesOfBob.adopt(joining);
    start();
    tell(with(joining, TransferProgress.COMPLETE));
    Awaitility.await().until(() -> view.get().outgoing().recordsCleanedUp() == 50);
    Awaitility.await().until(() -> view.get().outgoing().partitionsNotChecked() == 0);
    for (int i = 0; i < 50; i++) {
      assertThat(find(bob, moved, key(i)).siblings().isEmpty()).isFalse();
      assertThat(find(ann, moved, key(i)).siblings().isEmpty()).isTrue();
    }
    assertThat(find(ann, kept, key(0)).siblings().isEmpty()).isFalse();
    assertThat(view.get().outgoing().partitionsUnfinished()).isZero();
  }

  @Test
  void keepsRecordsWhenBobHasPassedThePartitionOn() {
    RingVersion alone = first(1, "ann");
    Ring joining =
        Ring.of(alone.next(ANN, 1, members("ann", "bob"), RingProgress.none(alone.id())));
    Ring settled = with(joining, TransferProgress.COMPLETE);
    int moved = joining.partitionsOf(BOB).get(0);
    create(ann, moved, key(0), 1);
    fencesOfBob.adopt(moved, settled.stamp(moved) + 1);
    start();
    tell(settled);
    Awaitility.await().until(() -> view.get().outgoing().partitionsUnfinished() == 1);
    assertThat(find(ann, moved, key(0)).siblings().isEmpty()).isFalse();
  }

  @Test
  void deletesNothingWhileBobIsUnreachableOrTransferContinues() {
    Ring joining =
        Ring.of(
            RingVersion.first(List.of(Member.of(ANN)), PARTITIONS, 1)
                .next(ANN, 1, members("ann", "bob"), RingProgress.none(first(1, "ann").id())));
    int moved = joining.partitionsOf(BOB).get(0);
    create(ann, moved, key(0), 1);
    fencesOfBob.adopt(joining);
    start();
    tell(joining);
    setPeers(false);
    tell(with(joining, TransferProgress.COMPLETE));
    Awaitility.await().until(() -> view.get().outgoing().partitionsUnfinished() == 1);
    assertThat(view.get().outgoing().lastError()).contains("1 records");
    assertThat(find(ann, moved, key(0)).siblings().isEmpty()).isFalse();
    setPeers(true);
    Awaitility.await().until(() -> view.get().outgoing().recordsCleanedUp() == 1);
  }

  private boolean allAre(TransferProgress reached) {
    return progress.size() == PARTITIONS && progress.values().stream().allMatch(reached::equals);
  }

  private boolean phase(int partition, Phase phase) {
    return view.get().incoming().stream()
        .anyMatch(each -> each.partition() == partition && each.phase() == phase);
  }

  private boolean hasError(int partition, String lastError) {
    return view.get().incoming().stream()
        .anyMatch(each -> each.partition() == partition && each.lastError().endsWith(lastError));
  }

  /** Bob was the only member. Ann joins and gains every partition. */
  private static Ring joining(int replicas) {
    RingVersion alone = first(replicas, "bob");
    return Ring.of(alone.next(BOB, 1, members("ann", "bob"), RingProgress.none(alone.id())));
  }

  private static RingVersion first(int replicas, String... names) {
    return RingVersion.first(members(names), PARTITIONS, replicas);
  }

  private static List<Member> members(String... names) {
    return Stream.of(names).map(NodeId::new).map(Member::of).toList();
  }

  private static Ring with(Ring ring, TransferProgress reached) {
    RingProgress progress = ring.progress();
    for (int p = 0; p < PARTITIONS; p++) {
      for (NodeId node : ring.gaining(p)) progress = progress.with(p, node, reached);
    }
    return ring.with(progress);
  }

  private void tell(Ring ring) {
    fencesOfAnn.adopt(ring);
    antiEntropy.tell(new AntiEntropy.RingChanged(ring));
    transfers.tell(new Transfers.RingChanged(ring));
  }

  private void start() {
    antiEntropy = kit.spawn(antiEntropy(), AntiEntropy.PATH);
    startTransfers();
    setPeers(true);
  }

  private void startTransfers() {
    transfers =
        kit.spawn(
            Transfers.create(
                new Transfers.Dependencies(
                    TestNodes.of(ANN),
                    kit.spawn(rejecting()),
                    antiEntropy.narrow(),
                    this::enrol,
                    kit.spawn(FreeAdmission.create()),
                    checkpoints,
                    SETTINGS,
                    () -> 1,
                    (of, partition, reached) -> progress.put(partition, reached),
                    view::set)),
            DispatcherSelector.fromConfig("gramme.vnode-dispatcher"));
    transfers.tell(new Transfers.PeersChanged(peers(true)));
  }

  /** The part of an enrolment that moves records. */
  private void enrol(Enrolments.EnrolGained request) {
    ActorRef<AntiEntropy.Compared> done =
        kit.spawn(
            Behaviors.receiveMessage(compared -> {
              request.replyTo().tell(new Enrolments.Enrolled());
              return Behaviors.stopped();
            }));
    antiEntropy.tell(new AntiEntropy.Compare(request.partition(), request.of(), 0, done));
  }

  private void setPeers(boolean reachable) {
    antiEntropy.tell(new AntiEntropy.PeersChanged(peers(reachable)));
    transfers.tell(new Transfers.PeersChanged(peers(reachable)));
  }

  private Peers peers(boolean reachable) {
    String address = kit.system().address().toString();
    return new Peers(Map.of(BOB, new Peers.Peer(BOB, address, reachable)));
  }

  /** Ann's vnodes, which reject the keys in {@code refused}. */
  private Behavior<VnodeProtocol.Command> rejecting() {
    return Behaviors.receive(VnodeProtocol.Command.class)
        .onAnyMessage(command -> {
          if (command instanceof Merge merge && refused.contains(merge.key()))
            merge.replyTo().tell(new Refused(merge.request(), ANN, Reason.OVERLOADED));
          else ann.tell(command);
          return Behaviors.same();
        })
        .build();
  }

  private Behavior<Object> antiEntropy() {
    var settings =
        new NodeSettings.AntiEntropySettings(
            Duration.ofMinutes(10), 4, 64, 1 << 18, Duration.ofSeconds(1));
    return AntiEntropy.create(
        new AntiEntropy.Dependencies(
            TestNodes.of(ANN),
            ann,
            kit.spawn(FreeAdmission.create()),
            verified,
            new AntiEntropy.RepairLog(annsDisk.repairs()::pending, annsDisk.repairs()::complete),
            new FilledReplicasFile(root),
            new LateRecords(Optional::empty),
            settings,
            () -> new HintsView(true, false, new TreeMap<>(), new TreeMap<>(), 0, 0),
            seen -> {}));
  }

  private static Behavior<VnodeProtocol.Command> vnodes(
      DataDirectory disk, VerifiedReplicas verified, Fences fences) {
    return Vnodes.create(
        disk::store, MemoryVnodes.dependencies(disk, System::currentTimeMillis, verified, fences));
  }

  private void create(
      ActorRef<VnodeProtocol.Command> vnodes, int partition, Key key, int replicas) {
    CreateVersion create =
        new CreateVersion(
            1,
            partition,
            key,
            VersionVector.EMPTY,
            Value.text("milk"),
            Identities.atMillis(System.currentTimeMillis()),
            new ReplicationPolicy(replicas, Reconciliation.KEEP_SIBLINGS),
            Durability.OS,
            LATER,
            replies.getRef());
    assertThat(answerTo(vnodes, create)).isInstanceOf(VersionCreated.class);
  }

  private KeyRead find(ActorRef<VnodeProtocol.Command> vnodes, int partition, Key key) {
    return (KeyRead) answerTo(vnodes, new Get(1, partition, key, LATER, replies.getRef()));
  }

  private VnodeProtocol.Reply answerTo(
      ActorRef<VnodeProtocol.Command> vnodes, VnodeProtocol.Command command) {
    vnodes.tell(command);
    return replies.receiveMessage();
  }

  private static Key key(int number) {
    return Key.of("carts", String.format("k%04d", number));
  }
}
