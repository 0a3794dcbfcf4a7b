package io.gramme.repair.transfer;

import io.gramme.cluster.liveness.NodeRefs;
import io.gramme.cluster.liveness.Peers;
import io.gramme.core.machine.Step;
import io.gramme.core.model.Blob;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.ReplicaCountRange;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingId;
import io.gramme.core.ring.TransferMark;
import io.gramme.repair.antientropy.AntiEntropy;
import io.gramme.repair.enrolment.Enroller;
import io.gramme.repair.transfer.Checkpoint.Stored;
import io.gramme.repair.transfer.TransferRound.Finished;
import io.gramme.repair.transfer.TransferRound.Plan;
import io.gramme.repair.transfer.TransferRound.RingView;
import io.gramme.repair.transfer.TransfersView.Incoming;
import io.gramme.repair.transfer.TransfersView.Phase;
import io.gramme.replica.vnode.ThisNode;
import io.gramme.replica.vnode.TransferProtocol;
import io.gramme.replica.vnode.VnodeProtocol;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.stream.UniqueKillSwitch;

/**
 * The actor of one transfer to this node. It performs the effects of a {@link TransferRound}. It
 * writes checkpoint files and needs a dispatcher for blocking calls.
 */
final class PartitionTransfer extends AbstractBehavior<PartitionTransfer.Command>
    implements TransferEffect.Shell {

  sealed interface Command {}

  /** A transfer stage or mark of the same ring version has changed. */
  record RingChanged(Ring ring) implements Command {}

  /** The reachable peers or their addresses have changed. */
  record PeersChanged(Peers peers) implements Command {}

  /** A consistent type exists. */
  record ConsistentTypeFound() implements Command {}

  /** The fetch queue has a place for this partition. */
  record FetchGranted() implements Command {}

  private record SliceStored(long number, Stored slice) implements Command {}

  private record FetchFailed(long number, String why) implements Command {}

  private record ComparisonDone(AntiEntropy.Compared compared) implements Command {}

  private record EnrolmentDone() implements Command {}

  private record ReplicaReplied(VnodeProtocol.Reply reply) implements Command {}

  private record TimerDue() implements Command {}

  /**
   * The parameters of a transfer.
   *
   * @param ring in which this node gains the partition
   * @param listener receives the progress
   */
  record Request(
      int partition,
      Ring ring,
      Peers peers,
      Transfers.Dependencies dependencies,
      Listener listener) {

    ReplicaCountRange range() {
      return ring.range(partition, dependencies.node().id()).orElseThrow();
    }

    RingId of() {
      return ring.id();
    }
  }

  /** Receives the requests and the progress of a transfer. */
  interface Listener {
    void fetchRequested();

    void fetchReleased();

    void seen(Incoming view);
  }

  private final Request request;
  private final ThisNode node;
  private final NodeRefs<VnodeProtocol.Command> vnodes;
  private final TimerScheduler<Command> timers;
  private final ActorRef<AntiEntropy.Compared> comparisons;
  private final ActorRef<Enroller.Enrolled> enrolments;
  private final ActorRef<VnodeProtocol.Reply> replies;
  private Ring ring;
  private Peers peers;
  private TransferRound round;
  private Optional<UniqueKillSwitch> stream = Optional.empty();
  private long fetchingSince;
  private long bytesAtStart;
  private long bytesLeft = -1;

  static Behavior<Command> create(Request request) {
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(
                timers -> new PartitionTransfer(context, request, timers).begin()));
  }

  private PartitionTransfer(
      ActorContext<Command> context, Request request, TimerScheduler<Command> timers) {
    super(context);
    this.request = request;
    this.node = request.dependencies().node();
    this.vnodes = request.dependencies().allVnodes(context.getSystem());
    this.timers = timers;
    this.peers = request.peers();
    this.comparisons = context.messageAdapter(AntiEntropy.Compared.class, ComparisonDone::new);
    this.enrolments = context.messageAdapter(Enroller.Enrolled.class, done -> new EnrolmentDone());
    this.replies = context.messageAdapter(VnodeProtocol.Reply.class, ReplicaReplied::new);
    this.ring = request.ring();
    this.round = new Finished();
  }

  private Behavior<Command> begin() {
    Checkpoint checkpoint =
        request.dependencies().checkpoints().read(request.partition(), request.of());
    Plan plan = Plan.of(node.id(), ring, request.partition(), request.dependencies().settings());
    return apply(TransferRound.begin(plan, checkpoint, view(request.ring()), peers.reachable()));
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(RingChanged.class, this::onRingChanged)
        .onMessage(PeersChanged.class, this::onPeersChanged)
        .onMessage(ConsistentTypeFound.class, this::onConsistentTypeFound)
        .onMessage(FetchGranted.class, this::onFetchGranted)
        .onMessage(SliceStored.class, this::onSliceStored)
        .onMessage(FetchFailed.class, this::onFetchFailed)
        .onMessage(ComparisonDone.class, this::onComparisonDone)
        .onMessage(EnrolmentDone.class, this::onEnrolmentDone)
        .onMessage(ReplicaReplied.class, this::onReplicaReplied)
        .onMessage(TimerDue.class, this::onTimerDue)
        .onSignal(PostStop.class, this::onPostStop)
        .build();
  }

  private Behavior<Command> onRingChanged(RingChanged message) {
    ring = message.ring();
    return apply(round.onRingView(view(ring)));
  }

  private RingView view(Ring ring) {
    return RingView.of(node.id(), ring, request.partition());
  }

  private Behavior<Command> onPeersChanged(PeersChanged message) {
    peers = message.peers();
    return apply(round.onReachable(peers.reachable()));
  }

  private Behavior<Command> onConsistentTypeFound(ConsistentTypeFound message) {
    return apply(round.onConsistentType());
  }

  private Behavior<Command> onFetchGranted(FetchGranted message) {
    return apply(round.onFetchGranted());
  }

  private Behavior<Command> onSliceStored(SliceStored message) {
    bytesLeft = message.slice().bytesLeft();
    return apply(round.onStored(message.number(), message.slice()));
  }

  private Behavior<Command> onFetchFailed(FetchFailed message) {
    return apply(round.onFailed(message.number(), message.why()));
  }

  private Behavior<Command> onComparisonDone(ComparisonDone message) {
    return apply(round.onCompared(message.compared().number()));
  }

  private Behavior<Command> onEnrolmentDone(EnrolmentDone message) {
    return apply(round.onEnrolled());
  }

  private Behavior<Command> onReplicaReplied(ReplicaReplied message) {
    return apply(round.onFenceReply(message.reply()));
  }

  private Behavior<Command> onTimerDue(TimerDue message) {
    return apply(round.onTimer());
  }

  private Behavior<Command> onPostStop(PostStop signal) {
    stopFetching();
    return this;
  }

  private Behavior<Command> apply(Step<TransferRound, TransferEffect> step) {
    round = step.next();
    for (TransferEffect effect : step.effects()) effect.performOn(this);
    if (round instanceof Finished) return Behaviors.stopped();
    request.listener().seen(view());
    return this;
  }

  @Override
  public void requestFetch() {
    request.listener().fetchRequested();
  }

  @Override
  public void releaseFetch() {
    request.listener().fetchReleased();
  }

  @Override
  public void fetch(long number, NodeId source, Blob after) {
    fetchingSince = node.nowMillis();
    bytesAtStart = round.progress().checkpoint().bytes();
    ActorRef<Command> self = getContext().getSelf();
    RecordStream recordStream =
        new RecordStream(
            getContext().getSystem(),
            request.partition(),
            request.range(),
            request.dependencies().vnodes(),
            vnodes.on(source, peers),
            request.dependencies().admission(),
            request.dependencies().settings(),
            node.wallMillis());
    stream =
        Optional.of(
            recordStream.run(
                after,
                new RecordStream.Listener() {
                  @Override
                  public void stored(Stored slice) {
                    self.tell(new SliceStored(number, slice));
                  }

                  @Override
                  public void failed(String why) {
                    self.tell(new FetchFailed(number, why));
                  }
                }));
  }

  @Override
  public void stopFetching() {
    stream.ifPresent(UniqueKillSwitch::shutdown);
    stream = Optional.empty();
  }

  @Override
  public void save(Checkpoint checkpoint) {
    request.dependencies().checkpoints().write(request.partition(), request.of(), checkpoint);
  }

  @Override
  public void deleteCheckpoint() {
    request.dependencies().checkpoints().delete(request.partition());
  }

  @Override
  public void compare(long number) {
    request
        .dependencies()
        .antiEntropy()
        .tell(new AntiEntropy.Compare(request.partition(), request.of(), number, comparisons));
  }

  @Override
  public void enrol() {
    request
        .dependencies()
        .enroller()
        .tell(new Enroller.EnrolGained(request.partition(), request.of(), enrolments));
  }

  @Override
  public void publish(TransferMark mark) {
    getContext()
        .getLog()
        .info("Partition {}: published transfer mark {}", request.partition(), mark);
    request.dependencies().marks().publish(request.of(), request.partition(), mark);
  }

  /** The stamp of the joint stage is the lowest that the replica accepts from now on. */
  @Override
  public void fence(NodeId holder) {
    long minStamp = ring.stamp(request.partition());
    long deadline = node.nowMillis() + request.dependencies().settings().timeout().toMillis();
    vnodes
        .on(holder, peers)
        .tell(new TransferProtocol.Fence(0, request.partition(), minStamp, deadline, replies));
  }

  @Override
  public void await(Duration time) {
    timers.startSingleTimer(new TimerDue(), time);
  }

  private Incoming view() {
    Checkpoint checkpoint = round.progress().checkpoint();
    long millis = node.nowMillis() - fetchingSince;
    Optional<NodeId> source =
        round instanceof TransferRound.Fetching fetching
            ? Optional.of(fetching.source())
            : Optional.empty();
    boolean isFetching = source.isPresent() && millis > 0;
    long rate = isFetching ? (checkpoint.bytes() - bytesAtStart) * 1_000 / millis : 0;
    return new Incoming(
        request.partition(),
        source.map(List::of).orElse(round.progress().plan().holders()),
        node.id(),
        phase(),
        checkpoint.keys(),
        checkpoint.bytes(),
        rate,
        rate > 0 && bytesLeft >= 0 ? bytesLeft / rate : -1,
        round.progress().lastError());
  }

  private Phase phase() {
    if (round instanceof TransferRound.Queued) return Phase.QUEUED;
    if (round instanceof TransferRound.Fetching) return Phase.FETCHING;
    if (round instanceof TransferRound.Pausing) return Phase.PAUSING;
    if (round instanceof TransferRound.Comparing comparing)
      return comparing.isLast() ? Phase.CONFIRMING : Phase.COMPARING;
    if (round instanceof TransferRound.Enrolling) return Phase.ENROLLING;
    if (round instanceof TransferRound.Ready) return Phase.READY;
    return round instanceof TransferRound.Fencing ? Phase.FENCING : Phase.COMPLETE;
  }
}
