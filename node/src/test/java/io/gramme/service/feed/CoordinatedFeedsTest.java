package io.gramme.service.feed;

import static io.gramme.service.feed.FollowedRing.ANN;
import static io.gramme.service.feed.FollowedRing.BOB;
import static io.gramme.service.feed.FollowedRing.CAT;
import static io.gramme.service.feed.FollowedRing.keysOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.ConfigFactory;
import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.cluster.liveness.NodeRefs;
import io.gramme.cluster.liveness.Peers;
import io.gramme.cluster.ringstate.MembershipStatus;
import io.gramme.cluster.ringstate.RingDelta;
import io.gramme.cluster.ringstate.RingState;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.LocalRecord;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Durability;
import io.gramme.core.model.Key;
import io.gramme.core.model.LogPosition;
import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.RingVersion;
import io.gramme.platform.stats.Metric;
import io.gramme.platform.stats.NodeStats;
import io.gramme.replica.changes.ChangeProtocol.ReadChanges;
import io.gramme.replica.changes.LogResponder;
import io.gramme.replica.changes.LogServer;
import io.gramme.replica.vnode.MemoryVnodes;
import io.gramme.replica.vnode.RecordRules;
import io.gramme.replica.vnode.TestNodes;
import io.gramme.replica.vnode.protocol.VnodeProtocol.MergeCause;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.Refusal;
import io.gramme.service.NodeView;
import io.gramme.service.TestViews;
import io.gramme.service.feed.Feeds.Gone;
import io.gramme.service.feed.Feeds.NoFeed;
import io.gramme.service.feed.Feeds.Outcome;
import io.gramme.service.feed.Feeds.Page;
import io.gramme.service.feed.Feeds.PageRequest;
import io.gramme.service.feed.Feeds.Refused;
import io.gramme.storage.DataDirectory;
import io.gramme.storage.commit.WriteFailure;
import io.gramme.storage.commit.WriteListener;
import io.gramme.storage.records.Store;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The service and its actor, with the stores and change logs of three nodes in one process. */
class CoordinatedFeedsTest {

  private static final Bucket ORDERS = Bucket.of("orders");
  private static final List<NodeId> NODES = List.of(ANN, BOB, CAT);
  private static final Duration LONG = Duration.ofMinutes(1);
  private static final ReadOutcome.Found VALUE = FollowedRing.found(10);
  private static final AtomicInteger NAMES = new AtomicInteger();

  @AutoClose("shutdownTestKit")
  private static final ActorTestKit KIT =
      ActorTestKit.create("feeds", ConfigFactory.parseString("pekko.loglevel = OFF"));

  private final NodeView view = TestViews.create();
  private final NodeStats stats = new NodeStats(0);
  private final Map<NodeId, DataDirectory> directories = new HashMap<>();
  private final Set<NodeId> paused = ConcurrentHashMap.newKeySet();
  private final Set<NodeId> asked = ConcurrentHashMap.newKeySet();
  private NodeRefs<ReadChanges> logs;
  private Feeds feeds;

  @BeforeEach
  void start(@TempDir Path root) {
    RingVersion ring = RingVersion.first(NODES.stream().map(Member::of).toList(), 16, 3);
    view.publishState(RingState.BLANK.merge(RingDelta.about(ring.id()).with(ring)));
    view.publishMembershipStatus(new MembershipStatus(MembershipStatus.Kind.MEMBER, ""));
    view.publishCatalog(BucketCatalog.EMPTY);
    setFeed(true);
    for (NodeId node : NODES) {
      directories.put(node, MemoryVnodes.open(root.resolve(node.value()), node));
      directories.get(node).changeLogs().follow(ORDERS::equals, view::nowMillis);
    }
    view.publishPeers(new Peers(Map.of(BOB, peer(BOB), CAT, peer(CAT))));
    logs = NodeRefs.of(LogServer.PATH, KIT.system(), ANN, KIT.spawn(server(ANN)));
    feeds = service(LONG);
  }

  @AfterEach
  void stop() {
    paused.addAll(NODES);
    directories.values().forEach(DataDirectory::close);
  }

  @Test
  void returnsEachKeyOnceAndCountsPagesWithChanges() {
    Page page = begin();
    List<String> written = IntStream.range(0, 250).mapToObj(i -> "k" + i).toList();
    written.forEach(this::write);
    List<String> received = new ArrayList<>();
    for (int pages = 0; pages < 4; pages++) {
      page = after(page);
      received.addAll(keysOf(page));
    }
    assertThat(received).isEqualTo(written);
    assertThat(page.isComplete()).isTrue();
    assertThat(stats.total(Metric.FEED_PAGES)).isEqualTo(3);
    assertThat(stats.total(Metric.FEED_CHANGES)).isEqualTo(250);
  }

  @Test
  void continuesWithoutPausedMember() {
    Page start = begin();
    feeds = service(Duration.ofMillis(20));
    paused.add(CAT);
    write("a");
    Page page = after(start);
    assertThat(keysOf(page)).containsExactly("a");
    assertThat(page.isComplete()).isFalse();
  }

  @Test
  void firstCursorHasPlaceInLogThatOnlySurveyHasSeen() {
    var node = new FeedCoordinator.Dependencies(ANN, view, logs, LONG, LONG, 64 << 20);
    ActorRef<FeedCoordinator.Command> coordinator = KIT.spawn(FeedCoordinator.create(node));
    feeds = service(coordinator);
    coordinator.tell(new FeedCoordinator.FindLogEnds(ORDERS));
    await().until(() -> asked.contains(CAT));
    view.publishPeers(new Peers(Map.of(BOB, peer(BOB))));
    await().until(() -> begin().cursor().places().get(Digest.of(CAT)).isKnown());
    assertThat(begin().cursor().lost()).containsExactly(Digest.of(CAT));
  }

  @Test
  void surveysBucketOncePerMinuteAndOneBucketPerSecond() {
    Surveys surveys = new Surveys();
    Bucket other = Bucket.of("other");
    assertThat(surveys.beginsAt(read(ORDERS, 0), 10_000)).isFalse();
    assertThat(surveys.beginsAt(read(ORDERS, 1), 10_000)).isTrue();
    assertThat(surveys.beginsAt(read(other, 1), 10_999)).isFalse();
    assertThat(surveys.beginsAt(read(other, 1), 11_000)).isTrue();
    assertThat(surveys.beginsAt(read(ORDERS, 1), 69_999)).isFalse();
    assertThat(surveys.beginsAt(read(ORDERS, 1), 70_000)).isTrue();
  }

  private static ReadChanges read(Bucket bucket, int max) {
    return new ReadChanges(0, bucket, 1, LogPosition.BEGINNING, max, 0, KIT.system().ignoreRef());
  }

  @Test
  void hasNoFeedWhileItIsOffAndIsGoneAfterwards() {
    Optional<String> cursor = Optional.of(begin().cursor().text());
    setFeed(false);
    assertThat(request(cursor).join()).isEqualTo(new NoFeed());
    setFeed(true);
    assertThat(request(cursor).join()).isInstanceOf(Gone.class);
    assertThat(stats.total(Metric.FEED_CURSORS_GONE)).isEqualTo(1);
  }

  @Test
  void asksForRetryAtNodeThatWasCutOffWhenFeedBegan() {
    view.publishPeers(new Peers(Map.of(BOB, peer(BOB))));
    Optional<String> cursor = Optional.of(begin().cursor().text());
    view.publishCatalog(BucketCatalog.EMPTY);
    feeds = service(CAT, KIT.<FeedCoordinator.Command>createTestProbe().ref());
    assertThat(request(cursor).join()).isInstanceOf(Refused.class);
    assertThat(request(Optional.empty()).join()).isEqualTo(new NoFeed());
  }

  @Test
  void rejectsPagesAboveLimitUntilOneEnds() {
    TestProbe<FeedCoordinator.Command> coordinator = KIT.createTestProbe();
    feeds = service(coordinator.ref());
    List<CompletableFuture<Outcome>> running =
        Stream.generate(() -> request(Optional.empty())).limit(CoordinatedFeeds.MAX_PAGES).toList();
    assertThat(request(Optional.empty()).join())
        .isEqualTo(new Refused(new Refusal.Overloaded("pages of changes in progress")));
    coordinator.expectMessageClass(FeedCoordinator.CreatePage.class).replyTo().tell(new NoFeed());
    running.get(0).join();
    assertThat(request(Optional.empty())).isNotCompleted();
    assertThat(stats.failed().total()).isEqualTo(1);
  }

  @Test
  void rejectsPageWhileNodeMayNotServe() {
    view.publishMembershipStatus(new MembershipStatus(MembershipStatus.Kind.REFUSED, "twice"));
    assertThat(request(Optional.empty()).join())
        .isEqualTo(new Refused(new Refusal.NotReady("twice")));
  }

  private Page begin() {
    return (Page) request(Optional.empty()).join();
  }

  private Page after(Page page) {
    return (Page) request(Optional.of(page.cursor().text())).join();
  }

  private CompletableFuture<Outcome> request(Optional<String> cursor) {
    return feeds.page(new PageRequest(ORDERS, cursor, 100, LONG)).toCompletableFuture();
  }

  private Feeds service(Duration replicaTimeout) {
    var node = new FeedCoordinator.Dependencies(ANN, view, logs, replicaTimeout, LONG, 64 << 20);
    return service(KIT.spawn(FeedCoordinator.create(node)));
  }

  private Feeds service(ActorRef<FeedCoordinator.Command> coordinator) {
    return service(ANN, coordinator);
  }

  private Feeds service(NodeId self, ActorRef<FeedCoordinator.Command> coordinator) {
    return new CoordinatedFeeds(
        self,
        view,
        coordinator,
        (key, options) -> CompletableFuture.completedStage(VALUE),
        KIT.scheduler(),
        stats);
  }

  private void setFeed(boolean isOn) {
    BucketCatalog catalog = view.catalog().orElseThrow();
    BucketCatalog.Scope scope = BucketCatalog.Scope.of(ORDERS);
    Map<String, Object> change = Map.of(BucketProperties.CHANGES, isOn);
    view.publishCatalog(
        catalog.with(scope, catalog.changed(scope, change, HybridTime.ofMillis(1), "ann")));
  }

  private Behavior<ReadChanges> server(NodeId node) {
    var responder =
        new LogResponder(TestNodes.of(node), directories.get(node).changeLogs(), b -> 3);
    return Behaviors.receiveMessage(read -> {
      asked.add(node);
      if (!paused.contains(node)) responder.respond(read, read.replyTo()::tell);
      return Behaviors.same();
    });
  }

  /** The address of the peer is an actor of this system, with the server below {@code user}. */
  private Peers.Peer peer(NodeId node) {
    Behavior<ReadChanges> server = server(node);
    CompletableFuture<Void> started = new CompletableFuture<>();
    Behavior<Void> user =
        Behaviors.setup(context -> {
          context.spawn(server, LogServer.PATH);
          started.complete(null);
          return Behaviors.empty();
        });
    Behavior<Void> system =
        Behaviors.setup(context -> {
          context.spawn(user, "user");
          return Behaviors.empty();
        });
    String address = KIT.spawn(system, "node" + NAMES.incrementAndGet()).path().toString();
    started.join();
    return new Peers.Peer(node, address, true);
  }

  private void write(String name) {
    Key key = new Key(ORDERS, Blob.utf8(name));
    var policy = new ReplicationPolicy(3, Reconciliation.KEEP_SIBLINGS);
    for (DataDirectory directory : directories.values()) {
      Store store = directory.store(view.state().ring().orElseThrow().partitionOf(key));
      LocalRecord before = store.get(key);
      RecordRules.Change change =
          new RecordRules(20, 100, 8 << 20)
              .merge(before, VALUE.siblings(), policy, MergeCause.WRITE);
      CompletableFuture<Void> written = new CompletableFuture<>();
      store.put(
          key,
          before,
          ((RecordRules.Change.Store) change).record(),
          Durability.OS,
          new WriteListener() {
            @Override
            public void stored() {
              written.complete(null);
            }

            @Override
            public void failed(WriteFailure why) {
              written.completeExceptionally(new IllegalStateException(why.toString()));
            }
          });
      written.join();
    }
  }
}
