package io.gramme.simulation;

import io.gramme.core.model.Durability;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.replica.hints.HintProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Command;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import io.gramme.request.coordination.WriteOutcome;
import io.gramme.request.coordination.WritePlan;
import io.gramme.storage.Loss;
import io.gramme.storage.records.StoredCopy;
import java.util.function.Consumer;

/**
 * Sees what the nodes do, for checks. The methods with a continuation can also delay, drop or
 * change a message: ambushes and planted faults stand there, around the code of the product.
 */
public interface Observer {

  /** A coordinator sends a command for a request. */
  default void send(NodeProcess from, NodeId to, Command command, Runnable network) {
    network.run();
  }

  /** A request or background work has sent a command. */
  default void onSent(NodeProcess from, NodeId to, Command command) {}

  /** A command has reached its node. */
  default void serve(NodeProcess at, Command command, Consumer<Command> vnode) {
    vnode.accept(command);
  }

  default void serveHints(
      NodeProcess at, HintProtocol.Command command, Consumer<HintProtocol.Command> hints) {
    hints.accept(command);
  }

  /** A response leaves its replica. Returns the response that travels. */
  default Reply onResponse(NodeProcess asker, Reply reply) {
    return reply;
  }

  /** A coordinator sends the outcome of a write to the node that has forwarded it. */
  default void onAnswered(NodeProcess at, WritePlan plan, WriteOutcome outcome) {}

  /** A vnode is about to submit a write. On a node, other threads run at this moment. */
  default void onSubmitting(NodeProcess at) {}

  /** An engine has written or synced a record or a hint. */
  default void onStored(Machine at, StoredCopy copy, Durability durability) {}

  default void onHintRemoved(Machine at, StoredCopy hint) {}

  /** A machine is about to lose data. {@link Loss#LOST_DATABASE} also stands for its removal. */
  default void beforeLoss(Machine machine, Loss loss) {}

  default void afterLoss(Machine machine, Loss loss) {}

  /** A replica of a machine has begun to vote. */
  default void onEnrolled(Machine machine) {}

  /** The operator commits a change of the members. */
  default void onCommit(Ring before, Ring next) {}
}
