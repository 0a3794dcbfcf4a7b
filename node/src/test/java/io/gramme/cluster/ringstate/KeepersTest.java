package io.gramme.cluster.ringstate;

import static io.gramme.cluster.ringstate.Nodes.LATER;
import static io.gramme.cluster.ringstate.Nodes.PASSED;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.gramme.cluster.SilentListeners;
import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.cluster.buckets.BucketKeeper;
import io.gramme.cluster.buckets.BucketKeeper.Compare;
import io.gramme.cluster.buckets.BucketKeeper.Entries;
import io.gramme.cluster.buckets.BucketKeeper.EntriesStored;
import io.gramme.cluster.buckets.PlacedEntry;
import io.gramme.cluster.catalog.CatalogKeeper;
import io.gramme.cluster.liveness.Peers;
import io.gramme.core.causality.HybridClock;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.NodeId;
import io.gramme.platform.wire.ShippedConfig;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.ManualTime;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The actor of the bucket catalog: its data survives a restart, and it synchronizes with peers. */
class KeepersTest {

  private static final Config CONFIG =
      ConfigFactory.parseString(
              "pekko { loglevel = OFF,"
                  + " persistence.journal.plugin = pekko.persistence.journal.inmem,"
                  + " persistence.journal.inmem.test-serialization = on,"
                  + " persistence.snapshot-store.plugin = pekko.persistence.no-snapshot-store }")
          .withFallback(ShippedConfig.controlMessages());

  private static final NodeId ANN = new NodeId("ann");
  private static final NodeId BOB = new NodeId("bob");
  private static final Scope CARTS = Scope.of(Bucket.of("carts"));
  private static final PlacedEntry FROM_BOB =
      new PlacedEntry(
          "default", new byte[] {'b'}, 1L << 20, "bob", Map.of("n_val", 5, "r", "one"), List.of());

  @AutoClose("shutdownTestKit")
  private final ActorTestKit kit = ActorTestKit.create("keepers", CONFIG);

  private final BlockingQueue<BucketCatalog> catalogs = new LinkedBlockingQueue<>();
  private final BlockingQueue<BucketCatalog> stored = new LinkedBlockingQueue<>();
  private final TestProbe<CatalogKeeper.Outcome> client = kit.createTestProbe();
  private final TestProbe<Entries> peer = kit.createTestProbe();

  @Test
  void repeatedCreationOfTypeKeepsLaterChange() {
    ActorRef<CatalogKeeper.Command> keeper = startBuckets();
    Scope type = Scope.ofType("orders");
    var create = new BucketKeeper.Create(type, Map.of("n_val", 1), LATER, client.getRef());
    keeper.tell(create);
    keeper.tell(new BucketKeeper.Change(type, Map.of("n_val", 5), LATER, client.getRef()));
    client.expectMessage(new CatalogKeeper.Done());
    client.expectMessage(new CatalogKeeper.Done());
    catalogs.clear();
    keeper.tell(create);
    client.expectMessage(new BucketKeeper.TypeExists());
    assertThat(catalogs).isEmpty();
  }

  /** It would have a later time than a change that its client has made at another node since. */
  @Test
  void rejectsChangeAfterItsDeadline() {
    ActorRef<CatalogKeeper.Command> keeper = startBuckets();
    keeper.tell(new BucketKeeper.Change(CARTS, Map.of("n_val", 5), PASSED, client.getRef()));
    client.expectMessage(new BucketKeeper.DeadlinePassed());
    assertThat(catalogs).containsOnly(BucketCatalog.EMPTY);
  }

  @Test
  void storesAndPublishesChangeAndReadsItAfterRestart() {
    ActorRef<CatalogKeeper.Command> keeper = startBuckets();
    assertThat(next(catalogs)).isEqualTo(BucketCatalog.EMPTY);
    keeper.tell(new BucketKeeper.Change(CARTS, Map.of("n_val", 5), LATER, client.getRef()));
    client.expectMessage(new CatalogKeeper.Done());
    BucketCatalog changed = next(catalogs);
    assertThat(changed.of(Bucket.of("carts")).orElseThrow().replicas()).isEqualTo(5);
    kit.stop(keeper);
    startBuckets();
    assertThat(next(catalogs)).isEqualTo(changed);
  }

  @Test
  void adoptsLaterEntriesOfPeerOnly() {
    ActorRef<CatalogKeeper.Command> keeper = startBuckets();
    next(catalogs);
    keeper.tell(new Entries(List.of(FROM_BOB), BOB, 1));
    BucketCatalog adopted = next(catalogs);
    assertThat(adopted.of(Bucket.of("b")).orElseThrow().replicas()).isEqualTo(5);
    PlacedEntry earlier =
        new PlacedEntry("default", new byte[] {'b'}, 1, "bob", Map.of("n_val", 7), List.of());
    keeper.tell(new Entries(List.of(earlier), BOB, 2));
    keeper.tell(new Compare(adopted.digest() + 1, peer.getRef()));
    Entries received = peer.receiveMessage();
    assertThat(received.from()).isEqualTo(ANN);
    assertThat(received.entries()).hasSize(1);
    assertThat(received.entries().get(0).values()).isEqualTo(FROM_BOB.values());
    assertThat(catalogs).isEmpty();
  }

  @Test
  void sendsNothingToPeerWithEqualCatalog() {
    ActorRef<CatalogKeeper.Command> keeper = startBuckets();
    keeper.tell(new Compare(BucketCatalog.EMPTY.digest(), peer.getRef()));
    keeper.tell(new Compare(1, peer.getRef()));
    assertThat(peer.receiveMessage().entries()).isEmpty();
    peer.expectNoMessage(Duration.ZERO);
  }

  /** The clock of this actor system stands still, so that no periodic message is sent. */
  @Test
  void comparesWithNewPeerAtOnce() {
    ActorTestKit withoutTimers =
        ActorTestKit.create("still", ManualTime.config().withFallback(CONFIG));
    try {
      BlockingQueue<CatalogKeeper.Command> messages = new LinkedBlockingQueue<>();
      withoutTimers.spawn(
          Behaviors.<CatalogKeeper.Command>receiveMessage(message -> {
            messages.add(message);
            return Behaviors.same();
          }),
          BucketKeeper.PATH);
      ActorRef<CatalogKeeper.Command> keeper = startBuckets(withoutTimers, true);
      Peers peers = new Peers(Map.of(BOB, new Peers.Peer(BOB, "pekko://still", true)));
      keeper.tell(new CatalogKeeper.PeersChanged(peers));
      assertThat(((Compare) next(messages)).digest()).isEqualTo(BucketCatalog.EMPTY.digest());
    } finally {
      withoutTimers.shutdownTestKit();
    }
  }

  @Test
  void publishesCatalogOfDamagedJournalWhenPeerConfirmsIt() {
    ActorRef<CatalogKeeper.Command> keeper = startBesideBob(kit, false);
    keeper.tell(new Entries(List.of(FROM_BOB), BOB, 1));
    keeper.tell(new Compare(1, peer.getRef()));
    Entries mine = peer.receiveMessage();
    assertThat(catalogs).isEmpty();
    assertThat(stored).isEmpty();
    BucketCatalog same = BucketCatalog.EMPTY.with(mine.entries());
    keeper.tell(new Compare(same.digest(), peer.getRef()));
    assertThat(next(catalogs)).isEqualTo(same);
    assertThat(stored).containsOnly(same);
  }

  @Test
  void reportsNoStoredCatalogOfJournalWithoutRing() {
    ActorRef<CatalogKeeper.Command> keeper = startBuckets(kit, true);
    keeper.tell(new CatalogKeeper.RingMissing());
    keeper.tell(new CatalogKeeper.RingKnown(Set.of(BOB)));
    keeper.tell(new Compare(1, peer.getRef()));
    peer.receiveMessage();
    assertThat(stored).isEmpty();
  }

  @Test
  void publishesOnlyCatalogOfWholeJournalAfterTimeoutWithoutPeer() {
    assertThat(publishedAfterTimeout(false)).isEmpty();
    assertThat(publishedAfterTimeout(true)).containsExactly(BucketCatalog.EMPTY);
  }

  private List<BucketCatalog> publishedAfterTimeout(boolean isJournalWhole) {
    ActorTestKit withoutTimers =
        ActorTestKit.create("alone", ManualTime.config().withFallback(CONFIG));
    try {
      ActorRef<CatalogKeeper.Command> keeper = startBesideBob(withoutTimers, isJournalWhole);
      TestProbe<Entries> asker = withoutTimers.createTestProbe();
      keeper.tell(new Compare(1, asker.getRef()));
      asker.receiveMessage();
      assertThat(catalogs).isEmpty();
      assertThat(stored.isEmpty()).as("waits for a member").isNotEqualTo(isJournalWhole);
      ManualTime.get(withoutTimers.system()).timePasses(Duration.ofMinutes(1));
      keeper.tell(new Compare(2, asker.getRef()));
      asker.receiveMessage();
      return List.copyOf(catalogs);
    } finally {
      withoutTimers.shutdownTestKit();
    }
  }

  @Test
  void sendsItsDigestToPeerThatWaitsForIt() {
    TestProbe<CatalogKeeper.Command> asker = kit.createTestProbe();
    ActorRef<CatalogKeeper.Command> keeper = startBesideBob(kit, false);
    long digest = BucketCatalog.EMPTY.digest();
    keeper.tell(new Compare(digest, asker.getRef().narrow(), true, true));
    asker.expectMessage(new Compare(digest, keeper.narrow(), true, false));
  }

  @Test
  void publishesCatalogOfNewNodeThatIsOnlyMember() {
    startBuckets(kit, false).tell(new CatalogKeeper.RingKnown(Set.of()));
    assertThat(next(catalogs)).isEqualTo(BucketCatalog.EMPTY);
  }

  @Test
  void changeCompletesWhenReachablePeersHaveStoredIt() {
    ActorRef<CatalogKeeper.Command> keeper = startBuckets();
    keeper.tell(
        new CatalogKeeper.PeersChanged(
            new Peers(Map.of(BOB, new Peers.Peer(BOB, "pekko://elsewhere@127.0.0.1:1", true)))));
    keeper.tell(new BucketKeeper.Reset(CARTS, LATER, client.getRef()));
    next(catalogs);
    next(catalogs);
    client.expectNoMessage(Duration.ZERO);
    keeper.tell(new EntriesStored(BOB, 7));
    keeper.tell(new EntriesStored(ANN, 1));
    client.expectNoMessage(Duration.ZERO);
    keeper.tell(new EntriesStored(BOB, 1));
    client.expectMessage(Duration.ofMillis(1_500), new CatalogKeeper.Done());
  }

  @Test
  void namesPeerThatDoesNotConfirmChange() {
    ActorRef<CatalogKeeper.Command> keeper = startBuckets();
    keeper.tell(
        new CatalogKeeper.PeersChanged(
            new Peers(Map.of(BOB, new Peers.Peer(BOB, "pekko://elsewhere@127.0.0.1:1", true)))));
    keeper.tell(new BucketKeeper.Reset(CARTS, LATER, client.getRef()));
    client.expectMessage(new CatalogKeeper.Unconfirmed(Set.of(BOB)));
  }

  private ActorRef<CatalogKeeper.Command> startBuckets() {
    ActorRef<CatalogKeeper.Command> keeper = startBuckets(kit, true);
    keeper.tell(new CatalogKeeper.RingKnown(Set.of()));
    return keeper;
  }

  /** The probes of the kit have the address of Bob. Cat is a member that does not respond. */
  private ActorRef<CatalogKeeper.Command> startBesideBob(ActorTestKit kit, boolean isJournalWhole) {
    ActorRef<CatalogKeeper.Command> keeper = startBuckets(kit, isJournalWhole);
    Peers.Peer bob = new Peers.Peer(BOB, "pekko://" + kit.system().name(), false);
    keeper.tell(new CatalogKeeper.RingKnown(Set.of(BOB, new NodeId("cat"))));
    keeper.tell(new CatalogKeeper.PeersChanged(new Peers(Map.of(BOB, bob))));
    return keeper;
  }

  private ActorRef<CatalogKeeper.Command> startBuckets(ActorTestKit kit, boolean isJournalWhole) {
    HybridClock clock = new HybridClock(() -> 1_000, 1_000);
    return kit.spawn(
        BucketKeeper.create(
            new BucketKeeper.Dependencies(
                ANN,
                clock,
                () -> false,
                isJournalWhole,
                new SilentListeners.OfBucketKeeper() {
                  @Override
                  public void stored(BucketCatalog now) {
                    stored.add(now);
                  }

                  @Override
                  public void published(BucketCatalog now) {
                    catalogs.add(now);
                  }
                })));
  }

  private static <T> T next(BlockingQueue<T> published) {
    Awaitility.await().until(() -> !published.isEmpty());
    return published.remove();
  }
}
