package io.gramme.repair.transfer;

import io.gramme.cluster.liveness.NodeRefs;
import io.gramme.cluster.liveness.Peers;
import io.gramme.config.NodeSettings.TransferSettings;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingId;
import io.gramme.core.ring.TransferMark;
import io.gramme.documents.TransferStatus.Outgoing;
import io.gramme.platform.admission.Admission;
import io.gramme.repair.antientropy.AntiEntropy;
import io.gramme.repair.enrolment.Enroller;
import io.gramme.repair.transfer.TransfersView.Incoming;
import io.gramme.replica.vnode.ThisNode;
import io.gramme.replica.vnode.VnodeProtocol;
import io.gramme.replica.vnode.Vnodes;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;

/**
 * The actor for all transfers of this node. It starts a {@link PartitionTransfer} for each
 * partition that the node gains, and one {@link PartitionCleanup} for records that it no longer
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

  /**
   * A consistent type exists, so the running transfers end with an enrolment. It can be repeated.
   */
  public record ConsistentTypeFound() implements Command {}

  /** An operator pauses all transfers, also across restarts. */
  public record Pause(ActorRef<TransfersView> replyTo) implements Command {}

  /** An operator resumes the transfers. */
  public record Resume(ActorRef<TransfersView> replyTo) implements Command {}

  /** An operator changes the number of partitions that this node fetches at the same time. */
  public record ChangeLimit(int concurrentLimit) implements Command {}

  private record FetchRequested(long number, int partition) implements Command {}

  private record FetchReleased(long number, int partition) implements Command {}

  private record IncomingChanged(long number, Incoming view) implements Command {}

  private record TransferStopped(long number, int partition) implements Command {}

  private record OutgoingChanged(Outgoing view) implements Command {}

  private record TickDue() implements Command {}

  /** Stores a transfer mark of this node and sends it to all members. */
  @FunctionalInterface
  public interface MarkPublisher {
    void publish(RingId of, int partition, TransferMark mark);
  }

  /**
   * The collaborators of transfers.
   *
   * @param vnodes ref of this node's vnodes
   * @param antiEntropy compares partitions on request
   * @param enroller enrols replicas on request
   * @param checkpoints in a folder of the data directory
   * @param hasConsistentType reads the bucket properties; true before any {@link
   *     ConsistentTypeFound} is sent
   * @param marks publishes the transfer marks of this node
   * @param view receives each new view
   */
  public record Dependencies(
      ThisNode node,
      ActorRef<VnodeProtocol.Command> vnodes,
      ActorRef<AntiEntropy.Command> antiEntropy,
      ActorRef<Enroller.Command> enroller,
      ActorRef<Admission.Command> admission,
      Checkpoints checkpoints,
      TransferSettings settings,
      BooleanSupplier hasConsistentType,
      MarkPublisher marks,
      Consumer<TransfersView> view) {

    NodeRefs<VnodeProtocol.Command> allVnodes(ActorSystem<?> system) {
      return NodeRefs.of(Vnodes.PATH, system, node.id(), vnodes);
    }
  }

  private record Running(long number, ActorRef<PartitionTransfer.Command> actor) {}

  private final Dependencies dependencies;
  private final ActorRef<PartitionCleanup.Command> cleanup;
  private final Map<Integer, Running> running = new HashMap<>();
  private final SortedMap<Integer, Incoming> views = new TreeMap<>();
  private int concurrentLimit;
  private FetchQueue queue;
  private Outgoing outgoing = TransfersView.NONE.outgoing();
  private Peers peers = Peers.NONE;
  private Optional<Ring> ring = Optional.empty();
  private boolean isPaused;
  private boolean changed = true;
  private long lastNumber;

  public static Behavior<Command> create(Dependencies dependencies) {
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(
                timers -> {
                  timers.startTimerWithFixedDelay(new TickDue(), TICK);
                  return new Transfers(context, dependencies);
                }));
  }

  private Transfers(ActorContext<Command> context, Dependencies dependencies) {
    super(context);
    this.dependencies = dependencies;
    this.concurrentLimit = dependencies.settings().concurrentLimit();
    this.queue = new FetchQueue(concurrentLimit);
    this.isPaused = dependencies.checkpoints().isPaused();
    ActorRef<Command> self = context.getSelf();
    this.cleanup =
        context.spawn(
            PartitionCleanup.create(dependencies, view -> self.tell(new OutgoingChanged(view))),
            "shedder");
    cleanup.tell(new PartitionCleanup.PausedChanged(isPaused));
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(RingChanged.class, this::onRingChanged)
        .onMessage(PeersChanged.class, this::onPeersChanged)
        .onMessage(ConsistentTypeFound.class, this::onConsistentTypeFound)
        .onMessage(Pause.class, this::onPause)
        .onMessage(Resume.class, this::onResume)
        .onMessage(ChangeLimit.class, this::onChangeLimit)
        .onMessage(FetchRequested.class, this::onFetchRequested)
        .onMessage(FetchReleased.class, this::onFetchReleased)
        .onMessage(IncomingChanged.class, this::onIncomingChanged)
        .onMessage(TransferStopped.class, this::onTransferStopped)
        .onMessage(OutgoingChanged.class, this::onOutgoingChanged)
        .onMessage(TickDue.class, this::onTickDue)
        .build();
  }

  /** A new ring version stops all transfers. The fetched records stay on disk. */
  private Behavior<Command> onRingChanged(RingChanged message) {
    Ring now = message.ring();
    boolean isSame = ring.filter(before -> before.id().equals(now.id())).isPresent();
    ring = Optional.of(now);
    cleanup.tell(new PartitionCleanup.RingChanged(now));
    if (!isSame) {
      stopAll();
      deleteOldCheckpoints(now);
    }
    running.values().forEach(each -> each.actor().tell(new PartitionTransfer.RingChanged(now)));
    return startMissing();
  }

  private void deleteOldCheckpoints(Ring now) {
    try {
      dependencies.checkpoints().deleteOthers(now.id());
    } catch (UncheckedIOException e) {
      getContext().getLog().warn("Cannot delete old checkpoints: {}", e.getMessage());
    }
  }

  private Behavior<Command> onPeersChanged(PeersChanged message) {
    peers = message.peers();
    cleanup.tell(new PartitionCleanup.PeersChanged(peers));
    running.values().forEach(each -> each.actor().tell(new PartitionTransfer.PeersChanged(peers)));
    return this;
  }

  private Behavior<Command> onConsistentTypeFound(ConsistentTypeFound message) {
    running
        .values()
        .forEach(each -> each.actor().tell(new PartitionTransfer.ConsistentTypeFound()));
    return this;
  }

  private Behavior<Command> onPause(Pause message) {
    pause(true);
    stopAll();
    message.replyTo().tell(view());
    return this;
  }

  private Behavior<Command> onResume(Resume message) {
    pause(false);
    startMissing();
    message.replyTo().tell(view());
    return this;
  }

  private Behavior<Command> onChangeLimit(ChangeLimit message) {
    concurrentLimit = message.concurrentLimit();
    queue.changeLimit(concurrentLimit);
    return grantFetches();
  }

  private void pause(boolean paused) {
    isPaused = paused;
    changed = true;
    cleanup.tell(new PartitionCleanup.PausedChanged(paused));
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
  }

  /** Starts the missing transfers, including those whose actor has failed. */
  private Behavior<Command> startMissing() {
    if (isPaused || ring.isEmpty()) return this;
    Ring now = ring.get();
    for (int partition = 0; partition < now.partitions(); partition++) {
      if (!running.containsKey(partition)
          && now.range(partition, dependencies.node().id()).isPresent()) start(partition, now);
    }
    return this;
  }

  private void start(int partition, Ring now) {
    long number = ++lastNumber;
    ActorRef<PartitionTransfer.Command> transfer =
        getContext()
            .spawnAnonymous(
                PartitionTransfer.create(
                    new PartitionTransfer.Request(
                        partition, now, peers, dependencies, listener(number, partition))),
                DispatcherSelector.sameAsParent());
    if (dependencies.hasConsistentType().getAsBoolean())
      transfer.tell(new PartitionTransfer.ConsistentTypeFound());
    running.put(partition, new Running(number, transfer));
    getContext().watchWith(transfer, new TransferStopped(number, partition));
    changed = true;
  }

  private PartitionTransfer.Listener listener(long number, int partition) {
    ActorRef<Command> self = getContext().getSelf();
    return new PartitionTransfer.Listener() {
      @Override
      public void fetchRequested() {
        self.tell(new FetchRequested(number, partition));
      }

      @Override
      public void fetchReleased() {
        self.tell(new FetchReleased(number, partition));
      }

      @Override
      public void seen(Incoming view) {
        self.tell(new IncomingChanged(number, view));
      }
    };
  }

  private void stopAll() {
    running.values().forEach(each -> getContext().stop(each.actor()));
    running.clear();
    views.clear();
    queue = new FetchQueue(concurrentLimit);
    changed = true;
  }

  private boolean isRunning(long number, int partition) {
    Running known = running.get(partition);
    return known != null && known.number() == number;
  }

  private Behavior<Command> onFetchRequested(FetchRequested message) {
    if (!isRunning(message.number(), message.partition())) return this;
    queue.add(message.partition());
    return grantFetches();
  }

  private Behavior<Command> onFetchReleased(FetchReleased message) {
    if (!isRunning(message.number(), message.partition())) return this;
    queue.release(message.partition());
    return grantFetches();
  }

  private Behavior<Command> grantFetches() {
    for (int partition : queue.next())
      running.get(partition).actor().tell(new PartitionTransfer.FetchGranted());
    return this;
  }

  private Behavior<Command> onIncomingChanged(IncomingChanged message) {
    if (!isRunning(message.number(), message.view().partition())) return this;
    views.put(message.view().partition(), message.view());
    changed = true;
    return this;
  }

  private Behavior<Command> onTransferStopped(TransferStopped message) {
    if (!isRunning(message.number(), message.partition())) return this;
    running.remove(message.partition());
    views.remove(message.partition());
    queue.release(message.partition());
    changed = true;
    return grantFetches();
  }

  private Behavior<Command> onOutgoingChanged(OutgoingChanged message) {
    changed |= !outgoing.equals(message.view());
    outgoing = message.view();
    return this;
  }

  private Behavior<Command> onTickDue(TickDue message) {
    startMissing();
    if (changed) dependencies.view().accept(view());
    changed = false;
    return this;
  }

  private TransfersView view() {
    return new TransfersView(isPaused, List.copyOf(views.values()), outgoing);
  }
}
