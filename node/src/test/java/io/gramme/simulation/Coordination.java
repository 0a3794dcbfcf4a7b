package io.gramme.simulation;

import io.gramme.core.model.NodeId;
import io.gramme.repair.ReplyTo;
import io.gramme.replica.hints.HintProtocol;
import io.gramme.replica.vnode.RunningBundle;
import io.gramme.replica.vnode.protocol.BundleProtocol.Bundle;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Command;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import io.gramme.request.coordination.running.CoordinationProtocol.ForwardedWrite;
import io.gramme.request.coordination.running.CoordinationProtocol.WriteAnswered;
import io.gramme.request.coordination.running.Transport;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;

/** Carries the messages of the requests of a process. */
final class Coordination implements Transport {

  private static final ActorRef<Reply> NOBODY = new ReplyTo<>(reply -> {});

  /** The ref of the node that has forwarded a write. */
  private final ActorRef<WriteAnswered> forwardAnswers;

  private final NodeProcess process;
  private final World world;
  private final ActorRef<Reply> replies;

  /** The node that has forwarded each write that this process has received. */
  private final Map<ForwardedWrite, NodeProcess> askers = new IdentityHashMap<>();

  Coordination(NodeProcess process) {
    this.process = process;
    this.world = process.world;
    this.replies = process.replyTo(reply -> process.requests.running.onReplied(reply));
    this.forwardAnswers =
        new ReplyTo<>(answer -> process.requests.running.onForwardAnswered(answer));
  }

  @Override
  public void sendToVnode(NodeId node, Command command) {
    world.observers.send(
        process,
        node,
        command,
        () -> {
          world.observers.onSent(process, node, command);
          step(node, there -> there.replica.receive(command));
        });
  }

  @Override
  public void sendBundle(NodeId node, Bundle bundle) {
    process.send(
        node,
        there ->
            RunningBundle.begin(
                bundle,
                partition -> part -> there.enqueue(() -> perform(there, part)),
                (delay, check) -> {
                  there.after(delay, check);
                  return () -> {};
                }));
  }

  /** Other messages, pauses and crashes can come between two parts of a bundle. */
  private void perform(NodeProcess there, Command part) {
    world.stalls.stepOfVnode(there, () -> there.replica.receive(part));
  }

  @Override
  public void sendToHints(NodeId node, HintProtocol.Command command) {
    step(node, there -> there.hints.receive(command));
  }

  private void step(NodeId node, Consumer<NodeProcess> message) {
    process.send(node, there -> world.stalls.stepOfVnode(there, () -> message.accept(there)));
  }

  /** Pekko never repeats a message. Increments and the correction of a time rely on that. */
  @Override
  public void forward(NodeId node, ForwardedWrite write) {
    world.note(write.plan().key(), () -> process.id() + " forwards to " + node);
    Machine recipient = world.members.get(node);
    world.network.sendOnce(
        process.id(),
        node,
        () ->
            recipient.deliver(there -> {
              there.requests.transport.askers.put(write, process);
              there.step(() -> there.requests.running.onForwardedWrite(write));
            }));
  }

  @Override
  public void answer(ForwardedWrite write, WriteAnswered answer) {
    world.observers.onAnswered(process, write.plan(), answer.outcome());
    process.answer(askers.get(write), () -> write.replyTo().tell(answer));
  }

  @Override
  public ActorRef<Reply> replies() {
    return replies;
  }

  @Override
  public ActorRef<Reply> ignoredReplies() {
    return NOBODY;
  }

  @Override
  public ActorRef<WriteAnswered> forwardAnswers() {
    return forwardAnswers;
  }
}
