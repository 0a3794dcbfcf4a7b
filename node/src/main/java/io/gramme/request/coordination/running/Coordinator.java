package io.gramme.request.coordination.running;

import io.gramme.core.model.NodeId;
import io.gramme.replica.vnode.protocol.VnodeProtocol;

/**
 * Runs the round of one request: it builds the messages, chooses the timers and answers the client.
 * It acts only through a {@link RequestHost} and a {@link Transport}, so a node and the cluster
 * simulation run the same code. Not thread-safe.
 */
public interface Coordinator {

  /** The key of the one timer for the replica timeout and the deadline. */
  String TIMER = "time";

  /** Sends the first messages. */
  void begin();

  void onReplied(VnodeProtocol.Reply reply);

  void onForwardAnswered(CoordinationProtocol.WriteAnswered answer);

  void onNodeSuspected(NodeId node);

  void onNodeLost(NodeId node);

  /** The node that the request waits for has taken much longer than the others do. */
  default void onOverdue() {}

  void onTimeoutPassed();

  void onDeadlinePassed();

  /** Whether the request has ended. It must receive no more events then. */
  boolean isFinished();

  /** Runs once, after the event that has finished the request. */
  default void end() {}
}
