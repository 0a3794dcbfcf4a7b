package io.gramme.replica.hints;

import io.gramme.cluster.liveness.Peers;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.platform.admission.Admission;
import io.gramme.platform.stats.Metric;
import io.gramme.replica.hints.HintProtocol.CountHints;
import io.gramme.replica.hints.HintProtocol.CreateHintedVersion;
import io.gramme.replica.hints.HintProtocol.GetHints;
import io.gramme.replica.hints.HintProtocol.HintsCounted;
import io.gramme.replica.hints.HintProtocol.RequireRepair;
import io.gramme.replica.hints.HintProtocol.StoreHint;
import io.gramme.replica.hints.HintRules.ClusterView;
import io.gramme.replica.hints.RangeRepairPlan.Range;
import io.gramme.replica.vnode.Fences;
import io.gramme.replica.vnode.ThisNode;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Refused;
import io.gramme.storage.records.DamagedHint;
import io.gramme.storage.records.HintStore;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;

/**
 * The actor that receives requests about hints, at a path that peers know (hinted handoff, Dynamo
 * §4.6). It passes them to the {@link BuffersByTarget}, the {@link HintReader} and the {@link
 * RangeRepairs}, and keeps these informed of the ring and the peers.
 *
 * <p>It reads the disk in its own thread, so it must run on a dispatcher for blocking calls.
 */
public final class HintBuffers extends AbstractBehavior<HintBuffers.Command> {

  /** The name of the actor, which is part of the protocol between nodes. */
  public static final String PATH = "hints";

  /** The interval of {@link TickDue}. */
  public static final Duration TICK = Duration.ofMillis(500);

  /** The commands from this node. Peers send {@link HintProtocol.Command}. */
  public sealed interface Command {}

  /** The address or reachability of a peer changed. */
  public record PeersChanged(Peers peers) implements Command {}

  /** The node has read the ring from disk, or the ring has changed. */
  public record RingChanged(Ring ring) implements Command {}

  /** A coordinator or a reaper has sent a request. */
  public record Asked(HintProtocol.Command message) implements Command {}

  public record TickDue() implements Command {}

  private record RepairWritten(Range range, long number, boolean isWritten) implements Command {}

  private record RangeRepaired(Range range, long number) implements Command {}

  /**
   * A buffer has counted the hints of earlier starts.
   *
   * @param isComplete whether it could read all of them
   */
  record TargetCounted(NodeId target, boolean isComplete) implements Command {}

  /**
   * A replica other than the target stored a hint, so the target still lacks the write. The buffer
   * deletes the hint after the repair is recorded.
   */
  record PendingRepairFound(
      NodeId target, int partition, long request, ActorRef<HintBuffer.Command> replyTo)
      implements Command {}

  /** A buffer found an unreadable hint. It deletes the hint after the repair is recorded. */
  record DamageFound(DamagedHint hint, ActorRef<HintBuffer.Command> replyTo) implements Command {}

  /**
   * The dependencies of the hints of a node.
   *
   * @param incarnation supplies the current incarnation of the hint database, which changes after a
   *     failed write
   * @param vnodes the vnodes of this node
   * @param fences adopt each ring before this actor receives it
   * @param view receives once the source of the state that operators see
   */
  public record Dependencies(
      ThisNode node,
      HintStore store,
      LongSupplier incarnation,
      ActorRef<VnodeProtocol.Command> vnodes,
      ActorRef<Admission.Command> admission,
      HintRules rules,
      Fences fences,
      Consumer<Supplier<HintsView>> view) {}

  private final Dependencies dependencies;
  private final HintHost<Command> host;
  private final ThisNode node;
  private final HintBudget budget;
  private final HintBoard board;
  private final RangeRepairEffects repairEffects;
  private final RangeRepairs rangeRepairs;
  private final BuffersByTarget buffers;
  private final HintReader reader;
  private Peers peers = Peers.NONE;
  private Optional<Ring> ring = Optional.empty();
  private Optional<ClusterView> cluster = Optional.empty();

  /**
   * The behavior has the type {@code Object}, because {@link HintProtocol.Command} is sealed and
   * cannot extend {@link Command}.
   */
  public static Behavior<Object> create(Dependencies dependencies) {
    Behavior<Command> behavior =
        Behaviors.setup(context ->
            Behaviors.withTimers(timers -> {
              timers.startTimerWithFixedDelay(new TickDue(), TICK);
              return create(dependencies, new ActorHintHost<>(context, dependencies));
            }));
    return Behaviors.transformMessages(
        Object.class,
        behavior,
        messages ->
            messages
                .match(Command.class, command -> command)
                .match(HintProtocol.Command.class, Asked::new));
  }

  /** The actor without its timer, for a host that sends each {@link TickDue}. */
  public static Behavior<Command> create(Dependencies dependencies, HintHost<Command> host) {
    return Behaviors.setup(context -> new HintBuffers(context, dependencies, host));
  }

  private HintBuffers(
      ActorContext<Command> context, Dependencies dependencies, HintHost<Command> host) {
    super(context);
    this.host = host;
    this.dependencies = dependencies;
    this.node = dependencies.node();
    long bytesLimit = dependencies.rules().settings().bytesLimit();
    this.budget = new HintBudget(bytesLimit);
    this.board = new HintBoard(budget, bytesLimit);
    ActorRef<Command> self = host.self();
    this.repairEffects =
        new RangeRepairEffects(
            host,
            dependencies,
            (range, number, isWritten) -> self.tell(new RepairWritten(range, number, isWritten)),
            (range, number) -> self.tell(new RangeRepaired(range, number)));
    this.rangeRepairs =
        new RangeRepairs(
            repairEffects.stored(),
            repairEffects,
            dependencies.rules().settings().scanEvery(),
            node.stats());
    this.buffers = new BuffersByTarget(dependencies, host, budget, board);
    this.reader = new HintReader(dependencies, buffers.targets());
    board.setPendingRepairs(rangeRepairs.byTarget());
    dependencies.view().accept(board);
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(Asked.class, this::onAsked)
        .onMessage(PeersChanged.class, this::onPeersChanged)
        .onMessage(RingChanged.class, this::onRingChanged)
        .onMessage(TargetCounted.class, this::onTargetCounted)
        .onMessage(PendingRepairFound.class, this::onPendingRepairFound)
        .onMessage(DamageFound.class, this::onDamageFound)
        .onMessage(RepairWritten.class, this::onRepairWritten)
        .onMessage(RangeRepaired.class, this::onRangeRepaired)
        .onMessage(TickDue.class, this::onTickDue)
        .build();
  }

  private Behavior<Command> onAsked(Asked asked) {
    HintProtocol.Command message = asked.message();
    if (message instanceof StoreHint storeHint) onStoreHint(storeHint);
    else if (message instanceof CreateHintedVersion create) onCreateHintedVersion(create);
    else if (message instanceof GetHints getHints) reader.read(getHints, getHints.replyTo()::tell);
    else if (message instanceof CountHints count) onCountHints(count);
    else onRequireRepair((RequireRepair) message);
    return this;
  }

  private void onStoreHint(StoreHint storeHint) {
    Optional<Reason> reason = refusal(storeHint.target(), storeHint.partition(), storeHint.stamp());
    if (reason.isPresent()) {
      refuse(storeHint.request(), storeHint.replyTo(), reason.get());
      return;
    }
    budget.addHint(storeHint.partition());
    buffers.of(storeHint.target()).tell(new HintBuffer.StoreRequested(storeHint));
  }

  private void onCreateHintedVersion(CreateHintedVersion create) {
    Optional<Reason> reason = refusal(create.target(), create.partition(), VnodeProtocol.UNFENCED);
    if (reason.isPresent()) {
      refuse(create.request(), create.replyTo(), reason.get());
      return;
    }
    budget.addHint(create.partition());
    buffers.of(create.target()).tell(new HintBuffer.CreateRequested(create));
  }

  /** The reason why this node stores no hint for a target; empty if it does. */
  private Optional<Reason> refusal(NodeId target, int partition, long stamp) {
    if (ring.isEmpty() || buffers.isCounting()) return Optional.of(Reason.OVERLOADED);
    boolean isInRing = partition >= 0 && partition < ring.get().partitions();
    if (!isInRing) return Optional.of(Reason.NO_SUCH_PARTITION);
    if (!dependencies.fences().acceptsHint(partition, stamp))
      return Optional.of(Reason.RING_CHANGED);
    if (!cluster.orElseThrow().takesHint(stamp)) return Optional.of(Reason.OVERLOADED);
    return buffers.hasRoomFor(target, ring.get())
        ? Optional.empty()
        : Optional.of(Reason.HINTS_FULL);
  }

  private void refuse(long request, ActorRef<VnodeProtocol.Reply> replyTo, Reason reason) {
    node.stats().count(Metric.HINTS_REFUSED);
    replyTo.tell(new Refused(request, node.id(), reason));
  }

  /**
   * Does not respond while hints of earlier starts are uncounted, because the count would be too
   * low. Nor while this node takes a former member for a participant.
   */
  private void onCountHints(CountHints count) {
    if (node.isPastForRepair(count.deadlineMillis())) {
      node.stats().count(Metric.EXPIRED_REQUESTS_DROPPED);
      return;
    }
    Optional<Ring> current = ring.filter(it -> it.participantsStamp() >= count.participantsStamp());
    if (!buffers.isCounted() || current.isEmpty()) return;
    dependencies.fences().excludeFormerMembers(current.get(), count.partition());
    long hints = budget.hintsIn(count.partition());
    count.replyTo().tell(new HintsCounted(count.request(), node.id(), hints));
  }

  private void onRequireRepair(RequireRepair requireRepair) {
    boolean isInRing =
        ring.isPresent()
            && ring.get().participants().contains(requireRepair.target())
            && requireRepair.partition() >= 0
            && requireRepair.partition() < ring.get().partitions();
    if (isInRing)
      rangeRepairs.onMissed(new Range(requireRepair.target(), requireRepair.partition()));
  }

  private Behavior<Command> onPeersChanged(PeersChanged message) {
    peers = message.peers();
    updateCluster();
    repairEffects.onPeersChanged(peers);
    sendToBuffers();
    return this;
  }

  private Behavior<Command> onRingChanged(RingChanged message) {
    ring = Optional.of(message.ring());
    updateCluster();
    sendToBuffers();
    return this;
  }

  private Behavior<Command> onTargetCounted(TargetCounted message) {
    buffers.onCounted(message);
    return this;
  }

  private Behavior<Command> onPendingRepairFound(PendingRepairFound message) {
    rangeRepairs.onMissed(
        new Range(message.target(), message.partition()),
        isWritten ->
            message.replyTo().tell(new HintBuffer.RepairRecorded(message.request(), isWritten)));
    return this;
  }

  private Behavior<Command> onDamageFound(DamageFound message) {
    Consumer<Boolean> listener =
        isWritten ->
            message.replyTo().tell(new HintBuffer.DamageRecorded(message.hint(), isWritten));
    ring.ifPresentOrElse(
        known -> rangeRepairs.onMissed(HintRules.missedRanges(message.hint(), known), listener),
        () -> listener.accept(false));
    return this;
  }

  private Behavior<Command> onRepairWritten(RepairWritten message) {
    // From now on, a buffer can delete the hint that this repair replaces.
    board.setPendingRepairs(rangeRepairs.byTarget());
    rangeRepairs.onWritten(message.range(), message.number(), message.isWritten());
    return this;
  }

  private Behavior<Command> onRangeRepaired(RangeRepaired message) {
    rangeRepairs.onRepaired(message.range(), message.number());
    return this;
  }

  private Behavior<Command> onTickDue(TickDue message) {
    long nowMillis = host.steadyMillis();
    cluster.ifPresent(view -> rangeRepairs.onTick(view, nowMillis));
    cluster
        .filter(it -> it.isDeparting() && buffers.isCounted() && budget.isEmpty())
        .ifPresent(it -> dependencies.fences().onHintsDelivered(it.ring().id()));
    sendToBuffers();
    board.setPendingRepairs(rangeRepairs.byTarget());
    return this;
  }

  private void sendToBuffers() {
    cluster.ifPresent(view -> buffers.tellAll(new HintBuffer.Tick(view, peers)));
  }

  private void updateCluster() {
    Set<NodeId> reachable = new HashSet<>(peers.reachable());
    reachable.add(node.id());
    cluster =
        ring.map(known ->
            cluster
                .map(it -> it.with(known, reachable))
                .orElseGet(() -> new ClusterView(node.id(), known, reachable)));
  }
}
