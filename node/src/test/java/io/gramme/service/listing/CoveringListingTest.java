package io.gramme.service.listing;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.cluster.liveness.NodeRefs;
import io.gramme.cluster.liveness.ProbeAnswer;
import io.gramme.cluster.ringstate.MembershipStatus;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingVersion;
import io.gramme.platform.admission.Admission;
import io.gramme.platform.admission.Admission.Granted;
import io.gramme.platform.admission.WorkKind;
import io.gramme.platform.stats.FailedRequests;
import io.gramme.replica.vnode.Vnodes;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol.ListNames;
import io.gramme.replica.vnode.protocol.VnodeProtocol.NamesListed;
import io.gramme.request.coordination.Refusal;
import io.gramme.service.NodeView;
import io.gramme.service.TestViews;
import io.gramme.service.listing.Listing.Keys;
import io.gramme.service.listing.Listing.Outcome;
import io.gramme.service.listing.Listing.Page;
import io.gramme.service.listing.Listing.Position;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Listings with probes for the vnodes and admission control. */
class CoveringListingTest {

  private static final NodeId ANN = new NodeId("ann");
  private static final ProbeAnswer HERE = new ProbeAnswer(ANN, 1, "", "", 0);
  private static final int PARTITIONS = 4;
  private static final Duration LONG = Duration.ofMinutes(1);

  @AutoClose("shutdownTestKit")
  private static ActorTestKit kit;

  private final NodeView view = TestViews.create();
  private final TestProbe<VnodeProtocol.Command> vnodes = kit.createTestProbe();
  private final TestProbe<Admission.Command> admission = kit.createTestProbe();
  private final FailedRequests failed = new FailedRequests();
  private final Listing listing =
      new CoveringListing(
          view,
          NodeRefs.of(Vnodes.PATH, kit.system(), ANN, vnodes.ref()),
          admission.ref(),
          kit.system(),
          failed);

  @BeforeEach
  void start() {
    Ring ring = Ring.of(RingVersion.first(List.of(Member.of(ANN)), PARTITIONS, 3));
    view.publishRing(ring);
    view.publishMembershipStatus(new MembershipStatus(MembershipStatus.Kind.MEMBER, ""));
    view.publishCatalog(BucketCatalog.EMPTY);
  }

  @BeforeAll
  static void startKit() {
    kit = ActorTestKit.create("listing", ConfigFactory.parseString("pekko.loglevel = OFF"));
  }

  @Test
  void requestsSliceForEachReplicaRequest() {
    view.publishSelf(HERE);
    CompletableFuture<Outcome> page = page(Duration.ofSeconds(2));
    Admission.Ask ask = admission.expectMessageClass(Admission.Ask.class);
    assertThat(ask.kind()).isEqualTo(WorkKind.LISTING);
    ask.replyTo().tell(new Admission.Refused(WorkKind.LISTING));
    assertThat(page.join())
        .isEqualTo(
            new Listing.Refused(new Refusal.Overloaded("listings that wait for their turn")));
    assertThat(failed.total()).isEqualTo(1);
    vnodes.expectNoMessage();
  }

  @Test
  void continuesAfterLastNameThenWithNextPartition() {
    view.publishSelf(HERE);
    CompletableFuture<Outcome> page = page(LONG);
    grant();
    assertThat(answer(false, "a", "b").after()).isEqualTo(Blob.EMPTY);
    grant();
    assertThat(answer(true, "c").after()).isEqualTo(Blob.utf8("b"));
    for (int partition = 1; partition < PARTITIONS; partition++) {
      grant();
      ListNames asked = answer(true);
      assertThat(asked.partition()).isEqualTo(partition);
      assertThat(asked.bucket()).isEqualTo(Blob.utf8("carts"));
    }
    assertThat(page.join())
        .isEqualTo(
            new Page(
                List.of(Blob.utf8("a"), Blob.utf8("b"), Blob.utf8("c")),
                new Position(PARTITIONS, Blob.EMPTY, true),
                true,
                List.of()));
  }

  @Test
  void reportsPartitionWithoutReachableReplica() {
    Page page = (Page) page(LONG).join();
    assertThat(page.uncovered()).containsExactly(0, 1, 2, 3);
    assertThat(page.next().isWhole()).isFalse();
  }

  @Test
  void refusesPagesAboveLimit() {
    view.publishSelf(HERE);
    for (int i = 0; i < CoveringListing.MAX_IN_FLIGHT; i++) assertThat(page(LONG)).isNotCompleted();
    assertThat(page(LONG).join())
        .isEqualTo(new Listing.Refused(new Refusal.Overloaded("listings in progress")));
  }

  @Test
  void stopsReadingCancelledPage() {
    view.publishSelf(HERE);
    CompletableFuture<Outcome> page = page(LONG);
    grant();
    page.cancel(false);
    answer(false, "a", "b");
    admission.expectNoMessage();
    for (int i = 0; i < CoveringListing.MAX_IN_FLIGHT; i++) assertThat(page(LONG)).isNotCompleted();
  }

  @Test
  void refusesListingWithoutRing() {
    view.publishMembershipStatus(
        new MembershipStatus(MembershipStatus.Kind.REFUSED, "ann runs already at h9:1"));
    assertThat(page(LONG).join())
        .isEqualTo(new Listing.Refused(new Refusal.NotReady("ann runs already at h9:1")));
  }

  @Test
  void endsAtDeadlineWithoutSlice() {
    view.publishSelf(HERE);
    assertThat(page(Duration.ofMillis(20)).join()).isInstanceOf(Listing.Refused.class);
  }

  private CompletableFuture<Outcome> page(Duration timeout) {
    return listing
        .page(new Keys(Bucket.of("carts")), Position.START, 100, timeout)
        .toCompletableFuture();
  }

  private void grant() {
    admission.expectMessageClass(Admission.Ask.class).replyTo().tell(new Granted(WorkKind.LISTING));
  }

  private ListNames answer(boolean isEnd, String... names) {
    ListNames asked = vnodes.expectMessageClass(ListNames.class);
    List<Blob> blobs = Stream.of(names).map(Blob::utf8).toList();
    Blob last = blobs.isEmpty() ? asked.after() : blobs.get(blobs.size() - 1);
    asked.replyTo().tell(new NamesListed(0, ANN, blobs, last, isEnd, true));
    return asked;
  }
}
