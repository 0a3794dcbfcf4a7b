package io.gramme.simulation.vnodes;

import io.gramme.core.model.NodeId;
import io.gramme.repair.enrolment.Enrolment;
import io.gramme.repair.enrolment.Enrolments;
import io.gramme.replica.vnode.VnodeProtocol;
import io.gramme.replica.vnode.VnodeProtocol.Reply;
import io.gramme.replica.vnode.VoteProtocol.Enrol;
import io.gramme.replica.vnode.VoteProtocol.GetPromise;
import io.gramme.replica.vnode.VoteProtocol.HighestPromise;
import io.gramme.replica.vnode.Voters;
import java.time.Duration;
import org.apache.pekko.actor.typed.ActorRef;

/** The messages and the clock of the real {@link Enrolments} of a process. */
final class Enroller implements Enrolments.Host {

  private static final Duration VALID_FOR = Duration.ofSeconds(5);

  final Enrolments enrolments;

  private final NodeProcess process;
  private final World world;
  private final ActorRef<Reply> replies;

  Enroller(NodeProcess process) {
    this.process = process;
    this.world = process.world;
    this.replies = process.replyTo(this::onReply);
    this.enrolments = new Enrolments(process.id(), 0, this);
    if (process.hasConsistentType()) enrolments.onConsistentType();
  }

  private void onReply(Reply reply) {
    if (reply instanceof HighestPromise promise) {
      long number = world.has(PlantedFault.ENROLMENT_WITHOUT_PROMISES) ? 0 : promise.number();
      enrolments.onPromise(reply.request(), reply.from(), number);
    } else if (reply instanceof VnodeProtocol.Stored) {
      world.count(Event.ENROLMENTS, process.id());
      enrolments.onWritten(reply.request());
      world.ambush.onVoting(process.machine);
    }
  }

  @Override
  public long elapsedMillis() {
    return world.now() * (world.has(PlantedFault.ENROLMENT_WITHOUT_WAIT) ? 1_000 : 1);
  }

  @Override
  public Voters.Standing standing(int partition) {
    return process.replica.voters.standing(partition);
  }

  @Override
  public long lossCount(int partition) {
    return process.replica.voters.losses(partition);
  }

  @Override
  public void readVoterEntry(int partition) {
    process.send(
        process.id(), new GetPromise(0, partition, VnodeProtocol.UNFENCED, deadline(), replies));
  }

  @Override
  public void askForPromise(Enrolment it, NodeId replica) {
    process.send(
        replica, new GetPromise(it.number(), it.partition(), it.stamp(), deadline(), replies));
  }

  @Override
  public void compare(Enrolment it) {
    process.compare(
        it.ring(), it.partition(), this, it.number(), () -> enrolments.onCompared(it.number()));
  }

  @Override
  public void writeVoterEntry(Enrolment it, long floor) {
    process.send(
        process.id(),
        new Enrol(
            it.number(), it.partition(), it.stamp(), floor, it.lossCount(), deadline(), replies));
  }

  private long deadline() {
    return process.deadline(VALID_FOR);
  }
}
