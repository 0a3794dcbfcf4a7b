package io.gramme.simulation.vnodes;

import io.gramme.core.model.NodeId;
import io.gramme.repair.ReplyTo;
import io.gramme.replica.hints.HintProtocol;
import io.gramme.replica.vnode.VnodeProtocol.Command;
import io.gramme.replica.vnode.VnodeProtocol.Merge;
import io.gramme.replica.vnode.VnodeProtocol.Reply;
import io.gramme.request.coordination.CoordinationProtocol.ForwardedWrite;
import io.gramme.request.coordination.CoordinationProtocol.WriteAnswered;
import io.gramme.request.coordination.Transport;
import org.apache.pekko.actor.typed.ActorRef;

/** Carries the messages of the requests of a process in a history with a feed. */
final class Coordination implements Transport {

  private static final ActorRef<Reply> NOBODY = new ReplyTo<>(reply -> {});

  private final NodeProcess process;
  private final ActorRef<Reply> replies;
  private final ActorRef<WriteAnswered> forwardAnswers;

  Coordination(NodeProcess process) {
    this.process = process;
    this.replies = process.replyTo(reply -> process.requests.running.onReplied(reply));
    this.forwardAnswers =
        new ReplyTo<>(
            answer -> process.receive(() -> process.requests.running.onForwardAnswered(answer)));
  }

  @Override
  public void sendToVnode(NodeId node, Command command) {
    World world = process.world;
    int perMille = world.scenario.feed.orElseThrow().lostCommandsPerMille;
    boolean isLost =
        world.hasFaults
            && !node.equals(process.id())
            && world.random.chance(command instanceof Merge ? perMille : perMille / 3);
    if (!isLost) process.send(node, command);
  }

  @Override
  public void sendToHints(NodeId node, HintProtocol.Command command) {
    process.send(node, there -> there.hints.receive(command));
  }

  /** Pekko never repeats a message, and the correction of a write's time relies on that. */
  @Override
  public void forward(NodeId node, ForwardedWrite write) {
    Machine recipient = process.world.machine(node);
    process.world.network.sendOnce(
        process.id(),
        node,
        () -> recipient.deliver(there -> there.requests.running.onForwardedWrite(write)));
  }

  @Override
  public void answer(ForwardedWrite write, WriteAnswered answer) {
    process.world.timeline.after(1, () -> write.replyTo().tell(answer));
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
