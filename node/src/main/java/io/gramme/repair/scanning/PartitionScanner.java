package io.gramme.repair.scanning;

import io.gramme.platform.admission.Admission;
import io.gramme.repair.ActorHost;
import io.gramme.replica.vnode.ThisNode;
import io.gramme.replica.vnode.VnodeProtocol;
import java.time.Duration;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * The actor that scans the partitions of this node, one at a time. A {@link ScanPlan} decides which
 * partition is next and what the vnode does there.
 */
public final class PartitionScanner extends AbstractBehavior<PartitionScanner.Command> {

  public sealed interface Command {}

  /** The number of partitions in the ring. */
  public record PartitionsChanged(int count) implements Command {}

  private record CallbackDue(Runnable callback) implements Command {}

  /**
   * The collaborators of the actor.
   *
   * @param vnodes ref of this node's vnodes
   * @param timeout for replies of the vnodes
   */
  public record Dependencies(
      ActorRef<VnodeProtocol.Command> vnodes,
      ActorRef<Admission.Command> admission,
      Duration timeout,
      ThisNode node) {}

  private final ScanRunner runner;

  public static Behavior<Command> create(ScanPlan plan, Dependencies dependencies) {
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(
                timers -> new PartitionScanner(context, timers, plan, dependencies)));
  }

  private PartitionScanner(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      ScanPlan plan,
      Dependencies dependencies) {
    super(context);
    var host =
        new ActorHost<>(
            context,
            timers,
            CallbackDue::new,
            dependencies.node(),
            self -> dependencies.vnodes(),
            dependencies.admission());
    runner = new ScanRunner(host, plan, dependencies.timeout());
    timers.startTimerWithFixedDelay(new CallbackDue(runner::onTick), ScanRunner.TICK);
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(PartitionsChanged.class, this::onPartitionsChanged)
        .onMessage(CallbackDue.class, this::onCallbackDue)
        .build();
  }

  private Behavior<Command> onPartitionsChanged(PartitionsChanged message) {
    runner.onPartitions(message.count());
    return this;
  }

  private Behavior<Command> onCallbackDue(CallbackDue message) {
    message.callback().run();
    return this;
  }
}
