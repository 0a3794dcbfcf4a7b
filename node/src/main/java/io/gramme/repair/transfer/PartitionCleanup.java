package io.gramme.repair.transfer;

import io.gramme.cluster.liveness.NodeRefs;
import io.gramme.cluster.liveness.Peers;
import io.gramme.core.ring.Ring;
import io.gramme.documents.TransferStatus.Outgoing;
import io.gramme.repair.ActorHost;
import io.gramme.repair.Host;
import io.gramme.replica.vnode.VnodeProtocol;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * The actor that deletes records that this node no longer replicates. It hosts a {@link
 * CleanupRunner}.
 */
final class PartitionCleanup extends AbstractBehavior<PartitionCleanup.Command>
    implements CleanupRunner.Listener {

  sealed interface Command {}

  /** The ring or a transfer stage has changed. */
  record RingChanged(Ring ring) implements Command {}

  /** The reachable peers or their addresses have changed. */
  record PeersChanged(Peers peers) implements Command {}

  /** An operator has paused or resumed transfers. */
  record PausedChanged(boolean isPaused) implements Command {}

  private record CallbackDue(Runnable callback) implements Command {}

  private record TickDue() implements Command {}

  private final Consumer<Outgoing> view;
  private final CleanupRunner runner;
  private Peers peers = Peers.NONE;

  static Behavior<Command> create(Transfers.Dependencies dependencies, Consumer<Outgoing> view) {
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(
                timers -> {
                  timers.startTimerWithFixedDelay(new TickDue(), CleanupRunner.TICK);
                  return new PartitionCleanup(context, timers, dependencies, view);
                }));
  }

  private PartitionCleanup(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      Transfers.Dependencies dependencies,
      Consumer<Outgoing> view) {
    super(context);
    this.view = view;
    NodeRefs<VnodeProtocol.Command> vnodes = dependencies.allVnodes(context.getSystem());
    Host host =
        new ActorHost<>(
            context,
            timers,
            CallbackDue::new,
            dependencies.node(),
            node -> vnodes.on(node, peers),
            dependencies.admission());
    this.runner = new CleanupRunner(host, dependencies.settings(), this);
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(RingChanged.class, this::onRingChanged)
        .onMessage(PeersChanged.class, this::onPeersChanged)
        .onMessage(PausedChanged.class, this::onPausedChanged)
        .onMessage(CallbackDue.class, this::onCallbackDue)
        .onMessage(TickDue.class, this::onTickDue)
        .build();
  }

  private Behavior<Command> onRingChanged(RingChanged message) {
    runner.onRing(message.ring());
    return this;
  }

  private Behavior<Command> onPeersChanged(PeersChanged message) {
    peers = message.peers();
    runner.onPeers(peers.reachable());
    return this;
  }

  private Behavior<Command> onPausedChanged(PausedChanged message) {
    runner.onPaused(message.isPaused());
    return this;
  }

  private Behavior<Command> onCallbackDue(CallbackDue message) {
    message.callback().run();
    return this;
  }

  private Behavior<Command> onTickDue(TickDue message) {
    runner.onTick();
    return this;
  }

  @Override
  public void seen(Outgoing now) {
    view.accept(now);
  }

  @Override
  public void deleted(int partition, long count) {
    getContext()
        .getLog()
        .info(
            "Partition {}: deleted {} records that this node no longer replicates",
            partition,
            count);
  }
}
