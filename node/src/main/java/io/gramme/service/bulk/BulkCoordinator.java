package io.gramme.service.bulk;

import io.gramme.cluster.liveness.Lateness.Work;
import io.gramme.core.model.NodeId;
import io.gramme.replica.vnode.protocol.BundleProtocol.BundleAnswered;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Command;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Get;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import io.gramme.request.coordination.running.Bundles;
import io.gramme.request.coordination.running.CoordinationProtocol;
import io.gramme.request.coordination.running.Coordinator;
import io.gramme.request.coordination.running.RequestEvent;
import io.gramme.request.coordination.running.RequestHost;
import io.gramme.request.coordination.running.RequestScope;
import java.util.ArrayList;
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
  public void onReplied(Reply response) {
    List<BulkRound.Ask> asks = new ArrayList<>();
    for (Reply reply : BundleAnswered.unpack(response))
      asks.addAll(round.onReply(RequestScope.phaseOf(reply.request()), reply));
    send(asks);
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

  /** The time of a bundle depends on its size, so it says nothing about the lateness of a node. */
  private void send(List<BulkRound.Ask> asks) {
    Bundles bundles = request.bundles();
    for (BulkRound.Ask ask : asks) {
      Command command = commands.apply(ask.part());
      if (command instanceof Get) bundles.add(ask.node(), command);
      else request.sendTimed(ask.node(), Work.SCAN, command);
    }
    bundles.send();
  }
}
