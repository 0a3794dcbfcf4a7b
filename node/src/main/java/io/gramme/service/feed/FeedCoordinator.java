package io.gramme.service.feed;

import io.gramme.cluster.liveness.NodeRefs;
import io.gramme.cluster.liveness.Peers;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Key;
import io.gramme.core.model.LogPage;
import io.gramme.core.model.LogPosition;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.replica.changes.ChangeProtocol.ChangesRead;
import io.gramme.replica.changes.ChangeProtocol.ReadChanges;
import io.gramme.replica.changes.ChangeProtocol.Reply;
import io.gramme.request.coordination.ReadOptions;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.service.NodeView;
import io.gramme.service.feed.Feeds.Outcome;
import io.gramme.service.feed.Feeds.PageRequest;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * The actor that runs the {@link FeedRound} of each page in progress.
 *
 * <p>The upper bits of a page's number are the time of its start. A late response therefore shows
 * the delay of its member, and matches no page of a later start of this node.
 */
public final class FeedCoordinator extends AbstractBehavior<FeedCoordinator.Command> {

  /** The name of the actor. */
  public static final String PATH = "feeds";

  private static final int SEQUENCE_BITS = 16;

  public sealed interface Command {}

  /** Creates a page. {@link FeedPlan} describes the components. */
  record CreatePage(
      PageRequest request,
      FeedRing ring,
      long feed,
      int nVal,
      BiFunction<Key, ReadOptions, CompletionStage<ReadOutcome>> reader,
      ActorRef<Outcome> replyTo)
      implements Command {}

  /** Asks all members for the ends of their logs; see {@link Surveys}. */
  public record FindLogEnds(Bucket bucket) implements Command {}

  private record LastSurvey(long number, Bucket bucket, long feed) {}

  private record LogReplied(Reply reply) implements Command {}

  private record KeyRead(long page, Blob key, ReadOutcome outcome) implements Command {}

  private record TickDue(long page) implements Command {}

  /**
   * The parts of the node that pages use.
   *
   * @param logs the change logs of all nodes
   * @param replicaTimeout the shortest time after which a page continues without a member
   * @param memoryBytes the size of the values in all pages in progress above which pages end early
   */
  public record Dependencies(
      NodeId self,
      NodeView view,
      NodeRefs<ReadChanges> logs,
      Duration replicaTimeout,
      Duration reapDelay,
      long memoryBytes) {}

  private final Dependencies node;
  private final TimerScheduler<Command> timers;
  private final ActorRef<Reply> replies;
  private final MemberDelays delays;
  private final SeenLogs seen = new SeenLogs();
  private final Map<Long, RunningPage> pages = new HashMap<>();
  private Peers peers;
  private Set<NodeId> reachable;
  private Map<NodeId, ActorRef<ReadChanges>> logs;
  private Optional<LastSurvey> survey = Optional.empty();
  private long lastPage;
  private long heldBytes;

  /** After a failure the actor restarts, and the pages in progress reach their timeouts. */
  public static Behavior<Command> create(Dependencies dependencies) {
    return Behaviors.supervise(
            Behaviors.<Command>setup(context ->
                Behaviors.withTimers(timers -> new FeedCoordinator(context, timers, dependencies))))
        .onFailure(SupervisorStrategy.restart());
  }

  private FeedCoordinator(
      ActorContext<Command> context, TimerScheduler<Command> timers, Dependencies node) {
    super(context);
    this.timers = timers;
    this.node = node;
    replies = context.messageAdapter(Reply.class, LogReplied::new);
    delays = new MemberDelays(node.replicaTimeout());
    follow(Peers.NONE);
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(CreatePage.class, this::onCreatePage)
        .onMessage(FindLogEnds.class, this::onFindLogEnds)
        .onMessage(LogReplied.class, this::onLogReplied)
        .onMessage(KeyRead.class, this::onKeyRead)
        .onMessage(TickDue.class, this::onTickDue)
        .build();
  }

  private Behavior<Command> onCreatePage(CreatePage create) {
    if (node.view().peers() != peers) follow(node.view().peers());
    long nowMillis = node.view().nowMillis();
    Set<NodeId> silent = delays.silent(nowMillis);
    FeedPlan plan =
        new FeedPlan(
            create.ring(),
            create.feed(),
            create.nVal(),
            reachable,
            silent,
            delays.timeout(silent),
            node.reapDelay());
    long number = nextNumber(nowMillis);
    pages.put(number, new RunningPage(number, create, plan));
    return apply(number, FeedRound::begin);
  }

  private long nextNumber(long nowMillis) {
    lastPage = Math.max(lastPage + 1, nowMillis << SEQUENCE_BITS);
    return lastPage;
  }

  private Behavior<Command> onFindLogEnds(FindLogEnds asked) {
    NodeView view = node.view();
    Bucket bucket = asked.bucket();
    OptionalLong feed = view.catalog().map(all -> all.feedOf(bucket)).orElse(OptionalLong.empty());
    Optional<Ring> ring = view.state().ring();
    if (feed.isEmpty() || ring.isEmpty()) return this;
    if (view.peers() != peers) follow(view.peers());
    long number = nextNumber(view.nowMillis());
    survey = Optional.of(new LastSurvey(number, bucket, feed.getAsLong()));
    long deadlineMillis = view.nowMillis() + FeedRound.LONGEST_ASKING.toMillis();
    var read =
        new ReadChanges(
            number, bucket, LogPage.NO_LOG, LogPosition.BEGINNING, 0, deadlineMillis, replies);
    for (NodeId member : ring.get().participants())
      if (reachable.contains(member)) logs.get(member).tell(read);
    return this;
  }

  private Behavior<Command> onLogReplied(LogReplied replied) {
    Reply reply = replied.reply();
    delays.onResponse(reply.from(), node.view().nowMillis() - startMillisOf(reply.request()));
    if (reply instanceof ChangesRead read)
      survey
          .filter(last -> last.number() == read.request())
          .ifPresent(last -> seen.add(last.bucket(), last.feed(), read.from(), read.page()));
    return apply(reply.request(), (round, now) -> round.onLog(reply, now));
  }

  private Behavior<Command> onKeyRead(KeyRead read) {
    apply(read.page(), (round, now) -> round.onRead(read.key(), read.outcome(), now));
    if (heldBytes <= node.memoryBytes()) return this;
    return apply(read.page(), (round, now) -> round.onMemoryShortage());
  }

  private Behavior<Command> onTickDue(TickDue tick) {
    return apply(tick.page(), FeedRound::onTick);
  }

  private Behavior<Command> apply(
      long number, BiFunction<FeedRound, Long, List<FeedEffect>> input) {
    RunningPage page = pages.get(number);
    if (page == null) return this;
    heldBytes -= page.round.heldBytes();
    for (FeedEffect effect : input.apply(page.round, node.view().nowMillis())) effect.perform(page);
    if (pages.containsKey(number)) heldBytes += page.round.heldBytes();
    return this;
  }

  private void follow(Peers now) {
    peers = now;
    logs = node.logs().all(now);
    Set<NodeId> nodes = new HashSet<>(now.reachable());
    nodes.addAll(now.suspected());
    nodes.add(node.self());
    reachable = Set.copyOf(nodes);
    delays.retain(reachable);
  }

  private static long startMillisOf(long page) {
    return page >> SEQUENCE_BITS;
  }

  private final class RunningPage implements FeedEffect.Shell {

    private final long number;
    private final CreatePage create;
    private final FeedRound round;

    RunningPage(long number, CreatePage create, FeedPlan plan) {
      this.number = number;
      this.create = create;
      round = new FeedRound(create.request(), plan, seen);
    }

    @Override
    public void readLog(FeedEffect.ReadLog read) {
      long nowMillis = node.view().nowMillis();
      delays.onAsked(read.member(), nowMillis);
      logs.get(read.member()).tell(read.message(number, create.request(), nowMillis, replies));
    }

    @Override
    public void read(Key key, ReadOptions options) {
      ActorRef<Command> self = getContext().getSelf();
      create
          .reader()
          .apply(key, options)
          .thenAccept(outcome -> self.tell(new KeyRead(number, key.name(), outcome)));
    }

    @Override
    public void tickAfter(Duration delay) {
      timers.startSingleTimer(new TickDue(number), delay);
    }

    @Override
    public void finish(Outcome outcome) {
      pages.remove(number);
      timers.cancel(new TickDue(number));
      create.replyTo().tell(outcome);
    }
  }
}
