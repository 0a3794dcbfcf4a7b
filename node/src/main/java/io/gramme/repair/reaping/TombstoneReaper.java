package io.gramme.repair.reaping;

import io.gramme.cluster.liveness.NodeRefs;
import io.gramme.cluster.liveness.Peers;
import io.gramme.config.NodeSettings.TombstoneSettings;
import io.gramme.core.model.Feature;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.platform.admission.Admission;
import io.gramme.repair.antientropy.AntiEntropy;
import io.gramme.repair.reaping.ReapSchedule.Page;
import io.gramme.repair.reaping.ReapSchedule.Proof;
import io.gramme.replica.hints.HintBuffers;
import io.gramme.replica.hints.HintProtocol;
import io.gramme.replica.vnode.ThisNode;
import io.gramme.replica.vnode.VnodeProtocol;
import io.gramme.replica.vnode.Vnodes;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;

/**
 * The actor that reaps the tombstones of all partitions that this node owns. It runs the {@link
 * PartitionReaper}s of a {@link ReapSchedule} and forwards replies to them.
 */
public final class TombstoneReaper extends AbstractBehavior<TombstoneReaper.Command> {

  public sealed interface Command {}

  /** The reachable peers or their addresses have changed. */
  public record PeersChanged(Peers peers) implements Command {}

  /** The ring was read from disk, or has changed. */
  public record RingChanged(Ring ring) implements Command {}

  private record ReplicaReplied(VnodeProtocol.Reply reply) implements Command {}

  private record HintsReplied(HintProtocol.HintsCounted reply) implements Command {}

  private record PartitionCompared(AntiEntropy.Compared reply) implements Command {}

  private record MarkReplied(ReapMarks.MarkStored reply) implements Command {}

  private record TombstonesCounted(int partition, long total, long oldestMillis)
      implements Command {}

  private record RoundEnded(int partition, ReapEnding ending, int reapedCount) implements Command {}

  private record RoundProven(Page page, Proof proof) implements Command {}

  private record RoundStopped(Page page) implements Command {}

  private record TickDue() implements Command {}

  /**
   * The collaborators of the reaper.
   *
   * @param vnodes ref of this node's vnodes
   * @param hints ref of this node's hint buffers
   * @param antiEntropy compares partitions on request
   * @param marks ref of the actor that stores this node's reap mark
   * @param timeout for replies of other nodes
   * @param view receives the view at each tick
   */
  public record Dependencies(
      ThisNode node,
      ActorRef<VnodeProtocol.Command> vnodes,
      ActorRef<HintProtocol.Command> hints,
      ActorRef<AntiEntropy.Command> antiEntropy,
      ActorRef<ReapMarks.Command> marks,
      ActorRef<Admission.Command> admission,
      TombstoneSettings settings,
      Duration timeout,
      Consumer<TombstonesView> view) {}

  /** Receives the tombstone counts and the result of a round. */
  interface Listener {
    void counted(int partition, long total, long oldestMillis);

    void proven(Page page, Proof proof);

    void ended(int partition, ReapEnding ending, int reapedCount);
  }

  private final Dependencies dependencies;
  private final PartitionReaper.Refs refs;
  private final Map<Long, ActorRef<PartitionReaper.Command>> rounds = new HashMap<>();
  private final ReapSchedule schedule;
  private final Map<Integer, TombstonesCounted> counted = new HashMap<>();
  private Peers peers = Peers.NONE;
  private Optional<Ring> ring = Optional.empty();
  private long blockedRounds;
  private String lastBlockReason = "";

  public static Behavior<Command> create(Dependencies dependencies) {
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(
                timers -> {
                  timers.startTimerWithFixedDelay(new TickDue(), ReapSchedule.TICK);
                  return new TombstoneReaper(context, dependencies);
                }));
  }

  private TombstoneReaper(ActorContext<Command> context, Dependencies dependencies) {
    super(context);
    this.dependencies = dependencies;
    NodeId self = dependencies.node().id();
    ActorSystem<?> system = context.getSystem();
    this.schedule = new ReapSchedule(self, dependencies.settings());
    this.refs =
        new PartitionReaper.Refs(
            NodeRefs.of(Vnodes.PATH, system, self, dependencies.vnodes()),
            NodeRefs.of(HintBuffers.PATH, system, self, dependencies.hints()),
            NodeRefs.of(ReapMarks.PATH, system, self, dependencies.marks()),
            context.messageAdapter(VnodeProtocol.Reply.class, ReplicaReplied::new),
            context.messageAdapter(HintProtocol.HintsCounted.class, HintsReplied::new),
            context.messageAdapter(AntiEntropy.Compared.class, PartitionCompared::new),
            context.messageAdapter(ReapMarks.MarkStored.class, MarkReplied::new));
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(ReplicaReplied.class, this::onReplicaReplied)
        .onMessage(HintsReplied.class, this::onHintsReplied)
        .onMessage(PartitionCompared.class, this::onPartitionCompared)
        .onMessage(MarkReplied.class, this::onMarkReplied)
        .onMessage(TombstonesCounted.class, this::onTombstonesCounted)
        .onMessage(RoundProven.class, this::onRoundProven)
        .onMessage(RoundEnded.class, this::onRoundEnded)
        .onMessage(RoundStopped.class, this::onRoundStopped)
        .onMessage(PeersChanged.class, this::onPeersChanged)
        .onMessage(RingChanged.class, this::onRingChanged)
        .onMessage(TickDue.class, this::onTickDue)
        .build();
  }

  private Behavior<Command> onReplicaReplied(ReplicaReplied message) {
    var round = rounds.get(message.reply().request());
    if (round != null) round.tell(new PartitionReaper.Replied(message.reply()));
    return this;
  }

  private Behavior<Command> onHintsReplied(HintsReplied message) {
    var round = rounds.get(message.reply().request());
    if (round != null) round.tell(new PartitionReaper.HintsReplied(message.reply()));
    return this;
  }

  private Behavior<Command> onPartitionCompared(PartitionCompared message) {
    var round = rounds.get(message.reply().number());
    if (round != null) round.tell(new PartitionReaper.Compared());
    return this;
  }

  private Behavior<Command> onMarkReplied(MarkReplied message) {
    var round = rounds.get(message.reply().request());
    if (round != null) round.tell(new PartitionReaper.Marked(message.reply()));
    return this;
  }

  private Behavior<Command> onTombstonesCounted(TombstonesCounted message) {
    counted.put(message.partition(), message);
    return this;
  }

  private Behavior<Command> onRoundProven(RoundProven message) {
    long now = dependencies.node().nowMillis();
    schedule.onProven(message.page(), message.proof(), now).forEach(this::begin);
    return this;
  }

  private Behavior<Command> onRoundEnded(RoundEnded message) {
    if (message.ending() == ReapEnding.REAPED) {
      schedule.onReaped(message.partition(), message.reapedCount());
    } else {
      blockedRounds++;
      lastBlockReason = message.ending().name();
    }
    return this;
  }

  private Behavior<Command> onRoundStopped(RoundStopped message) {
    rounds.remove(message.page().number());
    schedule.onStopped(message.page());
    return this;
  }

  private Behavior<Command> onPeersChanged(PeersChanged message) {
    peers = message.peers();
    var changed = new PartitionReaper.ReachableChanged(reachable());
    for (var round : rounds.values()) round.tell(changed);
    return this;
  }

  private Behavior<Command> onRingChanged(RingChanged message) {
    ring = Optional.of(message.ring());
    if (!schedule.onRing(message.ring())) return this;
    for (var round : rounds.values()) round.tell(new PartitionReaper.Abandon());
    counted.clear();
    return this;
  }

  private Behavior<Command> onTickDue(TickDue message) {
    schedule.onTick(dependencies.node().nowMillis()).forEach(this::begin);
    dependencies.view().accept(view());
    return this;
  }

  private void begin(Page page) {
    ActorRef<Command> self = getContext().getSelf();
    Listener listener =
        new Listener() {
          @Override
          public void counted(int partition, long total, long oldestMillis) {
            self.tell(new TombstonesCounted(partition, total, oldestMillis));
          }

          @Override
          public void proven(Page page, Proof proof) {
            self.tell(new RoundProven(page, proof));
          }

          @Override
          public void ended(int partition, ReapEnding ending, int reapedCount) {
            self.tell(new RoundEnded(partition, ending, reapedCount));
          }
        };
    ActorRef<PartitionReaper.Command> round =
        getContext()
            .spawnAnonymous(
                PartitionReaper.create(
                    new PartitionReaper.Request(
                        page,
                        ring.orElseThrow().id(),
                        ReapPlan.of(ring.orElseThrow(), page.partition(), this::storesMarks),
                        reachable(),
                        peers,
                        dependencies,
                        refs,
                        listener)));
    rounds.put(page.number(), round);
    getContext().watchWith(round, new RoundStopped(page));
  }

  private boolean storesMarks(NodeId node) {
    return node.equals(dependencies.node().id()) || peers.supports(node, Feature.REAP_MARKS);
  }

  private Set<NodeId> reachable() {
    Set<NodeId> reachable = new HashSet<>(peers.reachable());
    reachable.add(dependencies.node().id());
    return reachable;
  }

  private TombstonesView view() {
    long count = counted.values().stream().mapToLong(TombstonesCounted::total).sum();
    long oldest =
        counted.values().stream()
            .mapToLong(TombstonesCounted::oldestMillis)
            .min()
            .orElse(Long.MAX_VALUE);
    return new TombstonesView(count, oldest, blockedRounds, lastBlockReason);
  }
}
