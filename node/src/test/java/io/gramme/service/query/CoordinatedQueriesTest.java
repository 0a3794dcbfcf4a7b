package io.gramme.service.query;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.cluster.liveness.NodeRefs;
import io.gramme.cluster.liveness.Peers;
import io.gramme.cluster.ringstate.MembershipStatus;
import io.gramme.core.index.IndexPage;
import io.gramme.core.index.Query;
import io.gramme.core.index.Term;
import io.gramme.core.index.TermEntry;
import io.gramme.core.index.TermRange;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.NodeId;
import io.gramme.core.quorum.Quorum;
import io.gramme.platform.admission.Admission;
import io.gramme.platform.admission.WorkKind;
import io.gramme.platform.stats.FailedRequests;
import io.gramme.replica.vnode.Vnodes;
import io.gramme.replica.vnode.protocol.BatchProtocol.ReplyBatch;
import io.gramme.replica.vnode.protocol.QueryProtocol.SearchPartitions;
import io.gramme.replica.vnode.protocol.QueryProtocol.TermsFound;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reply;
import io.gramme.request.coordination.Refusal;
import io.gramme.service.NodeView;
import io.gramme.service.TestViews;
import io.gramme.service.query.Queries.Insufficient;
import io.gramme.service.query.Queries.Outcome;
import io.gramme.service.query.Queries.Page;
import io.gramme.service.query.Queries.PageRequest;
import io.gramme.service.query.Queries.Refused;
import io.gramme.service.query.Queries.Turn;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The service and its actor, with probes for the vnodes and admission control. */
class CoordinatedQueriesTest {

  private static final NodeId ANN = QueriedRing.NODES.get(0);
  private static final NodeId BOB = QueriedRing.NODES.get(1);
  private static final Duration LONG = Duration.ofMinutes(10);

  @AutoClose("shutdownTestKit")
  private static final ActorTestKit KIT =
      ActorTestKit.create("queries", ConfigFactory.parseString("pekko.loglevel = OFF"));

  private final NodeView view = TestViews.create();
  private final TestProbe<VnodeProtocol.Input> vnodes = KIT.createTestProbe();
  private final TestProbe<Admission.Command> admission = KIT.createTestProbe();
  private final FailedRequests failed = new FailedRequests();
  private final AtomicLong keyRequests = new AtomicLong();
  private final Queries queries =
      new CoordinatedQueries(
          ANN,
          view,
          KIT.spawn(
              QueryCoordinator.create(
                  new QueryCoordinator.Dependencies(
                      view,
                      NodeRefs.of(Vnodes.PATH, KIT.system(), ANN, vnodes.ref().narrow()),
                      KIT.system().ignoreRef(),
                      LONG,
                      PageMemory.MIN_BYTES,
                      1,
                      keyRequests::get))),
          admission.ref(),
          KIT.scheduler(),
          failed);

  @BeforeEach
  void start() {
    view.publishRing(QueriedRing.settled(1, 8));
    view.publishMembershipStatus(new MembershipStatus(MembershipStatus.Kind.MEMBER, ""));
    view.publishCatalog(BucketCatalog.EMPTY);
  }

  @Test
  void startsFirstPageAtOnceAndLaterPageWithSlice() {
    CompletableFuture<Outcome> later = page(Turn.LATER, LONG);
    Admission.Ask ask = admission.expectMessageClass(Admission.Ask.class);
    CompletableFuture<Outcome> first = page(Turn.FIRST, LONG);
    respond();
    assertThat(first.join()).isEqualTo(new Page(List.of(), true));
    assertThat(later).isNotCompleted();
    ask.replyTo().tell(new Admission.Granted(WorkKind.LISTING));
    respond();
    assertThat(later.join()).isEqualTo(new Page(List.of(), true));
  }

  @Test
  void rejectsLaterPageWhenQueueOfSlicesIsFull() {
    CompletableFuture<Outcome> page = page(Turn.LATER, LONG);
    admission
        .expectMessageClass(Admission.Ask.class)
        .replyTo()
        .tell(new Admission.Refused(WorkKind.LISTING));
    assertThat(page.join())
        .isEqualTo(new Refused(new Refusal.Overloaded("queries that wait for their turn")));
  }

  @Test
  void rejectsPagesAboveLimitUntilOneIsCancelled() {
    List<CompletableFuture<Outcome>> running =
        Stream.generate(() -> page(Turn.FIRST, LONG)).limit(CoordinatedQueries.MAX_PAGES).toList();
    assertThat(page(Turn.FIRST, LONG).join())
        .isEqualTo(new Refused(new Refusal.Overloaded("queries in progress")));
    running.get(0).cancel(false);
    assertThat(page(Turn.FIRST, LONG)).isNotCompleted();
    assertThat(failed.total()).isEqualTo(1);
  }

  @Test
  void timesOutWithoutResponses() {
    assertThat(page(Turn.FIRST, Duration.ofMillis(20)).join())
        .isEqualTo(new Refused(new Refusal.TimedOut()));
  }

  @Test
  void namesUnreachablePeer() {
    view.publishRing(QueriedRing.settled(2, 8));
    view.publishPeers(new Peers(Map.of(BOB, new Peers.Peer(BOB, "", false))));

    assertThat(((Insufficient) page(Turn.FIRST, LONG).join()).obstacles())
        .containsOnlyKeys(Obstacle.UNREACHABLE);
    assertThat(failed.total()).isEqualTo(1);
  }

  @Test
  void rejectsQueryWhileNodeMayNotServe() {
    view.publishMembershipStatus(new MembershipStatus(MembershipStatus.Kind.REFUSED, "twice"));
    assertThat(page(Turn.FIRST, LONG).join()).isEqualTo(new Refused(new Refusal.NotReady("twice")));
  }

  @Test
  void beginsPageOfAnotherBucketWhilePageWaitsForMemory() {
    view.publishRing(QueriedRing.settled(1, 128));
    CompletableFuture<Outcome> first = page(Turn.FIRST, LONG);
    vnodes.receiveMessage();
    CompletableFuture<Outcome> second = page(Turn.FIRST, LONG);
    CompletableFuture<Outcome> other = page("orders", Turn.FIRST, LONG);

    respond();
    CompletableFuture.anyOf(second, other).join();
    assertThat(second).isNotCompleted();

    first.cancel(false);
    respond();
    assertThat(second.join()).isEqualTo(new Page(List.of(), true));
  }

  @Test
  void beginsPagesAfterPausesWhileKeysNeedAllCores() {
    keyRequests.set(1);
    long startNanos = System.nanoTime();
    for (int i = 0; i < 30; i++) page("bucket" + i, Turn.FIRST, LONG);

    for (int i = 0; i < 30; i++) respond();

    long pauseNanos = 8 * PagePace.NANOS_PER_PARTITION;
    assertThat(System.nanoTime() - startNanos).isGreaterThan(20 * pauseNanos);
  }

  @Test
  void rejectsLatestPageOfLargestBucketWhenResponsesExceedMemory() {
    CompletableFuture<Outcome> oldest = page(Turn.FIRST, LONG);
    CompletableFuture<Outcome> latest = page(Turn.FIRST, LONG);
    CompletableFuture<Outcome> other = page("orders", Turn.FIRST, LONG);
    List<VnodeProtocol.Input> searches = vnodes.receiveSeveralMessages(3);
    TermEntry third =
        new TermEntry(
            new Term(Blob.wrap(new byte[(int) PageMemory.MIN_BYTES / 3])), Blob.utf8("k"));
    IndexPage large = new IndexPage(List.of(third), third, true);

    for (VnodeProtocol.Input input : searches) {
      SearchPartitions search = (SearchPartitions) input;
      search.replyTo().tell(new TermsFound(search.targets().get(0).request(), ANN, large));
    }
    searches.forEach(search -> respond((SearchPartitions) search));

    assertThat(latest.join().getClass()).isEqualTo(Refused.class);
    assertThat(latest.join()).asString().contains("more than their 16777216 bytes");
    assertThat(List.of(oldest.join(), other.join())).hasOnlyElementsOfType(Page.class);
  }

  private CompletableFuture<Outcome> page(Turn turn, Duration timeout) {
    return page("carts", turn, timeout);
  }

  private CompletableFuture<Outcome> page(String bucket, Turn turn, Duration timeout) {
    Query query = new Query(Bucket.of(bucket), TermRange.ALL_KEYS);
    return queries
        .page(new PageRequest(query, TermEntry.START, 10, Quorum.DEFAULT, timeout, turn))
        .toCompletableFuture();
  }

  private void respond() {
    respond(vnodes.expectMessageClass(SearchPartitions.class));
  }

  /** Sends the first response alone, and the others in a batch. */
  private void respond(SearchPartitions search) {
    IndexPage end = new IndexPage(List.of(), TermEntry.START, true);
    List<Reply> replies =
        search.targets().stream().<Reply>map(it -> new TermsFound(it.request(), ANN, end)).toList();
    search.replyTo().tell(replies.get(0));
    search.replyTo().unsafeUpcast().tell(new ReplyBatch(replies.subList(1, replies.size())));
  }
}
