package io.gramme.platform.admission;

import io.gramme.platform.admission.AdmissionView.Queue;
import io.gramme.platform.stats.Latency;
import io.gramme.platform.stats.NodeStats;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * The actor that grants slices of the node's time to background work.
 *
 * <p>A slice is one bounded piece of work, such as a window of keys. An actor of the same node asks
 * for a slice, does the work when the slice is granted, and asks for the next one. It does not
 * report the end of the work.
 */
public final class Admission extends AbstractBehavior<Admission.Command> {

  /** The name of the actor. */
  public static final String PATH = "admission";

  private static final Duration EVALUATE_EVERY = Duration.ofSeconds(1);

  public sealed interface Command {}

  /** Asks for one slice. Each request gets one answer, which can take minutes under load. */
  public record Ask(WorkKind kind, ActorRef<Answer> replyTo) implements Command {}

  /** Asks for the current {@link AdmissionView}. */
  public record Observe(ActorRef<AdmissionView> replyTo) implements Command {}

  /** An operator changes the bounds of the rate. */
  public record ChangeBounds(SlicePlan.Bounds bounds) implements Command {}

  /** The latency of the last second must be evaluated. */
  private record EvaluationDue() implements Command {}

  /** The bucket holds a slice for the next waiting request. */
  private record SliceDue() implements Command {}

  /** The answer to an {@link Ask}. */
  public sealed interface Answer {

    /** The requested kind of work. */
    WorkKind kind();
  }

  /** The requester may do one slice of work now. */
  public record Granted(WorkKind kind) implements Answer {}

  /** The queue for this kind of work is full. The requester can ask again later. */
  public record Refused(WorkKind kind) implements Answer {}

  /**
   * The collaborators and limits of admission control.
   *
   * @param bounds of the rate
   * @param queueLimit maximum number of waiting requests for each kind of work, at least 1
   * @param stats the latencies of client requests on this node
   * @param writeQueueMicros the time for which the oldest write waits for the disk; the maximum of
   *     all databases
   * @param nanos a monotonic clock
   * @param publish receives the current view once a second
   */
  public record Dependencies(
      SlicePlan.Bounds bounds,
      int queueLimit,
      NodeStats stats,
      LongSupplier writeQueueMicros,
      LongSupplier nanos,
      Consumer<AdmissionView> publish) {

    public Dependencies {
      if (queueLimit < 1) throw new IllegalArgumentException("queueLimit " + queueLimit);
    }
  }

  private final Dependencies dependencies;
  private final TimerScheduler<Command> timers;
  private final SliceQueue<ActorRef<Answer>> queue;
  private final Map<WorkKind, Queue> queues = new EnumMap<>(WorkKind.class);
  private LoadSignals signals = LoadSignals.NONE;
  private SlicePlan plan;
  private SliceBucket bucket;

  public static Behavior<Command> create(Dependencies dependencies) {
    return Behaviors.setup(
        context -> Behaviors.withTimers(timers -> new Admission(context, dependencies, timers)));
  }

  private Admission(
      ActorContext<Command> context, Dependencies dependencies, TimerScheduler<Command> timers) {
    super(context);
    this.dependencies = dependencies;
    this.timers = timers;
    queue = new SliceQueue<>(dependencies.queueLimit());
    for (WorkKind kind : WorkKind.values()) queues.put(kind, Queue.EMPTY);
    long now = dependencies.nanos().getAsLong();
    plan = SlicePlan.begin(dependencies.bounds(), now);
    bucket = SliceBucket.begin(plan.rate(), now);
    timers.startTimerWithFixedDelay(new EvaluationDue(), EVALUATE_EVERY);
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(Ask.class, this::onAsk)
        .onMessage(SliceDue.class, this::onSliceDue)
        .onMessage(EvaluationDue.class, this::onEvaluationDue)
        .onMessage(Observe.class, this::onObserve)
        .onMessage(ChangeBounds.class, this::onChangeBounds)
        .build();
  }

  private Behavior<Command> onAsk(Ask ask) {
    if (queue.add(ask.kind(), ask.replyTo())) return serve();
    queues.computeIfPresent(ask.kind(), (kind, view) -> view.refusedOne());
    ask.replyTo().tell(new Refused(ask.kind()));
    return this;
  }

  /** With other bounds, the rate begins at the minimum, as at the start. */
  private Behavior<Command> onChangeBounds(ChangeBounds message) {
    if (message.bounds().equals(plan.bounds())) return this;
    long now = dependencies.nanos().getAsLong();
    plan = SlicePlan.begin(message.bounds(), now);
    bucket = bucket.withRate(plan.rate(), now);
    return serve();
  }

  private Behavior<Command> onSliceDue(SliceDue message) {
    return serve();
  }

  private Behavior<Command> onEvaluationDue(EvaluationDue message) {
    long now = dependencies.nanos().getAsLong();
    signals = measure(now);
    plan = plan.evaluate(now, signals);
    bucket = bucket.withRate(plan.rate(), now);
    dependencies.publish().accept(view(now));
    return serve();
  }

  private Behavior<Command> onObserve(Observe message) {
    message.replyTo().tell(view(dependencies.nanos().getAsLong()));
    return this;
  }

  /** Grants the available slices. If requests still wait, a timer starts for the next slice. */
  private Behavior<Command> serve() {
    bucket = bucket.at(dependencies.nanos().getAsLong());
    while (bucket.hasSlice()) {
      Optional<SliceQueue.Next<ActorRef<Answer>>> next = queue.next();
      if (next.isEmpty()) return this;
      grant(next.get());
    }
    SliceDue next = new SliceDue();
    if (!queue.isEmpty() && !timers.isTimerActive(next))
      timers.startSingleTimer(next, bucket.untilSlice());
    return this;
  }

  private void grant(SliceQueue.Next<ActorRef<Answer>> next) {
    bucket = bucket.take();
    queues.computeIfPresent(next.kind(), (kind, view) -> view.grantedOne());
    next.requester().tell(new Granted(next.kind()));
  }

  private LoadSignals measure(long now) {
    Latency reads = dependencies.stats().reads();
    Latency writes = dependencies.stats().writes();
    long sinceNanos = plan.recentSinceNanos(now);
    return new LoadSignals(
        new ForegroundLatency(reads.tailOfMinute(now), writes.tailOfMinute(now)),
        new ForegroundLatency(reads.tailSince(now, sinceNanos), writes.tailSince(now, sinceNanos)),
        dependencies.stats().keyRequestsInFlight(),
        dependencies.writeQueueMicros().getAsLong());
  }

  private AdmissionView view(long now) {
    Map<WorkKind, Queue> current = new EnumMap<>(queues);
    current.replaceAll((kind, view) -> view.with(queue.waiting(kind)));
    return new AdmissionView(plan.rate(), plan.reason(), signals, plan.throttledFor(now), current);
  }
}
