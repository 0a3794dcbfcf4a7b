package io.gramme.consensus;

import io.gramme.consensus.ConsensusProtocol.Address;
import io.gramme.consensus.ConsensusProtocol.Forward;
import io.gramme.coordination.RequestHost;
import io.gramme.coordination.RequestScope;
import io.gramme.model.NodeId;
import io.gramme.vnode.VnodeProtocol;

/** The coordinator of a request that its origin has forwarded to this primary. */
final class ForwardedCoordinator implements ConsensusCoordinator {

  private final ConsensusNode node;
  private final RequestScope request;
  private final Forward forward;
  private final Runnable onEnded;
  private final Address address;
  private final RoundRunner runner;

  private boolean isConfirmed;
  private boolean isAnswered;

  /**
   * @param onEnded runs once, when the request has ended
   */
  ForwardedCoordinator(
      ConsensusNode node,
      RequestHost host,
      RequestScope request,
      Forward forward,
      Runnable onEnded) {
    this.node = node;
    this.request = request;
    this.forward = forward;
    this.onEnded = onEnded;
    address = node.register(host);
    runner = new RoundRunner(node, host, request, forward.plan(), false, () -> {}, this::reply);
  }

  /**
   * If the key is free, the confirmation travels while the replicas promise, and costs no time.
   * Otherwise only a confirmed request joins the queue, so that a silent origin delays no other.
   */
  @Override
  public void begin() {
    request.whenEnded(
        () -> {
          runner.leaveQueue();
          node.mailboxes().remove(address.id());
          onEnded.run();
        });
    Address origin = forward.from();
    node.host().send(origin.node(), new ConsensusProtocol.Confirm(address, origin.id()));
    if (node.queues().isFree(forward.plan().key())) runner.enterQueue();
    else runner.awaitConfirmation();
  }

  /** Once confirmed, the round completes: the origin's end does not undo a proposal. */
  @Override
  public void onMessage(ConsensusProtocol.Addressed message) {
    if (message.to() != address.id() || isConfirmed) return;
    if (message instanceof ConsensusProtocol.Withdrawn) isAnswered = true;
    if (!(message instanceof ConsensusProtocol.Confirmed)) return;
    isConfirmed = true;
    runner.onConfirmed();
  }

  @Override
  public void onTurn() {
    runner.onTurn();
  }

  @Override
  public void onReplied(VnodeProtocol.Reply reply) {
    request.awaited(reply.from());
    runner.onReplied(reply);
  }

  @Override
  public void onNodeSuspected(NodeId peer) {
    runner.onUnreachable(peer, false);
  }

  @Override
  public void onNodeLost(NodeId peer) {
    runner.onUnreachable(peer, true);
  }

  @Override
  public void onTimeoutPassed() {
    runner.onTimeout();
  }

  /** The round has the only timer. */
  @Override
  public void onDeadlinePassed() {}

  @Override
  public boolean isFinished() {
    return isAnswered && !runner.isListening();
  }

  @Override
  public void end() {
    request.end();
  }

  private void reply(Decision decision) {
    isAnswered = true;
    ConsensusPlan plan = forward.plan();
    boolean isRefused = decision instanceof Decision.Refused it && it.why().cause().isPresent();
    request.answered(plan.isRead() ? "read" : "write", plan.key().bucket().type(), isRefused);
    Address origin = forward.from();
    node.host().send(origin.node(), new ConsensusProtocol.Decided(address, origin.id(), decision));
  }
}
