package io.gramme.replica.hints;

import io.gramme.cluster.liveness.Peers;
import io.gramme.core.model.NodeId;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;

/**
 * The refs, the children and the clocks of one actor of the hints. An actor system supplies them on
 * a node, and the simulation in virtual time. Only that actor calls the methods.
 *
 * @param <M> the messages of the actor
 */
public interface HintHost<M> {

  ActorRef<M> self();

  /** A ref that passes its messages on to this actor. */
  <T> ActorRef<T> adapter(Class<T> type, Function<T, M> wrap);

  /** Starts an actor that may wait for the disk, and that restarts after a failure. */
  <C> ActorRef<C> startBuffer(Function<HintHost<C>, Behavior<C>> behavior);

  /** A ref of its own for the responses to one request. The receiver runs in any thread. */
  <T> ActorRef<T> startReceiver(Consumer<T> receiver);

  void stop(ActorRef<?> receiver);

  /** Sends a hint to the vnodes of a node, which can be this one. */
  void send(NodeId to, Peers peers, VnodeProtocol.Merge merge);

  /** Sends a request to the anti-entropy of a node, which can be this one. */
  void send(NodeId to, Peers peers, HintProtocol.RepairRange repair);

  /** A clock that never goes back. */
  long steadyMillis();

  /** A random number from 0 to 1. */
  double chance();
}
