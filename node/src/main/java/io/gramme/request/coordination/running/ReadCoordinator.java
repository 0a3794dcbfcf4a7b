package io.gramme.request.coordination.running;

import io.gramme.cluster.liveness.Lateness.Work;
import io.gramme.core.causality.Siblings;
import io.gramme.core.machine.Step;
import io.gramme.core.model.Durability;
import io.gramme.core.model.NodeId;
import io.gramme.platform.stats.Metric;
import io.gramme.replica.hints.HintProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import io.gramme.request.coordination.ExplanationText;
import io.gramme.request.coordination.Reach;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.ReadPlan;
import io.gramme.request.coordination.read.AskingQuorum;
import io.gramme.request.coordination.read.ReadEffect;
import io.gramme.request.coordination.read.ReadRound;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** The coordinator of one {@link ReadRound}. */
final class ReadCoordinator implements Coordinator, ReadEffect.Shell {

  private final RequestHost host;
  private final AdmittedRequest request;
  private final ReadPlan plan;
  private final Consumer<ReadOutcome> callback;
  private final ReplicaRouter router;
  private final Transport transport;

  /** Present if the client requests an explanation. */
  private final Optional<ReadExplanation> explanation;

  private final ReadMemory memory;
  private final RequestWaits waits;
  private final Optional<ReplicaTimes> times;

  private ReadRound round;
  private boolean isAnswered;
  private boolean hasTimedOut;

  /** Whether the read waits for chosen nodes: the quorum of a batch, or the source of a value. */
  private boolean canBeOverdue;

  /** What is left of the replica timeout when the quorum of a batch is overdue. */
  private Optional<Duration> afterQuorum = Optional.empty();

  /** Whether too many answered requests wait for late replicas, so that this one must end. */
  private boolean isOverLimit;

  /**
   * @param callback receives the outcome once
   */
  ReadCoordinator(
      RequestHost host, AdmittedRequest request, ReadPlan plan, Consumer<ReadOutcome> callback) {
    this.host = host;
    this.request = request;
    this.plan = plan;
    this.callback = callback;
    this.router = request.router();
    this.transport = router.transport();
    this.memory = new ReadMemory(request.permit(), router.settings().rules().objectBytesLimit());
    this.waits = new RequestWaits(router.self(), request.startNanos());
    this.times =
        plan.isOfBatch() ? Optional.empty() : ReplicaTimes.of(request.number(), plan.primaries());

    this.explanation =
        request.trace().isOn()
            ? Optional.of(new ReadExplanation(request.trace(), router.self(), plan))
            : Optional.empty();
  }

  /**
   * Starts the round. Without memory for the value, it first requests digests, which contain the
   * size.
   */
  @Override
  public void begin() {
    Reach reach = router.reachFor(Work.READ);
    List<NodeId> quorum = plan.isOfBatch() ? nearestQuorum(reach) : List.of();
    explanation.ifPresent(ReadExplanation::begin);
    if (!quorum.isEmpty()) {
      timeQuorum(quorum);
      apply(AskingQuorum.begin(plan, reach, quorum, memory.hasRoom()));
      return;
    }
    timeOutAfter(request.timeouts().replicaTimeout());
    if (memory.hasRoom()) apply(ReadRound.begin(plan, reach, router.self()));
    else apply(ReadRound.beginWithDigests(plan, reach));
  }

  private List<NodeId> nearestQuorum(Reach reach) {
    // Other threads change the distances, so each is read once.
    Map<NodeId, Long> ranks = new LinkedHashMap<>();
    for (NodeId node : plan.primaries())
      if (reach.isPrompt(node))
        ranks.put(node, node.equals(router.self()) ? -1 : router.lateness().distanceRank(node));
    List<NodeId> candidates = new ArrayList<>(ranks.keySet());
    candidates.sort(Comparator.comparing(ranks::get));
    return AskingQuorum.select(plan, reach, candidates);
  }

  /** One timer is enough for the many reads of a batch: the replica timeout follows it. */
  private void timeQuorum(List<NodeId> quorum) {
    Duration timeout = request.timeouts().replicaTimeout();
    long nanos =
        Math.min(
            router.lateness().overdueAfter(Work.READ, quorum).toNanos(), timeout.toNanos() / 2);
    canBeOverdue = true;
    afterQuorum = Optional.of(timeout.minusNanos(nanos));
    host.startTimer(TIMER, new RequestEvent.Overdue(), Duration.ofNanos(nanos));
  }

  /** Only a digest shows that the value is large, so other reads need no second timer. */
  private void timeSource() {
    if (canBeOverdue || isAnswered) return;
    canBeOverdue = true;
    var overdue = new RequestEvent.Overdue();
    host.startTimer(overdue, overdue, router.lateness().overdueAfter(Work.READ, plan.primaries()));
  }

  private void timeOutAfter(Duration time) {
    host.startTimer(TIMER, new RequestEvent.TimeoutPassed(), time);
  }

  @Override
  public void onReplied(VnodeProtocol.Reply reply) {
    waits.awaited(reply.from());
    if (explanation.isPresent()) explanation.get().replied(reply);
    if (reply instanceof VnodeProtocol.KeyRead || reply instanceof VnodeProtocol.DigestRead)
      times.ifPresent(it -> it.responded(reply.from()));
    if (reply instanceof VnodeProtocol.KeyRead read) {
      apply(
          memory.onValue(read.from(), read.siblings().memoryBytes())
              ? round.onAnswer(read.from(), read.siblings(), read.isVerified())
              : onMemoryLimit(read.from()));
    } else if (reply instanceof VnodeProtocol.DigestRead digested) {
      memory.onDigest(digested.from(), digested.bytes());
      apply(round.onDigest(digested.from(), digested.digest()));
      timeSource();
    } else {
      memory.onNoValue(reply.from());
      boolean ringChanged =
          reply instanceof VnodeProtocol.Refused refused && refused.why() == Reason.RING_CHANGED;
      apply(ringChanged ? round.onRingChanged(reply.from()) : round.onFailure(reply.from()));
    }
  }

  private Step<ReadRound, ReadEffect> onMemoryLimit(NodeId node) {
    return round.onMemoryLimit(node, request.permit().bytesLimitReached());
  }

  /** A read is never forwarded. */
  @Override
  public void onForwardAnswered(CoordinationProtocol.WriteAnswered answer) {}

  @Override
  public void onNodeSuspected(NodeId node) {
    request.trace().note("lost", node, ExplanationText.SUSPECTED);
    apply(round.onSuspected(node));
  }

  @Override
  public void onNodeLost(NodeId node) {
    request.trace().note("lost", node, ExplanationText.DOWN);
    waits.awaited(node);
    apply(round.onFailure(node));
  }

  @Override
  public void onOverdue() {
    afterQuorum.ifPresent(this::timeOutAfter);
    if (round instanceof AskingQuorum asking) apply(asking.onOverdue());
    if (!(round instanceof ReadRound.Gathering gathering)) return;
    Step<ReadRound, ReadEffect> hedged = gathering.onOverdue();
    if (hedged.effects().isEmpty() || router.takeHedge()) apply(hedged);
  }

  @Override
  public void onTimeoutPassed() {
    hasTimedOut = true;
    if (!isAnswered) waits.endFirstStep(silentNode());
    if (!isAnswered) request.trace().note("waited", router.self(), ExplanationText.TIMEOUT_PASSED);
    endAfter(
        isAnswered
            ? router.settings().readRepairTimeout()
            : request.timeouts().timeout().minus(request.timeouts().replicaTimeout()));
    apply(round.onTimeout());
  }

  /** A node whose response is missing; this node if there is none. */
  private NodeId silentNode() {
    return round instanceof ReadRound.Gathering gathering
        ? gathering.progress().silentPrimary().orElse(router.self())
        : router.self();
  }

  @Override
  public void onDeadlinePassed() {
    if (!isAnswered) {
      waits.awaited(silentNode());
      request.trace().note("timed_out", router.self(), ExplanationText.DEADLINE_PASSED);
    }
    apply(round.onDeadline());
  }

  @Override
  public boolean isFinished() {
    return round instanceof ReadRound.Finished;
  }

  private void apply(Step<ReadRound, ReadEffect> step) {
    round = step.next();
    if (explanation.isPresent()) explanation.get().explain(step.effects());
    for (ReadEffect effect : step.effects()) effect.performOn(this);
    Optional<NodeId> skipped = memory.nextSkipped();
    if (skipped.isPresent()) {
      apply(onMemoryLimit(skipped.get()));
    } else if (isFinished()) {
      times.ifPresent(it -> router.stats().replicas().addRead(it.delays()));
      request.permit().release();
      request.trace().end();
    } else if (isOverLimit) {
      apply(round.onDeadline());
    }
  }

  /** Requests the value. The memory was reserved at the start. */
  @Override
  public void ask(NodeId primary) {
    memory.assignTo(primary);
    ask(primary, VnodeProtocol.Get.NO_DIGEST);
  }

  @Override
  public void askForDigest(NodeId primary) {
    ask(primary, memory.digestAboveBytes(router.settings().digestAboveBytes()));
  }

  /** Its response may be lost although the node is reachable again, so the wait has a limit. */
  @Override
  public void askSuspected(NodeId primary) {
    router.stats().count(Metric.SUSPECTED_PRIMARIES_ASKED);
    host.startTimer(
        primary, new RequestEvent.NodeLost(primary), router.settings().suspicionTimeout());
    askForDigest(primary);
  }

  @Override
  public void askAgain(NodeId primary) {
    router.stats().count(Metric.DIGEST_READS_RETRIED);
    if (memory.reserveForValue(primary)) ask(primary, VnodeProtocol.Get.NO_DIGEST);
  }

  private void ask(NodeId primary, long digestAboveBytes) {
    router.sendTimed(
        primary,
        Work.READ,
        new VnodeProtocol.Get(
            request.number(),
            plan.partition(),
            plan.replicas().stamp(),
            plan.key(),
            digestAboveBytes,
            request.deadlineMillis(),
            transport.replies()));
  }

  @Override
  public void askFallback(NodeId fallback) {
    router.stats().count(Metric.FALLBACKS_ASKED);
    transport.sendToHints(
        fallback,
        new HintProtocol.GetHints(
            request.number(),
            plan.partition(),
            plan.key(),
            memory.reserveForHints(fallback)
                ? VnodeProtocol.Get.NO_DIGEST
                : PeerByteBudget.LARGE_BYTES,
            request.deadlineMillis(),
            transport.replies()));
  }

  @Override
  public void ignoreNotFound(NodeId primary) {
    router.stats().count(Metric.UNVERIFIED_NOT_FOUND);
  }

  @Override
  public void reply(ReadOutcome outcome) {
    isAnswered = true;
    isOverLimit = !request.permit().clientAnswered();
    waits.end(
        router.stats().slow(),
        "read",
        plan.key().bucket().type(),
        outcome instanceof ReadOutcome.Refused);
    callback.accept(outcome);
    if (hasTimedOut) endAfter(router.settings().readRepairTimeout());
  }

  private void endAfter(Duration time) {
    host.startTimer(TIMER, new RequestEvent.DeadlinePassed(), time);
  }

  /**
   * Sends the merged versions to a stale replica, if the peer's byte limit allows it. Otherwise
   * anti-entropy repairs the replica. The response to a large repair only releases its bytes. It
   * has the negative request number, because the request has ended by then.
   */
  @Override
  public void repair(NodeId primary, Siblings siblings, boolean isLate) {
    long bytes = siblings.memoryBytes();
    if (!router.hasRoomFor(primary, -request.number(), bytes, request.deadlineMillis())) return;
    router.stats().count(Metric.READ_REPAIRS);
    if (isLate) router.stats().count(Metric.READ_REPAIRS_LATE);
    transport.sendToVnode(
        primary,
        new VnodeProtocol.Merge(
            -request.number(),
            plan.partition(),
            plan.replicas().stamp(),
            plan.key(),
            siblings,
            plan.policy(),
            VnodeProtocol.MergeCause.READ_REPAIR,
            Durability.OS,
            request.deadlineMillis(),
            router.releasing(bytes)));
  }
}
