package io.gramme.repair.transfer;

import io.gramme.cluster.liveness.NodeRefs;
import io.gramme.cluster.liveness.Peers;
import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.machine.Step;
import io.gramme.core.merkle.LeafEntry;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Durability;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.documents.TransferStatus.Outgoing;
import io.gramme.platform.admission.Admission;
import io.gramme.platform.admission.WorkKind;
import io.gramme.platform.stats.FailingKeys.Work;
import io.gramme.replica.vnode.KeyAttempts;
import io.gramme.replica.vnode.TransferProtocol;
import io.gramme.replica.vnode.TransferProtocol.MatchingFound;
import io.gramme.replica.vnode.TransferProtocol.RecordCopy;
import io.gramme.replica.vnode.TransferProtocol.RecordPage;
import io.gramme.replica.vnode.TransferProtocol.RecordsCleanedUp;
import io.gramme.replica.vnode.TreeProtocol;
import io.gramme.replica.vnode.TreeProtocol.Roots;
import io.gramme.replica.vnode.VnodeProtocol;
import io.gramme.replica.vnode.VnodeProtocol.MergeCause;
import io.gramme.replica.vnode.VnodeProtocol.Stored;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * The actor that deletes records that this node no longer replicates, one settled partition at a
 * time. It performs the effects of a {@link CleanupRound}.
 */
final class PartitionCleanup extends AbstractBehavior<PartitionCleanup.Command>
    implements CleanupEffect.Shell {

  private static final Duration TICK = Duration.ofSeconds(1);

  /** The range of request numbers of one check. Replies to earlier checks have no effect. */
  private static final long CALLS_PER_CHECK = 1L << 32;

  sealed interface Command {}

  /** The ring or a transfer stage has changed. */
  record RingChanged(Ring ring) implements Command {}

  /** The reachable peers or their addresses have changed. */
  record PeersChanged(Peers peers) implements Command {}

  /** An operator has paused or resumed transfers. */
  record PausedChanged(boolean isPaused) implements Command {}

  private record SliceAnswered(Admission.Answer answer) implements Command {}

  private record ReplicaReplied(VnodeProtocol.Reply reply) implements Command {}

  private record CallFailed(long check, long call) implements Command {}

  private record DeadlinePassed(long check) implements Command {}

  private record TickDue() implements Command {}

  /** The partition in progress, with the ring at the start of the check. */
  private record Current(int partition, int rank, Ring ring) {}

  private final Transfers.Dependencies dependencies;
  private final Consumer<Outgoing> view;
  private final TimerScheduler<Command> timers;
  private final ActorRef<VnodeProtocol.Reply> replies;
  private final ActorRef<Admission.Answer> admissionResponses;
  private final NodeRefs<VnodeProtocol.Command> vnodes;
  private final CleanupPlan plan;
  private final KeyAttempts attempts = new KeyAttempts();
  private Optional<Ring> ring = Optional.empty();
  private Peers peers = Peers.NONE;
  private boolean isPaused;
  private Optional<Current> current = Optional.empty();
  private CleanupRound round = new CleanupRound.Finished();
  private long check;
  private long cleanedUp;

  static Behavior<Command> create(Transfers.Dependencies dependencies, Consumer<Outgoing> view) {
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(
                timers -> {
                  timers.startTimerWithFixedDelay(new TickDue(), TICK);
                  return new PartitionCleanup(context, timers, dependencies, view);
                }));
  }

  private PartitionCleanup(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      Transfers.Dependencies dependencies,
      Consumer<Outgoing> view) {
    super(context);
    this.dependencies = dependencies;
    this.vnodes = dependencies.allVnodes(context.getSystem());
    this.view = view;
    this.timers = timers;
    this.plan = new CleanupPlan(dependencies.settings().backoff().toMillis());
    this.replies = context.messageAdapter(VnodeProtocol.Reply.class, ReplicaReplied::new);
    this.admissionResponses = context.messageAdapter(Admission.Answer.class, SliceAnswered::new);
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(RingChanged.class, this::onRingChanged)
        .onMessage(PeersChanged.class, this::onPeersChanged)
        .onMessage(PausedChanged.class, this::onPausedChanged)
        .onMessage(SliceAnswered.class, this::onSliceAnswered)
        .onMessage(ReplicaReplied.class, this::onReplicaReplied)
        .onMessage(CallFailed.class, this::onCallFailed)
        .onMessage(DeadlinePassed.class, this::onDeadlinePassed)
        .onMessage(TickDue.class, this::onTickDue)
        .build();
  }

  private Behavior<Command> onRingChanged(RingChanged message) {
    boolean isSame = ring.filter(before -> before.id().equals(message.ring().id())).isPresent();
    ring = Optional.of(message.ring());
    plan.onRing(message.ring(), dependencies.node().id());
    if (!isSame) stopRound();
    view.accept(plan.view(cleanedUp));
    return checkNext();
  }

  private Behavior<Command> onPeersChanged(PeersChanged message) {
    peers = message.peers();
    return this;
  }

  private Behavior<Command> onPausedChanged(PausedChanged message) {
    isPaused = message.isPaused();
    if (isPaused) stopRound();
    return checkNext();
  }

  private void stopRound() {
    attempts.end();
    check++;
    current = Optional.empty();
    round = new CleanupRound.Finished();
  }

  private Behavior<Command> onTickDue(TickDue message) {
    return checkNext();
  }

  /** Checks the next due partition, unless a check is in progress. */
  private Behavior<Command> checkNext() {
    if (isPaused || current.isPresent() || ring.isEmpty()) return this;
    var next = plan.next(now());
    if (next.isEmpty()) return this;
    int partition = next.getAsInt();
    check++;
    current =
        Optional.of(
            new Current(
                partition, ring.get().rank(partition, dependencies.node().id()), ring.get()));
    askSlice();
    return this;
  }

  /** The first slice only checks whether the partition stores any such records. */
  private Behavior<Command> onSliceAnswered(SliceAnswered message) {
    if (current.isEmpty()) return this;
    if (message.answer() instanceof Admission.Refused)
      return end(1, "the queue for background work on this node is full");
    if (!(round instanceof CleanupRound.Finished)) return apply(round.onSlice());
    dependencies
        .vnodes()
        .tell(
            new TreeProtocol.GetRoots(request(0), current.get().partition(), deadline(), replies));
    awaitAnswers();
    return this;
  }

  private Behavior<Command> onReplicaReplied(ReplicaReplied message) {
    VnodeProtocol.Reply reply = message.reply();
    if (current.isEmpty() || reply.request() / CALLS_PER_CHECK != check) return this;
    attempts.onReply(reply);
    long call = reply.request() % CALLS_PER_CHECK;
    if (reply instanceof Roots roots) return onRoots(roots);
    if (reply instanceof RecordPage page)
      return apply(round.onRead(page.copies(), page.last(), page.isEnd()));
    if (reply instanceof MatchingFound matching)
      return apply(round.onMatchingFound(call, matching.entries()));
    if (reply instanceof Stored) return apply(round.onStored(call));
    if (reply instanceof RecordsCleanedUp cleanup) return apply(round.onCleanedUp(cleanup.count()));
    return call == 0
        ? end(1, "the replica of this node rejected the request: " + reply)
        : apply(round.onFailure(call));
  }

  private Behavior<Command> onRoots(Roots roots) {
    if (!(round instanceof CleanupRound.Finished)) return this;
    Current checked = current.orElseThrow();
    boolean isEmpty = roots.roots().keySet().stream().noneMatch(each -> each <= checked.rank());
    if (isEmpty) return end(0, "");
    boolean isParticipant = checked.ring().participants().contains(dependencies.node().id());
    return apply(
        CleanupRound.begin(
            new CleanupRound.Plan(
                checked.ring().targetList(checked.partition()), checked.rank(), isParticipant)));
  }

  private Behavior<Command> onCallFailed(CallFailed message) {
    return message.check() == check ? apply(round.onFailure(message.call())) : this;
  }

  private Behavior<Command> onDeadlinePassed(DeadlinePassed message) {
    if (message.check() != check || current.isEmpty()) return this;
    return round instanceof CleanupRound.Finished
        ? end(1, "the replica of this node did not reply")
        : apply(round.onDeadline());
  }

  private Behavior<Command> apply(Step<CleanupRound, CleanupEffect> step) {
    round = step.next();
    for (CleanupEffect effect : step.effects()) effect.performOn(this);
    return this;
  }

  private Behavior<Command> end(long remaining, String lastError) {
    Current checked = current.orElseThrow();
    dependencies
        .node()
        .stats()
        .failingKeys()
        .onPass(Work.CLEANUP, checked.partition(), attempts.end(), now());
    plan.onChecked(checked.partition(), remaining > 0, lastError, now());
    stopRound();
    view.accept(plan.view(cleanedUp));
    return checkNext();
  }

  @Override
  public void askSlice() {
    dependencies.admission().tell(new Admission.Ask(WorkKind.TRANSFER, admissionResponses));
  }

  @Override
  public void read(Blob after, int maxReplicas) {
    dependencies
        .vnodes()
        .tell(
            new TransferProtocol.FetchRecords(
                request(0),
                current.orElseThrow().partition(),
                after,
                dependencies.settings().sliceBytes(),
                1,
                Math.min(maxReplicas, ReplicationPolicy.MAX_REPLICAS),
                deadline(),
                replies));
  }

  @Override
  public void findMatching(long call, NodeId replica, List<LeafEntry> entries) {
    send(
        replica,
        call,
        new TransferProtocol.FindMatching(
            request(call), current.orElseThrow().partition(), entries, deadline(), replies));
  }

  @Override
  public void push(long call, NodeId replica, RecordCopy copy) {
    attempts.onSent(request(call), copy.key(), replica);
    send(
        replica,
        call,
        new VnodeProtocol.Merge(
            request(call),
            current.orElseThrow().partition(),
            copy.key(),
            copy.siblings(),
            copy.policy(),
            MergeCause.TRANSFER,
            Durability.SYNC,
            deadline(),
            replies));
  }

  private void send(NodeId replica, long call, VnodeProtocol.Command command) {
    if (peers.isReachable(replica)) vnodes.on(replica, peers).tell(command);
    else getContext().getSelf().tell(new CallFailed(check, call));
  }

  @Override
  public void cleanUp(List<LeafEntry> entries) {
    Current checked = current.orElseThrow();
    dependencies
        .vnodes()
        .tell(
            new TransferProtocol.CleanUpRecords(
                request(0),
                checked.partition(),
                checked.ring().stamp(checked.partition()),
                entries,
                deadline(),
                replies));
  }

  @Override
  public void awaitAnswers() {
    timers.startSingleTimer(
        "deadline", new DeadlinePassed(check), dependencies.settings().timeout());
  }

  @Override
  public void report(long deleted, long remaining) {
    cleanedUp += deleted;
    if (deleted > 0)
      getContext()
          .getLog()
          .info(
              "Partition {}: deleted {} records that this node no longer replicates",
              current.orElseThrow().partition(),
              deleted);
    end(
        remaining,
        remaining > 0 ? remaining + " records are not stored by all current replicas yet" : "");
  }

  private long request(long call) {
    return check * CALLS_PER_CHECK + call;
  }

  private long deadline() {
    return now() + dependencies.settings().timeout().toMillis();
  }

  private long now() {
    return dependencies.node().nowMillis();
  }
}
