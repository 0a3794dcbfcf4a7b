package io.gramme.request.consensus;

import io.gramme.cluster.liveness.Lateness;
import io.gramme.cluster.liveness.Lateness.Work;
import io.gramme.core.machine.Step;
import io.gramme.core.model.NodeId;
import io.gramme.platform.stats.Metric;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.request.consensus.ConsensusProtocol.Address;
import io.gramme.request.coordination.ReplicaSet;
import io.gramme.request.coordination.running.RequestEvent;
import io.gramme.request.coordination.running.RequestHost;
import io.gramme.request.coordination.running.RequestScope;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The coordinator of a request on the node that has received it from the client. The round runs
 * here, so it waits for no particular node. Only a request that needs a ballot for a contended key
 * goes through a {@link ForwardRound}, and so does each conditional write in an ordinary bucket:
 * the loser of a duel there could not learn its outcome.
 */
final class OriginCoordinator implements ConsensusCoordinator, ForwardRound.Shell {

  /** A primary gets this share of the remaining time, so that its refusal still arrives. */
  private static final double FORWARDED_SHARE = 0.9;

  private final ConsensusNode node;
  private final RequestHost host;
  private final RequestScope request;
  private final ConsensusPlan plan;
  private final Duration queued;
  private final Consumer<Decision> callback;
  private final RoundRunner runner;
  private final ConsensusExplanation explanation;

  private ForwardRound forwarding = new ForwardRound.Finished();

  /** Present once the request has been forwarded. */
  private Optional<Address> address = Optional.empty();

  private boolean isAnswered;

  /** Whether the request is in the queue of this node only because its key was not contended. */
  private boolean mayForward;

  /**
   * @param queued the time that the write has waited for earlier keys of its batch
   * @param callback receives the outcome once
   */
  OriginCoordinator(
      ConsensusNode node,
      RequestHost host,
      RequestScope request,
      ConsensusPlan plan,
      Duration queued,
      Consumer<Decision> callback) {
    this.queued = queued;
    this.node = node;
    this.host = host;
    this.request = request;
    this.plan = plan;
    this.callback = callback;
    runner = new RoundRunner(node, host, request, plan, true, this::chooseCoordinator, this::reply);
    explanation = new ConsensusExplanation(request.trace(), node.self(), plan);
  }

  @Override
  public void begin() {
    request.whenEnded(() -> {
      runner.leaveQueue();
      address.ifPresent(it -> node.mailboxes().remove(it.id()));
    });
    if (plan.isRead()) runner.read();
    else if (plan.operation() instanceof KeyOperation.Conditional it) beginConditional(it);
    else chooseCoordinator();
  }

  private void beginConditional(KeyOperation.Conditional operation) {
    request
        .identities()
        .refusalOfConditional(operation.identity(), queued)
        .ifPresentOrElse(why -> reply(new Decision.Refused(why)), this::beginForwarding);
  }

  private void chooseCoordinator() {
    if (isContended()) beginForwarding();
    else {
      mayForward = true;
      runner.enterQueue();
    }
  }

  private boolean isContended() {
    return node.contended().onRequest(plan.key(), node.self(), host.nanoTime());
  }

  private void beginForwarding() {
    mayForward = false;
    List<NodeId> primaries =
        node.host()
            .replicas(plan.partition(), plan.replicas())
            .map(ReplicaSet::primaries)
            .orElse(List.of());
    apply(ForwardRound.begin(primaries, node.self(), request.reach(), kind()));
  }

  private ForwardRound.Kind kind() {
    if (plan.isRead()) return ForwardRound.Kind.READ;
    return plan.operation() instanceof KeyOperation.Change change
            && node.host().changeKinds().isBlocking(change)
        ? ForwardRound.Kind.BLOCKING_WRITE
        : ForwardRound.Kind.WRITE;
  }

  @Override
  public void onReplied(VnodeProtocol.Reply reply) {
    request.awaited(reply.from());
    runner.onReplied(reply);
  }

  @Override
  public void onTurn() {
    if (mayForward && isContended() && runner.giveUpTurn()) beginForwarding();
    else runner.onTurn();
  }

  @Override
  public void onMessage(ConsensusProtocol.Addressed message) {
    if (address.isEmpty() || address.get().id() != message.to()) return;
    Address from = message.from();
    request.awaited(from.node());
    request.acknowledged(from.node(), request.numberOf(0));
    if (message instanceof ConsensusProtocol.Confirm) apply(forwarding.onConfirm(from));
    if (!(message instanceof ConsensusProtocol.Decided it)) return;
    if (it.isContended()) node.contended().onContention(plan.key(), host.nanoTime());
    apply(forwarding.onDecided(from, it.decision()));
  }

  @Override
  public void onNodeSuspected(NodeId peer) {
    runner.onUnreachable(peer, false);
    apply(forwarding.onSuspected(peer));
  }

  @Override
  public void onNodeLost(NodeId peer) {
    runner.onUnreachable(peer, true);
    apply(forwarding.onUnreachable(peer));
  }

  /** The timer of the round on this node has passed. */
  @Override
  public void onTimeoutPassed() {
    runner.onTimeout();
  }

  @Override
  public void onOverdue() {
    if (request.takeHedge()) onDeadlinePassed();
    else waitAtMost(request.replicaTimeout());
  }

  /** The wait for a primary has ended. */
  @Override
  public void onDeadlinePassed() {
    explanation.timedOut();
    apply(forwarding.onTimeout());
  }

  @Override
  public boolean isFinished() {
    return isAnswered && !runner.isListening();
  }

  @Override
  public void end() {
    runner.end();
    request.end();
  }

  private void apply(Step<ForwardRound, ForwardRound.Effect> step) {
    forwarding = step.next();
    for (ForwardRound.Effect effect : step.effects()) effect.performOn(this);
  }

  /** A primary with too many unacknowledged bytes counts as an unreachable one. */
  @Override
  public void forward(NodeId to) {
    if (!request.hasRoomFor(to, request.numberOf(0), plan.operation().bytes())) {
      apply(forwarding.onUnreachable(to));
      return;
    }
    if (address.isEmpty()) address = Optional.of(node.register(host));
    if (!plan.isRead()) node.stats().count(Metric.WRITES_FORWARDED);
    explanation.forwarded(to);
    request.awaited(to);
    awaitConfirm(to);
    long timeoutMillis = (long) (runner.timeLeft().toMillis() * FORWARDED_SHARE);
    node.host().send(to, new ConsensusProtocol.Forward(address.get(), plan, timeoutMillis));
  }

  @Override
  public void confirm(Address to) {
    explanation.confirmed(to.node());
    waitAtMost(request.timeout());
    node.host().send(to.node(), new ConsensusProtocol.Confirmed(address.orElseThrow(), to.id()));
  }

  @Override
  public void withdraw(Address to) {
    node.host().send(to.node(), new ConsensusProtocol.Withdrawn(address.orElseThrow(), to.id()));
  }

  @Override
  public void shortenWait() {
    waitAtMost(request.replicaTimeout());
  }

  /** A primary asks for the confirmation at once, so it needs no more time than for a read. */
  private void awaitConfirm(NodeId primary) {
    Lateness lateness = node.host().lateness();
    lateness.onSent(primary, Work.READ, address.orElseThrow().id());
    Duration overdue = lateness.overdueAfter(Work.READ, List.of(primary));
    boolean canHedge =
        overdue.compareTo(request.replicaTimeout()) < 0 && overdue.compareTo(runner.timeLeft()) < 0;
    if (canHedge) host.startTimer(TIMER, new RequestEvent.Overdue(), overdue);
    else waitAtMost(request.replicaTimeout());
  }

  private void waitAtMost(Duration time) {
    Duration left = runner.timeLeft();
    host.startTimer(
        TIMER, new RequestEvent.DeadlinePassed(), left.compareTo(time) < 0 ? left : time);
  }

  @Override
  public void runHere() {
    runner.enterQueue();
  }

  @Override
  public void reply(Decision decision) {
    isAnswered = true;
    explanation.decided(decision);
    boolean isRefused = decision instanceof Decision.Refused it && it.why().cause().isPresent();
    request.answered(plan.isRead() ? "read" : "write", plan.key().bucket().type(), isRefused);
    callback.accept(decision);
  }
}
