package io.gramme.antientropy;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.gramme.FastTicks;
import io.gramme.admission.FreeAdmission;
import io.gramme.buckets.BucketCatalog;
import io.gramme.buckets.BucketCatalog.Scope;
import io.gramme.buckets.RaisedReplicas;
import io.gramme.causality.Dot;
import io.gramme.causality.HybridTime;
import io.gramme.causality.Identities;
import io.gramme.causality.Reconciliation;
import io.gramme.causality.ReplicationPolicy;
import io.gramme.causality.Siblings;
import io.gramme.causality.Version;
import io.gramme.causality.VersionVector;
import io.gramme.config.NodeSettings;
import io.gramme.hints.HintProtocol;
import io.gramme.liveness.Peers;
import io.gramme.model.Durability;
import io.gramme.model.Expiry;
import io.gramme.model.Key;
import io.gramme.model.NodeId;
import io.gramme.model.Payload;
import io.gramme.model.Tombstone;
import io.gramme.model.Value;
import io.gramme.ring.Ring;
import io.gramme.stats.NodeStats;
import io.gramme.storage.DataDirectory;
import io.gramme.vnode.Fences;
import io.gramme.vnode.MaintenanceProtocol;
import io.gramme.vnode.MemoryVnodes;
import io.gramme.vnode.VerifiedReplicas;
import io.gramme.vnode.VnodeProtocol;
import io.gramme.vnode.VnodeProtocol.CreateVersion;
import io.gramme.vnode.VnodeProtocol.Get;
import io.gramme.vnode.VnodeProtocol.KeyRead;
import io.gramme.vnode.VnodeProtocol.VersionCreated;
import io.gramme.vnode.Vnodes;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Anti-entropy of one node with its own vnodes and those of a peer, on in-memory stores. */
class AntiEntropyTest {

  private static final NodeId ANN = new NodeId("ann");
  private static final NodeId BOB = new NodeId("bob");
  private static final Key CART = Key.of("carts", "ann");
  private static final ReplicationPolicy POLICY =
      new ReplicationPolicy(3, Reconciliation.KEEP_SIBLINGS);

  /** A partition that ann owns. */
  private static final int OWNED = 1;

  /** A partition that bob owns. */
  private static final int BOBS = 0;

  private static final long LATER = Long.MAX_VALUE / 2;

  private final ActorTestKit kit =
      ActorTestKit.create(
          "entropy",
          FastTicks.CONFIG.withFallback(
              ConfigFactory.parseResources("gramme-node.conf")
                  .withOnlyPath("gramme.vnode-dispatcher")));
  private final TestProbe<VnodeProtocol.Reply> replies = kit.createTestProbe();
  private final VerifiedReplicas verified = VerifiedReplicas.noneVerified();
  private final AtomicReference<AntiEntropyView> view = new AtomicReference<>(AntiEntropyView.NONE);
  @TempDir Path root;
  private DataDirectory annsDisk;
  private DataDirectory bobsDisk;
  private ActorRef<VnodeProtocol.Command> ann;
  private ActorRef<VnodeProtocol.Command> bob;
  private ActorRef<Object> antiEntropy;

  @BeforeEach
  void open() {
    annsDisk = MemoryVnodes.open(root.resolve("ann"), ANN);
    bobsDisk = MemoryVnodes.open(root.resolve("bob"), BOB);
    ann = kit.spawn(vnodes(annsDisk, verified), "vnodes-of-ann");
    bob = kit.spawn(vnodes(bobsDisk, VerifiedReplicas.allVerified()), Vnodes.PATH);
  }

  @AfterEach
  void close() {
    kit.shutdownTestKit();
    annsDisk.close();
    bobsDisk.close();
  }

  @Test
  void verifiesPartitionsOfNewNodeAfterComparison() {
    start(Duration.ofHours(1), 0);
    assertThat(find(ann, 0).isVerified()).isFalse();
    assertThat(annsDisk.pendingRepairs()).isNotEmpty();
    setPeers(true);
    Awaitility.await().until(() -> find(ann, 0).isVerified() && find(ann, 7).isVerified());
    Awaitility.await().until(() -> annsDisk.pendingRepairs().isEmpty());
    Awaitility.await().until(() -> view.get().unverified().isEmpty());
  }

  @Test
  void copiesMissingRecordsInBothDirections() {
    for (int i = 0; i < 100; i++) create(bob, 3, Key.of("carts", "b" + i), "v");
    create(ann, 3, CART, "milk");
    start(Duration.ofHours(1), 0);
    setPeers(true);
    Awaitility.await().until(() -> find(ann, 3).isVerified());
    assertThat(find(bob, 3).siblings()).isEqualTo(find(ann, 3).siblings());
    assertThat(find(ann, 3, Key.of("carts", "b99")).siblings().size()).isEqualTo(1);
    Awaitility.await().until(() -> view.get().totals().keysCompared() == 101);
    assertThat(view.get().totals().keysSent()).isEqualTo(1);
    assertThat(view.get().totals().keysReceived()).isEqualTo(100);
    assertThat(view.get().totals().bytesReceived()).isPositive();
  }

  /** Only bob has the key, and he is down when its bucket gets more replicas. */
  @Test
  void knowsFormerReplicasUntilKeysAreCopiedAlsoAfterRestart() {
    Scope carts = Scope.of(CART.bucket());
    BucketCatalog one = withReplicas(BucketCatalog.EMPTY, carts, 1);
    BucketCatalog two = withReplicas(one, carts, 2);
    RaisedReplicas raised = new RaisedReplicas(Map.of(carts, 1));
    ReplicationPolicy single = new ReplicationPolicy(1, Reconciliation.KEEP_SIBLINGS);
    create(ann, 3, CART, "milk");
    merge(bob, BOBS, find(ann, 3).siblings(), single);
    for (int partition = 0; partition < ring().partitions(); partition++)
      verified.markVerified(partition, verified.lossCount(partition));
    start(Duration.ofHours(1), 0);
    antiEntropy.tell(new AntiEntropy.BucketsChanged(one));
    antiEntropy.tell(new AntiEntropy.BucketsChanged(two));
    Awaitility.await().until(() -> new RaisedReplicasFile(root).read().equals(raised));

    kit.stop(antiEntropy);
    view.set(AntiEntropyView.NONE);
    startAntiEntropy(Duration.ofHours(1), kit.system().ignoreRef());
    antiEntropy.tell(new AntiEntropy.BucketsChanged(two));
    Awaitility.await().until(() -> view.get().raised().equals(raised));
    assertThat(find(ann, BOBS).siblings().isEmpty()).isTrue();

    setPeers(true);
    Awaitility.await().until(() -> view.get().raised().isEmpty());
    assertThat(find(ann, BOBS).siblings()).isEqualTo(find(bob, BOBS).siblings());
    assertThat(find(bob, BOBS).policy().replicas()).isEqualTo(2);
    Awaitility.await().until(() -> new RaisedReplicasFile(root).read().isEmpty());
  }

  private static BucketCatalog withReplicas(BucketCatalog catalog, Scope scope, int replicas) {
    return catalog.with(
        scope, catalog.changed(scope, Map.of("n_val", replicas), HybridTime.ZERO, "ann"));
  }

  @Test
  void repliesToRangeRepairAfterComparison() {
    TestProbe<HintProtocol.RangeRepaired> asker = kit.createTestProbe();
    start(Duration.ofHours(1), 0);
    antiEntropy.tell(new HintProtocol.RepairRange(5, asker.getRef()));
    create(bob, 5, CART, "milk");
    setPeers(true);
    asker.expectMessage(new HintProtocol.RangeRepaired(ANN, 5));
    assertThat(find(ann, 5).siblings().size()).isEqualTo(1);
  }

  @Test
  void repeatsSessionWhenLostPeerReturns() {
    start(Duration.ofHours(1), 0);
    kit.stop(bob);
    setPeers(true);
    Awaitility.await().until(() -> view.get().running() > 0);
    setPeers(false);
    Awaitility.await().until(() -> view.get().running() == 0);
    assertThat(verified.isVerified(0)).isFalse();
    kit.spawn(vnodes(bobsDisk, VerifiedReplicas.allVerified()), Vnodes.PATH);
    setPeers(true);
    Awaitility.await().until(() -> find(ann, 0).isVerified());
  }

  @Test
  void restoresDamagedRecordFromPeer() {
    create(bob, 3, CART, "milk");
    start(Duration.ofHours(1), 0);
    setPeers(true);
    Awaitility.await().until(() -> find(ann, 3).isVerified());
    Siblings before = find(bob, 3).siblings();
    MemoryVnodes.damage(annsDisk, 3);
    ann.tell(new Get(1, 3, CART, LATER, replies.getRef()));
    replies.expectMessageClass(VnodeProtocol.Refused.class);
    Awaitility.await()
        .until(
            () -> {
              ann.tell(new Get(1, 3, CART, LATER, replies.getRef()));
              VnodeProtocol.Reply reply = replies.receiveMessage();
              if (!(reply instanceof KeyRead read)) return false;
              assertThat(read.siblings().isEmpty() && read.isVerified()).isFalse();
              return read.isVerified() && read.siblings().equals(before);
            });
    Awaitility.await().until(() -> view.get().scrub().removed() == 1);
    Awaitility.await().until(() -> annsDisk.pendingRepairs().isEmpty());
  }

  @Test
  void reapsTombstoneThatAllReplicasStore() {
    delete(ann, OWNED);
    start(Duration.ofMillis(1), 0);
    setPeers(true);
    Awaitility.await()
        .until(
            () -> find(ann, OWNED).siblings().isEmpty() && find(bob, OWNED).siblings().isEmpty());
    Awaitility.await().until(() -> view.get().tombstones().count() == 0);
  }

  /** Bob's vnodes replace expired values only when the test sends the command. */
  @Test
  void reapsExpiredValueAfterAllReplicasHaveReplacedIt() {
    Siblings fading =
        Siblings.of(
            new Version(
                new Dot(1, 1),
                HybridTime.ofMillis(1),
                VersionVector.EMPTY,
                Value.text("milk").expiring(new Expiry.At(2))));
    merge(ann, fading);
    merge(bob, fading);
    start(Duration.ofMillis(1), 0);
    setPeers(true);
    Awaitility.await().until(() -> find(ann, OWNED).siblings().isDeleted());
    Awaitility.await()
        .until(() -> view.get().tombstones().lastBlockReason().equals("NOT_HELD_BY_ALL"));
    assertThat(find(bob, OWNED).siblings()).isEqualTo(fading);
    bob.tell(new MaintenanceProtocol.Expire(1, OWNED, 3, 1, LATER, replies.getRef()));
    replies.expectMessageClass(MaintenanceProtocol.Expired.class);
    Awaitility.await()
        .until(
            () -> find(ann, OWNED).siblings().isEmpty() && find(bob, OWNED).siblings().isEmpty());
  }

  private void merge(ActorRef<VnodeProtocol.Command> vnodes, Siblings siblings) {
    merge(vnodes, OWNED, siblings, new ReplicationPolicy(2, Reconciliation.KEEP_SIBLINGS));
  }

  private void merge(
      ActorRef<VnodeProtocol.Command> vnodes,
      int partition,
      Siblings siblings,
      ReplicationPolicy policy) {
    vnodes.tell(
        new VnodeProtocol.Merge(
            1,
            partition,
            CART,
            siblings,
            policy,
            VnodeProtocol.MergeCause.WRITE,
            Durability.OS,
            LATER,
            replies.getRef()));
    replies.expectMessageClass(VnodeProtocol.Stored.class);
  }

  @Test
  void keepsTombstoneWhileAnyNodeStoresHints() {
    delete(ann, OWNED);
    start(Duration.ofMillis(1), 1);
    setPeers(true);
    Awaitility.await()
        .until(() -> view.get().tombstones().lastBlockReason().equals("HINTS_OUTSTANDING"));
    assertThat(find(ann, OWNED).siblings().isDeleted()).isTrue();
    assertThat(view.get().tombstones().count()).isEqualTo(1);
  }

  private void start(Duration grace, long hintsOfBob) {
    ActorRef<HintProtocol.Command> hints = kit.spawn(hints(ANN, 0), "hints-of-ann");
    kit.spawn(hints(BOB, hintsOfBob), "hints");
    startAntiEntropy(grace, hints);
  }

  private void startAntiEntropy(Duration grace, ActorRef<HintProtocol.Command> hints) {
    var settings =
        new NodeSettings.Repair(
            new NodeSettings.AntiEntropySettings(
                Duration.ofMinutes(10), 4, 64, 1 << 18, Duration.ofSeconds(1)),
            new NodeSettings.TombstoneSettings(
                grace, Duration.ofMillis(1), Duration.ofMillis(500), 16, 8),
            new NodeSettings.ScrubSettings(Duration.ofDays(7), 64),
            new NodeSettings.ExpirySettings(Duration.ofSeconds(1), Duration.ZERO, 16));
    antiEntropy =
        kit.spawn(
            AntiEntropy.create(
                new AntiEntropy.Dependencies(
                    ANN,
                    ann,
                    hints,
                    kit.system().ignoreRef(),
                    peer -> false,
                    kit.spawn(FreeAdmission.create()),
                    verified,
                    new AntiEntropy.RepairLog(annsDisk::pendingRepairs, annsDisk::completeRepair),
                    new RaisedReplicasFile(root),
                    settings,
                    System::currentTimeMillis,
                    () -> false,
                    new Random(1),
                    new NodeStats(0),
                    view::set)),
            AntiEntropy.PATH);
    antiEntropy.tell(new AntiEntropy.RingChanged(ring()));
  }

  private static Ring ring() {
    Ring ring = SessionSchedulerTest.ring(3, "ann", "bob");
    assertThat(ring.owner(OWNED)).isEqualTo(ANN);
    assertThat(ring.owner(BOBS)).isEqualTo(BOB);
    return ring;
  }

  private void setPeers(boolean reachable) {
    String address = kit.system().address().toString();
    antiEntropy.tell(
        new AntiEntropy.PeersChanged(
            new Peers(Map.of(BOB, new Peers.Peer(BOB, address, reachable)))));
  }

  private static Behavior<HintProtocol.Command> hints(NodeId node, long count) {
    return Behaviors.receive(HintProtocol.Command.class)
        .onMessage(
            HintProtocol.CountHints.class,
            ask -> {
              ask.replyTo().tell(new HintProtocol.HintsCounted(ask.request(), node, count));
              return Behaviors.same();
            })
        .build();
  }

  private static Behavior<VnodeProtocol.Command> vnodes(
      DataDirectory disk, VerifiedReplicas verified) {
    return Vnodes.create(
        disk::store,
        MemoryVnodes.dependencies(disk, System::currentTimeMillis, verified, new Fences()));
  }

  private Siblings create(
      ActorRef<VnodeProtocol.Command> vnodes, int partition, Key key, String text) {
    return create(vnodes, partition, key, VersionVector.EMPTY, Value.text(text));
  }

  private Siblings create(
      ActorRef<VnodeProtocol.Command> vnodes,
      int partition,
      Key key,
      VersionVector seen,
      Payload payload) {
    vnodes.tell(
        new CreateVersion(
            1,
            partition,
            key,
            seen,
            payload,
            Identities.atMillis(System.currentTimeMillis()),
            POLICY,
            Durability.OS,
            LATER,
            replies.getRef()));
    return replies.expectMessageClass(VersionCreated.class).siblings();
  }

  private void delete(ActorRef<VnodeProtocol.Command> vnodes, int partition) {
    Siblings milk = create(vnodes, partition, CART, "milk");
    create(vnodes, partition, CART, milk.seen(), new Tombstone());
  }

  private KeyRead find(ActorRef<VnodeProtocol.Command> vnodes, int partition) {
    return find(vnodes, partition, CART);
  }

  private KeyRead find(ActorRef<VnodeProtocol.Command> vnodes, int partition, Key key) {
    vnodes.tell(new Get(1, partition, key, LATER, replies.getRef()));
    return replies.expectMessageClass(KeyRead.class);
  }
}
