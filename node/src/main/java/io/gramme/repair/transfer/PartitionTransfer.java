package io.gramme.repair.transfer;

import io.gramme.cluster.liveness.NodeRefs;
import io.gramme.cluster.liveness.Peers;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingId;
import io.gramme.core.ring.TransferProgress;
import io.gramme.repair.ActorHost;
import io.gramme.repair.transfer.TransfersView.Incoming;
import io.gramme.repair.transfer.TransfersView.Phase;
import io.gramme.replica.vnode.ThisNode;
import io.gramme.replica.vnode.Vnodes;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * The actor of one transfer to this node. It hosts a {@link TransferRunner}. It writes checkpoint
 * files and needs a dispatcher for blocking calls.
 */
final class PartitionTransfer extends AbstractBehavior<PartitionTransfer.Command>
    implements TransferRunner.Ports {

  sealed interface Command {}

  /** An input of {@link RunningTransfers}. */
  record InputDue(Consumer<TransferRunner> input) implements Command {}

  /** The reachable peers or their addresses have changed. */
  record PeersChanged(Peers peers) implements Command {}

  private record CallbackDue(Runnable callback) implements Command {}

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
  private final TransferRunner runner;
  private Peers peers;

  static Behavior<Command> create(Request request) {
    return Behaviors.setup(context ->
        Behaviors.withTimers(timers -> new PartitionTransfer(context, request, timers).begin()));
  }

  private PartitionTransfer(
      ActorContext<Command> context, Request request, TimerScheduler<Command> timers) {
    super(context);
    this.request = request;
    this.node = request.dependencies().node();
    this.vnodes =
        NodeRefs.of(Vnodes.PATH, context.getSystem(), node.id(), request.dependencies().vnodes());
    this.peers = request.peers();
    Transfers.Dependencies dependencies = request.dependencies();
    this.runner =
        new TransferRunner(
            new ActorHost<>(
                context,
                timers,
                CallbackDue::new,
                node,
                to -> vnodes.on(to, peers),
                dependencies.admission()),
            this,
            new TransferRunner.Request(
                request.partition(),
                request.ring(),
                dependencies.maxReplicas().getAsInt(),
                dependencies.settings(),
                dependencies.antiEntropy(),
                dependencies.enroller()));
  }

  private Behavior<Command> begin() {
    Checkpoint checkpoint =
        request.dependencies().checkpoints().read(request.partition(), request.of());
    runner.begin(checkpoint, peers.reachable());
    return next();
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(InputDue.class, this::onInputDue)
        .onMessage(PeersChanged.class, this::onPeersChanged)
        .onMessage(CallbackDue.class, this::onCallbackDue)
        .build();
  }

  private Behavior<Command> onInputDue(InputDue message) {
    message.input().accept(runner);
    return next();
  }

  private Behavior<Command> onPeersChanged(PeersChanged message) {
    peers = message.peers();
    runner.onPeers(peers.reachable());
    return next();
  }

  /** Most callbacks report one stored record, which does not change the view. */
  private Behavior<Command> onCallbackDue(CallbackDue message) {
    TransferRound before = runner.round();
    message.callback().run();
    return runner.round() == before ? this : next();
  }

  private Behavior<Command> next() {
    if (runner.isFinished()) return Behaviors.stopped();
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
  public void save(Checkpoint checkpoint) {
    request.dependencies().checkpoints().write(request.partition(), request.of(), checkpoint);
  }

  @Override
  public void deleteCheckpoint() {
    request.dependencies().checkpoints().delete(request.partition());
  }

  @Override
  public void publish(TransferProgress reached) {
    getContext()
        .getLog()
        .debug("Partition {}: published transfer progress {}", request.partition(), reached);
    request.dependencies().progress().publish(request.of(), request.partition(), reached);
  }

  private Incoming view() {
    TransferRound round = runner.round();
    Checkpoint checkpoint = round.progress().checkpoint();
    Optional<NodeId> source =
        round instanceof TransferRound.Fetching fetching
            ? Optional.of(fetching.source())
            : Optional.empty();
    long rate = runner.bytesPerSecond();
    long bytesLeft = runner.bytesLeft();
    return new Incoming(
        request.partition(),
        source.map(List::of).orElse(round.progress().plan().holders()),
        node.id(),
        phase(round),
        checkpoint.keys(),
        checkpoint.bytes(),
        rate,
        rate > 0 && bytesLeft >= 0 ? bytesLeft / rate : -1,
        round.progress().lastError());
  }

  private static Phase phase(TransferRound round) {
    if (round instanceof TransferRound.Queued) return Phase.QUEUED;
    if (round instanceof TransferRound.Fetching) return Phase.FETCHING;
    if (round instanceof TransferRound.Pausing) return Phase.PAUSING;
    if (round instanceof TransferRound.Comparing) return Phase.COMPARING;
    if (round instanceof TransferRound.Spreading) return Phase.CONFIRMING;
    if (round instanceof TransferRound.Enrolling) return Phase.ENROLLING;
    if (round instanceof TransferRound.Ready) return Phase.READY;
    return round instanceof TransferRound.Fencing ? Phase.FENCING : Phase.COMPLETE;
  }
}
