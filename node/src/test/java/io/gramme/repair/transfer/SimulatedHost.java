package io.gramme.repair.transfer;

import io.gramme.core.model.NodeId;
import io.gramme.core.ring.RingId;
import io.gramme.core.ring.TransferMark;
import io.gramme.replica.vnode.VnodeProtocol.Command;
import io.gramme.replica.vnode.VnodeProtocol.Reply;
import java.time.Duration;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * The simulated node of a {@link HostedTransfer}. Each response follows after the call has
 * returned, or never.
 */
public interface SimulatedHost {

  NodeId id();

  boolean hasConsistentType();

  /** The deadline of a command that is valid for this time. */
  long deadline(Duration validFor);

  void startTimer(Duration delay, Runnable event);

  void send(NodeId to, Command command);

  ActorRef<Reply> replyTo(Consumer<Reply> receiver);

  void compare(RingId of, int partition, Object requester, long number, Runnable reply);

  void enrol(RingId of, int partition, Runnable reply);

  void publish(RingId of, int partition, TransferMark mark);
}
