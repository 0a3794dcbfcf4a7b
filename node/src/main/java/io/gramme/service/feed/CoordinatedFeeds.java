package io.gramme.service.feed;

import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.cluster.ringstate.RingState;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.platform.stats.Metric;
import io.gramme.platform.stats.NodeStats;
import io.gramme.request.coordination.ReadOptions;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.Refusal;
import io.gramme.service.NodeView;
import io.gramme.service.feed.FeedCoordinator.CreatePage;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.function.BiFunction;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Scheduler;
import org.apache.pekko.actor.typed.javadsl.AskPattern;

/** Admits each page, sends it to the {@link FeedCoordinator}, and counts its outcome. */
public final class CoordinatedFeeds implements Feeds {

  /** The maximum number of pages in progress: one for each waiting request, and as many others. */
  static final int MAX_PAGES = 512;

  /** The coordinator responds by the deadline. The page is lost if this time has passed as well. */
  private static final Duration GRACE = Duration.ofSeconds(1);

  /** A node that reaches all others has received a change of properties after this time. */
  private static final Duration PROPERTIES_ARRIVE = Duration.ofMinutes(1);

  private final NodeId self;
  private final NodeView view;
  private final ActorRef<FeedCoordinator.Command> coordinator;
  private final BiFunction<Key, ReadOptions, CompletionStage<ReadOutcome>> reader;
  private final Scheduler scheduler;
  private final NodeStats stats;
  private final Semaphore room = new Semaphore(MAX_PAGES);
  private volatile Optional<KnownRing> known = Optional.empty();

  private record KnownRing(RingState state, FeedRing ring) {}

  /**
   * @param reader reads a key as a GET does
   */
  public CoordinatedFeeds(
      NodeId self,
      NodeView view,
      ActorRef<FeedCoordinator.Command> coordinator,
      BiFunction<Key, ReadOptions, CompletionStage<ReadOutcome>> reader,
      Scheduler scheduler,
      NodeStats stats) {
    this.self = self;
    this.view = view;
    this.coordinator = coordinator;
    this.reader = reader;
    this.scheduler = scheduler;
    this.stats = stats;
  }

  @Override
  public CompletionStage<Outcome> page(PageRequest request) {
    return start(request).thenApply(this::counted);
  }

  @Override
  public Runnable whenChanged(Bucket bucket, Runnable listener) {
    return view.watchedFeeds().add(bucket, listener);
  }

  private CompletionStage<Outcome> start(PageRequest request) {
    RingState state = view.state();
    Optional<BucketCatalog> catalog = view.catalog();
    if (state.isBlank() || !view.membershipStatus().mayServe() || catalog.isEmpty())
      return refused(new Refusal.NotReady(view.whyNotReady()));
    OptionalLong feed = catalog.get().feedOf(request.bucket());
    if (feed.isEmpty())
      return mayHaveMissedFeed(request, ringOf(state))
          ? refused(new Refusal.NotReady("this node does not know the feed of the cursor yet"))
          : CompletableFuture.completedStage(new NoFeed());
    int nVal = catalog.get().replicasOf(request.bucket());
    FeedRing ring = ringOf(state);
    if (!room.tryAcquire()) return refused(new Refusal.Overloaded("pages of changes in progress"));
    return AskPattern.<FeedCoordinator.Command, Outcome>ask(
            coordinator,
            replyTo -> new CreatePage(request, ring, feed.getAsLong(), nVal, reader, replyTo),
            request.timeout().plus(GRACE),
            scheduler)
        .exceptionally(lost -> new Refused(new Refusal.TimedOut()))
        .whenComplete((outcome, failure) -> room.release());
  }

  /**
   * Whether the feed of a cursor may have begun while this node was cut off. A consumer ends after
   * {@link NoFeed}. A node whose log the cursor knows has had the feed, so there it is off.
   */
  private boolean mayHaveMissedFeed(PageRequest request, FeedRing ring) {
    boolean reachesAll =
        ring.participants().values().stream()
            .allMatch(node -> node.equals(self) || view.peers().isReachable(node));
    return request
        .cursor()
        .flatMap(Cursor::parse)
        .filter(
            it -> it.ring().equals(ring.id()) && it.bucket().equals(Digest.of(request.bucket())))
        .filter(it -> !it.places().getOrDefault(Digest.of(self), Cursor.Place.UNKNOWN).isKnown())
        .filter(it -> !reachesAll || view.nowMillis() - it.millis() < PROPERTIES_ARRIVE.toMillis())
        .isPresent();
  }

  private FeedRing ringOf(RingState state) {
    Optional<KnownRing> last = known.filter(it -> it.state() == state);
    if (last.isPresent()) return last.get().ring();
    FeedRing ring = new FeedRing(state.root(), state.ring().orElseThrow(), state.versions());
    known = Optional.of(new KnownRing(state, ring));
    return ring;
  }

  private static CompletionStage<Outcome> refused(Refusal why) {
    return CompletableFuture.completedStage(new Refused(why));
  }

  /** A waiting request creates four empty pages a second, which would hide the others. */
  private Outcome counted(Outcome outcome) {
    if (outcome instanceof Page page && !page.changes().isEmpty()) {
      stats.count(Metric.FEED_PAGES);
      stats.count(Metric.FEED_CHANGES, page.changes().size());
    }
    if (outcome instanceof Gone) stats.count(Metric.FEED_CURSORS_GONE);
    if (outcome instanceof Refused refused)
      refused.why().cause().ifPresent(cause -> stats.failed().add(cause, ""));
    return outcome;
  }
}
