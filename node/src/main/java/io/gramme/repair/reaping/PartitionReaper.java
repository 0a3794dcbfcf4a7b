package io.gramme.repair.reaping;

import io.gramme.cluster.liveness.NodeRefs;
import io.gramme.cluster.liveness.Peers;
import io.gramme.core.merkle.LeafEntry;
import io.gramme.core.model.Blob;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.ReapMark;
import io.gramme.core.ring.RingId;
import io.gramme.platform.admission.Admission;
import io.gramme.platform.admission.WorkKind;
import io.gramme.repair.antientropy.AntiEntropy;
import io.gramme.replica.hints.HintProtocol;
import io.gramme.replica.vnode.MaintenanceProtocol;
import io.gramme.replica.vnode.MaintenanceProtocol.TombstonesFound;
import io.gramme.replica.vnode.TreeProtocol;
import io.gramme.replica.vnode.VnodeProtocol;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/** The actor that reaps tombstones of one partition. It hosts a {@link ReapRunner}. */
final class PartitionReaper extends AbstractBehavior<PartitionReaper.Command>
    implements ReapRunner.Host {

  sealed interface Command {}

  /** A replica replied. */
  record Replied(VnodeProtocol.Reply reply) implements Command {}

  /** A node reported the number of its hints. */
  record HintsReplied(HintProtocol.HintsCounted reply) implements Command {}

  /** This node's replica was compared with all others. */
  record Compared() implements Command {}

  /** A node stored a reap mark. */
  record Marked(ReapMarks.MarkStored reply) implements Command {}

  /** The reachable nodes have changed. The set includes this one. */
  record ReachableChanged(Set<NodeId> reachable) implements Command {}

  /** The ring has changed, so other nodes may have to take part. */
  record Abandon() implements Command {}

  private record SliceAnswered(Admission.Answer answer) implements Command {}

  private record DeadlinePassed() implements Command {}

  /** The actors to which a round sends, and the refs at which its parent receives the replies. */
  record Refs(
      NodeRefs<VnodeProtocol.Command> vnodes,
      NodeRefs<HintProtocol.Command> hints,
      NodeRefs<ReapMarks.Command> marks,
      ActorRef<VnodeProtocol.Reply> replies,
      ActorRef<HintProtocol.HintsCounted> counts,
      ActorRef<AntiEntropy.Compared> comparisons,
      ActorRef<ReapMarks.MarkStored> marked) {}

  /**
   * The parameters of a round.
   *
   * @param page the tombstones, and the number that replies repeat
   * @param of the ring version
   * @param plan the nodes that take part
   * @param reachable the reachable nodes, including this one
   * @param peers the addresses at the start of the round
   */
  record Request(
      ReapSchedule.Page page,
      RingId of,
      ReapPlan plan,
      Set<NodeId> reachable,
      Peers peers,
      TombstoneReaper.Dependencies dependencies,
      Refs refs,
      TombstoneReaper.Listener listener) {

    long number() {
      return page.number();
    }

    int partition() {
      return page.partition();
    }
  }

  private final Request request;
  private final TombstoneReaper.Dependencies dependencies;
  private final Refs refs;
  private final TimerScheduler<Command> timers;
  private final ActorRef<Admission.Answer> admissionResponses;
  private final ReapRunner runner;

  static Behavior<Command> create(Request request) {
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(timers -> new PartitionReaper(context, request, timers).start()));
  }

  private PartitionReaper(
      ActorContext<Command> context, Request request, TimerScheduler<Command> timers) {
    super(context);
    this.request = request;
    this.timers = timers;
    this.dependencies = request.dependencies();
    this.refs = request.refs();
    this.runner =
        new ReapRunner(
            this,
            dependencies.settings(),
            dependencies.timeout(),
            request.plan(),
            request.page().after(),
            request.reachable());
    this.admissionResponses = context.messageAdapter(Admission.Answer.class, SliceAnswered::new);
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(Replied.class, this::onReplied)
        .onMessage(HintsReplied.class, this::onHintsReplied)
        .onMessage(Compared.class, this::onCompared)
        .onMessage(Marked.class, this::onMarked)
        .onMessage(ReachableChanged.class, this::onReachableChanged)
        .onMessage(Abandon.class, this::onAbandon)
        .onMessage(SliceAnswered.class, this::onSliceAnswered)
        .onMessage(DeadlinePassed.class, this::onDeadlinePassed)
        .build();
  }

  private Behavior<Command> start() {
    runner.begin();
    return this;
  }

  private Behavior<Command> onReplied(Replied message) {
    if (message.reply() instanceof TombstonesFound found)
      request.listener().counted(request.partition(), found.total(), found.oldestMillis());
    runner.onReply(message.reply());
    return next();
  }

  private Behavior<Command> onHintsReplied(HintsReplied message) {
    runner.onHints(message.reply().from(), message.reply().count());
    return next();
  }

  private Behavior<Command> onCompared(Compared message) {
    runner.onCompared();
    return next();
  }

  private Behavior<Command> onMarked(Marked message) {
    ReapMarks.MarkStored reply = message.reply();
    runner.onMarked(reply.from(), new ReapMark(reply.stored(), reply.agreed()));
    return next();
  }

  private Behavior<Command> onReachableChanged(ReachableChanged message) {
    runner.onReachable(message.reachable());
    return next();
  }

  private Behavior<Command> onAbandon(Abandon message) {
    return Behaviors.stopped();
  }

  private Behavior<Command> onSliceAnswered(SliceAnswered message) {
    runner.onSliceAnswered(message.answer() instanceof Admission.Granted);
    return next();
  }

  private Behavior<Command> onDeadlinePassed(DeadlinePassed message) {
    runner.onDeadline();
    return next();
  }

  private Behavior<Command> next() {
    return runner.isFinished() ? Behaviors.stopped() : this;
  }

  @Override
  public void findTombstones(Blob after, Duration minAge, int limit) {
    long before = dependencies.node().nowMillis() - minAge.toMillis();
    dependencies
        .vnodes()
        .tell(
            new MaintenanceProtocol.FindTombstones(
                request.number(),
                request.partition(),
                after,
                before,
                limit,
                deadline(),
                refs.replies()));
  }

  @Override
  public void askForSlice() {
    dependencies.admission().tell(new Admission.Ask(WorkKind.REAPING, admissionResponses));
  }

  @Override
  public void countHints(NodeId member) {
    send(
        refs.hints(),
        member,
        new HintProtocol.CountHints(
            request.number(), request.partition(), deadline(), refs.counts()));
  }

  @Override
  public void readRoots(NodeId member) {
    send(
        refs.vnodes(),
        member,
        new TreeProtocol.GetRoots(
            request.number(), request.partition(), deadline(), refs.replies()));
  }

  @Override
  public void compare() {
    dependencies
        .antiEntropy()
        .tell(
            new AntiEntropy.Compare(
                request.partition(), request.of(), request.number(), refs.comparisons()));
  }

  @Override
  public void confirm(NodeId member, List<LeafEntry> entries) {
    send(
        refs.vnodes(),
        member,
        new MaintenanceProtocol.SyncMatching(
            request.number(), request.partition(), entries, deadline(), refs.replies()));
  }

  @Override
  public void storeMark(NodeId member, ReapMark mark) {
    send(
        refs.marks(),
        member,
        new ReapMarks.StoreMark(request.number(), mark.stored(), mark.agreed(), refs.marked()));
  }

  @Override
  public void reap(NodeId primary, List<LeafEntry> entries) {
    send(
        refs.vnodes(),
        primary,
        new MaintenanceProtocol.ReapTombstones(
            request.number(), request.partition(), entries, deadline(), refs.replies()));
  }

  @Override
  public void startTimer(Duration delay) {
    timers.startSingleTimer(new DeadlinePassed(), delay);
  }

  @Override
  public void reportProven(ReapSchedule.Proof proof) {
    request.listener().proven(request.page(), proof);
  }

  @Override
  public void report(ReapEnding ending, int reapedCount) {
    request.listener().ended(request.partition(), ending, reapedCount);
  }

  private <T> void send(NodeRefs<T> actors, NodeId node, T message) {
    actors.on(node, request.peers()).tell(message);
  }

  private long deadline() {
    return dependencies.node().nowMillis() + dependencies.timeout().toMillis();
  }
}
