package io.gramme.request.coordination.running;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.gramme.cluster.liveness.Lateness;
import io.gramme.cluster.liveness.Peers;
import io.gramme.config.NodeSettings;
import io.gramme.core.causality.Dot;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.model.Durability;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.Value;
import io.gramme.core.quorum.Requirement;
import io.gramme.core.quorum.Tally.Need;
import io.gramme.platform.stats.Metric;
import io.gramme.platform.stats.NodeStats;
import io.gramme.replica.hints.HintProtocol;
import io.gramme.replica.hints.HintProtocol.CreateHintedVersion;
import io.gramme.replica.hints.HintProtocol.GetHints;
import io.gramme.replica.hints.HintProtocol.RequireRepair;
import io.gramme.replica.hints.HintProtocol.StoreHint;
import io.gramme.replica.vnode.RecordRules;
import io.gramme.replica.vnode.TestNodes;
import io.gramme.replica.vnode.protocol.BatchProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol.CreateVersion;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Get;
import io.gramme.replica.vnode.protocol.VnodeProtocol.KeyRead;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Stored;
import io.gramme.replica.vnode.protocol.VnodeProtocol.VersionCreated;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.ReadPlan;
import io.gramme.request.coordination.Refusal;
import io.gramme.request.coordination.WriteOutcome;
import io.gramme.request.coordination.WritePlan;
import io.gramme.request.coordination.running.CoordinationProtocol.ForwardedWrite;
import io.gramme.request.coordination.running.CoordinationProtocol.WriteAnswered;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.FishingOutcomes;
import org.apache.pekko.actor.testkit.typed.javadsl.ManualTime;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The coordinators of ann, with a probe in place of her vnodes. Her peer bob never responds. */
class CoordinatorsTest {

  private static final ReplicationPolicy POLICY =
      new ReplicationPolicy(3, Reconciliation.KEEP_SIBLINGS);
  private static final Key CART = Key.of("carts", "ann");
  private static final NodeId ANN = new NodeId("ann");
  private static final NodeId BOB = new NodeId("bob");
  private static final long MAX_BYTES = 150_000;
  private static final long MAX_BYTES_TO_PEERS = 200_000;
  private static final Duration LONG = Duration.ofMinutes(1);
  private static final Duration TIMEOUT = Duration.ofMillis(20);
  private static final Duration TOLERANCE = Duration.ofSeconds(2);
  private static final NodeSettings.Requests SETTINGS =
      new NodeSettings.Requests(
          2,
          MAX_BYTES,
          MAX_BYTES_TO_PEERS,
          TIMEOUT,
          16 << 10,
          Duration.ofMillis(1),
          TOLERANCE,
          LONG);
  private static final Siblings MILK =
      Siblings.of(
          new Version(
              new Dot(1, 1), HybridTime.ofMillis(1), VersionVector.EMPTY, Value.text("milk")));

  @AutoClose("shutdownTestKit")
  private static ActorTestKit kit;

  private final NodeStats stats = new NodeStats(0);
  private final TestProbe<VnodeProtocol.Command> vnodes = kit.createTestProbe();
  private final TestProbe<HintProtocol.Command> hints = kit.createTestProbe();
  private final TestProbe<ReadOutcome> reader = kit.createTestProbe();
  private final TestProbe<WriteOutcome> writer = kit.createTestProbe();
  private final TestProbe<WriteAnswered> forwarder = kit.createTestProbe();
  private final ActorRef<Coordinators.Command> coordinators = coordinators();

  private ActorRef<Coordinators.Command> coordinators() {
    return kit.spawn(
        Coordinators.create(
            new Coordinators.Dependencies(
                TestNodes.of(ANN, () -> 1_000, TOLERANCE.toMillis(), stats),
                vnodes.getRef(),
                hints.getRef(),
                new RecordRules(20, 5, 1_000),
                SETTINGS,
                Duration.ofMinutes(10),
                () -> false,
                () -> true,
                new Lateness(() -> 0))));
  }

  @Test
  void asksReplicaAndAnswersClient() {
    Get get = read(1, ANN);
    get.replyTo().tell(new KeyRead(get.request(), ANN, MILK, POLICY, true));
    assertThat(reader.expectMessageClass(ReadOutcome.Found.class).siblings()).isEqualTo(MILK);
    assertThat(get.deadlineMillis()).isEqualTo(1_000 + LONG.toMillis());
  }

  @Test
  void answersClientsFromBatchOfResponses() {
    Get first = read(1, ANN);
    Get second = read(1, ANN);
    List<VnodeProtocol.Reply> replies =
        List.of(
            new KeyRead(first.request(), ANN, MILK, POLICY, true),
            new KeyRead(second.request(), ANN, MILK, POLICY, true));
    first.replyTo().unsafeUpcast().tell(new BatchProtocol.ReplyBatch(replies));
    assertThat(reader.receiveSeveralMessages(2)).hasOnlyElementsOfType(ReadOutcome.Found.class);
  }

  @Test
  void createsVersionLocallyAndAnswersClient() {
    CreateVersion create = write(1, ANN);
    create.replyTo().tell(new VersionCreated(create.request(), ANN, MILK));
    assertThat(writer.expectMessageClass(WriteOutcome.Written.class).siblings()).isEqualTo(MILK);
  }

  @Test
  void namesLimitOfLastReloadWhenOverloaded() {
    coordinators.tell(new Coordinators.ChangeLimits(1, MAX_BYTES));
    read(1, ANN);
    coordinators.tell(new Coordinators.Read(readPlan(1, ANN), LONG, reader.getRef()::tell));
    assertThat(reader.expectMessageClass(ReadOutcome.Refused.class).why().toString())
        .contains("request limit reached: 1 in flight");
  }

  @Test
  void rejectsBytesBeyondLimitUntilOthersAreReleased() {
    Get first = read(1, ANN);
    write(1, ANN);
    coordinators.tell(new Coordinators.Read(readPlan(1, ANN), LONG, reader.getRef()::tell));
    assertOverloaded(reader.expectMessageClass(ReadOutcome.Refused.class).why());
    coordinators.tell(new Coordinators.Write(writePlan(1, ANN), "", LONG, writer.getRef()::tell));
    assertOverloaded(writer.expectMessageClass(WriteOutcome.Refused.class).why());
    forward(writePlan(1, ANN));
    assertOverloaded(((WriteOutcome.Refused) forwarder.receiveMessage().outcome()).why());
    assertThat(stats.total(Metric.REQUESTS_OVERLOADED)).isEqualTo(3);
    first.replyTo().tell(new KeyRead(first.request(), ANN, MILK, POLICY, true));
    reader.expectMessageClass(ReadOutcome.Found.class);
    reader.awaitAssert(() -> {
      coordinators.tell(new Coordinators.Read(readPlan(1, ANN), LONG, reader.getRef()::tell));
      vnodes.expectMessageClass(Get.class, Duration.ofMillis(100));
      return true;
    });
  }

  /** Runs many more requests than the limit, one after the other. */
  @Test
  void releasesPermitWhenRequestEnds() {
    for (int i = 0; i < 50; i++) {
      CreateVersion create =
          writer.awaitAssert(() -> {
            coordinators.tell(
                new Coordinators.Write(writePlan(1, ANN), "", LONG, writer.getRef()::tell));
            return vnodes.expectMessageClass(CreateVersion.class, Duration.ofMillis(100));
          });
      create.replyTo().tell(new VersionCreated(create.request(), ANN, MILK));
      writer.fishForMessage(
          LONG,
          outcome ->
              outcome instanceof WriteOutcome.Written
                  ? FishingOutcomes.complete()
                  : FishingOutcomes.continueAndIgnore());
    }
  }

  /** More failures than the limit of requests. */
  @Test
  void releasesPermitWhenActorFails() {
    for (int i = 0; i < 5; i++) {
      Get get =
          reader.awaitAssert(() -> {
            coordinators.tell(
                new Coordinators.Read(readPlan(1, ANN), LONG, CoordinatorsTest::fail));
            return vnodes.expectMessageClass(Get.class, Duration.ofMillis(100));
          });
      get.replyTo().tell(new KeyRead(get.request(), ANN, MILK, POLICY, true));
    }
  }

  private static void fail(ReadOutcome outcome) {
    // The coordinators themselves report that the limit is reached.
    if (outcome instanceof ReadOutcome.Found) throw new IllegalStateException("planted");
  }

  @Test
  void doesNotWaitForLostNode() {
    coordinators.tell(new Coordinators.PeersChanged(peers(true)));
    Get get = read(2, ANN, BOB);
    coordinators.tell(new Coordinators.PeersChanged(peers(false)));
    assertThat(reader.expectMessageClass(ReadOutcome.Refused.class).why())
        .isEqualTo(new Refusal.Unsatisfied(Requirement.R, 1, 2));
    get.replyTo().tell(new KeyRead(get.request(), ANN, MILK, POLICY, true));
    reader.expectNoMessage(Duration.ZERO);
  }

  @Test
  void coordinatesLocallyWhenForwardedNodeIsLost() {
    coordinators.tell(new Coordinators.PeersChanged(peers(true)));
    coordinators.tell(
        new Coordinators.Write(writePlan(1, BOB, ANN), "bob", LONG, writer.getRef()::tell));
    coordinators.tell(new Coordinators.PeersChanged(peers(false)));
    CreateVersion create = vnodes.expectMessageClass(CreateVersion.class);
    create.replyTo().tell(new VersionCreated(create.request(), ANN, MILK));
    writer.expectMessageClass(WriteOutcome.Written.class);
    assertThat(stats.total(Metric.WRITES_FORWARDED)).isEqualTo(1);
  }

  @Test
  void ignoresAnswersToUnknownRequests() {
    Get get = read(1, ANN);
    get.replyTo().tell(new KeyRead(get.request() + 7, ANN, Siblings.NONE, POLICY, true));
    get.replyTo().tell(new KeyRead(get.request(), BOB, Siblings.NONE, POLICY, true));
    get.replyTo().tell(new KeyRead(get.request(), ANN, MILK, POLICY, true));
    assertThat(reader.expectMessageClass(ReadOutcome.Found.class).siblings()).isEqualTo(MILK);
    get.replyTo().tell(new KeyRead(get.request(), ANN, Siblings.NONE, POLICY, true));
    reader.expectNoMessage(Duration.ZERO);
  }

  @Test
  void coordinatesForwardedWriteLocally() {
    forward(writePlan(1, BOB, ANN));
    CreateVersion create = vnodes.expectMessageClass(CreateVersion.class);
    create.replyTo().tell(new VersionCreated(create.request(), ANN, MILK));
    WriteAnswered answer = forwarder.receiveMessage();
    assertThat(answer.request()).isEqualTo(99);
    assertThat(answer.from()).isEqualTo(ANN);
    assertThat(answer.outcome()).isInstanceOf(WriteOutcome.Written.class);
  }

  @Test
  void completesForwardedWriteDuringStopAndRejectsNext() {
    forward(writePlan(1, ANN));
    CreateVersion create = vnodes.expectMessageClass(CreateVersion.class);
    CompletableFuture<Void> drained = new CompletableFuture<>();
    coordinators.tell(new Coordinators.Stop(drained));
    forward(writePlan(1, ANN));
    assertThat(forwarder.receiveMessage().outcome())
        .isEqualTo(new WriteOutcome.Refused(new Refusal.NotReady(Refusal.STOPPING)));
    assertThat(drained).isNotDone();

    create.replyTo().tell(new VersionCreated(create.request(), ANN, MILK));
    assertThat(forwarder.receiveMessage().outcome()).isInstanceOf(WriteOutcome.Written.class);
    assertThat(drained).succeedsWithin(LONG);
  }

  @Test
  void rejectsForwardedWriteInsteadOfForwardingAgain() {
    coordinators.tell(new Coordinators.PeersChanged(peers(true)));
    forward(writePlan(1, BOB));
    assertThat(forwarder.receiveMessage().outcome())
        .isEqualTo(new WriteOutcome.Refused(new Refusal.NotReady(Refusal.NO_COORDINATOR)));
    forward(writePlan(1, BOB, ANN));
    CreateVersion create = vnodes.expectMessageClass(CreateVersion.class);
    create
        .replyTo()
        .tell(new VnodeProtocol.Refused(create.request(), ANN, VnodeProtocol.Reason.STORE_FAILED));
    assertThat(forwarder.receiveMessage().outcome())
        .isEqualTo(new WriteOutcome.Refused(new Refusal.DiskError(Refusal.DiskError.Kind.FAILING)));
    assertThat(stats.total(Metric.WRITES_FORWARDED)).isZero();
  }

  @Test
  void timesOutAtDeadlineWhenReplicaDoesNotRespond() {
    coordinators.tell(
        new Coordinators.Read(readPlan(1, ANN), Duration.ofMillis(1), reader.getRef()::tell));
    assertThat(passTimeUntil(reader, ReadOutcome.Refused.class).why())
        .isEqualTo(new Refusal.TimedOut());
    coordinators.tell(
        new Coordinators.Write(writePlan(1, ANN), "", Duration.ofMillis(1), writer.getRef()::tell));
    assertThat(passTimeUntil(writer, WriteOutcome.Refused.class).why())
        .isEqualTo(new Refusal.TimedOut());
  }

  /** Timers have steps of ten milliseconds, so this timeout passes after the deadline. */
  @Test
  void reachesDeadlineWhenTimerIsLate() {
    coordinators.tell(
        new Coordinators.Write(writePlan(1, ANN), "", Duration.ofMillis(4), writer.getRef()::tell));
    assertThat(passTimeUntil(writer, WriteOutcome.Refused.class).why())
        .isEqualTo(new Refusal.TimedOut());
  }

  @Test
  void fallbackReadsItsHints() {
    coordinators.tell(new Coordinators.Read(readPlan(1, BOB), LONG, reader.getRef()::tell));
    GetHints getHints = hints.expectMessageClass(GetHints.class);
    getHints.replyTo().tell(new KeyRead(getHints.request(), ANN, MILK, POLICY, false));
    assertThat(reader.expectMessageClass(ReadOutcome.Found.class).siblings()).isEqualTo(MILK);
    assertThat(stats.total(Metric.FALLBACKS_ASKED)).isEqualTo(1);
  }

  @Test
  void countsAndReportsUnverifiedNotFound() {
    Get get = read(1, ANN);
    get.replyTo().tell(new KeyRead(get.request(), ANN, Siblings.NONE, POLICY, false));
    assertThat(reader.expectMessageClass(ReadOutcome.Refused.class).why())
        .isEqualTo(new Refusal.Unsatisfied(Requirement.R, 0, 1, List.of(ANN)));
    assertThat(stats.total(Metric.UNVERIFIED_NOT_FOUND)).isEqualTo(1);
  }

  @Test
  void fallbackCreatesVersionAsHint() {
    coordinators.tell(new Coordinators.Write(sloppyPlan(1, BOB), "", LONG, writer.getRef()::tell));
    CreateHintedVersion create = hints.expectMessageClass(CreateHintedVersion.class);
    assertThat(create.target()).isEqualTo(BOB);
    create.replyTo().tell(new VersionCreated(create.request(), ANN, MILK));
    writer.expectMessageClass(WriteOutcome.Written.class);
  }

  @Test
  void fallbackCoordinatesForwardedWriteEvenWhenPrimaryIsReachable() {
    coordinators.tell(new Coordinators.PeersChanged(peers(true)));
    forward(sloppyPlan(1, BOB));
    hints.expectMessageClass(CreateHintedVersion.class);
  }

  /** The hint is needed although the client has its response. */
  @Test
  void storesHintForUnresponsiveReplicaAfterReply() {
    coordinators.tell(new Coordinators.PeersChanged(peers(true)));
    CreateVersion create = write(1, ANN, BOB);
    create.replyTo().tell(new VersionCreated(create.request(), ANN, MILK));
    writer.expectMessageClass(WriteOutcome.Written.class);
    StoreHint storeHint = passTimeUntil(hints, StoreHint.class);
    assertThat(storeHint.target()).isEqualTo(BOB);
    assertThat(storeHint.siblings()).isEqualTo(MILK);
    assertThat(storeHint.deadlineMillis()).isGreaterThan(create.deadlineMillis());
    RequireRepair requireRepair = passTimeUntil(hints, RequireRepair.class);
    assertThat(requireRepair).isEqualTo(new RequireRepair(BOB, 7));
  }

  @Test
  void timesOutAtDeadlineAfterOtherNodesWereAsked() {
    coordinators.tell(new Coordinators.PeersChanged(peers(true)));
    coordinators.tell(
        new Coordinators.Write(
            writePlan(2, ANN, BOB), "", Duration.ofMillis(60), writer.getRef()::tell));
    CreateVersion create = vnodes.expectMessageClass(CreateVersion.class);
    create.replyTo().tell(new VersionCreated(create.request(), ANN, MILK));
    // This read passes the coordinators after the response above.
    read(1, ANN);
    StoreHint storeHint = passTimeUntil(hints, StoreHint.class);
    storeHint.replyTo().tell(new Stored(storeHint.request(), ANN));
    assertThat(passTimeUntil(writer, WriteOutcome.Refused.class).why())
        .isEqualTo(new Refusal.Unsatisfied(Requirement.W, 1, 2));
  }

  /** Two answered requests may wait, and no timeout passes in this test. */
  @Test
  void storesHintsAtOnceWhenTooManyAnsweredWritesWait() {
    coordinators.tell(new Coordinators.PeersChanged(peers(true)));
    for (int i = 0; i < 3; i++) {
      CreateVersion create = write(1, ANN, BOB);
      create.replyTo().tell(new VersionCreated(create.request(), ANN, MILK));
      writer.expectMessageClass(WriteOutcome.Written.class);
      if (i == 2) {
        long number = hints.expectMessageClass(StoreHint.class).request();
        assertThat(RequestScope.requestOf(number)).isEqualTo(create.request());
      }
    }
  }

  /** The first value uses two thirds of the peer's limit. */
  @Test
  void usesHintAtOnceWhenPeerReachesByteLimit() {
    Siblings large = large(2 * MAX_BYTES_TO_PEERS / 6);
    // The first two writes end in their own actors, perhaps after the third has its response.
    coordinators.tell(new Coordinators.ChangeLimits(3, 2 * MAX_BYTES));
    coordinators.tell(new Coordinators.PeersChanged(peers(true)));
    CreateVersion first = write(1, ANN, BOB);
    first.replyTo().tell(new VersionCreated(first.request(), ANN, large));
    writer.expectMessageClass(WriteOutcome.Written.class);
    CreateVersion second = write(1, ANN, BOB);
    second.replyTo().tell(new VersionCreated(second.request(), ANN, large));
    writer.expectMessageClass(WriteOutcome.Written.class);
    StoreHint storeHint = hints.expectMessageClass(StoreHint.class);
    assertThat(RequestScope.requestOf(storeHint.request())).isEqualTo(second.request());
    assertThat(storeHint.target()).isEqualTo(BOB);
    assertThat(stats.total(Metric.PEER_SEND_REJECTED)).isEqualTo(1);
    storeHint.replyTo().tell(new Stored(storeHint.request(), ANN));
    first.replyTo().tell(new Stored(first.request(), BOB));
    CreateVersion third = write(1, ANN, BOB);
    third.replyTo().tell(new VersionCreated(third.request(), ANN, large));
    writer.expectMessageClass(WriteOutcome.Written.class);
    hints.expectNoMessage(Duration.ofMillis(100));
    assertThat(stats.total(Metric.PEER_SEND_REJECTED)).isEqualTo(1);
  }

  @Test
  void grantsRoomForRecordOfSmallWriteOnlyWithinByteLimit() {
    CreateVersion first = write(1, ANN);
    CreateVersion second = write(1, ANN);
    assertThat(first.room().test(2L * MAX_BYTES)).isTrue();
    assertThat(second.room().test(MAX_BYTES)).isFalse();

    first.replyTo().tell(new VersionCreated(first.request(), ANN, MILK));

    writer.awaitAssert(() -> assertThat(second.room().test(MAX_BYTES)).isTrue());
  }

  @Test
  void rejectsReadAtByteLimit() {
    coordinators.tell(new Coordinators.PeersChanged(peers(true)));
    // One value fits. The read that counts its own first keeps waiting for Bob.
    Siblings large = large(MAX_BYTES * 2 / 3);
    for (Get get : List.of(read(2, ANN, BOB), read(2, ANN, BOB)))
      get.replyTo().tell(new KeyRead(get.request(), ANN, large, POLICY, true));
    assertOverloaded(reader.expectMessageClass(ReadOutcome.Refused.class).why());
    Get small = read(1, ANN);
    small.replyTo().tell(new KeyRead(small.request(), ANN, MILK, POLICY, true));
    reader.expectMessageClass(ReadOutcome.Found.class);
  }

  /** Timers run only here, so no timeout passes while a test prepares a response. */
  private static <M, T extends M> T passTimeUntil(TestProbe<M> probe, Class<T> expected) {
    return probe.awaitAssert(() -> {
      ManualTime.get(kit.system()).timePasses(TIMEOUT);
      return probe.expectMessageClass(expected, Duration.ofMillis(100));
    });
  }

  private static Siblings large(long bytes) {
    Value value = Value.text("m".repeat((int) bytes));
    return Siblings.of(
        new Version(new Dot(1, 1), HybridTime.ofMillis(1), VersionVector.EMPTY, value));
  }

  private Get read(int required, NodeId... replicas) {
    coordinators.tell(
        new Coordinators.Read(readPlan(required, replicas), LONG, reader.getRef()::tell));
    return vnodes.expectMessageClass(Get.class);
  }

  private CreateVersion write(int required, NodeId... replicas) {
    coordinators.tell(
        new Coordinators.Write(writePlan(required, replicas), "", LONG, writer.getRef()::tell));
    return vnodes.expectMessageClass(CreateVersion.class);
  }

  private void forward(WritePlan plan) {
    coordinators.tell(new ForwardedWrite(99, plan, 1_000 + LONG.toMillis(), forwarder.getRef()));
  }

  private static void assertOverloaded(Refusal why) {
    assertThat(why).isInstanceOf(Refusal.Overloaded.class);
  }

  private static Peers peers(boolean isReachable) {
    return new Peers(Map.of(BOB, new Peers.Peer(BOB, "pekko://gramme@127.0.0.1:1", isReachable)));
  }

  private static ReadPlan readPlan(int required, NodeId... replicas) {
    return new ReadPlan(
        CART,
        7,
        List.of(replicas),
        Set.of(replicas).contains(ANN) ? List.of() : List.of(ANN),
        List.of(new Need(Requirement.R, required)),
        POLICY,
        true,
        false);
  }

  private static WritePlan sloppyPlan(int required, NodeId... primaries) {
    WritePlan strict = writePlan(required, primaries);
    return new WritePlan(
        CART,
        7,
        strict.primaries(),
        List.of(ANN),
        strict.seen(),
        strict.payload(),
        strict.needs(),
        POLICY,
        Durability.OS,
        0);
  }

  private static WritePlan writePlan(int required, NodeId... replicas) {
    return new WritePlan(
        CART,
        7,
        List.of(replicas),
        List.of(),
        VersionVector.EMPTY,
        Value.text("milk"),
        List.of(new Need(Requirement.W, required)),
        POLICY,
        Durability.OS,
        0);
  }

  @BeforeAll
  static void startKit() {
    kit =
        ActorTestKit.create(
            "coordinators",
            ManualTime.config().withFallback(ConfigFactory.parseString("pekko.loglevel = OFF")));
  }
}
