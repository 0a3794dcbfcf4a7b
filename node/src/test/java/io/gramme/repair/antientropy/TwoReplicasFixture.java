package io.gramme.repair.antientropy;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.gramme.FastTicks;
import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.cluster.liveness.Peers;
import io.gramme.config.NodeSettings;
import io.gramme.core.causality.Identities;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.model.Durability;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.Payload;
import io.gramme.core.model.Value;
import io.gramme.core.ring.Ring;
import io.gramme.platform.admission.FreeAdmission;
import io.gramme.platform.stats.NodeStats;
import io.gramme.repair.WorkerActor;
import io.gramme.repair.scanning.ScanPlan;
import io.gramme.repair.scanning.ScanRunner;
import io.gramme.replica.hints.HintsView;
import io.gramme.replica.vnode.Fences;
import io.gramme.replica.vnode.MemoryVnodes;
import io.gramme.replica.vnode.TestNodes;
import io.gramme.replica.vnode.ThisNode;
import io.gramme.replica.vnode.VerifiedReplicas;
import io.gramme.replica.vnode.Vnodes;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol.CreateVersion;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Get;
import io.gramme.replica.vnode.protocol.VnodeProtocol.KeyRead;
import io.gramme.replica.vnode.protocol.VnodeProtocol.VersionCreated;
import io.gramme.storage.DataDirectory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** The real vnodes of ann and bob in one actor system, and the anti-entropy of ann. */
public abstract class TwoReplicasFixture {

  protected static final Duration TIMEOUT = Duration.ofSeconds(1);
  protected static final NodeId ANN = new NodeId("ann");
  protected static final NodeId BOB = new NodeId("bob");
  protected static final Key CART = Key.of("carts", "ann");
  private static final ReplicationPolicy POLICY =
      new ReplicationPolicy(3, Reconciliation.KEEP_SIBLINGS);

  /** A partition that ann owns. */
  protected static final int OWNED = 1;

  /** A partition that bob owns. */
  protected static final int BOBS = 0;

  protected static final long LATER = Long.MAX_VALUE / 2;

  protected final ActorTestKit kit =
      ActorTestKit.create(
          "entropy",
          FastTicks.CONFIG.withFallback(
              ConfigFactory.parseResources("gramme-node.conf")
                  .withOnlyPath("gramme.vnode-dispatcher")));
  protected final TestProbe<VnodeProtocol.Reply> replies = kit.createTestProbe();
  protected final ThisNode comparingNode = TestNodes.of(ANN);
  protected final VerifiedReplicas verified = VerifiedReplicas.noneVerified();
  protected final AtomicReference<AntiEntropyView> view =
      new AtomicReference<>(AntiEntropyView.NONE);
  private final AtomicReference<Optional<BucketCatalog>> catalog =
      new AtomicReference<>(Optional.empty());
  private final LateRecords lateRecords = new LateRecords(catalog::get);
  @TempDir protected Path root;
  protected DataDirectory annsDisk;
  protected DataDirectory bobsDisk;
  protected ActorRef<VnodeProtocol.Command> ann;
  protected ActorRef<VnodeProtocol.Command> bob;
  protected NodeStats annsStats;
  protected ActorRef<Object> antiEntropy;

  @BeforeEach
  protected void open() {
    annsDisk = MemoryVnodes.open(root.resolve("ann"), ANN);
    bobsDisk = MemoryVnodes.open(root.resolve("bob"), BOB);
    var ofAnn =
        MemoryVnodes.dependencies(
            annsDisk, System::currentTimeMillis, verified, fences(), lateRecords);
    annsStats = ofAnn.node().stats();
    ann = kit.spawn(Vnodes.create(annsDisk::store, ofAnn), "vnodes-of-ann");
    bob = kit.spawn(vnodes(bobsDisk, VerifiedReplicas.allVerified()), Vnodes.PATH);
  }

  @AfterEach
  protected void close() {
    kit.shutdownTestKit();
    annsDisk.close();
    bobsDisk.close();
  }

  protected void startAntiEntropy() {
    antiEntropy =
        kit.spawn(
            AntiEntropy.create(
                new AntiEntropy.Dependencies(
                    comparingNode,
                    ann,
                    kit.spawn(FreeAdmission.create()),
                    verified,
                    new AntiEntropy.RepairLog(
                        annsDisk.repairs()::pending, annsDisk.repairs()::complete),
                    new FilledReplicasFile(root),
                    lateRecords,
                    new NodeSettings.AntiEntropySettings(
                        Duration.ofMinutes(10), 4, 64, 1 << 18, TIMEOUT),
                    () -> new HintsView(true, false, new TreeMap<>(), new TreeMap<>(), 0, 0),
                    view::set)),
            AntiEntropy.PATH);
    antiEntropy.tell(new AntiEntropy.RingChanged(ring()));
  }

  protected void publish(BucketCatalog buckets) {
    catalog.set(Optional.of(buckets));
    antiEntropy.tell(new AntiEntropy.BucketsChanged(buckets));
  }

  /** Starts a scanner of ann's partitions. */
  protected void startScanner(ScanPlan plan) {
    var dependencies =
        new WorkerActor.Dependencies(comparingNode, ann, kit.spawn(FreeAdmission.create()));
    var scanner = WorkerActor.create(dependencies, host -> new ScanRunner(host, plan, TIMEOUT));
    new WorkerActor.Ref<>(kit.spawn(scanner)).tellRing(ring());
  }

  private static Fences fences() {
    Fences fences = new Fences();
    fences.adopt(ring());
    return fences;
  }

  protected static Ring ring() {
    Ring ring = SessionSchedulerTest.ring(3, "ann", "bob");
    assertThat(ring.owner(OWNED)).isEqualTo(ANN);
    assertThat(ring.owner(BOBS)).isEqualTo(BOB);
    return ring;
  }

  protected void setPeers(boolean isReachable) {
    antiEntropy.tell(new AntiEntropy.PeersChanged(peers(isReachable)));
  }

  protected Peers peers(boolean isReachable) {
    String address = kit.system().address().toString();
    return new Peers(Map.of(BOB, new Peers.Peer(BOB, address, isReachable)));
  }

  protected static Behavior<VnodeProtocol.Command> vnodes(
      DataDirectory disk, VerifiedReplicas verified) {
    return Vnodes.create(
        disk::store,
        MemoryVnodes.dependencies(disk, System::currentTimeMillis, verified, fences()));
  }

  protected void merge(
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

  protected Siblings create(
      ActorRef<VnodeProtocol.Command> vnodes, int partition, Key key, String text) {
    return create(vnodes, partition, key, VersionVector.EMPTY, Value.text(text));
  }

  protected Siblings create(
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

  protected KeyRead find(ActorRef<VnodeProtocol.Command> vnodes, int partition) {
    return find(vnodes, partition, CART);
  }

  protected KeyRead find(ActorRef<VnodeProtocol.Command> vnodes, int partition, Key key) {
    vnodes.tell(new Get(1, partition, key, LATER, replies.getRef()));
    return replies.expectMessageClass(KeyRead.class);
  }
}
