package io.gramme.request.coordination.running;

import static io.gramme.request.coordination.read.ReadRoundFixture.ANN;
import static io.gramme.request.coordination.read.ReadRoundFixture.BOB;
import static io.gramme.request.coordination.read.ReadRoundFixture.CART;
import static io.gramme.request.coordination.read.ReadRoundFixture.CAT;
import static io.gramme.request.coordination.read.ReadRoundFixture.NEW;
import static io.gramme.request.coordination.read.ReadRoundFixture.NOTHING;
import static io.gramme.request.coordination.read.ReadRoundFixture.OLD;
import static io.gramme.request.coordination.read.ReadRoundFixture.REPLICAS;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cluster.liveness.Lateness;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Token;
import io.gramme.core.model.NodeId;
import io.gramme.core.quorum.Requirement;
import io.gramme.core.quorum.Tally.Group;
import io.gramme.core.quorum.Tally.Need;
import io.gramme.platform.stats.NodeStats;
import io.gramme.replica.vnode.RecordRules;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol.DigestRead;
import io.gramme.replica.vnode.protocol.VnodeProtocol.KeyRead;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import io.gramme.request.coordination.AwaitedToken;
import io.gramme.request.coordination.FormerReplicas;
import io.gramme.request.coordination.Reach;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.ReadPlan;
import io.gramme.request.coordination.Refusal;
import io.gramme.request.coordination.ReplicaSet;
import io.gramme.request.coordination.Trace;
import io.gramme.request.coordination.read.AskingQuorum;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.pekko.actor.testkit.typed.javadsl.TestInbox;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The reads of batches at ann, one after the other and in virtual time. */
class ReadOfBatchTest implements RequestHost {

  private static final NodeId DAN = new NodeId("dan");
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final ReplicationPolicy POLICY =
      new ReplicationPolicy(3, Reconciliation.KEEP_SIBLINGS);

  private final Lateness lateness = new Lateness(this::nanoTime);
  private final List<NodeId> asked = new ArrayList<>();
  private final List<NodeId> repaired = new ArrayList<>();
  private final List<ReadOutcome> outcomes = new ArrayList<>();
  private Set<NodeId> reachable = Set.of(ANN, BOB, CAT, DAN);
  private Coordinator read;
  private RequestEvent.Input timer;
  private long timerMillis;
  private long nowMillis;

  @Test
  void endsAfterQuorumThatAgrees() {
    for (Siblings stored : List.of(NEW, NOTHING)) {
      begin(plan());
      answer(ANN, stored);
      assertThat(outcomes).isEmpty();
      answer(BOB, stored);

      assertThat(asked).containsExactly(ANN, BOB);
      assertThat(returned()).isEqualTo(stored);
      assertThat(read.isFinished()).isTrue();
      nowMillis += 1_000;
    }
  }

  @Test
  void repairsAllPrimariesWhenQuorumDiffers() {
    begin(plan());
    answer(ANN, OLD);
    answer(BOB, NEW);
    assertThat(returned()).isEqualTo(NEW);
    assertThat(asked).containsExactly(ANN, BOB, CAT);

    answer(CAT, NOTHING);
    assertThat(repaired).containsExactly(ANN, CAT);
  }

  @Test
  void countsDigestOfTheSameVersions() {
    begin(plan());
    read.onReplied(new DigestRead(1, BOB, DigestRead.of(CART, NEW), 1));
    answer(ANN, NEW);

    assertThat(returned()).isEqualTo(NEW);
    assertThat(asked).containsExactly(ANN, BOB);
  }

  @Test
  void doesNotCountNotFoundOfUnverifiedReplica() {
    begin(plan());
    read.onReplied(new KeyRead(1, BOB, NOTHING, POLICY, false));
    assertThat(asked).containsExactly(ANN, BOB, CAT);
    answer(ANN, NOTHING);
    answer(CAT, NEW);

    assertThat(returned()).isEqualTo(NEW);
  }

  @Test
  void asksAllForAbsentKeyWithoutNotfoundOk() {
    begin(plan(ReplicaSet.unfenced(REPLICAS), false, new Need(Requirement.R, 1)));
    answer(ANN, NOTHING);
    assertThat(asked).containsExactly(ANN, BOB, CAT);
    answer(CAT, NEW);

    assertThat(returned()).isEqualTo(NEW);
  }

  @Test
  void asksAllForAbsentKeyWhileReplicasAreNew() {
    begin(plan().waitingForAll(true));
    answer(ANN, NOTHING);
    answer(BOB, NOTHING);
    assertThat(asked).containsExactly(ANN, BOB, CAT);
    answer(CAT, NEW);

    assertThat(returned()).isEqualTo(NEW);
  }

  @ParameterizedTest
  @EnumSource(names = {"OVERLOADED", "RING_CHANGED"})
  void asksOthersAfterRefusal(Reason why) {
    begin(plan());
    read.onReplied(new VnodeProtocol.Refused(1, BOB, why));

    assertThat(asked).containsExactly(ANN, BOB, CAT);
  }

  @Test
  void asksOthersWhenNodeIsSuspected() {
    begin(plan());
    read.onNodeSuspected(BOB);

    assertThat(asked).containsExactly(ANN, BOB, CAT);
  }

  @Test
  void omitsPausedReplicaWhileItIsLate() {
    begin(plan());
    answer(ANN, NEW);
    awaitTimer();
    assertThat(nowMillis).isEqualTo(75);
    answer(CAT, NEW);
    assertThat(returned()).isEqualTo(NEW);

    nowMillis += 999;
    assertThat(begin(plan())).containsExactly(ANN, CAT);
    answer(ANN, NEW);
    answer(CAT, NEW);
    nowMillis += 3_000;
    assertThat(begin(plan())).containsExactly(ANN, BOB);
  }

  @Test
  void asksAllWhileTooManyAreLate() {
    lateness.onStopping(ANN);
    lateness.onStopping(BOB);
    assertThat(begin(plan())).containsExactly(ANN, BOB, CAT);
  }

  @Test
  void keepsDeadlineAfterQuorumIsOverdue() {
    begin(plan());
    awaitTimer();

    assertThat(AskingQuorum.select(plan(), Reach.of(reachable), List.of(CAT))).isEmpty();
    awaitTimer();
    assertThat(nowMillis).isEqualTo(300);
    awaitTimer();

    assertThat(nowMillis).isEqualTo(TIMEOUT.toMillis());
    assertThat(outcomes).containsExactly(new ReadOutcome.Refused(new Refusal.TimedOut()));
  }

  @Test
  void prefersTheFasterPeer() {
    begin(plan());
    nowMillis += 30;
    answer(BOB, NEW);
    assertThat(begin(plan())).containsExactly(ANN, CAT);
    nowMillis += 2;
    answer(CAT, NEW);

    assertThat(begin(plan())).containsExactly(ANN, CAT);
  }

  @Test
  void asksAsManyAsTheLargestCountNeeds() {
    var replicas = ReplicaSet.unfenced(REPLICAS);
    Need one = new Need(Requirement.R, 1);

    assertThat(begin(plan(replicas, true, one))).containsExactly(ANN);
    assertThat(begin(plan(replicas, true, one, new Need(Requirement.PR, 2)))).hasSize(2);
    assertThat(begin(plan(replicas, true, one, new Need(Requirement.PR, 3)))).hasSize(3);
    assertThat(begin(plan(ReplicaSet.unfenced(List.of(BOB)), true, one))).containsExactly(BOB);
  }

  @Test
  void asksAllForTwoGroupsOrATokenOrWithoutAPrimary() {
    var groups = List.of(new Group(List.of(0, 1, 2)), new Group(List.of(1, 2, 3)));
    var joint = new ReplicaSet(List.of(ANN, BOB, CAT, DAN), groups, List.of(), 1);

    assertThat(begin(plan(joint, true, new Need(Requirement.R, 2)))).hasSize(4);
    assertThat(begin(plan().satisfying(new Token(NEW.seen(), List.of())))).hasSize(3);
    reachable = Set.of(ANN, CAT);
    assertThat(begin(plan())).containsExactly(ANN, CAT);
  }

  private static ReadPlan plan() {
    return plan(ReplicaSet.unfenced(REPLICAS), true, new Need(Requirement.R, 2));
  }

  private static ReadPlan plan(ReplicaSet replicas, boolean notfoundOk, Need... needs) {
    return new ReadPlan(
        CART,
        7,
        replicas,
        List.of(),
        List.of(needs),
        POLICY,
        notfoundOk,
        false,
        false,
        AwaitedToken.NONE,
        true,
        FormerReplicas.NONE);
  }

  /** Returns the nodes that the read asks first. */
  private List<NodeId> begin(ReadPlan plan) {
    asked.clear();
    outcomes.clear();
    var timeouts = new RequestTimeouts(TIMEOUT, Duration.ofMillis(300), 0);
    RequestLimiter.Permit permit = new RequestLimiter(1, 1 << 20).admit().orElseThrow();
    var request = new AdmittedRequest(1, timeouts, permit, router(), Trace.NONE, System.nanoTime());
    read = new ReadCoordinator(this, request, plan, outcomes::add);
    read.begin();
    return asked;
  }

  private ReplicaRouter router() {
    Map<NodeId, Consumer<VnodeProtocol.Command>> vnodes = new HashMap<>();
    for (NodeId node : reachable)
      vnodes.put(node, it -> (it instanceof VnodeProtocol.Get ? asked : repaired).add(node));
    var replies = TestInbox.<VnodeProtocol.Reply>create().getRef();
    var answers = TestInbox.<CoordinationProtocol.WriteAnswered>create().getRef();
    var rules = new RecordRules(20, 5, 1_000);
    return new ReplicaRouter(
        new CoordinationSettings(
            ANN,
            rules,
            1 << 20,
            16 << 10,
            TIMEOUT,
            TIMEOUT,
            TIMEOUT,
            TIMEOUT,
            TIMEOUT,
            () -> false,
            () -> true),
        Reach.of(reachable),
        new ActorTransport(vnodes, Map.of(), Map.of(), Map.of(), replies, replies, answers),
        new PeerByteBudget(1 << 20, () -> 0),
        new NodeStats(0),
        lateness,
        new HedgeBudget());
  }

  private void answer(NodeId from, Siblings found) {
    lateness.onResponse(from, 1);
    read.onReplied(new KeyRead(1, from, found, POLICY, true));
  }

  private void awaitTimer() {
    nowMillis = timerMillis;
    timer.applyTo(read);
  }

  private Siblings returned() {
    assertThat(outcomes).singleElement().isNotInstanceOf(ReadOutcome.Refused.class);
    return outcomes.get(0) instanceof ReadOutcome.Found found ? found.siblings() : NOTHING;
  }

  @Override
  public void startTimer(Object key, RequestEvent.Input event, Duration delay) {
    timer = event;
    timerMillis = nowMillis + delay.toMillis();
  }

  @Override
  public long nanoTime() {
    return Duration.ofMillis(nowMillis).toNanos();
  }

  @Override
  public void enqueue(RequestEvent.Input event) {
    throw new AssertionError("a read enqueues nothing");
  }

  @Override
  public void end(long request) {}
}
