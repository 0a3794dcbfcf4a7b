package io.gramme.request.coordination.running;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.gramme.cluster.liveness.Lateness;
import io.gramme.core.causality.Context;
import io.gramme.core.causality.Dot;
import io.gramme.core.causality.HybridClock;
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
import io.gramme.replica.vnode.RecordRules;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol.DigestRead;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Get;
import io.gramme.replica.vnode.protocol.VnodeProtocol.KeyRead;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Stored;
import io.gramme.replica.vnode.protocol.VnodeProtocol.VersionCreated;
import io.gramme.request.coordination.ExplanationText;
import io.gramme.request.coordination.Reach;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.ReadPlan;
import io.gramme.request.coordination.Refusal;
import io.gramme.request.coordination.Trace;
import io.gramme.request.coordination.WriteOutcome;
import io.gramme.request.coordination.WritePlan;
import io.gramme.request.coordination.write.CoordinatorChoice;
import io.gramme.request.coordination.write.WriteIdentities;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The events of requests to three replicas and a fallback, all of them probes. */
class ExplanationTest {

  private static final NodeId ANN = new NodeId("ann");
  private static final NodeId BOB = new NodeId("bob");
  private static final NodeId CAT = new NodeId("cat");
  private static final NodeId DAN = new NodeId("dan");
  private static final NodeId EVE = new NodeId("eve");
  private static final Key CART = Key.of("carts", "ann");
  private static final ReplicationPolicy POLICY =
      new ReplicationPolicy(3, Reconciliation.KEEP_SIBLINGS);
  private static final Duration LONG = Duration.ofMinutes(1);
  private static final Siblings MILK =
      Siblings.of(
          new Version(
              new Dot(1, 1), HybridTime.ofMillis(1), VersionVector.EMPTY, Value.text("milk")));

  @AutoClose("shutdownTestKit")
  private static ActorTestKit kit;

  private final NodeStats stats = new NodeStats(0, Duration.ZERO);
  private final Trace trace = Trace.begin();
  private final List<String> linesAtReply = new CopyOnWriteArrayList<>();
  private final TestProbe<VnodeProtocol.Command> vnodes = kit.createTestProbe();
  private final TestProbe<HintProtocol.Command> hints = kit.createTestProbe();
  private final TestProbe<CoordinationProtocol.ForwardedWrite> others = kit.createTestProbe();

  @BeforeAll
  static void startKit() {
    kit = ActorTestKit.create("explained", ConfigFactory.parseString("pekko.loglevel = OFF"));
  }

  @Test
  void tracesRequestsAnswersAndStaleReplicasOfRead() throws Exception {
    var read = read(Set.of(ANN, BOB, CAT));
    read.tell(new RequestEvent.Replied(new KeyRead(1, BOB, MILK, POLICY, true)));
    read.tell(new RequestEvent.Replied(new KeyRead(1, ANN, Siblings.NONE, POLICY, true)));
    read.tell(new RequestEvent.Replied(new KeyRead(1, CAT, Siblings.NONE, POLICY, false)));
    trace.whenEnded().toCompletableFuture().get(1, TimeUnit.MINUTES);
    assertThat(lines())
        .containsExactly(
            "coordinates ann: the node that receives a read coordinates it",
            "plans ann: partition 7, primaries ann bob cat, needs R=2",
            "asked ann: a primary",
            "asked bob: a primary",
            "asked cat: a primary",
            "answered bob: 1 version",
            "answered ann: not found",
            "responded ann: 1 version",
            "stale ann: the replica lacks a version of the response",
            "answered cat: not found, but the replica is unverified",
            "repaired ann: sent 1 version",
            "repaired cat: sent 1 version; the replica responded after the client had its response");
    assertThat(trace.events()).isSortedAccordingTo((a, b) -> Long.compare(a.nanos(), b.nanos()));
  }

  @Test
  void requestsValueAfterUnresolvedDigest() {
    var read = read(Set.of(ANN, BOB, CAT));
    assertThat(List.of(upTo(), upTo(), upTo()))
        .containsExactly(Get.NO_DIGEST, 16L << 10, 16L << 10);
    read.tell(new RequestEvent.Replied(digested(BOB)));
    read.tell(new RequestEvent.Replied(digested(CAT)));
    read.tell(new RequestEvent.Replied(new KeyRead(1, ANN, Siblings.NONE, POLICY, true)));
    assertThat(upTo()).isEqualTo(Get.NO_DIGEST);
    assertThat(stats.total(Metric.DIGEST_READS_RETRIED)).isEqualTo(1);
    read.tell(new RequestEvent.Replied(new KeyRead(1, BOB, MILK, POLICY, true)));
    kit.createTestProbe().awaitAssert(() -> lines("repaired ann"));
    assertThat(lines())
        .endsWith(
            "answered bob: the digest of a large value",
            "answered cat: the digest of a large value",
            "answered ann: not found",
            "asked bob: for the value of its digest, because no other replica has returned it",
            "answered bob: 1 version",
            "responded ann: 1 version",
            "stale ann: the replica lacks a version of the response",
            "repaired ann: sent 1 version");
  }

  private long upTo() {
    return ((Get) vnodes.receiveMessage()).digestAboveBytes();
  }

  private static DigestRead digested(NodeId from) {
    return new DigestRead(1, from, DigestRead.of(CART, MILK), 0);
  }

  @Test
  void asksSuspectedPrimariesAndFailsWhenTheyAreDown() {
    var read = read(new Reach(Set.of(ANN), Set.of(BOB)));
    assertThat(vnodes.receiveSeveralMessages(2)).hasSize(2);
    assertThat(stats.total(Metric.SUSPECTED_PRIMARIES_ASKED)).isEqualTo(1);
    read.tell(new RequestEvent.Replied(new KeyRead(1, ANN, MILK, POLICY, true)));
    read.tell(new RequestEvent.NodeLost(BOB));
    kit.createTestProbe().awaitAssert(() -> lines("responded"));
    assertThat(lines())
        .contains("asked bob: a suspected primary, because no other node is left")
        .anyMatch(line -> line.startsWith("responded ann: rejected, because R has"));
  }

  /** A threshold of zero makes every request slow. */
  @Test
  void recordsNodeForWhichSlowRequestWaited() {
    var read = read(Set.of(ANN, BOB, CAT));
    read.tell(new RequestEvent.Replied(new KeyRead(1, ANN, MILK, POLICY, true)));
    read.tell(new RequestEvent.Replied(new KeyRead(1, CAT, MILK, POLICY, true)));
    kit.createTestProbe().awaitAssert(() -> lines("responded"));
    assertThat(stats.slow().latest())
        .singleElement()
        .matches(slow -> slow.operation().equals("read") && slow.slowestPeer().equals("cat"));
  }

  @Test
  void tracesFallbackOfRead() {
    var read = read(Set.of(ANN, BOB, DAN));
    read.tell(new RequestEvent.Replied(new KeyRead(1, DAN, MILK, POLICY, false)));
    read.tell(new RequestEvent.NodeLost(BOB));
    kit.createTestProbe().awaitAssert(() -> lines("lost bob"));
    assertThat(lines())
        .contains(
            "asked dan: a fallback, for its hints, because a primary is unreachable or slow",
            "answered dan: 1 version",
            "lost bob: the node is down");
  }

  private Object lines(String beginning) {
    assertThat(lines()).anyMatch(line -> line.startsWith(beginning));
    return beginning;
  }

  @Test
  void tracesCoordinatorReplicasAndHintsOfWrite() {
    var write = write(Set.of(ANN, BOB, DAN), List.of(ANN));
    write.tell(new RequestEvent.Replied(new VersionCreated(1, ANN, MILK)));
    write.tell(new RequestEvent.Replied(new Stored(1, BOB)));
    write.tell(new RequestEvent.Replied(new Stored(1, DAN)));
    kit.createTestProbe().awaitAssert(() -> lines("stored dan"));
    assertThat(lines())
        .containsExactly(
            "plans ann: partition 7, primaries ann bob cat, needs W=2",
            "asked ann: to create the version, with durability os",
            "created ann: now stores 1 version",
            "asked bob: to store 1 version, with durability os",
            "asked dan: a fallback, to store a hint for cat",
            "stored bob: ",
            "responded ann: written; 1 version",
            "stored dan: ");
  }

  @Test
  void explainsThatWriteWithoutContextSupersedesTombstone() {
    var write = write(Set.of(ANN, BOB, CAT), List.of(ANN));
    VersionVector past = MILK.seen();
    Version again =
        new Version(new Dot(1, 2), HybridTime.ofMillis(2), past, Value.text("milk again"));
    write.tell(new RequestEvent.Replied(new VersionCreated(1, ANN, Siblings.of(again))));
    kit.createTestProbe()
        .awaitAssert(
            () -> lines("created ann: now stores 1 version, which supersedes a tombstone"));
  }

  @Test
  void tracesAllEventsBeforeClientIsAnswered() {
    var write = write(Set.of(ANN, BOB, CAT), List.of(ANN));
    write.tell(new RequestEvent.Replied(new VersionCreated(1, ANN, MILK)));
    write.tell(new RequestEvent.Replied(new Stored(1, BOB)));
    kit.createTestProbe().awaitAssert(() -> assertThat(linesAtReply).isNotEmpty());
    assertThat(linesAtReply).endsWith("stored bob: ", "responded ann: written; 1 version");
  }

  @Test
  void tracesCoordinatorOfForwardedWrite() {
    var write = write(Set.of(ANN, BOB, CAT), List.of(BOB));
    var outcome = new WriteOutcome.Written(MILK, Context.NONE);
    write.tell(
        new RequestEvent.ForwardAnswered(new CoordinationProtocol.WriteAnswered(1, BOB, outcome)));
    kit.createTestProbe().awaitAssert(() -> lines("responded"));
    assertThat(lines())
        .contains(
            "forwarded bob: the coordinator; this explanation omits its requests",
            "answered bob: as coordinator: written; 1 version");
  }

  @Test
  void explainsChoiceOfCoordinator() {
    assertThat(reason("bob", Set.of(), BOB))
        .isEqualTo("the primary that responded first to the read of the context");
    assertThat(reason("", Set.of(), ANN)).isEqualTo("this node is a primary");
    assertThat(reason("", Set.of(CAT), CAT)).isEqualTo("the first primary in this node's zone");
    assertThat(reason("", Set.of(), CAT)).isEqualTo("the first reachable primary");
    assertThat(reason("", Set.of(), DAN)).startsWith("a fallback");
    assertThat(reason("", Set.of(), EVE)).startsWith("a suspected primary");
  }

  private static String reason(String fastest, Set<NodeId> near, NodeId candidate) {
    Reach reach = new Reach(Set.of(ANN, BOB, CAT, DAN), Set.of(EVE));
    return CoordinatorChoice.reason(writePlan(), ANN, fastest, near, reach, candidate);
  }

  @Test
  void explainsRefusalsInSentences() {
    var unsatisfied = new Refusal.Unsatisfied(Requirement.W, 1, 2, List.of(CAT));
    assertThat(ExplanationText.outcome(new WriteOutcome.Refused(unsatisfied)))
        .isEqualTo("rejected, because W has 1 of 2 responses; unverified: cat");
    assertThat(ExplanationText.outcome(new ReadOutcome.Refused(new Refusal.RingChanged())))
        .isEqualTo("rejected, because the ring has changed");
    assertThat(Stream.of(VnodeProtocol.Reason.values()).map(ExplanationText::reason))
        .doesNotHaveDuplicates()
        .allMatch(text -> text.matches("[a-z ]+"));
  }

  @Test
  void countsEventsBeyondLimit() {
    for (int i = 0; i < Trace.MAX_EVENTS + 3; i++) trace.note("asked", ANN, "");
    assertThat(trace.events()).hasSize(Trace.MAX_EVENTS);
    assertThat(trace.omitted()).isEqualTo(3);
  }

  @Test
  void recordsNothingWithoutExplainOption() {
    Trace.NONE.note("asked", ANN, "");
    assertThat(Trace.NONE.isOn()).isFalse();
    assertThat(Trace.NONE.events()).isEmpty();
  }

  private List<String> lines() {
    return trace.events().stream()
        .map(event -> event.type() + " " + event.node() + ": " + event.detail())
        .toList();
  }

  private ActorRef<RequestEvent> read(Set<NodeId> reachable) {
    return read(Reach.of(reachable));
  }

  private ActorRef<RequestEvent> read(Reach reach) {
    ReadPlan plan =
        new ReadPlan(
            CART,
            7,
            List.of(ANN, BOB, CAT),
            List.of(DAN),
            List.of(new Need(Requirement.R, 2)),
            POLICY,
            true,
            false);
    AdmittedRequest request = request(reach);
    return begin(host -> new ReadCoordinator(host, request, plan, outcome -> {}));
  }

  private ActorRef<RequestEvent> write(Set<NodeId> reachable, List<NodeId> candidates) {
    AdmittedRequest request = request(Reach.of(reachable));
    return begin(host ->
        new WriteCoordinator(
            host,
            request,
            writePlan(),
            candidates,
            new WriteIdentities(new HybridClock(() -> 1_000, 10_000), () -> 1_000, 2_000, () -> 7),
            outcome -> linesAtReply.addAll(lines())));
  }

  private ActorRef<RequestEvent> begin(Function<RequestHost, Coordinator> coordinator) {
    ActorRef<RequestEvent> actor = kit.spawn(RequestActor.create(ended -> {}));
    actor.tell(new RequestEvent.Begin(1, coordinator));
    return actor;
  }

  private static WritePlan writePlan() {
    return new WritePlan(
        CART,
        7,
        List.of(ANN, BOB, CAT),
        List.of(DAN),
        VersionVector.EMPTY,
        Value.text("milk"),
        List.of(new Need(Requirement.W, 2)),
        POLICY,
        Durability.OS,
        0);
  }

  private AdmittedRequest request(Reach reach) {
    var timeouts = new RequestTimeouts(LONG, LONG.dividedBy(2), 1_000);
    RequestLimiter.Permit permit = new RequestLimiter(1, 1 << 20).admit().orElseThrow();
    return new AdmittedRequest(1, timeouts, permit, router(reach), trace, System.nanoTime());
  }

  private ReplicaRouter router(Reach reach) {
    var rules = new RecordRules(20, 5, 1_000);
    return new ReplicaRouter(
        new CoordinationSettings(
            ANN, rules, 1 << 20, 16 << 10, LONG, LONG, LONG, LONG, LONG, () -> false, () -> true),
        reach,
        new ActorTransport(
            Map.of(ANN, vnodes.ref()::tell, BOB, vnodes.ref()::tell, CAT, vnodes.ref()::tell),
            Map.of(),
            Map.of(ANN, hints.ref(), DAN, hints.ref()),
            Map.of(BOB, others.ref()),
            kit.<VnodeProtocol.Reply>createTestProbe().ref(),
            kit.system().ignoreRef(),
            kit.<CoordinationProtocol.WriteAnswered>createTestProbe().ref()),
        new PeerByteBudget(1 << 20, () -> 0),
        stats,
        new Lateness(() -> 0),
        new HedgeBudget());
  }
}
