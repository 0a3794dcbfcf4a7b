package io.gramme.service.bulk;

import io.gramme.cluster.liveness.Lateness.Work;
import io.gramme.core.model.NodeId;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Command;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Get;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import io.gramme.request.coordination.running.CoordinationProtocol;
import io.gramme.request.coordination.running.Coordinator;
import io.gramme.request.coordination.running.RequestEvent;
import io.gramme.request.coordination.running.RequestHost;
import io.gramme.request.coordination.running.RequestScope;
import java.util.List;
import java.util.function.IntFunction;

/** The coordinator of one {@link BulkRound}. The number of a part is the phase of its messages. */
final class BulkCoordinator implements Coordinator {

  private final RequestHost host;
  private final RequestScope request;
  private final BulkRound round;
  private final IntFunction<Command> commands;

  /**
   * @param commands creates the command of a part
   */
  BulkCoordinator(
      RequestHost host, RequestScope request, BulkRound round, IntFunction<Command> commands) {
    this.host = host;
    this.request = request;
    this.round = round;
    this.commands = commands;
  }

  @Override
  public void begin() {
    host.startTimer(TIMER, new RequestEvent.TimeoutPassed(), request.replicaTimeout());
    send(round.begin());
  }

  @Override
  public void onReplied(Reply reply) {
    send(round.onReply(RequestScope.phaseOf(reply.request()), reply));
  }

  /** A read is never forwarded. */
  @Override
  public void onForwardAnswered(CoordinationProtocol.WriteAnswered answer) {}

  @Override
  public void onNodeSuspected(NodeId node) {
    onNodeLost(node);
  }

  @Override
  public void onNodeLost(NodeId node) {
    send(round.onLost(node));
  }

  @Override
  public void onTimeoutPassed() {
    host.startTimer(
        TIMER,
        new RequestEvent.DeadlinePassed(),
        request.timeout().minus(request.replicaTimeout()));
    send(round.onOverdue());
  }

  @Override
  public void onDeadlinePassed() {
    round.onDeadline();
  }

  @Override
  public boolean isFinished() {
    return round.isFinished();
  }

  @Override
  public void end() {
    request.end();
  }

  private void send(List<BulkRound.Ask> asks) {
    for (BulkRound.Ask ask : asks) {
      Command command = commands.apply(ask.part());
      request.sendTimed(ask.node(), command instanceof Get ? Work.READ : Work.SCAN, command);
    }
  }
}
