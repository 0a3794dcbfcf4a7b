package io.gramme.repair.transfer;

import io.gramme.cluster.liveness.Peers;
import io.gramme.config.NodeSettings.TransferSettings;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingId;
import io.gramme.core.ring.TransferProgress;
import io.gramme.documents.TransferStatus.Outgoing;
import io.gramme.platform.admission.Admission;
import io.gramme.repair.WorkerActor;
import io.gramme.repair.antientropy.AntiEntropy;
import io.gramme.repair.enrolment.Enrolments;
import io.gramme.repair.transfer.TransfersView.Incoming;
import io.gramme.replica.vnode.ThisNode;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * The actor for all transfers of this node. It starts a {@link PartitionTransfer} for each
 * partition that the node gains, and one {@link CleanupRunner} for records that it no longer
 * replicates. It writes small files and needs a dispatcher for blocking calls.
 */
public final class Transfers extends AbstractBehavior<Transfers.Command> {

  /** The name of the actor. */
  public static final String PATH = "transfers";

  private static final Duration TICK = Duration.ofSeconds(1);

  public sealed interface Command {}

  /** The ring was read from disk, or the ring or a transfer stage has changed. */
  public record RingChanged(Ring ring) implements Command {}

  /** The reachable peers or their addresses have changed. */
  public record PeersChanged(Peers peers) implements Command {}

  /** An operator pauses all transfers, also across restarts. */
  public record Pause(ActorRef<TransfersView> replyTo) implements Command {}

  /** An operator resumes the transfers. */
  public record Resume(ActorRef<TransfersView> replyTo) implements Command {}

  /** An operator changes the number of partitions that this node fetches at the same time. */
  public record ChangeLimit(int concurrentLimit) implements Command {}

  private record CallbackDue(Runnable callback) implements Command {}

  /** Stores the transfer progress of this node and sends it to all members. */
  @FunctionalInterface
  public interface ProgressPublisher {
    void publish(RingId of, int partition, TransferProgress reached);
  }

  /**
   * The collaborators of transfers.
   *
   * @param vnodes ref of this node's vnodes
   * @param antiEntropy compares partitions on request
   * @param enroller enrols replicas on request
   * @param checkpoints in a folder of the data directory
   * @param maxReplicas returns the highest {@code n_val} of any bucket
   * @param progress publishes the transfer progress of this node
   * @param view receives each new view
   */
  public record Dependencies(
      ThisNode node,
      ActorRef<VnodeProtocol.Command> vnodes,
      ActorRef<AntiEntropy.Command> antiEntropy,
      Consumer<Enrolments.EnrolGained> enroller,
      ActorRef<Admission.Command> admission,
      Checkpoints checkpoints,
      TransferSettings settings,
      IntSupplier maxReplicas,
      ProgressPublisher progress,
      Consumer<TransfersView> view) {}

  private final Dependencies dependencies;
  private final ActorRef<Command> self;
  private final WorkerActor.Ref<CleanupRunner> cleanup;
  private final RunningTransfers<Child> running;
  private Outgoing outgoing = TransfersView.NONE.outgoing();
  private Optional<TransfersView> published = Optional.empty();
  private Peers peers = Peers.NONE;

  public static Behavior<Command> create(Dependencies dependencies) {
    return Behaviors.setup(
        context -> Behaviors.withTimers(timers -> new Transfers(context, timers, dependencies)));
  }

  private Transfers(
      ActorContext<Command> context, TimerScheduler<Command> timers, Dependencies dependencies) {
    super(context);
    this.dependencies = dependencies;
    this.self = context.getSelf();
    this.running =
        new RunningTransfers<>(
            dependencies.node().id(),
            dependencies.settings().concurrentLimit(),
            dependencies.maxReplicas(),
            new Children());
    this.cleanup = new WorkerActor.Ref<>(context.spawn(createCleanup(), "shedder"));
    setPaused(dependencies.checkpoints().isPaused());
    timers.startTimerWithFixedDelay(new CallbackDue(this::onTick), TICK);
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(RingChanged.class, this::onRingChanged)
        .onMessage(PeersChanged.class, this::onPeersChanged)
        .onMessage(Pause.class, this::onPause)
        .onMessage(Resume.class, this::onResume)
        .onMessage(ChangeLimit.class, this::onChangeLimit)
        .onMessage(CallbackDue.class, this::onCallbackDue)
        .build();
  }

  private Behavior<Command> onRingChanged(RingChanged message) {
    cleanup.tellRing(message.ring());
    running.onRing(message.ring());
    return this;
  }

  private Behavior<Command> onPeersChanged(PeersChanged message) {
    peers = message.peers();
    cleanup.tellPeers(peers);
    running.all().forEach(each -> each.actor.tell(new PartitionTransfer.PeersChanged(peers)));
    return this;
  }

  private Behavior<Command> onPause(Pause message) {
    return storePaused(true, message.replyTo());
  }

  private Behavior<Command> onResume(Resume message) {
    return storePaused(false, message.replyTo());
  }

  private Behavior<Command> storePaused(boolean paused, ActorRef<TransfersView> replyTo) {
    try {
      dependencies.checkpoints().setPaused(paused);
    } catch (UncheckedIOException e) {
      getContext()
          .getLog()
          .warn(
              "Cannot store whether transfers are paused ({}); the next restart uses the old state",
              paused,
              e);
    }
    setPaused(paused);
    replyTo.tell(view());
    return this;
  }

  private void setPaused(boolean paused) {
    cleanup.tell(runner -> runner.onPaused(paused));
    running.setPaused(paused);
  }

  private Behavior<Command> onChangeLimit(ChangeLimit message) {
    running.changeLimit(message.concurrentLimit());
    return this;
  }

  private Behavior<Command> onCallbackDue(CallbackDue message) {
    message.callback().run();
    return this;
  }

  private Behavior<WorkerActor.InputDue<CleanupRunner>> createCleanup() {
    Consumer<Outgoing> view = now -> enqueue(() -> outgoing = now);
    return WorkerActor.create(
        new WorkerActor.Dependencies(
            dependencies.node(), dependencies.vnodes(), dependencies.admission()),
        host -> new CleanupRunner(host, dependencies.settings(), view));
  }

  private void onTick() {
    running.startMissing();
    TransfersView now = view();
    if (published.filter(now::equals).isEmpty()) dependencies.view().accept(now);
    published = Optional.of(now);
  }

  private TransfersView view() {
    List<Incoming> incoming = running.all().stream().flatMap(each -> each.view.stream()).toList();
    return new TransfersView(running.isPaused(), incoming, outgoing);
  }

  /** Other actors may call it. */
  private void enqueue(Runnable callback) {
    self.tell(new CallbackDue(callback));
  }

  private final class Children implements RunningTransfers.Ports<Child> {
    @Override
    public Child start(long number, int partition, Ring ring) {
      return new Child(number, partition, ring);
    }

    @Override
    public void tell(Child transfer, Consumer<TransferRunner> input) {
      transfer.actor.tell(new PartitionTransfer.InputDue(input));
    }

    @Override
    public void stop(Child transfer) {
      getContext().stop(transfer.actor);
    }

    @Override
    public void deleteCheckpointsExcept(RingId current) {
      try {
        dependencies.checkpoints().deleteOthers(current);
      } catch (UncheckedIOException e) {
        getContext().getLog().warn("Cannot delete old checkpoints: {}", e.getMessage());
      }
    }
  }

  /** The actor of a transfer, and its last report. */
  private final class Child implements PartitionTransfer.Listener {
    private final long number;
    private final int partition;
    private final ActorRef<PartitionTransfer.Command> actor;
    private Optional<Incoming> view = Optional.empty();

    Child(long number, int partition, Ring ring) {
      this.number = number;
      this.partition = partition;
      var request = new PartitionTransfer.Request(partition, ring, peers, dependencies, this);
      actor =
          getContext()
              .spawnAnonymous(PartitionTransfer.create(request), DispatcherSelector.sameAsParent());
      getContext().watchWith(actor, new CallbackDue(() -> running.onStopped(number, partition)));
    }

    @Override
    public void fetchRequested() {
      enqueue(() -> running.onFetchRequested(number, partition));
    }

    @Override
    public void fetchReleased() {
      enqueue(() -> running.onFetchReleased(number, partition));
    }

    @Override
    public void seen(Incoming now) {
      enqueue(() -> view = Optional.of(now));
    }
  }
}
