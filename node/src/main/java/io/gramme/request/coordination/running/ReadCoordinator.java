package io.gramme.request.coordination.running;

import io.gramme.core.causality.Siblings;
import io.gramme.core.machine.Step;
import io.gramme.core.model.Durability;
import io.gramme.core.model.NodeId;
import io.gramme.platform.stats.Metric;
import io.gramme.replica.hints.HintProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import io.gramme.request.coordination.ExplanationText;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.ReadPlan;
import io.gramme.request.coordination.read.AskingQuorum;
import io.gramme.request.coordination.read.ReadEffect;
import io.gramme.request.coordination.read.ReadRound;
import java.time.Duration;
import java.util.List;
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
  private final long begunNanos;

  private ReadRound round;
  private boolean isAnswered;
  private boolean hasTimedOut;

  /** Whether the timer runs for the quorum of a batch, and the replica timeout follows it. */
  private boolean timesQuorum;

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
    this.begunNanos = plan.isOfBatch() ? host.nanoTime() : 0;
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
    List<NodeId> quorum = plan.isOfBatch() ? fastestQuorum() : List.of();
    timesQuorum = !quorum.isEmpty();
    RequestTimeouts timeouts = request.timeouts();
    timeOutAfter(timesQuorum ? timeouts.quorumTimeout() : timeouts.replicaTimeout());
    explanation.ifPresent(ReadExplanation::begin);
    if (timesQuorum) apply(AskingQuorum.begin(plan, router.reach(), quorum, memory.hasRoom()));
    else if (memory.hasRoom()) apply(ReadRound.begin(plan, router.reach(), router.self()));
    else apply(ReadRound.beginWithDigests(plan, router.reach()));
  }

  private List<NodeId> fastestQuorum() {
    List<NodeId> candidates = router.speeds().fastest(plan.primaries(), begunNanos);
    return AskingQuorum.select(plan, router.reach(), candidates);
  }

  private void timeOutAfter(Duration time) {
    host.startTimer(TIMER, new RequestEvent.TimeoutPassed(), time);
  }

  @Override
  public void onReplied(VnodeProtocol.Reply reply) {
    waits.awaited(reply.from());
    if (explanation.isPresent()) explanation.get().replied(reply);
    if (reply instanceof VnodeProtocol.KeyRead || reply instanceof VnodeProtocol.DigestRead)
      responded(reply.from());
    if (reply instanceof VnodeProtocol.KeyRead read) {
      apply(
          memory.onValue(read.from(), read.siblings().memoryBytes())
              ? round.onAnswer(read.from(), read.siblings(), read.isVerified())
              : onMemoryLimit(read.from()));
    } else if (reply instanceof VnodeProtocol.DigestRead digested) {
      memory.onDigest(digested.from(), digested.bytes());
      apply(round.onDigest(digested.from(), digested.digest()));
    } else {
      memory.onNoValue(reply.from());
      boolean ringChanged =
          reply instanceof VnodeProtocol.Refused refused && refused.why() == Reason.RING_CHANGED;
      apply(ringChanged ? round.onRingChanged(reply.from()) : round.onFailure(reply.from()));
    }
  }

  private void responded(NodeId node) {
    times.ifPresent(it -> it.responded(node));
    if (round instanceof AskingQuorum) router.speeds().responded(node, begunNanos, host.nanoTime());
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

  /**
   * Starts the next timer. One at a time is sufficient: the timeout of a quorum, the replica
   * timeout and the deadline always end in this order.
   */
  @Override
  public void onTimeoutPassed() {
    if (timesQuorum) onQuorumTimeout();
    else onReplicaTimeout();
  }

  private void onQuorumTimeout() {
    timesQuorum = false;
    timeOutAfter(request.timeouts().replicaTimeout().minus(request.timeouts().quorumTimeout()));
    if (!(round instanceof AskingQuorum asking)) return;
    for (NodeId node : asking.silent()) router.speeds().wasLate(node, host.nanoTime());
    apply(asking.onLate());
  }

  private void onReplicaTimeout() {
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
      request.trace().note("gave up", router.self(), ExplanationText.DEADLINE_PASSED);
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
    transport.sendToVnode(
        primary,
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
