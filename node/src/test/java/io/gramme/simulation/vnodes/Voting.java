package io.gramme.simulation.vnodes;

import io.gramme.repair.enrolment.Enrolments;
import io.gramme.replica.vnode.VnodeProtocol;
import io.gramme.replica.vnode.VnodeProtocol.Reply;
import io.gramme.replica.vnode.VoteProtocol.HighestPromise;
import io.gramme.replica.vnode.Voters;
import java.util.function.Consumer;

/** The real {@link Enrolments} of a process, with the faults that are planted around them. */
final class Voting {

  final Enrolments enrolments;

  private final NodeProcess process;
  private final World world;

  Voting(NodeProcess process) {
    this.process = process;
    this.world = process.world;
    Voters voters = process.replica.voters;
    this.enrolments =
        new Enrolments(
            new ProcessHost(process, this::deliver),
            new Enrolments.Dependencies(
                this::elapsedMillis, voters::standing, voters::losses, process.antiEntropy),
            0);
    if (process.hasConsistentType()) enrolments.onConsistentType();
  }

  private void deliver(Reply reply, Consumer<Reply> runner) {
    boolean isFalsified =
        reply instanceof HighestPromise && world.has(PlantedFault.ENROLMENT_WITHOUT_PROMISES);
    runner.accept(isFalsified ? new HighestPromise(reply.request(), reply.from(), 0) : reply);
    if (!(reply instanceof VnodeProtocol.Stored)) return;
    world.count(Event.ENROLMENTS, process.id());
    world.ambush.onVoting(process.machine);
  }

  private long elapsedMillis() {
    return world.now() * (world.has(PlantedFault.ENROLMENT_WITHOUT_WAIT) ? 1_000 : 1);
  }
}
