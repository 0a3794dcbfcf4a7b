package io.gramme.repair.enrolment;

import io.gramme.cluster.liveness.NodeRefs;
import io.gramme.cluster.liveness.Peers;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingId;
import io.gramme.platform.admission.Admission;
import io.gramme.repair.ActorHost;
import io.gramme.repair.antientropy.AntiEntropy;
import io.gramme.replica.vnode.ThisNode;
import io.gramme.replica.vnode.VnodeProtocol;
import io.gramme.replica.vnode.Vnodes;
import io.gramme.replica.vnode.Voters;
import java.util.Optional;
import java.util.SortedSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/** The actor that enrols the replicas of this node. It hosts the {@link Enrolments}. */
public final class Enroller extends AbstractBehavior<Enroller.Command> {

  public sealed interface Command {}

  /**
   * The ring was read from disk, or has changed. It must arrive here before it does at {@link
   * AntiEntropy}, whose comparisons then cover other replicas.
   */
  public record RingChanged(Ring ring) implements Command {}

  /** The reachable peers or their addresses have changed. */
  public record PeersChanged(Peers peers) implements Command {}

  /** A consistent type exists. A repetition has no effect. */
  public record ConsistentTypeFound() implements Command {}

  /**
   * Enrols a replica that this node gains, after its transfer has fenced all old replicas. Without
   * a reply, the transfer repeats the request. A request for another ring version has no effect.
   */
  public record EnrolGained(int partition, RingId of, ActorRef<Enrolled> replyTo)
      implements Command {}

  /** The replica has enrolled since the first request. */
  public record Enrolled() {}

  private record CallbackDue(Runnable callback) implements Command {}

  private record TickDue() implements Command {}

  /**
   * The collaborators of enrolments.
   *
   * @param vnodes ref of this node's vnodes
   * @param antiEntropy compares partitions on request
   * @param withoutVote receives the partitions without a vote, once a consistent type exists
   */
  public record Dependencies(
      ThisNode node,
      Voters voters,
      ActorRef<VnodeProtocol.Command> vnodes,
      ActorRef<AntiEntropy.Command> antiEntropy,
      Consumer<SortedSet<Integer>> withoutVote) {}

  private final Dependencies dependencies;
  private final TimerScheduler<Command> timers;
  private final Enrolments enrolments;
  private Peers peers = Peers.NONE;
  private Optional<SortedSet<Integer>> published = Optional.empty();

  public static Behavior<Command> create(Dependencies dependencies) {
    return Behaviors.setup(
        context -> Behaviors.withTimers(timers -> new Enroller(context, dependencies, timers)));
  }

  private Enroller(
      ActorContext<Command> context, Dependencies dependencies, TimerScheduler<Command> timers) {
    super(context);
    this.dependencies = dependencies;
    this.timers = timers;
    ThisNode node = dependencies.node();
    var vnodes = NodeRefs.of(Vnodes.PATH, context.getSystem(), node.id(), dependencies.vnodes());
    // Enrolments ask for no slice: their comparisons do.
    ActorRef<Admission.Command> noAdmission = context.getSystem().ignoreRef();
    this.enrolments =
        new Enrolments(
            new ActorHost<>(
                context, timers, CallbackDue::new, node, to -> vnodes.on(to, peers), noAdmission),
            new Enrolments.Dependencies(
                () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()),
                dependencies.voters()::standing,
                dependencies.voters()::losses,
                dependencies.antiEntropy()),
            node.randomness().getAsLong() >>> 2);
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(RingChanged.class, this::onRingChanged)
        .onMessage(PeersChanged.class, this::onPeersChanged)
        .onMessage(ConsistentTypeFound.class, this::onConsistentTypeFound)
        .onMessage(EnrolGained.class, this::onEnrolGained)
        .onMessage(CallbackDue.class, this::onCallbackDue)
        .onMessage(TickDue.class, this::onTickDue)
        .build();
  }

  private Behavior<Command> onRingChanged(RingChanged message) {
    enrolments.onRing(message.ring());
    return this;
  }

  private Behavior<Command> onPeersChanged(PeersChanged message) {
    peers = message.peers();
    enrolments.onPeers(peers.reachable());
    return this;
  }

  private Behavior<Command> onConsistentTypeFound(ConsistentTypeFound message) {
    if (timers.isTimerActive(new TickDue())) return this;
    enrolments.onConsistentType();
    timers.startTimerWithFixedDelay(new TickDue(), Enrolments.TICK);
    return this;
  }

  private Behavior<Command> onEnrolGained(EnrolGained message) {
    enrolments.onEnrolGained(message);
    return this;
  }

  private Behavior<Command> onCallbackDue(CallbackDue message) {
    message.callback().run();
    return this;
  }

  private Behavior<Command> onTickDue(TickDue message) {
    enrolments.onTick();
    SortedSet<Integer> now = enrolments.withoutVote();
    if (published.filter(now::equals).isPresent()) return this;
    if (now.isEmpty()) getContext().getLog().info("All replicas of this node vote");
    published = Optional.of(now);
    dependencies.withoutVote().accept(now);
    return this;
  }
}
