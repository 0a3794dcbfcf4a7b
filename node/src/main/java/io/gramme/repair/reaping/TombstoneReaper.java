package io.gramme.repair.reaping;

import io.gramme.cluster.liveness.NodeRefs;
import io.gramme.cluster.liveness.Peers;
import io.gramme.config.NodeSettings.TombstoneSettings;
import io.gramme.core.model.Feature;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.platform.admission.Admission;
import io.gramme.repair.ActorHost;
import io.gramme.repair.antientropy.AntiEntropy;
import io.gramme.replica.hints.HintBuffers;
import io.gramme.replica.hints.HintProtocol;
import io.gramme.replica.vnode.ThisNode;
import io.gramme.replica.vnode.VnodeProtocol;
import io.gramme.replica.vnode.Vnodes;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * The actor that reaps the tombstones of all partitions that this node owns. It hosts the {@link
 * RunningReaps}.
 */
public final class TombstoneReaper extends AbstractBehavior<TombstoneReaper.Command> {

  public sealed interface Command {}

  /** The reachable peers or their addresses have changed. */
  public record PeersChanged(Peers peers) implements Command {}

  /** The ring was read from disk, or has changed. */
  public record RingChanged(Ring ring) implements Command {}

  private record CallbackDue(Runnable callback) implements Command {}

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

  private final Dependencies dependencies;
  private final NodeRefs<VnodeProtocol.Command> vnodes;
  private final NodeRefs<HintProtocol.Command> hints;
  private final NodeRefs<ReapMarks.Command> marks;
  private final RunningReaps reaps;
  private Peers peers = Peers.NONE;

  public static Behavior<Command> create(Dependencies dependencies) {
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(
                timers -> {
                  timers.startTimerWithFixedDelay(new TickDue(), ReapSchedule.TICK);
                  return new TombstoneReaper(context, timers, dependencies);
                }));
  }

  private TombstoneReaper(
      ActorContext<Command> context, TimerScheduler<Command> timers, Dependencies dependencies) {
    super(context);
    this.dependencies = dependencies;
    NodeId self = dependencies.node().id();
    ActorSystem<?> system = context.getSystem();
    this.vnodes = NodeRefs.of(Vnodes.PATH, system, self, dependencies.vnodes());
    this.hints = NodeRefs.of(HintBuffers.PATH, system, self, dependencies.hints());
    this.marks = NodeRefs.of(ReapMarks.PATH, system, self, dependencies.marks());
    this.reaps =
        new RunningReaps(
            new ActorHost<>(
                context,
                timers,
                CallbackDue::new,
                dependencies.node(),
                node -> vnodes.on(node, peers),
                dependencies.admission()),
            new RunningReaps.Dependencies(
                dependencies.antiEntropy(),
                node -> node.equals(self) || peers.supports(node, Feature.REAP_MARKS),
                dependencies.settings(),
                dependencies.timeout(),
                e -> context.getLog().error("A reaping round failed; a later scan repeats it", e)),
            members(peers));
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(CallbackDue.class, this::onCallbackDue)
        .onMessage(PeersChanged.class, this::onPeersChanged)
        .onMessage(RingChanged.class, this::onRingChanged)
        .onMessage(TickDue.class, this::onTickDue)
        .build();
  }

  private Behavior<Command> onCallbackDue(CallbackDue message) {
    message.callback().run();
    return this;
  }

  private Behavior<Command> onPeersChanged(PeersChanged message) {
    peers = message.peers();
    reaps.onMembers(members(peers));
    return this;
  }

  private Behavior<Command> onRingChanged(RingChanged message) {
    reaps.onRing(message.ring());
    return this;
  }

  private Behavior<Command> onTickDue(TickDue message) {
    reaps.onTick();
    dependencies.view().accept(reaps.view());
    return this;
  }

  private RunningReaps.Members members(Peers known) {
    Set<NodeId> reachable = new HashSet<>(known.reachable());
    reachable.add(dependencies.node().id());
    return new RunningReaps.Members(
        reachable,
        (node, command) -> vnodes.on(node, known).tell(command),
        (node, command) -> hints.on(node, known).tell(command),
        (node, command) -> marks.on(node, known).tell(command));
  }
}
