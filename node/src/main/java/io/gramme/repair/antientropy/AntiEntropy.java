package io.gramme.repair.antientropy;

import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.cluster.buckets.FilledReplicas;
import io.gramme.cluster.liveness.NodeRefs;
import io.gramme.cluster.liveness.Peers;
import io.gramme.config.NodeSettings.AntiEntropySettings;
import io.gramme.core.model.Bucket;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingId;
import io.gramme.documents.AntiEntropyStatus;
import io.gramme.platform.admission.Admission;
import io.gramme.platform.stats.Metric;
import io.gramme.repair.antientropy.SessionOutcome.Ending;
import io.gramme.replica.hints.HintProtocol;
import io.gramme.replica.hints.HintsView;
import io.gramme.replica.vnode.ThisNode;
import io.gramme.replica.vnode.VerifiedReplicas;
import io.gramme.replica.vnode.Vnodes;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;

/**
 * The actor that keeps this node's replicas equal to those of its peers. It hosts the {@link
 * RunningSessions}, which mark partitions as verified. Peers can request the comparison of a
 * partition.
 */
public final class AntiEntropy extends AbstractBehavior<AntiEntropy.Command>
    implements RunningSessions.Ports<ActorRef<Session.Command>> {

  /** The name of the actor, by which peers find it. */
  public static final String PATH = "anti-entropy";

  /** One session may hold large records for this much heap. */
  private static final long HEAP_BYTES_PER_TURN = 256 << 20;

  public sealed interface Command {}

  /** The reachable peers or their addresses have changed. */
  public record PeersChanged(Peers peers) implements Command {}

  /** The ring was read from disk, or has changed. */
  public record RingChanged(Ring ring) implements Command {}

  /** The bucket properties were read from disk, or have changed. */
  public record BucketsChanged(BucketCatalog catalog) implements Command {}

  /**
   * Requests the comparison of this node's replica of a partition with all its other replicas. Only
   * actors of the same node send it. The reply follows when all comparisons since the first request
   * with this number have ended. Without a reply, the requester repeats the request. A new number
   * replaces the earlier request. A request for another ring version has no effect.
   */
  public record Compare(int partition, RingId of, long number, ActorRef<Compared> replyTo)
      implements Command {}

  /** The replica was compared with all others and is equal. */
  public record Compared(int partition, long number) {}

  private record RangeRepairRequested(HintProtocol.RepairRange message) implements Command {}

  private record ReplicaReplied(VnodeProtocol.Reply reply) implements Command {}

  private record SessionEnded(long number, SessionOutcome outcome) implements Command {}

  private record TickDue() implements Command {}

  /**
   * The full repairs that this node has recorded on disk.
   *
   * @param pending returns the starts of the node after which data may be missing
   * @param completed removes one of these starts
   */
  public record RepairLog(Supplier<List<Integer>> pending, IntConsumer completed) {}

  /**
   * The collaborators of anti-entropy.
   *
   * @param vnodes ref of this node's vnodes
   * @param verified the verified partitions, which the vnodes read
   * @param hints returns the hints and range repairs that this node stores
   * @param view receives each new view
   */
  public record Dependencies(
      ThisNode node,
      ActorRef<VnodeProtocol.Command> vnodes,
      ActorRef<Admission.Command> admission,
      VerifiedReplicas verified,
      RepairLog repairLog,
      FilledReplicasFile filledFile,
      LateRecords lateRecords,
      AntiEntropySettings settings,
      Supplier<HintsView> hints,
      Consumer<AntiEntropyView> view) {}

  private final Dependencies dependencies;
  private final ThisNode node;
  private final Semaphore turns =
      new Semaphore((int) Math.max(1, Runtime.getRuntime().maxMemory() / HEAP_BYTES_PER_TURN));
  private final NodeRefs<VnodeProtocol.Command> peerVnodes;
  private final ActorRef<VnodeProtocol.Reply> replies;
  private final RunningSessions<ActorRef<Session.Command>> sessions;
  private AntiEntropyStatus.Totals totals = AntiEntropyStatus.Totals.NONE;
  private Peers peers = Peers.NONE;
  private Optional<BucketCatalog> catalog = Optional.empty();
  private FilledReplicas filled = FilledReplicas.UNKNOWN;

  /** Of any type, since {@link HintProtocol.RepairRange} is another package's message. */
  public static Behavior<Object> create(Dependencies dependencies) {
    Behavior<Command> behavior =
        Behaviors.setup(context ->
            Behaviors.withTimers(timers -> {
              timers.startTimerWithFixedDelay(new TickDue(), RunningSessions.TICK);
              return new AntiEntropy(context, dependencies);
            }));
    return Behaviors.transformMessages(
        Object.class,
        behavior,
        messages ->
            messages
                .match(Command.class, command -> command)
                .match(HintProtocol.RepairRange.class, RangeRepairRequested::new));
  }

  private AntiEntropy(ActorContext<Command> context, Dependencies dependencies) {
    super(context);
    this.dependencies = dependencies;
    this.node = dependencies.node();
    this.peerVnodes = NodeRefs.ofPeers(Vnodes.PATH, context.getSystem());
    this.replies = context.messageAdapter(VnodeProtocol.Reply.class, ReplicaReplied::new);
    this.sessions =
        new RunningSessions<>(
            new RunningSessions.Dependencies(
                node.id(),
                dependencies.settings(),
                dependencies.verified(),
                dependencies.repairLog(),
                node.wallMillis(),
                new SplittableRandom(node.randomness().getAsLong())),
            this);
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(ReplicaReplied.class, this::onReplicaReplied)
        .onMessage(SessionEnded.class, this::onSessionEnded)
        .onMessage(RangeRepairRequested.class, this::onRangeRepairRequested)
        .onMessage(Compare.class, this::onCompare)
        .onMessage(PeersChanged.class, this::onPeersChanged)
        .onMessage(RingChanged.class, this::onRingChanged)
        .onMessage(BucketsChanged.class, this::onBucketsChanged)
        .onMessage(TickDue.class, this::onTickDue)
        .build();
  }

  private Behavior<Command> onReplicaReplied(ReplicaReplied message) {
    sessions
        .sessionOf(message.reply())
        .ifPresent(it -> it.tell(new Session.Replied(message.reply())));
    return this;
  }

  private Behavior<Command> onSessionEnded(SessionEnded message) {
    if (sessions.session(message.number()).isPresent()) count(message.outcome());
    sessions.onEnded(message.number(), message.outcome());
    return this;
  }

  private void count(SessionOutcome outcome) {
    totals = totals.plus(outcome.totals());
    node.stats().count(Metric.ANTI_ENTROPY_KEYS_COMPARED, outcome.keysCompared());
    node.stats().count(Metric.ANTI_ENTROPY_KEYS_SENT, outcome.keysSent() + outcome.keysReceived());
    node.stats()
        .count(Metric.ANTI_ENTROPY_BYTES_SENT, outcome.bytesSent() + outcome.bytesReceived());
  }

  private Behavior<Command> onRangeRepairRequested(RangeRepairRequested message) {
    sessions.onRepairRange(message.message());
    return this;
  }

  private Behavior<Command> onCompare(Compare message) {
    sessions.onCompare(message);
    return this;
  }

  private Behavior<Command> onPeersChanged(PeersChanged message) {
    peers = message.peers();
    sessions.onPeers(peers.reachable());
    return this;
  }

  private Behavior<Command> onRingChanged(RingChanged message) {
    sessions.onRing(message.ring());
    return this;
  }

  private Behavior<Command> onBucketsChanged(BucketsChanged message) {
    boolean hasSameReplicas = catalog.filter(message.catalog()::hasSameReplicasAs).isPresent();
    catalog = Optional.of(message.catalog());
    sessions.onCatalog(message.catalog(), dependencies.filledFile()::read);
    if (hasSameReplicas) return this;
    publish();
    dependencies.filledFile().store(filled);
    return this;
  }

  private Behavior<Command> onTickDue(TickDue message) {
    sessions.onLateRecords(dependencies.lateRecords().take());
    long received = node.stats().total(Metric.HINTS_RECEIVED);
    if (sessions.onTick(dependencies.hints().get(), received)) publish();
    dependencies.filledFile().store(filled);
    return this;
  }

  private void publish() {
    filled = sessions.filled();
    dependencies.view().accept(sessions.view(totals, filled));
  }

  @Override
  public ActorRef<Session.Command> start(
      long number, ReplicaPair pair, SessionRound.Bounds bounds) {
    ActorRef<Command> self = getContext().getSelf();
    var request =
        new SessionRunner.Request(
            number,
            pair,
            bounds,
            replies,
            dependencies.settings().timeout(),
            turns,
            sessions::senderStamp,
            outcome -> self.tell(new SessionEnded(number, outcome)));
    var vnodes =
        Map.of(node.id(), dependencies.vnodes(), pair.peer(), peerVnodes.on(pair.peer(), peers));
    ActorRef<Session.Command> session =
        getContext()
            .spawnAnonymous(Session.create(request, node, vnodes::get, dependencies.admission()));
    getContext().watchWith(session, new SessionEnded(number, failed()));
    node.stats().count(Metric.ANTI_ENTROPY_SESSIONS);
    return session;
  }

  @Override
  public void tellPeerLost(ActorRef<Session.Command> session) {
    session.tell(new Session.PeerLost());
  }

  @Override
  public ToIntFunction<Bucket> bucketReplicas() {
    return catalog.orElseThrow()::replicasOf;
  }

  /** The outcome of a session whose actor stopped without a report. */
  private static SessionOutcome failed() {
    return SessionStats.EMPTY.outcome(Ending.REFUSED, 0);
  }
}
