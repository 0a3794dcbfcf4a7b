package io.gramme.request.coordination.running;

import io.gramme.core.model.NodeId;
import io.gramme.platform.wire.WireMessage;
import io.gramme.request.coordination.WriteOutcome;
import io.gramme.request.coordination.WritePlan;
import org.apache.pekko.actor.typed.ActorRef;

/** The messages between the coordinators of two nodes. */
public interface CoordinationProtocol {

  /**
   * Asks a node of the preference list to coordinate a write. The node coordinates it or rejects
   * it: a write is forwarded at most once.
   *
   * @param request number that the response repeats
   * @param deadlineMillis end of the request, in milliseconds since 1970 by the sender's clock
   */
  record ForwardedWrite(
      long request, WritePlan plan, long deadlineMillis, ActorRef<WriteAnswered> replyTo)
      implements Coordinators.Command, WireMessage {}

  /** A node will stop, so others should coordinate. It still serves as a replica. */
  record Stopping(NodeId node) implements Coordinators.Command, WireMessage {}

  /** The outcome of a forwarded write. */
  record WriteAnswered(long request, NodeId from, WriteOutcome outcome) implements WireMessage {}
}
