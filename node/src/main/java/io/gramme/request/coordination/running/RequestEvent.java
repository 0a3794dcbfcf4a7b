package io.gramme.request.coordination.running;

import io.gramme.core.model.NodeId;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import java.util.function.Function;

/** A message to the actor of a request. */
public sealed interface RequestEvent {

  /** Begins a request. The actor has ended the one before. */
  record Begin(long request, Function<RequestHost, Coordinator> coordinator)
      implements RequestEvent {}

  /** An event of the request that the actor runs. */
  non-sealed interface Input extends RequestEvent {

    /** Calls the coordinator's method for this event. */
    void applyTo(Coordinator coordinator);
  }

  /** A replica or a hint buffer responded. */
  record Replied(VnodeProtocol.Reply reply) implements Input {
    @Override
    public void applyTo(Coordinator coordinator) {
      coordinator.onReplied(reply);
    }
  }

  /** The node to which the write was forwarded responded. */
  record ForwardAnswered(CoordinationProtocol.WriteAnswered answer) implements Input {
    @Override
    public void applyTo(Coordinator coordinator) {
      coordinator.onForwardAnswered(answer);
    }
  }

  /** A node has become unreachable, perhaps for a moment. */
  record NodeSuspected(NodeId node) implements Input {
    @Override
    public void applyTo(Coordinator coordinator) {
      coordinator.onNodeSuspected(node);
    }
  }

  /** A node is down. */
  record NodeLost(NodeId node) implements Input {
    @Override
    public void applyTo(Coordinator coordinator) {
      coordinator.onNodeLost(node);
    }
  }

  /** The time of {@link Coordinator#onOverdue} has passed. */
  record Overdue() implements Input {
    @Override
    public void applyTo(Coordinator coordinator) {
      coordinator.onOverdue();
    }
  }

  /** The replica timeout has passed. */
  record TimeoutPassed() implements Input {
    @Override
    public void applyTo(Coordinator coordinator) {
      coordinator.onTimeoutPassed();
    }
  }

  /** The time of the request has passed. */
  record DeadlinePassed() implements Input {
    @Override
    public void applyTo(Coordinator coordinator) {
      coordinator.onDeadlinePassed();
    }
  }
}
