package io.gramme.service.query;

import io.gramme.cluster.liveness.Lateness;
import io.gramme.cluster.liveness.NodeRefs;
import io.gramme.replica.vnode.protocol.BatchProtocol.ReplyBatch;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.ReadPlan;
import io.gramme.request.coordination.Refusal;
import io.gramme.request.coordination.running.Coordinators;
import io.gramme.service.NodeView;
import io.gramme.service.query.Queries.Outcome;
import io.gramme.service.query.Queries.PageRequest;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * The actor that runs the {@link IndexRound} of each page in progress. The upper half of a request
 * number names the page, so that all responses go to one ref, which peers cache. A page waits until
 * the {@link PageMemory} has room for it, and until the {@link PagePace} permits it.
 */
public final class QueryCoordinator extends AbstractBehavior<QueryCoordinator.Command> {

  /** The name of the actor. */
  public static final String PATH = "queries";

  public sealed interface Command {}

  /**
   * Creates a page.
   *
   * @param page a number that no recent page has
   * @param currentPlan returns the plan at a later time; empty if the node no longer serves
   */
  record CreatePage(
      int page,
      PageRequest request,
      QueryPlan plan,
      Supplier<Optional<QueryPlan>> currentPlan,
      ActorRef<Outcome> replyTo)
      implements Command {}

  /** Ends a page without an outcome. */
  record CancelPage(int page) implements Command {}

  private record ReplicasReplied(List<Reply> replies) implements Command {}

  private record KeyRead(long request, ReadOutcome outcome) implements Command {}

  private record TickDue(int page) implements Command {}

  private record PauseEnded() implements Command {}

  /**
   * The parts of the node that pages use.
   *
   * @param vnodes the vnodes of all nodes
   * @param replicaTimeout time after which the next primary is asked
   * @param memoryBytes the memory for all pages
   * @param keyRequests the number of reads and writes of clients that are in flight
   */
  public record Dependencies(
      NodeView view,
      NodeRefs<VnodeProtocol.Command> vnodes,
      ActorRef<Coordinators.Command> coordinators,
      Duration replicaTimeout,
      long memoryBytes,
      int cores,
      LongSupplier keyRequests) {}

  private record WaitingPage(CreatePage create, long deadlineMillis) {}

  private final Dependencies node;
  private final TimerScheduler<Command> timers;
  private final ActorRef<Reply> replies;
  private final PageMemory memory;
  private final PagePace pace;
  private final Map<Integer, WaitingPage> waiting = new HashMap<>();
  private final Map<Integer, RunningPage> pages = new HashMap<>();

  /** After a failure the actor restarts, and the pages in progress reach their timeouts. */
  public static Behavior<Command> create(Dependencies dependencies) {
    return Behaviors.supervise(
            Behaviors.<Command>setup(context ->
                Behaviors.withTimers(
                    timers -> new QueryCoordinator(context, timers, dependencies))))
        .onFailure(SupervisorStrategy.restart());
  }

  private QueryCoordinator(
      ActorContext<Command> context, TimerScheduler<Command> timers, Dependencies node) {
    super(context);
    this.timers = timers;
    this.node = node;
    memory = new PageMemory(node.memoryBytes());
    pace = new PagePace(node.cores(), System.nanoTime());
    replies = context.messageAdapter(Reply.class, reply -> new ReplicasReplied(List.of(reply)));
    // All adapters of an actor have the same ref, so batches for "replies" arrive here.
    context.messageAdapter(ReplyBatch.class, batch -> new ReplicasReplied(batch.replies()));
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(CreatePage.class, this::onCreatePage)
        .onMessage(CancelPage.class, this::onCancelPage)
        .onMessage(ReplicasReplied.class, this::onReplicasReplied)
        .onMessage(KeyRead.class, this::onKeyRead)
        .onMessage(TickDue.class, this::onTickDue)
        .onMessage(PauseEnded.class, this::onPauseEnded)
        .build();
  }

  private Behavior<Command> onCreatePage(CreatePage create) {
    long nowMillis = node.view().nowMillis();
    Duration timeout = create.request().timeout();
    waiting.put(create.page(), new WaitingPage(create, nowMillis + timeout.toMillis()));
    memory.add(create.page(), create.request().query().bucket());
    followLimits(nowMillis);
    if (waiting.containsKey(create.page()))
      timers.startSingleTimer(new TickDue(create.page()), timeout);
    return this;
  }

  private Behavior<Command> onCancelPage(CancelPage cancel) {
    remove(cancel.page());
    followLimits(node.view().nowMillis());
    return this;
  }

  /** The responses of a batch belong to one search, and so to one page. */
  private Behavior<Command> onReplicasReplied(ReplicasReplied replied) {
    if (replied.replies().isEmpty()) return this;
    Reply first = replied.replies().get(0);
    int number = pageOf(first.request());
    if (!pages.containsKey(number) || pages.get(number).round.isLastOfSender(replied.replies()))
      node.view().lateness().onResponse(first.from(), timedNumberOf(number));
    return apply(number, (page, now) -> page.round.onReplies(replied.replies(), now));
  }

  private Behavior<Command> onKeyRead(KeyRead read) {
    return apply(
        pageOf(read.request()),
        (page, now) -> page.round.onRead(read.request(), read.outcome(), now));
  }

  private Behavior<Command> onTickDue(TickDue tick) {
    if (waiting.containsKey(tick.page())) {
      boolean isPaused = timers.isTimerActive(new PauseEnded());
      refuse(waiting.get(tick.page()).create(), isPaused ? PagePace.REFUSAL : memory.refusal());
    }
    return apply(tick.page(), (page, now) -> page.round.onTick(page.currentPlan(), now));
  }

  private Behavior<Command> onPauseEnded(PauseEnded ended) {
    followLimits(node.view().nowMillis());
    return this;
  }

  private Behavior<Command> apply(
      int number, BiFunction<RunningPage, Long, List<QueryEffect>> input) {
    RunningPage page = pages.get(number);
    if (page == null) return this;
    long nowMillis = node.view().nowMillis();
    page.perform(input.apply(page, nowMillis));
    followLimits(nowMillis);
    return this;
  }

  private void followLimits(long nowMillis) {
    for (var page = memory.excess(); page.isPresent(); page = memory.excess())
      refuse(pages.get(page.get()).create, memory.refusal());
    for (var page = takeNext(); page.isPresent(); page = takeNext())
      begin(waiting.remove(page.get()), nowMillis);
  }

  private Optional<Integer> takeNext() {
    if (waiting.isEmpty()) return Optional.empty();
    Duration delay = pace.delay(System.nanoTime(), pages.size(), node.keyRequests().getAsLong());
    if (delay.isZero()) return memory.takeNext();
    if (!timers.isTimerActive(new PauseEnded())) timers.startSingleTimer(new PauseEnded(), delay);
    return Optional.empty();
  }

  private void begin(WaitingPage next, long nowMillis) {
    Duration left = Duration.ofMillis(next.deadlineMillis() - nowMillis);
    int cost = PagePace.costOf(next.create().plan(), next.create().request().query());
    pace.onBegin(System.nanoTime(), cost, node.keyRequests().getAsLong());
    RunningPage page = new RunningPage(next.create(), left);
    pages.put(next.create().page(), page);
    page.perform(page.round.begin(nowMillis));
  }

  private void refuse(CreatePage create, String why) {
    remove(create.page());
    create.replyTo().tell(new Queries.Refused(new Refusal.Overloaded(why)));
  }

  private void remove(int page) {
    waiting.remove(page);
    pages.remove(page);
    memory.remove(page);
    timers.cancel(new TickDue(page));
  }

  /** No request for a key has such a number. */
  private static long timedNumberOf(int page) {
    return Long.MIN_VALUE + Integer.toUnsignedLong(page);
  }

  private static int pageOf(long request) {
    return (int) (request >> Integer.SIZE);
  }

  private final class RunningPage implements QueryEffect.Shell {

    private final CreatePage create;
    private final IndexRound round;
    private long nextRequest;

    RunningPage(CreatePage create, Duration timeout) {
      this.create = create;
      nextRequest = (long) create.page() << Integer.SIZE;
      round =
          new IndexRound(
              create.request().withTimeout(timeout),
              currentPlan(),
              node.replicaTimeout(),
              () -> nextRequest++);
    }

    void perform(List<QueryEffect> effects) {
      for (QueryEffect effect : effects) effect.perform(this);
      memory.update(create.page(), round.memory());
    }

    QueryPlan currentPlan() {
      return create.currentPlan().get().orElse(create.plan());
    }

    @Override
    public void search(QueryEffect.Search search) {
      node.view()
          .lateness()
          .onSent(search.node(), Lateness.Work.SCAN, timedNumberOf(create.page()));
      node.vnodes()
          .on(search.node(), node.view().peers())
          .<VnodeProtocol.Input>unsafeUpcast()
          .tell(search.message(replies));
    }

    @Override
    public void read(long request, ReadPlan plan, Duration timeout) {
      ActorRef<Command> self = getContext().getSelf();
      node.coordinators()
          .tell(
              new Coordinators.Read(
                  plan, timeout, outcome -> self.tell(new KeyRead(request, outcome))));
    }

    @Override
    public void tickAfter(Duration delay) {
      timers.startSingleTimer(new TickDue(create.page()), delay);
    }

    @Override
    public void finish(Outcome outcome) {
      remove(create.page());
      create.replyTo().tell(outcome);
    }
  }
}
