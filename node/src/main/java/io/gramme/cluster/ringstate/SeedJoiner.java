package io.gramme.cluster.ringstate;

import io.gramme.cluster.liveness.NodeDescriptor;
import io.gramme.core.machine.Step;
import io.gramme.core.ring.plan.Change;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/** Asks seeds to let a node without a ring join theirs. {@link SeedRound} decides each step. */
final class SeedJoiner extends AbstractBehavior<SeedJoiner.Command> implements SeedRound.Shell {

  sealed interface Command {}

  private record TurnDue() implements Command {}

  private record SnapshotReceived(String seed, Optional<byte[]> snapshot) implements Command {}

  private record ReplyReceived(String seed, SeedClient.Reply reply) implements Command {}

  /**
   * The dependencies of the actor.
   *
   * @param every the interval between two requests
   * @param keeper receives a ring that contains this node
   * @param gossip receives the status and the participants of a ring that does not
   */
  record Dependencies(
      NodeDescriptor self,
      List<String> seeds,
      SeedClient client,
      Duration every,
      ActorRef<RingProtocol.Command> keeper,
      ActorRef<RingGossip.Command> gossip) {}

  private final Dependencies dependencies;
  private SeedRound round;

  static Behavior<Command> create(Dependencies dependencies) {
    return Behaviors.setup(
        context -> Behaviors.withTimers(timers -> new SeedJoiner(context, timers, dependencies)));
  }

  private SeedJoiner(
      ActorContext<Command> context, TimerScheduler<Command> timers, Dependencies dependencies) {
    super(context);
    this.dependencies = dependencies;
    round = SeedRound.of(dependencies.self().id(), dependencies.seeds());
    timers.startTimerWithFixedDelay(new TurnDue(), Duration.ZERO, dependencies.every());
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(TurnDue.class, this::onTurnDue)
        .onMessage(SnapshotReceived.class, this::onSnapshotReceived)
        .onMessage(ReplyReceived.class, this::onReplyReceived)
        .build();
  }

  private Behavior<Command> onTurnDue(TurnDue message) {
    return apply(round.onTurn());
  }

  private Behavior<Command> onSnapshotReceived(SnapshotReceived message) {
    return apply(round.onSnapshot(message.seed(), message.snapshot()));
  }

  private Behavior<Command> onReplyReceived(ReplyReceived message) {
    return apply(round.onReply(message.seed(), message.reply()));
  }

  private Behavior<Command> apply(Step<SeedRound, SeedRound.Effect> step) {
    round = step.next();
    for (SeedRound.Effect effect : step.effects()) effect.performOn(this);
    return this;
  }

  @Override
  public void requestSnapshot(String seed) {
    getContext()
        .pipeToSelf(
            dependencies.client().ringSnapshot(seed),
            (snapshot, failure) -> received(seed, failure == null ? snapshot : Optional.empty()));
  }

  private Command received(String seed, Optional<byte[]> snapshot) {
    Optional<String> problem =
        snapshot.isEmpty() ? dependencies.client().certificateProblem(seed) : Optional.empty();
    return problem.isPresent()
        ? new ReplyReceived(seed, new SeedClient.Refused(problem.get()))
        : new SnapshotReceived(seed, snapshot);
  }

  @Override
  public void askToStage(String seed) {
    getContext()
        .pipeToSelf(
            dependencies
                .client()
                .stage(seed, new Change.Join(dependencies.self().member()), dependencies.self()),
            (reply, failure) ->
                new ReplyReceived(seed, failure == null ? reply : new SeedClient.NoAnswer()));
  }

  @Override
  public void adopt(byte[] snapshot) {
    dependencies
        .keeper()
        .tell(new RingProtocol.Adopt(snapshot, getContext().getSystem().ignoreRef()));
  }

  @Override
  public void useRingHosts(AddressBook hosts) {
    dependencies.gossip().tell(new RingGossip.RingHostsFound(hosts));
  }

  @Override
  public void reportStatus(String message) {
    dependencies.gossip().tell(new RingGossip.SeedStatusChanged(message));
  }
}
