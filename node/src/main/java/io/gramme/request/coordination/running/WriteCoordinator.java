package io.gramme.request.coordination.running;

import io.gramme.cluster.liveness.Lateness.Work;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.WriteIdentity;
import io.gramme.core.machine.Step;
import io.gramme.core.model.Durability;
import io.gramme.core.model.NodeId;
import io.gramme.platform.stats.Metric;
import io.gramme.replica.hints.HintProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import io.gramme.request.coordination.ExplanationText;
import io.gramme.request.coordination.Reach;
import io.gramme.request.coordination.Refusal;
import io.gramme.request.coordination.Trace;
import io.gramme.request.coordination.WriteOutcome;
import io.gramme.request.coordination.WritePlan;
import io.gramme.request.coordination.write.WriteEffect;
import io.gramme.request.coordination.write.WriteIdentities;
import io.gramme.request.coordination.write.WriteRound;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;

/** The coordinator of one {@link WriteRound}. */
final class WriteCoordinator implements Coordinator, WriteEffect.Shell {

  private static final String PEER_LIMIT = "the limit of unacknowledged bytes is reached for ";

  /** A response to a probe must not look like one to the write. */
  private static final int PROBE_PHASE = 1;

  /** The refusal of a local hint must not look like that of the version. */
  private static final int LOCAL_HINT_PHASE = 2;

  private final RequestHost host;
  private final AdmittedRequest request;
  private final List<NodeId> candidates;
  private final WriteIdentities identities;
  private final Consumer<WriteOutcome> callback;
  private final ReplicaRouter router;
  private final Transport transport;
  private final Trace trace;
  private final long endsAtNanos;
  private final RequestWaits waits;
  private final Optional<ReplicaTimes> times;

  private WritePlan plan;
  private Reach reach;
  private WriteRound round;

  /** What is left of the replica timeout when the awaited candidate is overdue. */
  private Duration afterOverdue = Duration.ZERO;

  /** The candidate that a hedge has passed over. */
  private Optional<NodeId> passedOver = Optional.empty();

  private long overtakenBeforeNanos;

  /** Whether the deadline has passed, even if its timer is late. */
  private boolean hasDeadlinePassed;

  /**
   * Whether too many answered requests wait for late replicas, so that this one must stop waiting.
   */
  private boolean isOverLimit;

  /**
   * @param candidates nodes that may coordinate, in the order of preference
   * @param callback receives the outcome once
   */
  WriteCoordinator(
      RequestHost host,
      AdmittedRequest request,
      WritePlan plan,
      List<NodeId> candidates,
      WriteIdentities identities,
      Consumer<WriteOutcome> callback) {
    this.host = host;
    this.request = request;
    this.plan = plan;
    this.candidates = candidates;
    this.identities = identities;
    this.callback = callback;
    router = request.router();
    transport = router.transport();
    trace = request.trace();
    endsAtNanos = host.nanoTime() + request.timeouts().timeout().toNanos();
    waits = new RequestWaits(router.self(), request.startNanos());
    times = ReplicaTimes.of(request.number(), plan.primaries());
    reach = router.reachFor(Work.WRITE);
  }

  @Override
  public void begin() {
    if (trace.isOn())
      ExplanationText.plan(trace, router.self(), plan.partition(), plan.primaries(), plan.needs());
    CoordinationSettings settings = router.settings();
    // The question takes a lock, and only increments depend on it.
    boolean hasFailingDisk = !plan.isRepeatable() && settings.hasFailingDisk().getAsBoolean();
    var constants = new WriteRound.Constants(plan, router.self(), settings.rules(), hasFailingDisk);
    apply(WriteRound.begin(constants, candidates));
  }

  @Override
  public void onReplied(VnodeProtocol.Reply reply) {
    if (RequestScope.phaseOf(reply.request()) == PROBE_PHASE) {
      apply(round.onProbed(reply.from()));
      return;
    }
    if (trace.isOn()) ExplanationText.replied(trace, reply, plan);
    waits.awaited(reply.from());
    if (reply instanceof VnodeProtocol.Refused refused) {
      boolean isOfVersion =
          reply.from().equals(router.self())
              && RequestScope.phaseOf(reply.request()) != LOCAL_HINT_PHASE;
      apply(
          isOfVersion
              ? round.onVersionRefused(refused.why())
              : round.onRefused(refused.from(), refused.why()));
      return;
    }
    if (reply instanceof VnodeProtocol.VersionQueued queued) {
      apply(round.onVersionQueued(queued.siblings(), reach));
      return;
    }
    if (reply instanceof VnodeProtocol.LaterVersionFound later) {
      apply(round.onLaterVersion(identities.after(later.time())));
      return;
    }
    times.ifPresent(all -> all.responded(reply.from()));
    if (reply instanceof VnodeProtocol.VersionCreated created) {
      waits.endFirstStep(reply.from());
      apply(round.onVersionCreated(created.siblings(), reach));
    } else if (reply instanceof VnodeProtocol.Stored it) {
      apply(
          it.later().isEmpty()
              ? round.onStored(it.from())
              : round.onStored(it.from(), it.later().get()));
    }
  }

  @Override
  public void onForwardAnswered(CoordinationProtocol.WriteAnswered answer) {
    NodeId from = answer.from();
    waits.awaited(from);
    WriteOutcome outcome = answer.outcome();
    if (outcome instanceof WriteOutcome.Written) onWrittenBy(from);
    if (trace.isOn())
      trace.note("answered", from, "as coordinator: " + ExplanationText.outcome(outcome));
    apply(round.onForwardAnswered(from, outcome));
  }

  /** In a large ring, this node may send no other message that shows a late coordinator. */
  private void onWrittenBy(NodeId coordinator) {
    passedOver
        .filter(it -> !it.equals(coordinator) && host.nanoTime() - overtakenBeforeNanos < 0)
        .ifPresent(it -> router.lateness().onOvertaken(it, Work.WRITE));
  }

  /** A response of the node may be lost, so the wait for it has a limit. */
  @Override
  public void onNodeSuspected(NodeId node) {
    reach = reach.suspecting(node);
    trace.note("lost", node, ExplanationText.SUSPECTED);
    loseLater(node);
    apply(round.onSuspected(node));
  }

  private void loseLater(NodeId suspected) {
    host.startTimer(
        suspected, new RequestEvent.NodeLost(suspected), router.settings().suspicionTimeout());
  }

  @Override
  public void onNodeLost(NodeId node) {
    reach = reach.without(node);
    waits.awaited(node);
    trace.note("lost", node, ExplanationText.DOWN);
    apply(round.onLost(node));
  }

  @Override
  public void onOverdue() {
    timeOutAfter(afterOverdue);
    Optional<NodeId> silent = round.replaceable(reach);
    if (silent.isEmpty() || !router.takeHedge()) return;
    passedOver = silent;
    overtakenBeforeNanos = host.nanoTime() + overdueAfter().toNanos() / 2;
    trace.note("waited", silent.get(), "it takes much longer than the others");
    apply(round.onTimeout());
  }

  @Override
  public void onTimeoutPassed() {
    if (hasDeadlinePassed) startTimeout();
    else host.startTimer(TIMER, new RequestEvent.DeadlinePassed(), timeLeft());
    trace.note("waited", router.self(), ExplanationText.TIMEOUT_PASSED);
    apply(round.onTimeout());
  }

  @Override
  public void onDeadlinePassed() {
    hasDeadlinePassed = true;
    trace.note("timed_out", router.self(), ExplanationText.DEADLINE_PASSED);
    startTimeout();
    apply(round.onDeadline());
  }

  @Override
  public boolean isFinished() {
    return round instanceof WriteRound.Finished;
  }

  private void apply(Step<WriteRound, WriteEffect> step) {
    round = step.next();
    if (trace.isOn())
      for (WriteEffect effect : step.effects()) effect.explain(trace, router.self());
    for (WriteEffect effect : step.effects()) effect.performOn(this);
    if (isOverLimit) {
      isOverLimit = false;
      apply(round.onDeadline());
    } else if (isFinished()) {
      times.ifPresent(it -> router.stats().replicas().addWrite(it.delays()));
      request.permit().release();
      trace.end();
    }
  }

  @Override
  public void changeIdentity(WriteIdentity identity) {
    identities.clock().follow(identity.time());
    plan = plan.with(identity);
  }

  /** Every version responds to a read, and it passes the vnode that would create the version. */
  @Override
  public void probe(NodeId to) {
    if (reach.suspects(to)) loseLater(to);
    waits.awaited(to);
    router.sendTimed(
        to,
        Work.READ,
        new VnodeProtocol.Get(
            RequestScope.numberOf(request.number(), PROBE_PHASE),
            plan.partition(),
            plan.replicas().stamp(),
            plan.key(),
            0,
            request.deadlineMillis(),
            transport.replies()));
  }

  @Override
  public void forward(NodeId to) {
    if (!router.hasRoomFor(to, request.number(), plan.payloadBytes(), request.deadlineMillis())) {
      var refused = new WriteOutcome.Refused(new Refusal.Overloaded(PEER_LIMIT + to));
      var answer = new CoordinationProtocol.WriteAnswered(request.number(), to, refused);
      host.enqueue(new RequestEvent.ForwardAnswered(answer));
      return;
    }
    if (reach.suspects(to)) loseLater(to);
    router.stats().count(Metric.WRITES_FORWARDED);
    transport.forward(
        to,
        new CoordinationProtocol.ForwardedWrite(
            request.number(),
            plan.relayed(),
            request.deadlineMillis(),
            transport.forwardAnswers()));
  }

  @Override
  public void createVersion(Durability durability) {
    router.sendTimed(
        router.self(),
        Work.WRITE,
        new VnodeProtocol.CreateVersion(
            request.number(),
            plan.partition(),
            plan.replicas().stamp(),
            plan.key(),
            plan.seen(),
            plan.payload(),
            plan.identity(),
            plan.policy(),
            durability,
            request.deadlineMillis(),
            request.permit()::holdRecord,
            transport.replies()));
  }

  @Override
  public void createHintedVersion(NodeId primary, Durability durability) {
    router.stats().count(Metric.FALLBACKS_ASKED);
    transport.sendToHints(
        router.self(),
        new HintProtocol.CreateHintedVersion(
            request.number(),
            primary,
            plan.partition(),
            plan.key(),
            plan.seen(),
            plan.payload(),
            plan.identity(),
            plan.policy(),
            durability,
            request.deadlineMillis(),
            request.permit()::holdRecord,
            transport.replies()));
  }

  @Override
  public void replicate(NodeId to, Siblings siblings, Durability durability) {
    if (hasRoomFor(to, siblings, request.deadlineMillis()))
      router.sendTimed(
          to, Work.WRITE, merge(request.number(), siblings, durability, transport.replies()));
  }

  @Override
  public void replicateToSuspected(NodeId to, Siblings siblings, Durability durability) {
    router.stats().count(Metric.SUSPECTED_PRIMARIES_ASKED);
    loseLater(to);
    replicate(to, siblings, durability);
  }

  /**
   * The learner's response must not look like that of its hint buffer, which may store a hint for
   * another primary. A large write therefore uses the negative request number; its response only
   * releases the peer's bytes. Without a free byte limit the learner gets the version by
   * comparison.
   */
  @Override
  public void sendToLearner(NodeId learner, Siblings siblings, Durability durability) {
    long number = -request.number();
    long bytes = siblings.memoryBytes();
    if (!router.hasRoomFor(learner, number, bytes, request.deadlineMillis())) return;
    transport.sendToVnode(learner, merge(number, siblings, durability, router.releasing(bytes)));
  }

  /**
   * Reserves bytes for a message. If the peer's limit is reached, the round treats it as a
   * rejection by the peer.
   */
  private boolean hasRoomFor(NodeId to, Siblings siblings, long untilMillis) {
    if (router.hasRoomFor(to, request.number(), siblings.memoryBytes(), untilMillis)) return true;
    var refused = new VnodeProtocol.Refused(request.number(), to, Reason.OVERLOADED);
    host.enqueue(new RequestEvent.Replied(refused));
    return false;
  }

  private VnodeProtocol.Merge merge(
      long number,
      Siblings siblings,
      Durability durability,
      ActorRef<VnodeProtocol.Reply> replies) {
    return new VnodeProtocol.Merge(
        number,
        plan.partition(),
        plan.replicas().stamp(),
        plan.key(),
        siblings,
        plan.policy(),
        VnodeProtocol.MergeCause.WRITE,
        durability,
        request.deadlineMillis(),
        replies);
  }

  @Override
  public void sendHint(NodeId fallback, NodeId primary, Siblings siblings, Durability durability) {
    if (!hasRoomFor(fallback, siblings, hintDeadlineMillis())) return;
    router.stats().count(Metric.FALLBACKS_ASKED);
    storeHint(request.number(), fallback, primary, siblings, durability);
  }

  @Override
  public void storeLocalHint(NodeId primary, Siblings siblings, Durability durability) {
    long number = RequestScope.numberOf(request.number(), LOCAL_HINT_PHASE);
    storeHint(number, router.self(), primary, siblings, durability);
  }

  private void storeHint(
      long number, NodeId node, NodeId primary, Siblings siblings, Durability durability) {
    transport.sendToHints(
        node,
        new HintProtocol.StoreHint(
            number,
            primary,
            plan.partition(),
            plan.replicas().stamp(),
            plan.key(),
            siblings,
            plan.policy(),
            durability,
            hintDeadlineMillis(),
            transport.replies()));
  }

  /** Hints are needed even after the client's deadline, so they get a later one. */
  private long hintDeadlineMillis() {
    return request.deadlineMillis() + router.settings().hintGrace().toMillis();
  }

  @Override
  public void requireRepair(NodeId primary) {
    transport.sendToHints(router.self(), new HintProtocol.RequireRepair(primary, plan.partition()));
  }

  /**
   * The earliest versions would store a second copy as a sibling, so a mixed ring has no hedges.
   */
  @Override
  public void startTimeout() {
    Duration timeout = request.timeouts().replicaTimeout();
    boolean canHedge = round.replaceable(reach).isPresent();
    Duration overdue = canHedge ? overdueAfter() : timeout;
    if (overdue.compareTo(timeout) >= 0 || overdue.compareTo(timeLeft()) >= 0) {
      timeOutAfter(timeout);
      return;
    }
    afterOverdue = timeout.minus(overdue);
    host.startTimer(TIMER, new RequestEvent.Overdue(), overdue);
  }

  private Duration overdueAfter() {
    return router.lateness().overdueAfter(Work.WRITE, plan.primaries());
  }

  private void timeOutAfter(Duration timeout) {
    Duration left = timeLeft();
    boolean endsFirst = !hasDeadlinePassed && left.compareTo(timeout) <= 0;
    if (endsFirst) host.startTimer(TIMER, new RequestEvent.DeadlinePassed(), left);
    else host.startTimer(TIMER, new RequestEvent.TimeoutPassed(), timeout);
  }

  private Duration timeLeft() {
    return Duration.ofNanos(Math.max(0, endsAtNanos - host.nanoTime()));
  }

  @Override
  public void reply(WriteOutcome outcome) {
    isOverLimit = !request.permit().clientAnswered();
    waits.end(
        router.stats().slow(),
        "write",
        plan.key().bucket().type(),
        outcome instanceof WriteOutcome.Refused);
    callback.accept(outcome);
  }
}
