package io.gramme.cluster.ringstate;

import static io.gramme.cluster.ringstate.Nodes.ANN;
import static io.gramme.cluster.ringstate.Nodes.BOB;
import static io.gramme.cluster.ringstate.Nodes.CAT;
import static io.gramme.cluster.ringstate.Nodes.LATER;
import static io.gramme.cluster.ringstate.Nodes.PASSED;
import static io.gramme.cluster.ringstate.Nodes.descriptor;
import static io.gramme.cluster.ringstate.Nodes.first;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.gramme.cluster.SilentListeners;
import io.gramme.cluster.liveness.FormatVersions;
import io.gramme.cluster.liveness.NodeDescriptor;
import io.gramme.cluster.liveness.ProbeAnswer;
import io.gramme.cluster.ringstate.RingProtocol.Adopt;
import io.gramme.cluster.ringstate.RingProtocol.ChangesStaged;
import io.gramme.cluster.ringstate.RingProtocol.Clear;
import io.gramme.cluster.ringstate.RingProtocol.Commit;
import io.gramme.cluster.ringstate.RingProtocol.CreateRing;
import io.gramme.cluster.ringstate.RingProtocol.GetPlan;
import io.gramme.cluster.ringstate.RingProtocol.GetRingSnapshot;
import io.gramme.cluster.ringstate.RingProtocol.Introduce;
import io.gramme.cluster.ringstate.RingProtocol.IntroductionReply;
import io.gramme.cluster.ringstate.RingProtocol.MeetMember;
import io.gramme.cluster.ringstate.RingProtocol.Outcome;
import io.gramme.cluster.ringstate.RingProtocol.Planned;
import io.gramme.cluster.ringstate.RingProtocol.PublishProgress;
import io.gramme.cluster.ringstate.RingProtocol.Refused;
import io.gramme.cluster.ringstate.RingProtocol.RingAdopted;
import io.gramme.cluster.ringstate.RingProtocol.SnapshotRead;
import io.gramme.cluster.ringstate.RingProtocol.Stage;
import io.gramme.cluster.ringstate.RingProtocol.StageNewcomer;
import io.gramme.core.model.BuildVersion;
import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.ReapMark;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingId;
import io.gramme.core.ring.RingIdentity;
import io.gramme.core.ring.TransferProgress;
import io.gramme.core.ring.plan.Change;
import io.gramme.core.ring.plan.MembershipPlan;
import io.gramme.platform.wire.ShippedConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The replies of a node's ring keeper, and the data that survives a restart. */
@Tag("cluster")
class RingKeeperTest {

  private static final NodeDescriptor EMPTY_BOB =
      new NodeDescriptor(BOB, 100, "", "elsewhere:8098", "other disk", 7);
  private static final String OTHERWISE =
      ". If this one is the right one, stop the other and then restart this one";
  private static final String BOB_RUNS =
      "node bob runs already at bob:8098 since start 1: stop this one, or give it another id"
          + OTHERWISE;

  @TempDir static Path snapshots;

  @AutoClose("shutdownTestKit")
  private final ActorTestKit kit = ActorTestKit.create("keeper", config());

  private final Map<String, ProbeAnswer> answering = new ConcurrentHashMap<>();
  private final BlockingQueue<Ring> rings = new LinkedBlockingQueue<>();
  private final BlockingQueue<RingState> states = new LinkedBlockingQueue<>();
  private final BlockingQueue<RingDelta> delta = new LinkedBlockingQueue<>();
  private final AtomicReference<List<NodeDescriptor>> rejected = new AtomicReference<>();
  private final AtomicInteger lostProbes = new AtomicInteger();
  private final TestProbe<Outcome> client = kit.createTestProbe();
  private final TestProbe<IntroductionReply> introductions = kit.createTestProbe();
  private ActorRef<RingProtocol.Command> keeper = start(ANN);

  @Test
  void createsRingOnceAndReadsItAfterRestart() {
    createRing(ANN, BOB);
    assertThat(next(rings).version()).isEqualTo(first(ANN, BOB));
    keeper.tell(new CreateRing(List.of(descriptor(ANN, 1)), 8, 2, client.getRef()));
    assertThat(refusal()).contains("already has a ring");
    RingState before = lastState();
    restart(ANN);
    assertThat(lastState()).isEqualTo(before);
    assertThat(before.addresses()).isEqualTo(Nodes.addresses(ANN, BOB));
  }

  @Test
  void adoptsOnlyRingThatContainsNode() {
    keeper.tell(new Adopt(RingSnapshot.of(Nodes.founded(BOB, CAT)).toBytes(), client.getRef()));
    assertThat(refusal()).isEqualTo("the ring does not contain node ann");
    keeper.tell(new Adopt(new byte[] {1, 2, 3}, client.getRef()));
    assertThat(refusal()).isNotEmpty();
    byte[] snapshot = RingSnapshot.of(Nodes.founded(ANN, BOB)).toBytes();
    keeper.tell(new Adopt(snapshot, client.getRef()));
    client.expectMessage(new RingAdopted(first(ANN, BOB).id(), 1));
    keeper.tell(new GetRingSnapshot(client.getRef()));
    assertThat(client.expectMessageClass(SnapshotRead.class).snapshot()).isEqualTo(snapshot);
    keeper.tell(new Adopt(RingSnapshot.of(Nodes.founded(ANN)).toBytes(), client.getRef()));
    assertThat(refusal()).contains("has another ring");
  }

  @Test
  void stagesStoresBroadcastsAndClearsChanges() {
    createRing(ANN, BOB);
    keeper.tell(new Stage(new Change.Leave(BOB), LATER, client.getRef()));
    StagedChanges staged = client.expectMessageClass(ChangesStaged.class).staged();
    assertThat(staged.inOrder()).containsExactly(new Change.Leave(BOB));
    Awaitility.await().until(() -> delta.stream().anyMatch(it -> it.staged().equals(staged)));
    restart(ANN);
    keeper.tell(new Stage(new Change.Capacity(BOB, 300), LATER, client.getRef()));
    assertThat(client.expectMessageClass(ChangesStaged.class).staged().inOrder())
        .containsExactly(new Change.Capacity(BOB, 300));
    keeper.tell(new Clear(LATER, client.getRef()));
    assertThat(client.expectMessageClass(ChangesStaged.class).staged().inOrder()).isEmpty();
  }

  /** Its operator has seen a failure, and may have cleared or staged at another node since. */
  @Test
  void rejectsOrderAfterItsDeadline() {
    createRing(ANN, BOB);
    keeper.tell(new Stage(new Change.Capacity(BOB, 300), LATER, client.getRef()));
    client.expectMessageClass(ChangesStaged.class);
    RingId plan = plan().id();
    for (RingProtocol.Order late :
        List.of(
            new Stage(new Change.Leave(BOB), PASSED, client.getRef()),
            new Clear(PASSED, client.getRef()),
            new Commit(plan, true, PASSED, client.getRef()))) {
      keeper.tell(late);
      assertThat(refusal()).contains("changed nothing");
    }
    assertThat(plan().id()).isEqualTo(plan);
  }

  @Test
  void commitsOnlyCheckedPlan() {
    createRing(ANN);
    stageJoin(BOB);
    MembershipPlan plan = plan();
    assertThat(plan.target().members()).containsExactly(Member.of(ANN), Member.of(BOB));
    keeper.tell(new Commit(RingId.NONE, true, LATER, client.getRef()));
    assertThat(refusal()).contains("is outdated");
    keeper.tell(new Commit(plan.id(), false, LATER, client.getRef()));
    assertThat(refusal()).contains("bob is to join, but does not answer");
    keeper.tell(new Commit(plan.id(), true, LATER, client.getRef()));
    assertThat(client.expectMessageClass(RingAdopted.class).epoch()).isEqualTo(2);
    RingState state = lastState();
    assertThat(state.ring().orElseThrow().version().members()).hasSize(2);
    assertThat(state.staged().changes()).isEmpty();
    assertThat(state.addresses().of(BOB)).isPresent();
    keeper.tell(new Commit(plan.id(), true, LATER, client.getRef()));
    assertThat(refusal()).contains("is outdated");
  }

  @Test
  void storesProgressOfCurrentRingOnly() {
    createRing(ANN);
    stageJoin(BOB);
    keeper.tell(new Commit(plan().id(), true, LATER, client.getRef()));
    RingId ring = client.expectMessageClass(RingAdopted.class).ring();
    keeper.tell(new PublishProgress(first(ANN).id(), 1, TransferProgress.READY));
    keeper.tell(new PublishProgress(ring, 2, TransferProgress.READY));
    Awaitility.await()
        .until(
            () -> lastState().ring().orElseThrow().progress().has(2, ANN, TransferProgress.READY));
    assertThat(lastState().ring().orElseThrow().progress().byPartition()).hasSize(1);
    restart(ANN);
    assertThat(lastState().ring().orElseThrow().progress().has(2, ANN, TransferProgress.READY))
        .isTrue();
  }

  @Test
  void rejectsNodeWhenEarlierStartStillAnswers() {
    createRing(ANN, BOB);
    NodeDescriptor twin = new NodeDescriptor(BOB, 100, "", "elsewhere:8098", "disk-of-bob", 2);
    answering.put("bob:8098", answer(BOB, 1));
    introduce(
        twin,
        "node bob runs already at bob:8098 since start 1, and this one has a copy of the data"
            + " directory: stop this one"
            + OTHERWISE);
    answering.clear();
    NodeDescriptor restarted = new NodeDescriptor(BOB, 100, "", "elsewhere:8098", "disk-of-bob", 3);
    introduce(restarted, "");
    introduce(
        descriptor(BOB, 1),
        "node bob was last seen at elsewhere:8098 with start 3, and this"
            + " is start 1: an older incarnation or a copy of the data directory"
            + OTHERWISE);
    assertThat(lastState().addresses().of(BOB)).contains(restarted.address());
  }

  @Test
  void rejectsDuplicateAlsoAfterTheMemberHasStopped() {
    createRing(ANN, BOB);
    answering.put("bob:8098", answer(BOB, 1));
    introduce(EMPTY_BOB, BOB_RUNS);
    answering.clear();
    introduce(EMPTY_BOB, BOB_RUNS);
    meet(EMPTY_BOB, lastState());
    assertThat(refusal()).isEqualTo(BOB_RUNS);
    introduce(descriptor(BOB, 9), "");
  }

  @Test
  void rejectsDuplicateWhenSomeProbesOfTheMemberAreLost() {
    createRing(ANN, BOB);
    answering.put("bob:8098", answer(BOB, 1));
    lostProbes.set(3);
    introduce(EMPTY_BOB, BOB_RUNS);
  }

  @Test
  void rejectsDuplicateWhenTheMemberHasJustRestarted() {
    createRing(ANN, BOB);
    answering.put("bob:8098", answer(BOB, 9));
    introduce(EMPTY_BOB, BOB_RUNS);
  }

  @Test
  void acceptsEmptyNodeWhenTheMemberStaysSilent() {
    createRing(ANN, BOB);
    introduce(EMPTY_BOB, "");
    assertThat(lastState().addresses().of(BOB)).contains(EMPTY_BOB.address());
  }

  @Test
  void reportsDuplicateUntilItStops() {
    createRing(ANN, BOB);
    answering.put("bob:8098", answer(BOB, 1));
    introduce(EMPTY_BOB, BOB_RUNS);
    assertThat(rejected.get()).containsExactly(EMPTY_BOB);
    Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> rejected.get().isEmpty());
    answering.clear();
    introduce(EMPTY_BOB, BOB_RUNS);
  }

  @Test
  void storesNewAddressOfMemberUnlessEarlierStartAnswers() {
    createRing(ANN, BOB);
    NodeDescriptor moved = new NodeDescriptor(BOB, 100, "", "elsewhere:8098", "disk-of-bob", 2);
    meet(moved, Nodes.founded(ANN, BOB, CAT));
    assertThat(refusal()).isEqualTo("node bob at elsewhere:8098 belongs to another ring");
    answering.put("bob:8098", answer(BOB, 1));
    meet(EMPTY_BOB, lastState());
    assertThat(refusal()).startsWith("node bob runs already at bob:8098");
    answering.put("bob:8098", answer(CAT, 1));
    meet(moved, lastState());
    client.expectMessage(new RingAdopted(first(ANN, BOB).id(), 1));
    assertThat(lastState().addresses().of(BOB)).contains(moved.address());
  }

  private void meet(NodeDescriptor member, RingState state) {
    keeper.tell(new MeetMember(member, RingSnapshot.of(state).toBytes(), client.getRef()));
  }

  @Test
  void rejectsJoinWhenNodeWithSameIdAnswers() {
    createRing(ANN);
    stageJoin(BOB);
    answering.put("bob:8098", answer(BOB, 1));
    NodeDescriptor twin = new NodeDescriptor(BOB, 100, "", "elsewhere:8098", "other disk", 7);
    keeper.tell(
        new StageNewcomer(
            new Change.Join(Member.of(BOB)), twin, MemberSupport.EMPTY, LATER, client.getRef()));
    assertThat(refusal()).startsWith("node bob runs already at bob:8098");
    NodeDescriptor me = new NodeDescriptor(ANN, 100, "", "elsewhere:8098", "other disk", 7);
    introduce(
        me,
        "node ann runs already at ann:8098 since start 1: stop this one, or give it another id"
            + OTHERWISE);
  }

  @Test
  void readsWholeStateFromSnapshotAfterHundredEvents() {
    createRing(ANN);
    stageJoin(BOB);
    keeper.tell(new Commit(plan().id(), true, LATER, client.getRef()));
    client.expectMessageClass(RingAdopted.class);
    for (int i = 0; i < 130; i++) {
      keeper.tell(new Stage(new Change.Capacity(ANN, 100 + i), LATER, client.getRef()));
      client.expectMessageClass(ChangesStaged.class);
    }
    RingState before = lastState();
    Awaitility.await().until(() -> snapshots.toFile().list().length > 0);
    restart(ANN);
    assertThat(lastState()).isEqualTo(before);
    assertThat(before.versions()).hasSize(2);
  }

  /** By this, a node detects that its disk is an older copy. */
  @Test
  void repliesWithOtherKnownStartOfNode() {
    createRing(ANN, BOB);
    introduce(descriptor(BOB, 5), new IntroductionReply(ANN, "", 1, 0));
    introduce(descriptor(BOB, 5), new IntroductionReply(ANN, "", 1, 0));
    introduce(descriptor(BOB, 9), new IntroductionReply(ANN, "", 5, 0));
  }

  private void stageJoin(NodeId node) {
    keeper.tell(
        new StageNewcomer(
            new Change.Join(Member.of(node)),
            descriptor(node, 1),
            MemberSupport.EMPTY,
            LATER,
            client.getRef()));
    client.expectMessageClass(ChangesStaged.class);
  }

  private MembershipPlan plan() {
    keeper.tell(new GetPlan(client.getRef()));
    return client.expectMessageClass(Planned.class).plan();
  }

  private void createRing(NodeId... nodes) {
    List<NodeDescriptor> all = Stream.of(nodes).map(id -> descriptor(id, 1)).toList();
    keeper.tell(new CreateRing(all, 8, 2, client.getRef()));
    client.expectMessage(new RingAdopted(first(nodes).id(), 1));
  }

  private void introduce(NodeDescriptor descriptor, String expected) {
    keeper.tell(new Introduce(descriptor, introductions.getRef()));
    assertThat(introductions.receiveMessage().objection()).isEqualTo(expected);
  }

  private void introduce(NodeDescriptor descriptor, IntroductionReply expected) {
    keeper.tell(new Introduce(descriptor, introductions.getRef()));
    introductions.expectMessage(expected);
  }

  private String refusal() {
    return String.join("; ", client.expectMessageClass(Refused.class).reasons());
  }

  private RingState lastState() {
    Awaitility.await().until(() -> !states.isEmpty());
    return states.stream().reduce((earlier, later) -> later).orElseThrow();
  }

  private static <T> T next(BlockingQueue<T> published) {
    Awaitility.await().until(() -> !published.isEmpty());
    return published.remove();
  }

  private void restart(NodeId self) {
    kit.stop(keeper);
    states.clear();
    keeper = start(self);
  }

  private static ProbeAnswer answer(NodeId id, long startCount) {
    return new ProbeAnswer(
        id,
        startCount,
        "",
        "",
        0,
        id + ":8098",
        "disk-of-" + id,
        1,
        RingIdentity.NONE,
        FormatVersions.OURS,
        BuildVersion.OURS.number(),
        Set.of(),
        ReapMark.NEW,
        false,
        0,
        0);
  }

  private ActorRef<RingProtocol.Command> start(NodeId self) {
    return kit.spawn(
        RingKeeper.create(
            new RingKeeper.Dependencies(
                descriptor(self, 1),
                (endpoint, asker, isPeer) ->
                    CompletableFuture.completedFuture(
                        Optional.ofNullable(answering.get(endpoint))
                            .filter(answer -> lostProbes.getAndDecrement() <= 0)),
                () -> CompletableFuture.completedFuture(StorageReport.NONE),
                () -> 1,
                () -> 1_000,
                () -> false,
                () -> false,
                directory -> 0,
                new SilentListeners.OfRingKeeper() {
                  @Override
                  public void ringChanged(Ring now) {
                    rings.add(now);
                  }

                  @Override
                  public void stateChanged(RingState now) {
                    states.add(now);
                  }

                  @Override
                  public void changeMade(RingDelta now) {
                    delta.add(now);
                  }

                  @Override
                  public void rejectedChanged(List<NodeDescriptor> now) {
                    rejected.set(now);
                  }
                })));
  }

  private static com.typesafe.config.Config config() {
    try {
      Path endpoint = Files.createTempDirectory(snapshots, "keeper");
      return ConfigFactory.parseString(
              "pekko { loglevel = OFF,"
                  + " persistence.journal.plugin = pekko.persistence.journal.inmem,"
                  + " persistence.journal.inmem.test-serialization = on,"
                  + " persistence.snapshot-store.plugin = pekko.persistence.snapshot-store.local,"
                  + " persistence.snapshot-store.local.dir = \""
                  + endpoint
                  + "\" }")
          .withFallback(ShippedConfig.controlMessages());
    } catch (IOException e) {
      throw new java.io.UncheckedIOException(e);
    }
  }
}
