package io.gramme.cluster.ringstate;

import static io.gramme.cluster.ringstate.Nodes.ANN;
import static io.gramme.cluster.ringstate.Nodes.BOB;
import static io.gramme.cluster.ringstate.Nodes.CAT;
import static io.gramme.cluster.ringstate.Nodes.descriptor;
import static io.gramme.cluster.ringstate.Nodes.first;
import static io.gramme.cluster.ringstate.Nodes.founded;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.gramme.cluster.SilentListeners;
import io.gramme.cluster.liveness.NodeDescriptor;
import io.gramme.cluster.liveness.PeerEndpoints;
import io.gramme.cluster.liveness.Peers;
import io.gramme.cluster.ringstate.RingGossip.Broadcast;
import io.gramme.cluster.ringstate.RingGossip.Gossip;
import io.gramme.cluster.ringstate.RingGossip.PeersChanged;
import io.gramme.cluster.ringstate.RingGossip.RingStateChanged;
import io.gramme.cluster.ringstate.RingProtocol.Introduce;
import io.gramme.cluster.ringstate.RingProtocol.IntroductionReply;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.plan.Change;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingDeque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.FishingOutcomes;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The messages of ann's gossip actor to bob, whose actors are probes. */
class RingGossipTest {

  @AutoClose("shutdownTestKit")
  private final ActorTestKit kit =
      ActorTestKit.create("gossip", ConfigFactory.parseString("pekko.loglevel = OFF"));

  private final TestProbe<RingProtocol.Command> bobsKeeper = kit.createTestProbe();
  private final TestProbe<RingGossip.Command> bobsGossip = kit.createTestProbe();
  private final TestProbe<RingProtocol.Command> keeper = kit.createTestProbe();
  private final BlockingDeque<PeerEndpoints> endpoints = new LinkedBlockingDeque<>();
  private final BlockingDeque<MembershipStatus> statuses = new LinkedBlockingDeque<>();
  private final BlockingDeque<Long> earlierStarts = new LinkedBlockingDeque<>();
  private final BlockingDeque<Long> startsToExceed = new LinkedBlockingDeque<>();
  private final BlockingDeque<Change> staged = new LinkedBlockingDeque<>();

  RingGossipTest() {
    kit.spawn(forwarding(bobsKeeper.getRef()), RingKeeper.PATH);
    kit.spawn(forwarding(bobsGossip.getRef()), RingGossip.PATH);
  }

  @Test
  void introducesNodeToPeerBeforeGossip() {
    ActorRef<RingGossip.Command> gossip = inTheRingOf(ANN, BOB);
    Introduce introduced = bobsKeeper.expectMessageClass(Introduce.class);
    assertThat(introduced.candidate()).isEqualTo(descriptor(ANN, 1));
    assertThat(endpoints.peekLast().mayJoin()).isFalse();
    gossip.tell(new Broadcast(RingDelta.about(first(ANN, BOB).id())));
    introduced.replyTo().tell(new IntroductionReply(BOB, ""));
    Gossip opening = bobsGossip.expectMessageClass(Gossip.class);
    assertThat(opening.digest()).isEqualTo(founded(ANN, BOB).digest());
    assertThat(opening.page().decoded())
        .as("changes from before bob accepted ann are not sent")
        .isEqualTo(RingDelta.about(first(ANN, BOB).id()));
    Awaitility.await().until(() -> endpoints.peekLast().mayJoin());
    assertThat(statuses.peekLast().mayServe()).isTrue();
  }

  @Test
  void rejectedNodeNeitherServesNorGossipsUntilPeerAcceptsIt() {
    ActorRef<RingGossip.Command> gossip = inTheRingOf(ANN, BOB, CAT);
    ActorRef<IntroductionReply> replies = bobsKeeper.expectMessageClass(Introduce.class).replyTo();
    replies.tell(new IntroductionReply(CAT, "node ann was last seen"));
    Awaitility.await().until(() -> !statuses.peekLast().mayServe());
    assertThat(statuses.peekLast())
        .isEqualTo(new MembershipStatus(MembershipStatus.Kind.REFUSED, "node ann was last seen"));
    replies.tell(new IntroductionReply(BOB, ""));
    gossip.tell(new Broadcast(founded(ANN, BOB, CAT).everything()));
    bobsGossip.expectNoMessage(Duration.ofMillis(100));
    assertThat(endpoints.peekLast().mayJoin()).isFalse();
    replies.tell(new IntroductionReply(CAT, ""));
    bobsGossip.expectMessageClass(Gossip.class);
    assertThat(statuses.peekLast().mayServe()).isTrue();
    assertThat(endpoints.peekLast().mayJoin()).isTrue();
  }

  /** Bob may have restarted, or have a version that accepts a duplicate after one missed probe. */
  @Test
  void duplicateStaysRejectedAndAsksNoPeerAgain() {
    ActorRef<RingGossip.Command> gossip = inTheRingOf(ANN, BOB, CAT);
    ActorRef<IntroductionReply> replies = bobsKeeper.expectMessageClass(Introduce.class).replyTo();
    replies.tell(new IntroductionReply(CAT, "node ann runs already at h9:1 since start 1"));
    Awaitility.await().until(() -> !statuses.peekLast().mayServe());
    // Introductions from before the objection can still arrive.
    Awaitility.await()
        .atMost(Duration.ofSeconds(20))
        .untilAsserted(() -> bobsKeeper.expectNoMessage(Duration.ofMillis(1_500)));
    replies.tell(new IntroductionReply(CAT, ""));
    replies.tell(new IntroductionReply(BOB, ""));
    enter(gossip, ANN, BOB, CAT);
    bobsGossip.expectNoMessage(Duration.ofMillis(200));
    assertThat(statuses.peekLast().kind()).isEqualTo(MembershipStatus.Kind.REFUSED);
    assertThat(endpoints.peekLast().mayJoin()).isFalse();
  }

  /** Only peers that accept the node count: others may mean another process. */
  @Test
  void reportsOtherStartThatPeerKnows() throws InterruptedException {
    inTheRingOf(ANN, BOB, CAT);
    ActorRef<IntroductionReply> replies = bobsKeeper.expectMessageClass(Introduce.class).replyTo();
    replies.tell(new IntroductionReply(CAT, "node ann was last seen", 8, 0));
    replies.tell(new IntroductionReply(BOB, "", 7, 0));
    assertThat(earlierStarts.poll(1, TimeUnit.MINUTES)).isEqualTo(7);
  }

  @Test
  void staysRejectedWhenLaterStartHasReplacedThisOne() {
    ActorRef<RingGossip.Command> gossip = inTheRingOf(ANN, BOB);
    RingState state = founded(ANN, BOB);
    AddressBook later = AddressBook.EMPTY.with(ANN, descriptor(ANN, 9).address());
    gossip.tell(new RingStateChanged(state.merge(RingDelta.about(state.root()).with(later))));
    // Each turn repeats the introduction.
    for (int turn = 0; turn < 3; turn++) bobsKeeper.expectMessageClass(Introduce.class);
    assertThat(statuses.peekLast().isRejected()).isTrue();
    assertThat(startsToExceed).isEmpty();
  }

  @Test
  void repeatsIntroductionWhenPeerDoesNotAnswer() {
    inTheRingOf(ANN, BOB);
    bobsKeeper.expectMessageClass(Introduce.class);
    bobsKeeper.expectMessageClass(Introduce.class);
  }

  @Test
  void broadcastsChangeToReachablePeersAtOnce() {
    ActorRef<RingGossip.Command> gossip = inTheRingOf(ANN, BOB);
    bobsKeeper.expectMessageClass(Introduce.class).replyTo().tell(new IntroductionReply(BOB, ""));
    bobsGossip.expectMessageClass(Gossip.class);
    RingState state = founded(ANN, BOB);
    StagedChanges staged = state.staged().with(new Change.Leave(BOB), 5, ANN);
    RingDelta delta = RingDelta.about(state.root()).with(staged);
    gossip.tell(new RingStateChanged(state.merge(delta)));
    gossip.tell(new Broadcast(delta));
    bobsGossip.fishForMessage(
        Duration.ofSeconds(5),
        message ->
            message instanceof Gossip sent && sent.page().decoded().staged().equals(staged)
                ? FishingOutcomes.complete()
                : FishingOutcomes.continueAndIgnore());
  }

  @Test
  void repliesToGossipAfterKeeperMergedIt() {
    ActorRef<RingGossip.Command> gossip = inTheRingOf(ANN, BOB);
    RingState bobs =
        founded(ANN, BOB).merge(RingDelta.about(first(ANN, BOB).id()).with(Nodes.addresses(BOB)));
    RingDelta delta =
        RingDelta.about(bobs.root()).with(bobs.staged().with(new Change.Leave(ANN), 9, BOB));
    gossip.tell(
        new Gossip(BOB, RingDigest.BLANK, EncodedRingDelta.of(delta), 0, bobsGossip.getRef()));
    RingKeeper.MergeDelta merge = keeper.expectMessageClass(RingKeeper.MergeDelta.class);
    assertThat(merge.delta()).isEqualTo(delta);
    merge.whenMerged().accept(bobs.merge(delta));
    Gossip answer = bobsGossip.expectMessageClass(Gossip.class);
    assertThat(answer.turn()).isEqualTo(1);
    assertThat(RingState.BLANK.merge(answer.page().decoded())).isEqualTo(bobs.merge(delta));
  }

  @Test
  void nodeWithoutRingMergesOnlyRingThatContainsIt() {
    ActorRef<RingGossip.Command> gossip = start(List.of());
    RingState theirs = founded(BOB, CAT);
    gossip.tell(
        new Gossip(
            BOB,
            theirs.digest(),
            EncodedRingDelta.of(theirs.everything()),
            1,
            bobsGossip.getRef()));
    Awaitility.await().until(() -> !endpoints.isEmpty());
    assertThat(endpoints.peekLast().participants()).containsOnlyKeys(BOB, CAT);
    assertThat(endpoints.peekLast().mayJoin()).isFalse();
    keeper.expectNoMessage(Duration.ZERO);
    RingState ours = founded(ANN, BOB);
    gossip.tell(
        new Gossip(
            BOB, ours.digest(), EncodedRingDelta.of(ours.everything()), 1, bobsGossip.getRef()));
    RingDelta merged = keeper.expectMessageClass(RingKeeper.MergeDelta.class).delta();
    assertThat(RingState.BLANK.merge(merged)).isEqualTo(ours);
  }

  @Test
  void ignoresGossipOfAnotherRing() {
    ActorRef<RingGossip.Command> gossip = inTheRingOf(ANN, BOB);
    RingState other = founded(ANN, BOB, CAT);
    gossip.tell(
        new Gossip(
            CAT, other.digest(), EncodedRingDelta.of(other.everything()), 0, bobsGossip.getRef()));
    gossip.tell(
        new RingGossip.GetPlanInputs(kit.<RingGossip.PlanInputsReply>createTestProbe().getRef()));
    keeper.expectNoMessage(Duration.ofMillis(100));
  }

  @Test
  void nodeWithoutRingAdoptsRingOfSeedThatContainsIt() {
    byte[] ringSnapshot = RingSnapshot.of(founded(ANN, BOB)).toBytes();
    start(List.of("bob:8098"), ringSnapshot).tell(new RingStateChanged(RingState.BLANK));
    RingProtocol.Adopt adopt = keeper.expectMessageClass(RingProtocol.Adopt.class);
    assertThat(adopt.snapshot()).isEqualTo(ringSnapshot);
  }

  @Test
  void nodeThatHasLeftAsksNoSeedWhileItReadsItsJournal() throws InterruptedException {
    RingState others = founded(BOB, CAT);
    ActorRef<RingGossip.Command> gossip =
        start(List.of("bob:8098"), RingSnapshot.of(others).toBytes());
    gossip.tell(new PeersChanged(Peers.NONE));
    assertThat(staged.poll(500, TimeUnit.MILLISECONDS)).isNull();
    gossip.tell(new RingStateChanged(others));
    assertThat(statuses.poll(1, TimeUnit.MINUTES).kind())
        .isEqualTo(MembershipStatus.Kind.NOT_A_MEMBER);
    assertThat(staged).isEmpty();
  }

  @Test
  void memberNeverReportsThatItHasNoRing() throws InterruptedException {
    ActorRef<RingGossip.Command> gossip = start(List.of());
    gossip.tell(new PeersChanged(Peers.NONE));
    gossip.tell(new RingStateChanged(founded(ANN, BOB)));
    assertThat(statuses.poll(1, TimeUnit.MINUTES).kind()).isEqualTo(MembershipStatus.Kind.MEMBER);
  }

  private ActorRef<RingGossip.Command> inTheRingOf(NodeId... nodes) {
    ActorRef<RingGossip.Command> gossip = start(List.of());
    enter(gossip, nodes);
    return gossip;
  }

  private void enter(ActorRef<RingGossip.Command> gossip, NodeId... ring) {
    gossip.tell(new RingStateChanged(founded(ring)));
    String here = kit.system().address().toString();
    gossip.tell(new PeersChanged(new Peers(Map.of(BOB, new Peers.Peer(BOB, here, true)))));
  }

  private ActorRef<RingGossip.Command> start(List<String> seeds, byte... ringSnapshot) {
    SeedClient client =
        new SeedClient() {
          @Override
          public CompletionStage<Optional<NodeDescriptor>> identify(String hostAndPort) {
            return CompletableFuture.completedFuture(Optional.of(descriptor(BOB, 2)));
          }

          @Override
          public CompletionStage<Optional<byte[]>> ringSnapshot(String hostAndPort) {
            return CompletableFuture.completedFuture(Optional.of(ringSnapshot));
          }

          @Override
          public CompletionStage<Reply> stage(
              String hostAndPort, Change change, NodeDescriptor self) {
            staged.add(change);
            return CompletableFuture.completedFuture(new NoAnswer());
          }
        };
    return kit.spawn(
        RingGossip.create(
            new RingGossip.Dependencies(
                descriptor(ANN, 1),
                seeds,
                client,
                () -> CompletableFuture.completedFuture(StorageReport.NONE),
                bound -> 0,
                keeper.getRef(),
                new SilentListeners.OfRingGossip() {
                  @Override
                  public void endpointsChanged(PeerEndpoints now) {
                    endpoints.add(now);
                  }

                  @Override
                  public void statusChanged(MembershipStatus now) {
                    statuses.add(now);
                  }

                  @Override
                  public void accepted(IntroductionReply reply) {
                    earlierStarts.add(reply.earlierStart());
                  }

                  @Override
                  public void exceedStart(long now) {
                    startsToExceed.add(now);
                  }
                })));
  }

  private static <T> Behavior<T> forwarding(ActorRef<T> to) {
    return Behaviors.receive((context, message) -> {
      to.tell(message);
      return Behaviors.same();
    });
  }
}
