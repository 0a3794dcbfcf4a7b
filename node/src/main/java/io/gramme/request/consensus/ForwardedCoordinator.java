package io.gramme.request.consensus;

import io.gramme.core.model.NodeId;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.request.consensus.ConsensusProtocol.Address;
import io.gramme.request.consensus.ConsensusProtocol.Forward;
import io.gramme.request.coordination.running.RequestHost;
import io.gramme.request.coordination.running.RequestScope;

/** The coordinator of a request that its origin has forwarded to this primary. */
final class ForwardedCoordinator implements ConsensusCoordinator {

  private final ConsensusNode node;
  private final RequestScope request;
  private final Forward forward;

  private final Address address;
  private final RoundRunner runner;

  private boolean isAnswered;

  ForwardedCoordinator(
      ConsensusNode node, RequestHost host, RequestScope request, Forward forward) {
    this.node = node;
    this.request = request;
    this.forward = forward;

    address = node.register(host);
    runner = new RoundRunner(node, host, request, forward.plan(), false, () -> {}, this::reply);
  }

  /** The confirmation travels while the request waits for its key and for the promises. */
  @Override
  public void begin() {
    request.whenEnded(() -> {
      runner.leaveQueue();
      node.mailboxes().remove(address.id());
    });
    Address origin = forward.from();
    node.host().send(origin.node(), new ConsensusProtocol.Confirm(address, origin.id()));
    runner.enterQueue();
  }

  /** Once confirmed, the round completes: the origin's end does not undo a proposal. */
  @Override
  public void onMessage(ConsensusProtocol.Addressed message) {
    if (message.to() != address.id() || runner.isConfirmed()) return;
    if (message instanceof ConsensusProtocol.Withdrawn) isAnswered = true;
    if (message instanceof ConsensusProtocol.Confirmed) runner.onConfirmed();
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
    runner.end();
    request.end();
  }

  private void reply(Decision decision) {
    isAnswered = true;
    ConsensusPlan plan = forward.plan();
    boolean isRefused = decision instanceof Decision.Refused it && it.why().cause().isPresent();
    request.answered(plan.isRead() ? "read" : "write", plan.key().bucket().type(), isRefused);
    Address origin = forward.from();
    boolean isContended =
        !plan.isConditional()
            && node.contended().onRequest(plan.key(), origin.node(), node.host().nanoTime());
    node.host()
        .send(
            origin.node(),
            new ConsensusProtocol.Decided(address, origin.id(), decision, isContended));
  }
}
