package io.gramme.simulation.vnodes;

import static io.gramme.simulation.vnodes.Scenario.PARTITION;

import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Stage;
import io.gramme.repair.ReplyTo;
import io.gramme.replica.hints.HintProtocol;
import io.gramme.replica.vnode.VnodeProtocol.Command;
import io.gramme.replica.vnode.VnodeProtocol.Reason;
import io.gramme.replica.vnode.VnodeProtocol.Refused;
import io.gramme.replica.vnode.VnodeProtocol.Reply;
import io.gramme.replica.vnode.VoteProtocol.Accept;
import io.gramme.replica.vnode.VoteProtocol.Outbid;
import io.gramme.replica.vnode.VoteProtocol.Prepare;
import io.gramme.replica.vnode.VoteProtocol.Promised;
import io.gramme.request.coordination.CoordinationProtocol.ForwardedWrite;
import io.gramme.request.coordination.CoordinationProtocol.WriteAnswered;
import io.gramme.request.coordination.Transport;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Carries the {@code Prepare} and {@code Accept} of a process and their responses, past the {@link
 * Ambush}. A consistent request must send nothing else.
 */
final class Phases implements Transport {

  private final NodeProcess process;
  private final World world;
  private final ActorRef<Reply> replies;

  Phases(NodeProcess process, Consumer<Reply> receiver) {
    this.process = process;
    this.world = process.world;
    this.replies = process.replyTo(receiver);
  }

  @Override
  public void sendToVnode(NodeId node, Command command) {
    if (command instanceof Accept accept) {
      world.onProposal(accept);
      if (process.machine.ring().stage(PARTITION) == Stage.JOINT)
        world.count(Event.JOINT_PROPOSALS, 1);
    }
    Runnable send = () -> process.send(node, there -> there.replica.receive(at(there, command)));
    world.ambush.onSending(process, node, command, send);
  }

  /** The command with a ref that sees the response leave the replica. */
  private Command at(NodeProcess there, Command command) {
    var seeing = new ReplyTo<Reply>(reply -> onResponse(there, command, reply));
    if (command instanceof Accept it) {
      return new Accept(
          it.request(),
          PARTITION,
          it.stamp(),
          it.key(),
          it.proposal(),
          it.replicas(),
          it.deadlineMillis(),
          seeing);
    }
    Prepare it = (Prepare) command;
    return new Prepare(
        it.request(),
        PARTITION,
        it.stamp(),
        it.key(),
        it.ballot(),
        it.omitAboveBytes(),
        it.deadlineMillis(),
        seeing);
  }

  private void onResponse(NodeProcess there, Command command, Reply genuine) {
    Reply reply =
        genuine instanceof Promised promised
            ? there.replica.falsified((Prepare) command, promised, process.machine.wallMillis())
            : genuine;
    world.note(() -> there.id() + " responds to " + process.id() + ": " + Messages.text(reply));
    if (reply instanceof Outbid) world.count(Event.OUTBID_BALLOTS, 1);
    if (reply instanceof Refused it && it.why() == Reason.RING_CHANGED)
      world.count(Event.FENCED_BALLOTS, 1);
    if (reply instanceof Promised it && !it.isVoted()) world.count(Event.REPORTED_COPIES, 1);
    replies.tell(reply);
    if (!(reply instanceof Outbid || reply instanceof Refused))
      world.ambush.onGranted(there, command);
  }

  @Override
  public ActorRef<Reply> replies() {
    return replies;
  }

  @Override
  public void sendToHints(NodeId node, HintProtocol.Command command) {
    throw unexpected();
  }

  @Override
  public void forward(NodeId node, ForwardedWrite write) {
    throw unexpected();
  }

  @Override
  public void answer(ForwardedWrite write, WriteAnswered answer) {
    throw unexpected();
  }

  @Override
  public ActorRef<Reply> ignoredReplies() {
    throw unexpected();
  }

  @Override
  public ActorRef<WriteAnswered> forwardAnswers() {
    throw unexpected();
  }

  private static ViolationException unexpected() {
    return new ViolationException("a consistent request takes the way of an ordinary one");
  }
}
