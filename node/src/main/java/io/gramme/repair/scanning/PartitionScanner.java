package io.gramme.repair.scanning;

import io.gramme.platform.admission.Admission;
import io.gramme.repair.scanning.ScanPlan.BuildEntries;
import io.gramme.repair.scanning.ScanPlan.CheckRecords;
import io.gramme.repair.scanning.ScanPlan.ExpireValues;
import io.gramme.repair.scanning.ScanPlan.RequestSlice;
import io.gramme.repair.scanning.ScanPlan.Wait;
import io.gramme.replica.vnode.MaintenanceProtocol;
import io.gramme.replica.vnode.VnodeProtocol;
import java.time.Duration;
import java.util.function.LongSupplier;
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

  private static final Duration TICK = Duration.ofSeconds(1);
  private static final Duration SLICE_TIMEOUT = Duration.ofMinutes(1);

  public sealed interface Command {}

  /** The number of partitions in the ring. */
  public record PartitionsChanged(int count) implements Command {}

  private record SliceAnswered(Admission.Answer answer) implements Command {}

  private record ReplicaReplied(VnodeProtocol.Reply reply) implements Command {}

  private record TimeoutPassed() implements Command {}

  private record TickDue() implements Command {}

  /**
   * The collaborators of the actor.
   *
   * @param vnodes ref of this node's vnodes
   * @param timeout for replies of the vnodes
   * @param wallMillis the wall clock
   */
  public record Dependencies(
      ActorRef<VnodeProtocol.Command> vnodes,
      ActorRef<Admission.Command> admission,
      Duration timeout,
      LongSupplier wallMillis) {}

  private final ScanPlan plan;
  private final Dependencies dependencies;
  private final TimerScheduler<Command> timers;
  private final ActorRef<VnodeProtocol.Reply> replies;
  private final ActorRef<Admission.Answer> admissionResponses;
  private ScanPlan.Next current = new Wait();
  private long lastRequest;

  public static Behavior<Command> create(ScanPlan plan, Dependencies dependencies) {
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(
                timers -> {
                  timers.startTimerWithFixedDelay(new TickDue(), TICK);
                  return new PartitionScanner(context, timers, plan, dependencies);
                }));
  }

  private PartitionScanner(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      ScanPlan plan,
      Dependencies dependencies) {
    super(context);
    this.plan = plan;
    this.dependencies = dependencies;
    this.timers = timers;
    this.replies = context.messageAdapter(VnodeProtocol.Reply.class, ReplicaReplied::new);
    this.admissionResponses = context.messageAdapter(Admission.Answer.class, SliceAnswered::new);
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(PartitionsChanged.class, this::onPartitionsChanged)
        .onMessage(SliceAnswered.class, this::onSliceAnswered)
        .onMessage(ReplicaReplied.class, this::onReplicaReplied)
        .onMessage(TimeoutPassed.class, this::onTimeoutPassed)
        .onMessage(TickDue.class, this::onTickDue)
        .build();
  }

  private Behavior<Command> onPartitionsChanged(PartitionsChanged message) {
    plan.onPartitions(message.count(), now());
    // Until the first command, the node does not report that its indexes need a build.
    return current instanceof Wait ? apply(plan.next(now())) : this;
  }

  private Behavior<Command> onSliceAnswered(SliceAnswered message) {
    if (!(current instanceof RequestSlice)) return this;
    return message.answer() instanceof Admission.Granted
        ? apply(plan.onSlice(now()))
        : apply(plan.onFailure(now()));
  }

  private Behavior<Command> onReplicaReplied(ReplicaReplied message) {
    if (message.reply().request() != lastRequest || !isCommand(current)) return this;
    return apply(plan.onReply(message.reply(), now()));
  }

  private Behavior<Command> onTimeoutPassed(TimeoutPassed message) {
    return apply(plan.onFailure(now()));
  }

  private Behavior<Command> onTickDue(TickDue message) {
    plan.onTick(TICK);
    return current instanceof Wait ? apply(plan.next(now())) : this;
  }

  private Behavior<Command> apply(ScanPlan.Next next) {
    current = next;
    timers.cancel(new TimeoutPassed());
    if (next instanceof RequestSlice) {
      dependencies.admission().tell(new Admission.Ask(plan.work(), admissionResponses));
      timers.startSingleTimer(new TimeoutPassed(), SLICE_TIMEOUT);
    } else if (isCommand(next)) {
      long deadline = now() + dependencies.timeout().toMillis();
      dependencies.vnodes().tell(command(next, ++lastRequest, deadline, replies));
      timers.startSingleTimer(new TimeoutPassed(), dependencies.timeout());
    }
    return this;
  }

  private static boolean isCommand(ScanPlan.Next next) {
    return !(next instanceof Wait || next instanceof RequestSlice);
  }

  /** The command for a step of a plan that neither waits nor requests a slice. */
  public static VnodeProtocol.Command command(
      ScanPlan.Next next, long request, long deadline, ActorRef<VnodeProtocol.Reply> replies) {
    if (next instanceof ExpireValues expire)
      return new MaintenanceProtocol.Expire(
          request, expire.partition(), expire.beforeMillis(), expire.limit(), deadline, replies);
    if (next instanceof BuildEntries build)
      return new MaintenanceProtocol.BuildIndexes(
          request, build.partition(), build.limit(), deadline, replies);
    CheckRecords check = (CheckRecords) next;
    return new MaintenanceProtocol.ScrubEntries(
        request, check.partition(), check.after(), check.limit(), deadline, replies);
  }

  private long now() {
    return dependencies.wallMillis().getAsLong();
  }
}
