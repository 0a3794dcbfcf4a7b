package io.gramme.platform.admission;

import io.gramme.platform.stats.NodeStats;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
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

  /**
   * Asks for the turn of a piece of work. The answer can take minutes under load.
   *
   * @param cost the slices of the work, at least 1. It begins with the first one; see {@link
   *     SliceQueue} for the others
   * @param patience the time for which the requester listens. The request then leaves the queue
   *     without an answer, and costs nothing
   */
  public record Ask(WorkKind kind, int cost, Duration patience, ActorRef<Answer> replyTo)
      implements Command {

    public Ask {
      if (cost < 1) throw new IllegalArgumentException("a cost of " + cost);
    }

    /** Asks for one slice, and waits for the answer. */
    public Ask(WorkKind kind, ActorRef<Answer> replyTo) {
      this(kind, 1, ChronoUnit.FOREVER.getDuration(), replyTo);
    }
  }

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

  /** The requester may do its work now. */
  public record Granted(WorkKind kind) implements Answer {}

  /** The queue for this kind of work is full. The requester can ask again later. */
  public record Refused(WorkKind kind) implements Answer {}

  /**
   * The collaborators and limits of admission control.
   *
   * @param bounds of the rate
   * @param queueLimit maximum number of waiting requests for each kind of work, at least 1
   * @param keysPerSlice the keys of the smallest full slice of cleanup, at least 1
   * @param stats the latencies of client requests on this node
   * @param writeQueueMicros the time for which the oldest write waits for the disk; the maximum of
   *     all databases
   * @param nanos a monotonic clock
   * @param publish receives the current view once a second
   */
  public record Dependencies(
      SlicePlan.Bounds bounds,
      int queueLimit,
      int keysPerSlice,
      NodeStats stats,
      Supplier<Written> written,
      LongSupplier writeQueueMicros,
      LongSupplier nanos,
      Consumer<AdmissionView> publish) {

    public Dependencies {
      if (queueLimit < 1) throw new IllegalArgumentException("queueLimit " + queueLimit);
    }
  }

  private final Dependencies dependencies;
  private final TimerScheduler<Command> timers;
  private final SliceGrants<ActorRef<Answer>> grants;

  public static Behavior<Command> create(Dependencies dependencies) {
    return Behaviors.setup(
        context -> Behaviors.withTimers(timers -> new Admission(context, dependencies, timers)));
  }

  private Admission(
      ActorContext<Command> context, Dependencies dependencies, TimerScheduler<Command> timers) {
    super(context);
    this.dependencies = dependencies;
    this.timers = timers;
    grants = new SliceGrants<>(dependencies, now());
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
    long patienceNanos = TimeUnit.NANOSECONDS.convert(ask.patience());
    var request = new SliceQueue.Request<>(ask.replyTo(), ask.cost(), now(), patienceNanos);
    if (grants.add(ask.kind(), request)) return serve();
    ask.replyTo().tell(new Refused(ask.kind()));
    return this;
  }

  private Behavior<Command> onChangeBounds(ChangeBounds message) {
    grants.onBounds(message.bounds(), now());
    return serve();
  }

  private Behavior<Command> onSliceDue(SliceDue message) {
    return serve();
  }

  private Behavior<Command> onEvaluationDue(EvaluationDue message) {
    long now = now();
    grants.evaluate(now);
    dependencies.publish().accept(grants.view(now));
    return serve();
  }

  private Behavior<Command> onObserve(Observe message) {
    message.replyTo().tell(grants.view(now()));
    return this;
  }

  /** Grants the available slices. If requests still wait, a timer starts for the next slice. */
  private Behavior<Command> serve() {
    for (var next : grants.grant(now()))
      next.requester().ifPresent(it -> it.tell(new Granted(next.kind())));
    grants.untilSlice().ifPresent(delay -> timers.startSingleTimer(new SliceDue(), delay));
    return this;
  }

  private long now() {
    return dependencies.nanos().getAsLong();
  }
}
