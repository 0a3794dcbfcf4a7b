package io.gramme.cluster.access;

import static io.gramme.cluster.ringstate.Nodes.LATER;
import static io.gramme.cluster.ringstate.Nodes.PASSED;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.gramme.cluster.access.AccessKeeper.Change;
import io.gramme.cluster.access.AccessKeeper.Compare;
import io.gramme.cluster.access.AccessKeeper.Entries;
import io.gramme.cluster.access.AccessKeeper.EntriesStored;
import io.gramme.cluster.access.AccessKeeper.Refused;
import io.gramme.cluster.catalog.CatalogKeeper;
import io.gramme.cluster.catalog.CatalogKeeper.Done;
import io.gramme.cluster.catalog.CatalogKeeper.PeersChanged;
import io.gramme.cluster.catalog.CatalogKeeper.RingKnown;
import io.gramme.cluster.catalog.CatalogKeeper.Unconfirmed;
import io.gramme.cluster.liveness.Peers;
import io.gramme.core.causality.Dot;
import io.gramme.core.causality.HybridClock;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.Tombstone;
import io.gramme.platform.wire.ShippedConfig;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.ManualTime;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One keeper, and a peer in the same actor system. Time passes only when a test says so. */
@Tag("cluster")
class AccessKeeperTest {

  private static final Config CONFIG =
      ConfigFactory.parseString(
              "pekko { loglevel = OFF,"
                  + " persistence.journal.plugin = pekko.persistence.journal.inmem,"
                  + " persistence.journal.inmem.test-serialization = on,"
                  + " persistence.snapshot-store.plugin = pekko.persistence.no-snapshot-store }")
          .withFallback(ManualTime.config())
          .withFallback(ShippedConfig.controlMessages());

  private static final NodeId ANN = new NodeId("ann");
  private static final NodeId BOB = new NodeId("bob");
  private static final Secret SECRET = Secret.of("secret");
  private static final AccessChange ADD_SHOP =
      new AccessChange.AddUser(
          new User("shop", 7, List.of(), List.of(SECRET), Password.NONE, Map.of()));

  @AutoClose("shutdownTestKit")
  private final ActorTestKit kit = ActorTestKit.create("access", CONFIG);

  private final ManualTime time = ManualTime.get(kit.system());
  private final BlockingQueue<AccessCatalog> published = new LinkedBlockingQueue<>();
  private final BlockingQueue<CatalogKeeper.Command> received = new LinkedBlockingQueue<>();
  private final AtomicLong millis = new AtomicLong(1_000);
  private volatile boolean writesFormat6;
  private final AtomicLong writerIds = new AtomicLong();
  private final TestProbe<CatalogKeeper.Outcome> operator = kit.createTestProbe();
  private final TestProbe<Entries> asker = kit.createTestProbe();

  @Test
  void storesUserAndReadsItAfterRestart() {
    ActorRef<CatalogKeeper.Command> keeper = startAlone();
    change(keeper, ADD_SHOP);
    operator.expectMessage(new Done());
    AccessCatalog changed = next(published);
    assertThat(changed.user("shop").orElseThrow().accepts("secret")).isTrue();
    kit.stop(keeper);
    start(true).tell(new RingKnown(Set.of()));
    assertThat(next(published)).isEqualTo(changed);
  }

  @Test
  void changeCompletesWhenReachablePeerHasStoredIt() {
    ActorRef<CatalogKeeper.Command> keeper = startWithBob();
    change(keeper, ADD_SHOP);
    Entries sent = (Entries) next(received);
    assertThat(sent.from()).isEqualTo(ANN);
    operator.expectNoMessage(Duration.ZERO);
    keeper.tell(new EntriesStored(BOB, sent.round()));
    operator.expectMessage(new Done());
  }

  @Test
  void changeFailsAndNamesPeerThatDoesNotConfirmIt() {
    ActorRef<CatalogKeeper.Command> keeper = startWithBob();
    change(keeper, ADD_SHOP);
    next(received);
    time.timePasses(Duration.ofSeconds(2));
    operator.expectMessage(new Unconfirmed(Set.of(BOB)));
    assertThat(next(published).user("shop")).as("it applies at this node").isPresent();
  }

  /** Otherwise an operator could not find out whether a removal has reached all nodes. */
  @Test
  void repeatedRemovalIsSentAgainWithoutNewEvent() {
    ActorRef<CatalogKeeper.Command> keeper = startWithBob();
    change(keeper, ADD_SHOP);
    keeper.tell(new EntriesStored(BOB, ((Entries) next(received)).round()));
    operator.expectMessage(new Done());
    change(keeper, new AccessChange.RemoveUser("shop"));
    Entries removal = (Entries) next(received);
    time.timePasses(Duration.ofSeconds(2));
    operator.expectMessage(new Unconfirmed(Set.of(BOB)));
    published.clear();
    change(keeper, new AccessChange.RemoveUser("shop"));
    Entries repeated = nextEntries();
    assertThat(repeated.entries()).usingRecursiveComparison().isEqualTo(removal.entries());
    keeper.tell(new EntriesStored(BOB, repeated.round()));
    operator.expectMessage(new Done());
    assertThat(published).isEmpty();
  }

  /** The client has received no confirmation, and sends the same secret again. */
  @Test
  void repeatedAdditionIsSentAgain() {
    ActorRef<CatalogKeeper.Command> keeper = startWithBob();
    for (AccessChange change :
        List.of(ADD_SHOP, new AccessChange.AddSecret("shop", Secret.of("new")))) {
      change(keeper, change);
      Entries sent = nextEntries();
      time.timePasses(Duration.ofSeconds(2));
      operator.expectMessage(new Unconfirmed(Set.of(BOB)));
      change(keeper, change);
      Entries repeated = nextEntries();
      assertThat(repeated.entries()).usingRecursiveComparison().isEqualTo(sent.entries());
      keeper.tell(new EntriesStored(BOB, repeated.round()));
      operator.expectMessage(new Done());
    }
    change(keeper, ADD_SHOP);
    operator.expectMessage(new Refused("there is a user shop already"));
  }

  /** The second grant changes no permission, and the node restarts before the copies arrive. */
  @Test
  void lateCopiesUndoNoLaterChange() {
    Set<Permission> get = Set.of(Permission.GET);
    List<AccessChange> changes =
        List.of(
            ADD_SHOP,
            new AccessChange.RemoveUser("shop"),
            ADD_SHOP,
            new AccessChange.AddSecret("shop", Secret.of("new")),
            new AccessChange.RemoveSecret("shop"),
            new AccessChange.AddGrant("shop", get, GrantScope.ANY),
            new AccessChange.AddGrant("shop", get, GrantScope.ANY),
            new AccessChange.RemoveGrant("shop", get, GrantScope.ANY));
    ActorRef<CatalogKeeper.Command> keeper = startAlone();
    for (int i = 0; i < changes.size(); i++) perform(keeper, changes.get(i), 100 + i);
    kit.stop(keeper);
    published.clear();
    keeper = start(true);
    keeper.tell(new RingKnown(Set.of()));
    assertThat(next(published).user("shop").orElseThrow().grants()).isEmpty();
    for (int i = 0; i < changes.size(); i++) perform(keeper, changes.get(i), 100 + i);
    assertThat(published).isEmpty();
  }

  @Test
  void rejectsChangeAfterItsDeadline() {
    startAlone().tell(new Change(ADD_SHOP, ChangeId.NONE, PASSED, operator.getRef()));
    assertThat(operator.expectMessageClass(Refused.class).reason()).contains("changed nothing");
    assertThat(published).isEmpty();
  }

  @Test
  void changeCompletesWhenPeerBecomesUnreachable() {
    ActorRef<CatalogKeeper.Command> keeper = startWithBob();
    change(keeper, ADD_SHOP);
    next(received);
    keeper.tell(new PeersChanged(bob(false)));
    keeper.tell(new Compare(1, asker.getRef()));
    asker.receiveMessage();
    time.timePasses(Duration.ofSeconds(2));
    operator.expectMessage(new Done());
  }

  /** A node that was cut off must not accept removed users for long. */
  @Test
  void comparesAtOnceWithPeerThatReturns() {
    ActorRef<CatalogKeeper.Command> keeper = startWithBob();
    keeper.tell(new PeersChanged(bob(false)));
    keeper.tell(new PeersChanged(bob(true)));
    assertThat(next(received)).isInstanceOf(Compare.class);
  }

  @Test
  void sendsEntriesOnlyToPeerThatLacksThem() {
    ActorRef<CatalogKeeper.Command> keeper = startAlone();
    keeper.tell(new Compare(AccessEntries.EMPTY.digest(), asker.getRef()));
    change(keeper, ADD_SHOP);
    operator.expectMessage(new Done());
    keeper.tell(new Compare(AccessEntries.EMPTY.digest(), asker.getRef()));
    AccessEntries sent =
        AccessEntries.EMPTY.merge(AccessEntry.read(asker.receiveMessage().entries()));
    assertThat(sent.catalog().user("shop")).isPresent();
    keeper.tell(new Compare(sent.digest(), asker.getRef()));
    asker.expectNoMessage(Duration.ZERO);
  }

  @Test
  void doesNotApplyEntriesOfIncompleteJournalBeforePeerConfirmsThem() {
    ActorRef<CatalogKeeper.Command> keeper = start(false);
    keeper.tell(new RingKnown(Set.of(BOB)));
    keeper.tell(new PeersChanged(bob(false)));
    change(keeper, ADD_SHOP);
    assertThat(operator.expectMessageClass(Refused.class).reason()).contains("has not received");
    assertThat(published).isEmpty();
    keeper.tell(new Compare(AccessEntries.EMPTY.digest(), asker.getRef()));
    assertThat(next(published)).isEqualTo(AccessCatalog.EMPTY);
  }

  /** A restored journal may lack changes that peers have seen from this node. */
  @Test
  void usesNewWriterIdAfterEachStart() {
    ActorRef<CatalogKeeper.Command> keeper = startAlone();
    kit.stop(keeper);
    long before = writerIds.get();
    startAlone();
    assertThat(writerIds.get()).isEqualTo(before + 1);
  }

  @Test
  void replacesOldRemovalsOnlyInFormat6AfterAllMembersHaveAgreed() {
    ActorRef<CatalogKeeper.Command> keeper = startAlone();
    List<AccessEntry> removed = new ArrayList<>();
    for (int i = 1; i <= 5_000; i++) {
      AccessKey key = AccessKey.ofUser("user" + i);
      removed.add(
          AccessEntry.of(
              key,
              AccessEntries.EMPTY.changed(
                  key, new Tombstone(), new Dot(9, i), ChangeId.NONE, HybridTime.ZERO)));
    }
    keeper.tell(new PeersChanged(bob(false)));
    keeper.tell(new Entries(removed, BOB, 1));
    millis.set(Duration.ofDays(2).toMillis());
    assertThat(entriesAfterHorizonDue(keeper)).as("without format 6").isEqualTo(5_000);

    keeper.tell(new RingKnown(Set.of(BOB)));
    writesFormat6 = true;
    assertThat(entriesAfterHorizonDue(keeper)).as("while a member is away").isEqualTo(5_000);

    keeper.tell(new Compare(AccessEntries.EMPTY.with(removed).digest(), asker.getRef()));
    assertThat(entriesAfterHorizonDue(keeper)).isEqualTo(1);
    kit.stop(keeper);
    keeper = start(true);
    keeper.tell(new Entries(removed, BOB, 2));
    assertThat(entriesAfterHorizonDue(keeper)).as("after a restart").isEqualTo(1);
  }

  private int entriesAfterHorizonDue(ActorRef<CatalogKeeper.Command> keeper) {
    TestProbe<Entries> peer = kit.createTestProbe();
    keeper.tell(new CatalogKeeper.HorizonDue());
    keeper.tell(new Compare(1, peer.getRef()));
    return peer.receiveMessage(Duration.ofSeconds(30)).entries().size();
  }

  @Test
  void rejectsChangeOfNodeWithoutRing() {
    ActorRef<CatalogKeeper.Command> keeper = start(true);
    change(keeper, ADD_SHOP);
    assertThat(operator.expectMessageClass(Refused.class).reason()).contains("no ring yet");
  }

  private void change(ActorRef<CatalogKeeper.Command> keeper, AccessChange change) {
    keeper.tell(new Change(change, ChangeId.NONE, LATER, operator.getRef()));
  }

  private void perform(ActorRef<CatalogKeeper.Command> keeper, AccessChange change, long id) {
    keeper.tell(new Change(change, new ChangeId(id), LATER, operator.getRef()));
    operator.expectMessage(new Done());
  }

  private ActorRef<CatalogKeeper.Command> startAlone() {
    ActorRef<CatalogKeeper.Command> keeper = start(true);
    keeper.tell(new RingKnown(Set.of()));
    assertThat(next(published)).isEqualTo(AccessCatalog.EMPTY);
    return keeper;
  }

  /** A keeper that has compared its entries with its peer. */
  private ActorRef<CatalogKeeper.Command> startWithBob() {

    startBob();
    ActorRef<CatalogKeeper.Command> keeper = startAlone();
    keeper.tell(new PeersChanged(bob(true)));
    assertThat(next(received)).isInstanceOf(Compare.class);
    return keeper;
  }

  private void startBob() {

    kit.spawn(
        Behaviors.<CatalogKeeper.Command>receiveMessage(message -> {
          received.add(message);
          return Behaviors.same();
        }),
        AccessKeeper.PATH);
  }

  /** The address of the peer is that of this actor system, which has no network. */
  private Peers bob(boolean isReachable) {
    return new Peers(Map.of(BOB, new Peers.Peer(BOB, "pekko://access", isReachable)));
  }

  private ActorRef<CatalogKeeper.Command> start(boolean isJournalWhole) {
    return kit.spawn(
        AccessKeeper.create(
            new AccessKeeper.Dependencies(
                ANN,
                new HybridClock(millis::get, 1_000),
                writerIds::incrementAndGet,
                () -> false,
                isJournalWhole,
                new AccessKeeper.Listener() {
                  @Override
                  public void behindChanged(boolean isBehind) {}

                  @Override
                  public boolean writesFormat6() {
                    return writesFormat6;
                  }

                  @Override
                  public void published(AccessCatalog now) {
                    published.add(now);
                  }
                })));
  }

  private Entries nextEntries() {
    CatalogKeeper.Command message = next(received);
    while (!(message instanceof Entries)) message = next(received);
    return (Entries) message;
  }

  private static <T> T next(BlockingQueue<T> queue) {
    Awaitility.await().until(() -> !queue.isEmpty());
    return queue.remove();
  }
}
