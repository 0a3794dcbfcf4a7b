package io.gramme.simulation;

import io.gramme.core.ring.Ring;
import io.gramme.core.ring.Stage;
import io.gramme.repair.ReplyTo;
import io.gramme.repair.antientropy.AntiEntropy;
import io.gramme.repair.enrolment.Enrolments;
import io.gramme.replica.vnode.Voters;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import io.gramme.replica.vnode.protocol.VoteProtocol.Floor;
import io.gramme.replica.vnode.protocol.VoteProtocol.HighestPromise;
import java.util.function.Consumer;

/** The real {@link Enrolments} of a process, with the faults that are planted around them. */
final class Voting {

  final Enrolments enrolments;

  private final NodeProcess process;
  private final World world;
  private boolean ticksOften;

  Voting(NodeProcess process) {
    this.process = process;
    this.world = process.world;
    Voters voters = process.replica.voters;
    this.enrolments =
        new Enrolments(
            new ProcessHost(process, this::deliver),
            new Enrolments.Dependencies(
                this::elapsedMillis,
                voters::standing,
                voters::losses,
                () -> false,
                new ReplyTo<>(this::compare),
                withoutVote -> {}),
            0);
  }

  void onRing(Ring ring) {
    enrolments.onRing(ring);
    tickOften();
  }

  /** The ticks of a node that only votes would take a tenth of the simulation's time. */
  void onSecond() {
    if (!ticksOften) enrolments.onTick();
    tickOften();
  }

  private void tickOften() {
    Machine machine = process.machine;
    if (ticksOften) return;
    if (machine.ring().isSettled() && process.replica.votesWhereItShould()) return;
    ticksOften = true;
    process.after(
        Enrolments.TICK,
        () -> {
          ticksOften = false;
          enrolments.onTick();
          tickOften();
        });
  }

  /** Receives the request of a transfer. */
  void enrol(Enrolments.EnrolGained request) {
    process.enqueue(() -> enrolments.onEnrolGained(request));
  }

  private void compare(AntiEntropy.Command command) {
    if (world.has(PlantedFault.NO_COMPARISON)
        && command instanceof AntiEntropy.Compare it
        && process.machine.ring().stage(it.partition()) == Stage.JOINT)
      it.replyTo().tell(new AntiEntropy.Compared(it.partition(), it.number()));
    else process.repair.ref.tell(command);
  }

  private void deliver(Reply reply, Consumer<Reply> runner) {
    boolean isFalsified =
        reply instanceof HighestPromise && world.has(PlantedFault.ENROLMENT_WITHOUT_PROMISES);
    runner.accept(
        isFalsified ? new HighestPromise(reply.request(), reply.from(), Floor.NONE) : reply);
    if (!(reply instanceof VnodeProtocol.Stored)) return;
    world.count(Event.ENROLMENTS, process.id());
    world.observers.onEnrolled(process.machine);
  }

  private long elapsedMillis() {
    return world.now() * (world.has(PlantedFault.ENROLMENT_WITHOUT_WAIT) ? 1_000 : 1);
  }
}
