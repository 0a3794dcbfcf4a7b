package io.gramme.request.coordination.running;

import io.gramme.core.model.NodeId;
import io.gramme.replica.hints.HintProtocol;
import io.gramme.replica.vnode.protocol.BundleProtocol.Bundle;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.request.coordination.running.CoordinationProtocol.ForwardedWrite;
import io.gramme.request.coordination.running.CoordinationProtocol.WriteAnswered;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * The transport by refs. A message to a node whose address is unknown is lost.
 *
 * @param vnodes sends to the vnodes of each node with a known address, including this one
 * @param bundles the same actors, as the recipients of bundles
 * @param hints hint buffers of each node with a known address, including this one
 * @param coordinators coordinators of the other nodes
 */
record ActorTransport(
    Map<NodeId, Consumer<VnodeProtocol.Command>> vnodes,
    Map<NodeId, ActorRef<Bundle>> bundles,
    Map<NodeId, ActorRef<HintProtocol.Command>> hints,
    Map<NodeId, ActorRef<ForwardedWrite>> coordinators,
    ActorRef<VnodeProtocol.Reply> replies,
    ActorRef<VnodeProtocol.Reply> ignoredReplies,
    ActorRef<WriteAnswered> forwardAnswers)
    implements Transport {

  ActorTransport {
    vnodes = Map.copyOf(vnodes);
    bundles = Map.copyOf(bundles);
    hints = Map.copyOf(hints);
    coordinators = Map.copyOf(coordinators);
  }

  @Override
  public void sendToVnode(NodeId node, VnodeProtocol.Command command) {
    Consumer<VnodeProtocol.Command> sender = vnodes.get(node);
    if (sender != null) sender.accept(command);
  }

  @Override
  public void sendBundle(NodeId node, Bundle bundle) {
    send(bundles.get(node), bundle);
  }

  @Override
  public void sendToHints(NodeId node, HintProtocol.Command command) {
    send(hints.get(node), command);
  }

  @Override
  public void forward(NodeId node, ForwardedWrite write) {
    send(coordinators.get(node), write);
  }

  @Override
  public void answer(ForwardedWrite write, WriteAnswered answer) {
    write.replyTo().tell(answer);
  }

  private static <T> void send(ActorRef<T> ref, T message) {
    if (ref != null) ref.tell(message);
  }
}
