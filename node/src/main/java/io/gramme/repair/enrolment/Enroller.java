package io.gramme.repair.enrolment;

import io.gramme.cluster.liveness.NodeRefs;
import io.gramme.cluster.liveness.Peers;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingId;
import io.gramme.repair.antientropy.AntiEntropy;
import io.gramme.replica.vnode.ThisNode;
import io.gramme.replica.vnode.VnodeProtocol;
import io.gramme.replica.vnode.Vnodes;
import io.gramme.replica.vnode.VoteProtocol;
import io.gramme.replica.vnode.Voters;
import java.time.Duration;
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
public final class Enroller extends AbstractBehavior<Enroller.Command> implements Enrolments.Host {

  /** The time after which a replica drops a request. */
  private static final Duration VALID_FOR = Duration.ofSeconds(5);

  /** The request number of responses that no enrolment awaits. */
  private static final long NO_ENROLMENT = 0;

  public sealed interface Command {}

  /**
   * The ring was read from disk, or has changed. It must arrive here before it does at {@link
   * AntiEntropy}, whose comparisons then cover other replicas.
   */
  public record RingChanged(Ring ring) implements Command {}

  /** The reachable peers or their addresses have changed. */
  public record PeersChanged(Peers peers) implements Command {}

  /** A consistent type exists. */
  public record ConsistentTypeFound() implements Command {}

  /**
   * Enrols a replica that this node gains, after its transfer has fenced all old replicas. Without
   * a reply, the transfer repeats the request. A request for another ring version has no effect.
   */
  public record EnrolGained(int partition, RingId of, ActorRef<Enrolled> replyTo)
      implements Command {}

  /** The replica has enrolled since the first request. */
  public record Enrolled() {}

  private record ReplicaReplied(VnodeProtocol.Reply reply) implements Command {}

  private record ComparisonDone(AntiEntropy.Compared compared) implements Command {}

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
  private final NodeRefs<VnodeProtocol.Command> peerVnodes;
  private final ActorRef<VnodeProtocol.Reply> replies;
  private final ActorRef<AntiEntropy.Compared> comparisons;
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
    this.peerVnodes = NodeRefs.ofPeers(Vnodes.PATH, context.getSystem());
    this.replies = context.messageAdapter(VnodeProtocol.Reply.class, ReplicaReplied::new);
    this.comparisons = context.messageAdapter(AntiEntropy.Compared.class, ComparisonDone::new);
    ThisNode node = dependencies.node();
    this.enrolments = new Enrolments(node.id(), node.randomness().getAsLong() >>> 2, this);
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(RingChanged.class, this::onRingChanged)
        .onMessage(PeersChanged.class, this::onPeersChanged)
        .onMessage(ConsistentTypeFound.class, this::onConsistentTypeFound)
        .onMessage(EnrolGained.class, this::onEnrolGained)
        .onMessage(ReplicaReplied.class, this::onReplicaReplied)
        .onMessage(ComparisonDone.class, this::onComparisonDone)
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
    enrolments.onConsistentType();
    timers.startTimerWithFixedDelay(new TickDue(), Enrolments.TICK);
    return this;
  }

  private Behavior<Command> onEnrolGained(EnrolGained message) {
    enrolments.onFenced(
        message.partition(), message.of(), () -> message.replyTo().tell(new Enrolled()));
    return this;
  }

  /** After a refusal, the round repeats its request. */
  private Behavior<Command> onReplicaReplied(ReplicaReplied message) {
    VnodeProtocol.Reply reply = message.reply();
    if (reply instanceof VoteProtocol.HighestPromise promise)
      enrolments.onPromise(promise.request(), promise.from(), promise.number());
    else if (reply instanceof VnodeProtocol.Stored) enrolments.onWritten(reply.request());
    return this;
  }

  private Behavior<Command> onComparisonDone(ComparisonDone message) {
    enrolments.onCompared(message.compared().number());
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

  @Override
  public long elapsedMillis() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
  }

  @Override
  public Voters.Standing standing(int partition) {
    return dependencies.voters().standing(partition);
  }

  @Override
  public long lossCount(int partition) {
    return dependencies.voters().losses(partition);
  }

  @Override
  public void readVoterEntry(int partition) {
    dependencies.vnodes().tell(getPromise(NO_ENROLMENT, partition, VnodeProtocol.UNFENCED));
  }

  @Override
  public void askForPromise(Enrolment enrolment, NodeId replica) {
    peerVnodes
        .on(replica, peers)
        .tell(getPromise(enrolment.number(), enrolment.partition(), enrolment.stamp()));
  }

  @Override
  public void compare(Enrolment enrolment) {
    dependencies
        .antiEntropy()
        .tell(
            new AntiEntropy.Compare(
                enrolment.partition(), enrolment.ring(), enrolment.number(), comparisons));
  }

  @Override
  public void writeVoterEntry(Enrolment enrolment, long floor) {
    dependencies
        .vnodes()
        .tell(
            new VoteProtocol.Enrol(
                enrolment.number(),
                enrolment.partition(),
                enrolment.stamp(),
                floor,
                enrolment.lossCount(),
                deadline(),
                replies));
  }

  private VnodeProtocol.Command getPromise(long request, int partition, long stamp) {
    return new VoteProtocol.GetPromise(request, partition, stamp, deadline(), replies);
  }

  private long deadline() {
    return dependencies.node().nowMillis() + VALID_FOR.toMillis();
  }
}
