package io.gramme.repair;

import io.gramme.core.model.NodeId;
import io.gramme.platform.admission.Admission;
import io.gramme.platform.admission.WorkKind;
import io.gramme.replica.vnode.ThisNode;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import java.time.Duration;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * The clock, timers and messages of a runner. The runner builds the messages of its protocol, and
 * the host only carries them: an actor on a node, and a simulation in virtual time.
 *
 * <p>Callbacks run one at a time, after the call has returned, and none runs after the host's end.
 */
public interface Host {

  ThisNode node();

  /** Sends to the vnodes of a member, which may be this node. The message can be lost. */
  void send(NodeId to, VnodeProtocol.Command command);

  /** The ref for all replies of a type. Call it at most once for each type. */
  <T> ActorRef<T> replyTo(Class<T> type, Consumer<T> receiver);

  /** Starts a timer that fires once. It replaces an earlier timer with an equal key. */
  void startTimer(Object key, Duration delay, Runnable then);

  void cancelTimer(Object key);

  /** Runs a callback after those that are already due. */
  void enqueue(Runnable then);

  /** Asks admission control, which always responds. All requests of a host have the same kind. */
  void askForSlice(WorkKind kind, Consumer<Admission.Answer> then);

  /** The deadline of a command that is valid for this time from now. */
  default long deadline(Duration validFor) {
    return node().nowMillis() + validFor.toMillis();
  }
}
