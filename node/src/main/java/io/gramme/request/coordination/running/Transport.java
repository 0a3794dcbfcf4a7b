package io.gramme.request.coordination.running;

import io.gramme.core.model.NodeId;
import io.gramme.replica.hints.HintProtocol;
import io.gramme.replica.vnode.protocol.BundleProtocol.Bundle;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Carries the messages of requests to this node and to others. A message may be late or lost.
 * Thread-safe.
 */
public interface Transport {

  void sendToVnode(NodeId node, VnodeProtocol.Command command);

  void sendBundle(NodeId node, Bundle bundle);

  void sendToHints(NodeId node, HintProtocol.Command command);

  void forward(NodeId node, CoordinationProtocol.ForwardedWrite write);

  /** Responds to the sender of a forwarded write. */
  void answer(CoordinationProtocol.ForwardedWrite write, CoordinationProtocol.WriteAnswered answer);

  /** Receives the responses of replicas and hint buffers. */
  ActorRef<VnodeProtocol.Reply> replies();

  /** Drops the responses that nothing waits for. */
  ActorRef<VnodeProtocol.Reply> ignoredReplies();

  /** Receives the responses of other coordinators. */
  ActorRef<CoordinationProtocol.WriteAnswered> forwardAnswers();
}
