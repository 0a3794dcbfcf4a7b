package io.gramme.cluster.ringstate;

import static io.gramme.cluster.ringstate.Nodes.ANN;
import static io.gramme.cluster.ringstate.Nodes.BOB;
import static io.gramme.cluster.ringstate.Nodes.LATER;
import static io.gramme.cluster.ringstate.Nodes.descriptor;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.gramme.cluster.SilentListeners;
import io.gramme.cluster.liveness.NodeDescriptor;
import io.gramme.cluster.liveness.PeerEndpoints;
import io.gramme.cluster.liveness.Peers;
import io.gramme.cluster.ringstate.RingProtocol.ChangesStaged;
import io.gramme.cluster.ringstate.RingProtocol.Commit;
import io.gramme.cluster.ringstate.RingProtocol.CreateRing;
import io.gramme.cluster.ringstate.RingProtocol.GetPlan;
import io.gramme.cluster.ringstate.RingProtocol.Outcome;
import io.gramme.cluster.ringstate.RingProtocol.Planned;
import io.gramme.cluster.ringstate.RingProtocol.PublishProgress;
import io.gramme.cluster.ringstate.RingProtocol.RingAdopted;
import io.gramme.cluster.ringstate.RingProtocol.StageNewcomer;
import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingId;
import io.gramme.core.ring.RingVersion;
import io.gramme.core.ring.TransferProgress;
import io.gramme.core.ring.plan.Change;
import io.gramme.core.ring.plan.MembershipPlan;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two nodes outside a Pekko cluster, which communicate over TCP. */
@Tag("cluster")
class TwoKeepersTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  private final Host ann = new Host(ANN);
  private final Host bob = new Host(BOB);

  @AfterEach
  void stop() {
    ann.kit.shutdownTestKit();
    bob.kit.shutdownTestKit();
  }

  /** Without gossip, neither node learns of the other's commit before its own. */
  @Test
  void onlyOneOfTwoConcurrentCommitsSucceeds() {
    found(ANN, BOB);
    RingId ofAnn = ann.plan(new Change.Capacity(ANN, 200));
    RingId ofBob = bob.plan(new Change.Leave(ANN));
    ann.reports = bob.reports = new CompletableFuture<>();
    int asked = ann.reportsAsked.get() + bob.reportsAsked.get();
    ann.commit(ofAnn);
    bob.commit(ofBob);
    Awaitility.await().until(() -> ann.reportsAsked.get() + bob.reportsAsked.get() == asked + 4);
    ann.reports.complete(StorageReport.NONE);
    assertThat(List.of(ann.client.receiveMessage(), bob.client.receiveMessage()))
        .hasAtLeastOneElementOfType(RingAdopted.class)
        .hasAtLeastOneElementOfType(RingProtocol.Refused.class);
  }

  @Test
  void nextMemberStoresTheRemovalOfTheLowestFirst() {
    NodeId lost = new NodeId("abe");
    found(lost, ANN, BOB);
    bob.commit(bob.plan(new Change.ForceRemove(lost)));
    RingId ring = bob.client.expectMessageClass(RingAdopted.class).ring();
    assertThat(ann.state.digest().version()).isEqualTo(ring);
    assertThat(bob.state.digest().version()).isEqualTo(ring);
  }

  /** Ann is the lowest member, but only bob knows whether his transfers have ended. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void takesJoinBackOnlyAfterNewNodeHasDeliveredItsHints(boolean isAtBob) {
    RingState alone = Nodes.founded(ANN);
    Ring first = alone.ring().orElseThrow();
    RingVersion joined =
        first.version().next(ANN, 1, List.of(Member.of(ANN), Member.of(BOB)), first.progress());
    AddressBook address = AddressBook.EMPTY.with(BOB, descriptor(BOB, 1).address());
    adopt(alone.merge(RingDelta.about(alone.root()).with(joined).with(address)));
    Host planner = isAtBob ? bob : ann;
    RingId plan = planner.plan(new Change.Leave(BOB));
    bob.hasHints = true;
    planner.commit(plan);
    assertThat(planner.client.expectMessageClass(RingProtocol.Refused.class).reasons())
        .singleElement()
        .asString()
        .contains("has hints");
    bob.hasHints = false;
    planner.commit(plan);
    planner.client.expectMessageClass(RingAdopted.class);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void takesJoinBackUnlessNewNodeCompletesTransferAfterItsReport(boolean isAtBob) {
    RingState alone = Nodes.founded(ANN);
    Ring first = alone.ring().orElseThrow();
    RingVersion joined =
        first.version().next(ANN, 1, List.of(Member.of(ANN), Member.of(BOB)), first.progress());
    AddressBook address = AddressBook.EMPTY.with(BOB, descriptor(BOB, 1).address());
    adopt(alone.merge(RingDelta.about(alone.root()).with(joined).with(address)));
    Host planner = isAtBob ? bob : ann;
    RingId plan = planner.plan(new Change.Leave(BOB));
    ann.reports = bob.reports = new CompletableFuture<>();
    int asked = ann.reportsAsked.get() + bob.reportsAsked.get();
    planner.commit(plan);
    Awaitility.await().until(() -> ann.reportsAsked.get() + bob.reportsAsked.get() == asked + 2);
    bob.keeper.tell(new PublishProgress(joined.id(), 0, TransferProgress.COMPLETE));
    Awaitility.await().until(() -> !bob.state.ring().orElseThrow().progress().isEmpty());
    ann.reports.complete(StorageReport.NONE);
    assertThat(planner.client.expectMessageClass(RingProtocol.Refused.class).reasons())
        .singleElement()
        .asString()
        .contains("outdated");

    ann.keeper.tell(
        new RingProtocol.Adopt(RingSnapshot.of(bob.state).toBytes(), ann.client.getRef()));
    ann.client.expectMessageClass(RingAdopted.class);
    planner.commit(plan);
    planner.client.expectMessageClass(RingAdopted.class);
    assertThat(bob.state.ring().orElseThrow().isLeaving(BOB)).isTrue();
  }

  private void found(NodeId... members) {
    adopt(Nodes.founded(members));
  }

  /** Only the keepers know their peers, so no gossip runs. */
  private void adopt(RingState state) {
    byte[] snapshot = RingSnapshot.of(state).toBytes();
    for (Host host : List.of(ann, bob)) {
      host.keeper.tell(new RingKeeper.PeersChanged((host == ann ? bob : ann).asPeer()));
      host.keeper.tell(new RingProtocol.Adopt(snapshot, host.client.getRef()));
      host.client.expectMessageClass(RingAdopted.class);
    }
  }

  @Test
  void nodeJoinsRingAndPublishesItsProgress() {
    ann.keeper.tell(new CreateRing(List.of(descriptor(ANN, 1)), 8, 2, ann.client.getRef()));
    ann.client.expectMessageClass(RingAdopted.class);
    ann.connectTo(bob);
    ann.keeper.tell(
        new StageNewcomer(
            new Change.Join(Member.of(BOB)),
            descriptor(BOB, 1),
            MemberSupport.EMPTY,
            LATER,
            ann.client.getRef()));
    ann.client.expectMessageClass(ChangesStaged.class);
    Awaitility.await().atMost(TIMEOUT).until(() -> bob.endpoints.participants().containsKey(ANN));
    assertThat(bob.state.isBlank()).as("it has no ring before the commit").isTrue();

    ann.keeper.tell(new GetPlan(ann.client.getRef()));
    MembershipPlan plan = ann.client.expectMessageClass(Planned.class).plan();
    assertThat(plan.problems()).isEmpty();
    ann.keeper.tell(new Commit(plan.id(), false, LATER, ann.client.getRef()));
    RingAdopted adopted = ann.client.expectMessageClass(RingAdopted.class);
    Awaitility.await().atMost(TIMEOUT).until(() -> bob.state.digest().epoch() == 2);

    bob.connectTo(ann);
    Awaitility.await().atMost(TIMEOUT).until(() -> bob.endpoints.mayJoin());
    Ring ring = bob.state.ring().orElseThrow();
    for (int p = 0; p < ring.partitions(); p++) {
      if (ring.gaining(p).contains(BOB)) {
        bob.keeper.tell(new PublishProgress(adopted.ring(), p, TransferProgress.COMPLETE));
      }
    }
    Awaitility.await().atMost(TIMEOUT).until(() -> ann.isSettled() && bob.isSettled());
    Awaitility.await()
        .atMost(TIMEOUT)
        .untilAsserted(() -> assertThat(ann.state.digest()).isEqualTo(bob.state.digest()));
  }

  /** The ring keeper and the gossip actor of one node, without its other parts. */
  private static final class Host {
    final NodeId id;
    final ActorTestKit kit;
    final TestProbe<Outcome> client;
    final ActorRef<RingProtocol.Command> keeper;
    private final CompletableFuture<ActorRef<RingGossip.Command>> gossip =
        new CompletableFuture<>();
    final AtomicInteger reportsAsked = new AtomicInteger();
    volatile boolean hasHints;
    volatile CompletableFuture<StorageReport> reports =
        CompletableFuture.completedFuture(StorageReport.NONE);
    volatile RingState state = RingState.BLANK;
    volatile PeerEndpoints endpoints = PeerEndpoints.NONE;

    Host(NodeId id) {
      this.id = id;
      kit =
          ActorTestKit.create(
              "gramme",
              ConfigFactory.parseString(
                      "pekko { loglevel = OFF, actor.provider = cluster, cluster.jmx.enabled = off,"
                          + " remote.artery.canonical { hostname = 127.0.0.1, port = 0 },"
                          + " persistence.journal.plugin = pekko.persistence.journal.inmem,"
                          + " persistence.journal.auto-start-journals = [],"
                          + " persistence.snapshot-store.plugin ="
                          + " pekko.persistence.no-snapshot-store,"
                          + " persistence.snapshot-store.auto-start-snapshot-stores = [] }")
                  .withFallback(ConfigFactory.parseResources("gramme-node.conf").resolve()));
      client = kit.createTestProbe();
      keeper =
          kit.spawn(
              RingKeeper.create(
                  new RingKeeper.Dependencies(
                      descriptor(id, 1),
                      (endpoint, asker, isPeer) ->
                          CompletableFuture.completedFuture(Optional.empty()),
                      this::report,
                      () -> 1,
                      () -> 1_000,
                      () -> false,
                      () -> hasHints,
                      directory -> 0,
                      new SilentListeners.OfRingKeeper() {
                        @Override
                        public void stateChanged(RingState now) {
                          onStateChanged(now);
                        }

                        @Override
                        public void changeMade(RingDelta delta) {
                          sendToGossip(new RingGossip.Broadcast(delta));
                        }
                      })),
              RingKeeper.PATH);
      gossip.complete(
          kit.spawn(
              RingGossip.create(
                  new RingGossip.Dependencies(
                      descriptor(id, 1),
                      List.of(),
                      new NoSeeds(),
                      this::report,
                      bound -> 0,
                      keeper,
                      new SilentListeners.OfRingGossip() {
                        @Override
                        public void endpointsChanged(PeerEndpoints changed) {
                          endpoints = changed;
                        }
                      })),
              RingGossip.PATH));
    }

    private void onStateChanged(RingState now) {
      state = now;
      sendToGossip(new RingGossip.RingStateChanged(now));
    }

    private void sendToGossip(RingGossip.Command command) {
      gossip.thenAccept(ref -> ref.tell(command));
    }

    private CompletionStage<StorageReport> report() {
      reportsAsked.incrementAndGet();
      return reports;
    }

    RingId plan(Change change) {
      keeper.tell(new RingProtocol.Stage(change, LATER, client.getRef()));
      client.expectMessageClass(ChangesStaged.class);
      return Awaitility.await()
          .atMost(TIMEOUT)
          .until(this::plan, it -> it.problems().isEmpty())
          .id();
    }

    private MembershipPlan plan() {
      keeper.tell(new GetPlan(client.getRef()));
      return client.expectMessageClass(Planned.class).plan();
    }

    void commit(RingId plan) {
      keeper.tell(new Commit(plan, false, LATER, client.getRef()));
    }

    Peers asPeer() {
      return new Peers(Map.of(id, new Peers.Peer(id, kit.system().address().toString(), true)));
    }

    void connectTo(Host other) {
      Peers peers = other.asPeer();
      keeper.tell(new RingKeeper.PeersChanged(peers));
      sendToGossip(new RingGossip.PeersChanged(peers));
    }

    boolean isSettled() {
      return state.ring().filter(Ring::isSettled).isPresent();
    }
  }

  /** A client that no seed answers. */
  private record NoSeeds() implements SeedClient {
    @Override
    public CompletionStage<Optional<NodeDescriptor>> identify(String hostAndPort) {
      return CompletableFuture.completedFuture(Optional.empty());
    }

    @Override
    public CompletionStage<Optional<byte[]>> ringSnapshot(String hostAndPort) {
      return CompletableFuture.completedFuture(Optional.empty());
    }

    @Override
    public CompletionStage<Reply> stage(String hostAndPort, Change change, NodeDescriptor self) {
      return CompletableFuture.completedFuture(new NoAnswer());
    }
  }
}
