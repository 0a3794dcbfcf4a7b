package io.gramme.cluster.ringstate;

import static io.gramme.cluster.ringstate.Nodes.ANN;
import static io.gramme.cluster.ringstate.Nodes.BOB;
import static io.gramme.cluster.ringstate.Nodes.LATER;
import static io.gramme.cluster.ringstate.Nodes.descriptor;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.gramme.cluster.SilentListeners;
import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.cluster.buckets.BucketKeeper;
import io.gramme.cluster.catalog.CatalogKeeper;
import io.gramme.cluster.liveness.NodeDescriptor;
import io.gramme.cluster.liveness.Peers;
import io.gramme.core.causality.HybridClock;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.JournalError;
import io.gramme.platform.wire.ShippedConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Events that a journal does not store. Half a surrogate pair has no UTF-8 form. The journal of a
 * node rejects such an event, and the in-memory journal reports a failed write.
 */
@Tag("cluster")
class JournalErrorsTest {

  private static final String NOT_ENCODABLE = "\ud800";
  private static final String IN_MEMORY =
      "plugin = pekko.persistence.journal.inmem, inmem.test-serialization = on";
  private static final Scope CARTS = Scope.of(Bucket.of("carts"));

  @TempDir Path folder;

  private final AtomicBoolean isDiskFull = new AtomicBoolean();
  private final BlockingQueue<BucketCatalog> catalogs = new LinkedBlockingQueue<>();
  private final BlockingQueue<CatalogKeeper.Command> gossip = new LinkedBlockingQueue<>();

  @AutoClose("shutdownTestKit")
  private ActorTestKit kit;

  @Test
  void reportsRejectedBucketChangeAndStoresNext() {
    start(onDisk());
    checkBuckets(JournalError.NOT_ENCODABLE);
  }

  @Test
  void reportsFailedBucketChangeAndStoresNext() {
    start(IN_MEMORY);
    checkBuckets(JournalError.WRITE_FAILED);
  }

  private void checkBuckets(JournalError expected) {
    TestProbe<CatalogKeeper.Outcome> client = kit.createTestProbe();
    ActorRef<CatalogKeeper.Command> keeper = startBuckets();
    keeper.tell(change("note", NOT_ENCODABLE, client));
    client.expectMessage(new CatalogKeeper.NotStored(expected));
    keeper.tell(change("note", "stored", client));
    client.expectMessage(new CatalogKeeper.Done());
    assertThat(latest().of(Bucket.of("carts")).orElseThrow().asMap())
        .containsEntry("note", "stored");
  }

  @Test
  void continuesGossipAfterFailedWrite() {
    start(IN_MEMORY);
    TestProbe<CatalogKeeper.Outcome> client = kit.createTestProbe();
    ActorRef<CatalogKeeper.Command> keeper = startBuckets();
    listenAsPeer(keeper);
    keeper.tell(change("note", NOT_ENCODABLE, client));
    client.expectMessage(new CatalogKeeper.NotStored(JournalError.WRITE_FAILED));
    gossip.clear();
    Awaitility.await().atMost(Duration.ofSeconds(20)).until(() -> gossip.size() > 1);
  }

  private void listenAsPeer(ActorRef<CatalogKeeper.Command> keeper) {
    kit.spawn(
        Behaviors.<CatalogKeeper.Command>receiveMessage(message -> {
          gossip.add(message);
          return Behaviors.same();
        }),
        BucketKeeper.PATH);
    String here = kit.system().address().toString();
    keeper.tell(
        new CatalogKeeper.PeersChanged(new Peers(Map.of(BOB, new Peers.Peer(BOB, here, true)))));
  }

  @Test
  void rejectsBucketChangesWhenDiskIsFull() {
    start(IN_MEMORY);
    TestProbe<CatalogKeeper.Outcome> client = kit.createTestProbe();
    ActorRef<CatalogKeeper.Command> keeper = startBuckets();
    isDiskFull.set(true);
    keeper.tell(change("r", 1, client));
    client.expectMessage(new CatalogKeeper.NotStored(JournalError.DISK_FULL));
    isDiskFull.set(false);
    keeper.tell(change("r", 1, client));
    client.expectMessage(new CatalogKeeper.Done());
  }

  @Test
  void reportsRejectedRingCommandAndStoresNext() {
    start(onDisk());
    checkRing(JournalError.NOT_ENCODABLE);
  }

  @Test
  void reportsFailedRingCommandAndStoresNext() {
    start(IN_MEMORY);
    checkRing(JournalError.WRITE_FAILED);
  }

  private void checkRing(JournalError expected) {
    TestProbe<RingProtocol.Outcome> client = kit.createTestProbe();
    ActorRef<RingProtocol.Command> keeper = startRing();
    NodeDescriptor odd = new NodeDescriptor(BOB, 100, "", NOT_ENCODABLE, "disk", 1);
    keeper.tell(
        new RingProtocol.CreateRing(List.of(descriptor(ANN, 1), odd), 8, 2, client.getRef()));
    client.expectMessage(new RingProtocol.NotStored(expected));
    keeper.tell(new RingProtocol.CreateRing(List.of(descriptor(ANN, 1)), 8, 2, client.getRef()));
    client.expectMessageClass(RingProtocol.RingAdopted.class);
  }

  @Test
  void rejectsRingCommandsWhenDiskIsFull() {
    start(IN_MEMORY);
    TestProbe<RingProtocol.Outcome> client = kit.createTestProbe();
    ActorRef<RingProtocol.Command> keeper = startRing();
    isDiskFull.set(true);
    keeper.tell(new RingProtocol.CreateRing(List.of(descriptor(ANN, 1)), 8, 2, client.getRef()));
    client.expectMessage(new RingProtocol.NotStored(JournalError.DISK_FULL));
  }

  private static BucketKeeper.Change change(
      String name, Object value, TestProbe<CatalogKeeper.Outcome> client) {
    return new BucketKeeper.Change(CARTS, Map.of(name, value), LATER, client.getRef());
  }

  private BucketCatalog latest() {
    return catalogs.stream().reduce((earlier, later) -> later).orElseThrow();
  }

  private String onDisk() {
    return "plugin = pekko.persistence.journal.leveldb, leveldb { native = off, dir = \""
        + folder
        + "\" }";
  }

  private void start(String journal) {
    kit =
        ActorTestKit.create(
            "journals",
            ConfigFactory.parseString(
                    "pekko { loglevel = OFF,"
                        + " persistence.snapshot-store.plugin ="
                        + " pekko.persistence.no-snapshot-store,"
                        + " persistence.journal { "
                        + journal
                        + " } }")
                .withFallback(ShippedConfig.controlMessages()));
  }

  private ActorRef<CatalogKeeper.Command> startBuckets() {
    HybridClock clock = new HybridClock(() -> 1_000, 1_000);
    ActorRef<CatalogKeeper.Command> keeper =
        kit.spawn(
            BucketKeeper.create(
                new BucketKeeper.Dependencies(
                    ANN,
                    clock,
                    isDiskFull::get,
                    true,
                    new SilentListeners.OfBucketKeeper() {
                      @Override
                      public void published(BucketCatalog now) {
                        catalogs.add(now);
                      }
                    })));
    keeper.tell(new CatalogKeeper.RingKnown(Set.of()));
    return keeper;
  }

  private ActorRef<RingProtocol.Command> startRing() {
    return kit.spawn(
        RingKeeper.create(
            new RingKeeper.Dependencies(
                descriptor(ANN, 1),
                (endpoint, asker, isPeer) -> CompletableFuture.completedFuture(Optional.empty()),
                () -> CompletableFuture.completedFuture(StorageReport.NONE),
                () -> 1,
                () -> 1_000,
                isDiskFull::get,
                () -> false,
                directory -> 0,
                new SilentListeners.OfRingKeeper())));
  }
}
