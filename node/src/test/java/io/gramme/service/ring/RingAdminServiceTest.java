package io.gramme.service.ring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

import com.typesafe.config.ConfigFactory;
import io.gramme.cluster.liveness.FormatVersions;
import io.gramme.cluster.liveness.NodeDescriptor;
import io.gramme.cluster.liveness.Peers;
import io.gramme.cluster.ringstate.AddressBook;
import io.gramme.cluster.ringstate.RingDelta;
import io.gramme.cluster.ringstate.RingProtocol;
import io.gramme.cluster.ringstate.RingState;
import io.gramme.cluster.ringstate.SeedClient;
import io.gramme.cluster.ringstate.StagedChanges;
import io.gramme.config.NodeSettings.NewRingSettings;
import io.gramme.core.model.BuildVersion;
import io.gramme.core.model.Endpoint;
import io.gramme.core.model.Feature;
import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingId;
import io.gramme.core.ring.RingVersion;
import io.gramme.core.ring.plan.Change;
import io.gramme.core.ring.plan.MembershipPlan;
import io.gramme.core.ring.plan.PlanInputs;
import io.gramme.documents.Documents;
import io.gramme.documents.NodeIdentity;
import io.gramme.documents.RingCommitted;
import io.gramme.documents.RingExchange;
import io.gramme.documents.TransferStatus;
import io.gramme.repair.transfer.TransfersView;
import io.gramme.service.AdminResult;
import io.gramme.service.Introduction;
import io.gramme.service.NodeView;
import io.gramme.service.TestViews;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Commands of an operator, with a probe for the ring keeper and simulated nodes. */
class RingAdminServiceTest {

  private static final NodeDescriptor ANN = descriptor("ann");
  private static final NodeDescriptor BOB = descriptor("bob");
  private static final RingId PLAN = RingVersion.first(List.of(ANN.member()), 16, 3).id();
  private static final RingProtocol.ChangesStaged STAGED =
      new RingProtocol.ChangesStaged(StagedChanges.none(RingId.NONE));

  @AutoClose("shutdownTestKit")
  private static ActorTestKit kit;

  private final NodeView view = TestViews.create();
  private final TestProbe<RingProtocol.Command> keeper = kit.createTestProbe();
  private final Map<NodeId, Set<Integer>> withoutVote = new ConcurrentHashMap<>();
  private final Others others = new Others();
  private final RingAdminService service =
      new RingAdminService(
          new RingAdminService.Dependencies(
              ANN,
              new NewRingSettings(16, 3),
              view,
              keeper.ref(),
              others,
              others,
              others,
              () -> CompletableFuture.completedStage(null),
              () -> CompletableFuture.completedStage(Map.copyOf(this.withoutVote)),
              new Rejoin(() -> fail("no hints"), () -> fail("no directory")),
              kit.scheduler()));

  private static NodeDescriptor descriptor(String id) {
    return new NodeDescriptor(new NodeId(id), 100, "", id + ":8098", "d-" + id, 7);
  }

  /** Nodes at {@code host:8098} without a ring, and the requests that they received. */
  private static final class Others implements NewNodeClient, SeedClient, TransferControl {

    final Map<Endpoint, Introduction> there = new HashMap<>();
    final List<String> requests = new ArrayList<>();
    Optional<byte[]> charter = Optional.empty();
    SeedClient.Reply seedSays = new SeedClient.Staged();

    @Override
    public CompletionStage<Optional<Introduction>> meet(Endpoint node) {
      return CompletableFuture.completedStage(Optional.ofNullable(there.get(node)));
    }

    @Override
    public CompletionStage<Boolean> deliver(Endpoint node, byte[] charter) {
      requests.add(node + " " + charter.length);
      return CompletableFuture.completedStage(!node.value().startsWith("cat"));
    }

    @Override
    public CompletionStage<Optional<NodeDescriptor>> identify(String hostAndPort) {
      return meet(new Endpoint(hostAndPort)).thenApply(who -> who.map(Introduction::descriptor));
    }

    @Override
    public CompletionStage<Optional<byte[]>> ringSnapshot(String hostAndPort) {
      return CompletableFuture.completedStage(charter);
    }

    @Override
    public CompletionStage<SeedClient.Reply> stage(
        String hostAndPort, Change change, NodeDescriptor self) {
      requests.add(hostAndPort + " " + change);
      return CompletableFuture.completedStage(seedSays);
    }

    @Override
    public TransferStatus status() {
      return TransfersView.NONE.document();
    }

    @Override
    public CompletionStage<Boolean> pause(boolean isPaused) {
      return CompletableFuture.completedStage(isPaused);
    }

    void add(NodeDescriptor descriptor) {
      there.put(
          new Endpoint(descriptor.http()),
          new Introduction(descriptor, 0, FormatVersions.OURS, BuildVersion.OURS.number()));
    }
  }

  @BeforeAll
  static void startKit() {
    kit = ActorTestKit.create("ring-office", ConfigFactory.parseString("pekko.loglevel = OFF"));
  }

  private static AdminResult of(CompletionStage<AdminResult> stage) {
    return stage.toCompletableFuture().join();
  }

  private static Object done(CompletionStage<AdminResult> stage) {
    return Documents.tree(((AdminResult.Done) of(stage)).document()).path("done").asText();
  }

  @Test
  void createsRingAndWaitsUntilAllMembersVote() {
    NodeDescriptor cat = descriptor("cat");
    List.of(ANN, BOB, cat).forEach(others::add);
    CompletionStage<AdminResult> founded =
        service.createRing(
            List.of(new Endpoint("ann:8098"), new Endpoint("bob:8098"), new Endpoint("cat:8098")));
    RingProtocol.CreateRing found = keeper.expectMessageClass(RingProtocol.CreateRing.class);
    assertThat(found.descriptors()).containsExactly(ANN, BOB, cat);
    assertThat(found.partitions()).isEqualTo(16);
    found.replyTo().tell(new RingProtocol.RingAdopted(PLAN, 1));
    keeper
        .expectMessageClass(RingProtocol.GetRingSnapshot.class)
        .replyTo()
        .tell(new RingProtocol.SnapshotRead(new byte[] {1, 2, 3}));
    for (NodeDescriptor each : List.of(ANN, BOB)) withoutVote.put(each.id(), Set.of());
    withoutVote.put(cat.id(), Set.of(1));
    assertThat(founded).failsWithin(Duration.ofMillis(300));
    withoutVote.put(cat.id(), Set.of());
    assertThat(done(founded)).isEqualTo("a ring of 3 nodes is created; cat will receive it soon");
    assertThat(others.requests).containsExactly("bob:8098 3", "cat:8098 3");
  }

  @Test
  void createsNoRingWhenNodeDoesNotAnswer() {
    others.add(ANN);
    assertThat(of(service.createRing(List.of(new Endpoint("ann:8098"), new Endpoint("bob:8098")))))
        .isEqualTo(AdminResult.refused("no node answers at bob:8098"));
    keeper.expectNoMessage();
  }

  @Test
  void returnsRefusalOfKeeper() {
    others.add(ANN);
    CompletionStage<AdminResult> founded = service.createRing(List.of(new Endpoint("ann:8098")));
    keeper
        .expectMessageClass(RingProtocol.CreateRing.class)
        .replyTo()
        .tell(new RingProtocol.Refused(List.of("there is a ring")));
    assertThat(of(founded)).isEqualTo(AdminResult.refused("there is a ring"));
    assertThat(others.requests).isEmpty();
  }

  @Test
  void readsIntroductionBeforeItStagesNode() {
    others.add(BOB);
    CompletionStage<AdminResult> staged =
        service.stage(new MembershipRequest.Join(new Endpoint("bob:8098")));
    RingProtocol.StageNewcomer stage = keeper.expectMessageClass(RingProtocol.StageNewcomer.class);
    assertThat(stage.newcomer()).isEqualTo(BOB);
    assertThat(stage.support().lacking(Feature.FURTHER_REPLICAS, Set.of(BOB.id()))).isEmpty();
    assertThat(stage.change()).isEqualTo(new Change.Join(BOB.member()));
    stage.replyTo().tell(STAGED);
    assertThat(done(staged)).asString().startsWith("staged: bob joins; nothing moves yet; next");
  }

  @Test
  void refusesNodeThatDoesNotAnswer() {
    assertThat(of(service.stage(new MembershipRequest.Join(new Endpoint("bob:8098")))))
        .isEqualTo(AdminResult.refused("no node answers at bob:8098"));
  }

  @Test
  void stagesChangesOfMembers() {
    NodeId bob = BOB.id();
    others.add(descriptor("dan"));
    Map<MembershipRequest, Change> orders =
        Map.of(
            new MembershipRequest.Leave(bob), new Change.Leave(bob),
            new MembershipRequest.ForceRemove(bob), new Change.ForceRemove(bob),
            new MembershipRequest.Capacity(bob, 50), new Change.Capacity(bob, 50),
            new MembershipRequest.Zone(bob, "east"), new Change.Zone(bob, "east"));
    orders.forEach((request, change) -> {
      CompletionStage<AdminResult> staged = service.stage(request);
      RingProtocol.Stage stage = keeper.expectMessageClass(RingProtocol.Stage.class);
      assertThat(stage.change()).isEqualTo(change);
      stage.replyTo().tell(STAGED);
      assertThat(of(staged)).isInstanceOf(AdminResult.Done.class);
    });
    service.stage(new MembershipRequest.Replace(bob, new Endpoint("dan:8098")));
    assertThat(keeper.expectMessageClass(RingProtocol.StageNewcomer.class).change())
        .isEqualTo(new Change.Replace(bob, Member.of(new NodeId("dan"))));
  }

  @Test
  void reportsPendingJoinAfterRequestToSeed() {
    assertThat(done(service.join(new Endpoint("bob:8098"))))
        .asString()
        .startsWith("node ann is staged to join the ring of bob:8098; next");
    assertThat(others.requests).containsExactly("bob:8098 ann joins");
    assertThat(view.reports().waitingFor())
        .isEqualTo("node ann is staged to join the ring of bob:8098, and not committed yet");
  }

  @Test
  void returnsRefusalOfSeed() {
    others.seedSays = new SeedClient.Refused("node ann runs already");
    assertThat(of(service.join(new Endpoint("bob:8098"))))
        .isEqualTo(AdminResult.refused("node ann runs already"));
    others.seedSays = new SeedClient.NoAnswer();
    assertThat(of(service.join(new Endpoint("bob:8098"))))
        .isEqualTo(new AdminResult.NoAnswer("the node at bob:8098"));
    assertThat(view.reports().waitingFor()).isEmpty();
  }

  @Test
  void refusesSecondRing() {
    view.publishRing(Ring.of(RingVersion.first(List.of(ANN.member()), 16, 3)));
    assertThat(of(service.join(new Endpoint("bob:8098"))))
        .isEqualTo(AdminResult.refused("node ann is in a ring already"));
    assertThat(others.requests).isEmpty();
  }

  @Test
  void findsMovedMemberOfSameRing() {
    view.publishRing(Ring.of(RingVersion.first(List.of(ANN.member(), BOB.member()), 16, 3)));
    others.add(BOB);
    assertThat(of(service.join(new Endpoint("bob:8098"))))
        .as("bob has no ring")
        .isEqualTo(AdminResult.refused("node ann is in a ring already"));
    others.charter = Optional.of(new byte[] {7});
    CompletionStage<AdminResult> joined = service.join(new Endpoint("bob:8098"));
    RingProtocol.MeetMember met = keeper.expectMessageClass(RingProtocol.MeetMember.class);
    assertThat(met.member()).isEqualTo(BOB);
    assertThat(met.snapshot()).containsExactly(7);
    met.replyTo().tell(new RingProtocol.RingAdopted(PLAN, 1));
    assertThat(done(joined)).asString().startsWith("node ann has found node bob of its ring");
    view.publishPeers(new Peers(Map.of(BOB.id(), new Peers.Peer(BOB.id(), "", true))));
    assertThat(of(service.join(new Endpoint("bob:8098"))))
        .as("bob is reached")
        .isEqualTo(AdminResult.refused("node ann is in a ring already"));
  }

  @Test
  void commitsShownPlan() {
    CompletionStage<AdminResult> committed = service.commit(PLAN.hex(), true);
    RingProtocol.Commit commit = keeper.expectMessageClass(RingProtocol.Commit.class);
    assertThat(commit.plan()).isEqualTo(PLAN);
    assertThat(commit.force()).isTrue();
    commit.replyTo().tell(new RingProtocol.RingAdopted(PLAN, 4));
    RingCommitted shown = (RingCommitted) ((AdminResult.Done) of(committed)).document();
    assertThat(shown.epoch()).isEqualTo(4);
    assertThat(shown.id()).isEqualTo(PLAN.hex());
    assertThatThrownBy(() -> service.commit("no plan", false))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void commitWaitsForNewNodeThatRunsButIsNotConnectedYet() {
    Ring ring = Ring.of(RingVersion.first(List.of(ANN.member()), 16, 3));
    view.publishState(
        RingState.BLANK.merge(
            RingDelta.about(ring.id())
                .with(ring.version())
                .with(
                    StagedChanges.none(ring.id()).with(new Change.Join(BOB.member()), 1, ANN.id()))
                .with(AddressBook.EMPTY.with(BOB.id(), BOB.address()))));
    MembershipPlan early = planOfJoin(ring, ANN);

    service.commit(early.id().hex(), false);
    answerWith(early);
    keeper.expectMessageClass(RingProtocol.Commit.class);

    others.add(BOB);
    service.commit(early.id().hex(), false);
    answerWith(early);
    answerWith(planOfJoin(ring, ANN, BOB));
    keeper.expectMessageClass(RingProtocol.Commit.class);
  }

  private static MembershipPlan planOfJoin(Ring ring, NodeDescriptor... answering) {
    var reports = new TreeMap<NodeId, PlanInputs.Report>();
    for (NodeDescriptor node : answering)
      reports.put(
          node.id(), new PlanInputs.Report(ring.id(), 1, ring.progress(), new TreeMap<>(), 1));
    return MembershipPlan.of(
        ring, List.of(new Change.Join(BOB.member())), new PlanInputs(reports, 0));
  }

  private void answerWith(MembershipPlan plan) {
    keeper
        .expectMessageClass(RingProtocol.GetPlan.class)
        .replyTo()
        .tell(new RingProtocol.Planned(plan));
  }

  @Test
  void forwardsRequestsOfOtherNodesToKeeper() {
    others.add(BOB);
    service.accept(RingExchange.ofSnapshot(new byte[] {7}, ""));
    assertThat(keeper.expectMessageClass(RingProtocol.Adopt.class).snapshot()).containsExactly(7);
    service.accept(RingExchange.ofNewNode(BOB.document(), Optional.empty()));
    assertThat(keeper.expectMessageClass(RingProtocol.StageNewcomer.class).change())
        .isEqualTo(new Change.Join(BOB.member()));
    service.accept(RingExchange.ofNewNode(BOB.document(), Optional.of("cat")));
    assertThat(keeper.expectMessageClass(RingProtocol.StageNewcomer.class).change())
        .isEqualTo(new Change.Replace(new NodeId("cat"), BOB.member()));
    for (RingExchange invalid :
        List.of(
            new RingExchange(
                Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty()),
            new RingExchange(
                Optional.of("!"), Optional.empty(), Optional.empty(), Optional.empty()),
            RingExchange.ofNewNode(new NodeIdentity("bob", 0, "", "", "", 0), Optional.empty()),
            RingExchange.ofNewNode(BOB.document(), Optional.of("c t"))))
      assertThatThrownBy(() -> service.accept(invalid))
          .isInstanceOf(IllegalArgumentException.class);
  }

  /** Whether an operator names the new node, or it asks for itself. */
  @Test
  void refusesVersionBeforeLastRelease() {
    others.there.put(
        new Endpoint(BOB.http()), new Introduction(BOB, 0, FormatVersions.OURS, "0.5.0"));
    List<CompletionStage<AdminResult>> refused =
        List.of(
            service.stage(new MembershipRequest.Join(new Endpoint(BOB.http()))),
            service.accept(RingExchange.ofNewNode(BOB.document(), Optional.empty())));
    for (var each : refused) assertThat(of(each)).asString().contains("has version 0.5.0");
    keeper.expectNoMessage();
  }

  @Test
  void refusesLastReleaseInFormat6() {
    others.there.put(
        new Endpoint(BOB.http()), new Introduction(BOB, 0, FormatVersions.OURS, "0.6.0"));
    assertThat(of(service.stage(new MembershipRequest.Join(new Endpoint(BOB.http())))))
        .asString()
        .contains("cannot read format 6 of this ring: upgrade it");
  }

  @Test
  void reportsNoAnswerWhenPauseIsNotConfirmed() {
    assertThat(of(service.pause())).isInstanceOf(AdminResult.Done.class);
    assertThat(of(service.resume())).isInstanceOf(AdminResult.NoAnswer.class);
  }
}
