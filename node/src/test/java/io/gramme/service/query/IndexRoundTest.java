package io.gramme.service.query;

import static io.gramme.service.query.QueriedRing.NODES;
import static io.gramme.service.query.QueriedRing.START_MILLIS;
import static io.gramme.service.query.QueriedRing.version;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.causality.Dot;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.index.FieldIndexes;
import io.gramme.core.index.IndexName;
import io.gramme.core.index.Query;
import io.gramme.core.index.Term;
import io.gramme.core.index.TermEntry;
import io.gramme.core.index.TermExpression;
import io.gramme.core.index.TermRange;
import io.gramme.core.model.Blob;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.Tombstone;
import io.gramme.core.model.Value;
import io.gramme.core.quorum.Quorum;
import io.gramme.core.ring.Ring;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import io.gramme.request.coordination.Refusal;
import io.gramme.service.query.Queries.Insufficient;
import io.gramme.service.query.Queries.Outcome;
import io.gramme.service.query.Queries.Page;
import io.gramme.service.query.Queries.PageRequest;
import io.gramme.service.query.Queries.Refused;
import io.gramme.service.query.Queries.Turn;
import io.gramme.service.query.QueryEffect.Read;
import io.gramme.service.query.QueryEffect.Search;
import io.gramme.service.query.QueryEffect.TickAfter;
import io.gramme.service.query.QueryPlan.Standing;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IndexRoundTest {

  private static final NodeId ANN = NODES.get(0);
  private static final NodeId BOB = NODES.get(1);
  private static final NodeId CAT = NODES.get(2);
  private static final List<NodeId> THREE = List.of(ANN, BOB, CAT);
  private static final TermRange ALL_TERMS =
      new TermRange(IndexName.of("tag_bin"), Term.EMPTY, new Term(Blob.utf8("z")));

  @AutoClose private static QueriedRing.Disks disks;

  private final QueriedRing ring = new QueriedRing(disks, QueriedRing.settled(3, 8), 1);
  private TermExpression expression = TermExpression.ANY;
  private TermRange range = ALL_TERMS;
  private Quorum r = Quorum.DEFAULT;
  private Duration timeout = Duration.ofSeconds(5);

  @BeforeAll
  static void open(@TempDir Path root) {
    disks = new QueriedRing.Disks(root);
  }

  @Test
  void sendsOneFrameToEachNodeAndAsksThisNodeFirst() {
    ring.ring = QueriedRing.settled(3, 64);
    for (int i = 0; i < 10; i++) ring.store("k" + i, tagged(1, "t"), THREE);
    assertThat(keys(page(1_000))).hasSize(10);
    List<Search> searches = ring.effects(Search.class);
    assertThat(searches).map(Search::node).containsExactlyInAnyOrder(ANN, BOB, CAT);
    assertThat(searches.get(0).node()).isEqualTo(ANN);
    assertThat(searches.get(0).targets()).hasSize(64);
    assertThat(searches).flatMap(Search::targets).hasSize(128);
    assertThat(ring.effects(Read.class)).isEmpty();
  }

  /** A later ring has given the fourth place to another node, which this node does not know. */
  @Test
  void asksReplicasWithFenceBeforeThisNode() {
    ring.ring = QueriedRing.settled(4, 8);
    ring.properties = ring.properties.with(Map.of("n_val", 4));
    r = Quorum.ONE;
    for (int i = 0; i < 60; i++)
      ring.store("k" + i, tagged(1, "t"), ring.primaries("k" + i).subList(0, 3));

    assertThat(keys(page(1_000))).hasSize(60);
  }

  @Test
  void scansEachNodeOnceWithManyPartitions() {
    ring.ring = QueriedRing.settled(5, 512);
    for (int i = 0; i < 10; i++) ring.store("k" + i, tagged(1, "t"), ring.primaries("k" + i));
    assertThat(keys(page(1_000))).hasSize(10);
    assertThat(ring.effects(Search.class)).map(Search::node).doesNotHaveDuplicates();
  }

  /** Each node has fewer than 3,000 entries to send, and a response has room for 1,000. */
  @Test
  void continuesAllPartitionsOfNodeInOneScan() {
    ring.ring = QueriedRing.settled(5, 64);
    for (int i = 0; i < 4_000; i++) ring.store("k" + i, tagged(1, "t"), ring.primaries("k" + i));
    assertThat(keys(page(10_000))).hasSize(4_000);
    assertThat(ring.effects(Search.class).size()).isBetween(6, 15);
  }

  @Test
  void continuesWithSinglePartitionsWhenEachNodeLosesAnotherOneOfGroup() {
    ring.ring = QueriedRing.settled(3, 64);
    List<Integer> group = ring.ring.partitionsOf(ANN);
    List<String> all = IntStream.range(1_000, 2_500).mapToObj(i -> "k" + i).toList();
    for (String key : all) ring.store(key, tagged(1, "t"), THREE);
    ring.beforeEffect =
        effect -> {
          if (effect instanceof Search it && !it.search().after().equals(TermEntry.START))
            for (int i = 0; i < 3; i++) ring.lostPartitions.put(THREE.get(i), Set.of(group.get(i)));
        };
    assertThat(keys(page(10_000))).isEqualTo(all);
    assertThat(ring.lostPartitions).isNotEmpty();
  }

  @Test
  void findsAllKeysWhenOnlyReplicaHasJustGoneBack() {
    ring.properties = ring.properties.with(Map.of("n_val", 1));
    for (int i = 0; i < 60; i++) ring.store("k" + i, tagged(1, "t"), ring.primaries("k" + i));
    ring.wentBack.add(BOB);
    assertThat(keys(page(1_000))).hasSize(60);
  }

  @Test
  void limitsRequestsInFlightWithoutSharedScans() {
    range = TermRange.ALL_KEYS;
    ring.ring = QueriedRing.settled(3, 256);
    assertThat(page(10)).isEqualTo(new Page(List.of(), true));
    assertThat(ring.maxScansInFlight).isEqualTo(RingMerge.MAX_REQUESTS);
  }

  @Test
  void limitsReadsInFlight() {
    for (int i = 0; i < 60; i++) ring.store("k" + i, tagged(1, "t"), List.of(BOB, CAT));
    assertThat(keys(page(1_000))).hasSize(60);
    assertThat(ring.maxReadsInFlight).isEqualTo(PageEntries.MAX_READS);
  }

  @Test
  void omitsKeyWhenEachReplicaHasMissedTheDeleteOfAnotherSibling() {
    Siblings other = concurrent("t");
    var delete = new Version(new Dot(2, 2), new HybridTime(2), other.seen(), new Tombstone());
    ring.store("a", tagged(1, "t"), THREE);
    ring.store("k", tagged(1, "t").merge(other), THREE);
    ring.store("k", QueriedRing.version(2, new Tombstone()), List.of(ANN, BOB));
    ring.store("k", Siblings.of(delete), List.of(BOB, CAT));
    ring.standings.put(BOB, Standing.UNREACHABLE);
    assertThat(keys(page(10))).containsExactly("a");

    range = TermRange.ALL_KEYS;
    assertThat(keys(page(10))).containsExactly("a");
  }

  @Test
  void readsNoSiblingsThatCannotHaveReplacedEachOther() {
    ring.store("k", tagged(1, "t"), THREE);
    ring.store("k", concurrent("t"), List.of(ANN));
    assertThat(keys(page(10))).containsExactly("k");
    ring.store("k", concurrent("t"), List.of(BOB, CAT));
    range = TermRange.ALL_KEYS;
    assertThat(keys(page(10))).containsExactly("k");
    assertThat(ring.effects(Read.class)).isEmpty();
  }

  @Test
  void readsKeyOnceFromAllComparedReplicas() {
    ring.store("k", tagged(1, "a", "b", "c"), THREE);
    ring.store("k", tagged(2, "c", "d"), List.of(BOB, CAT));
    ring.standings.put(BOB, Standing.UNREACHABLE);
    assertThat(((Page) page(10)).entries())
        .map(entry -> entry.term().bytes().text())
        .containsExactly("c", "d");
    assertThat(ring.effects(Read.class))
        .singleElement()
        .satisfies(read -> {
          assertThat(read.plan().primaries()).containsExactlyInAnyOrder(ANN, CAT);
          assertThat(read.plan().needs().get(0).required()).isEqualTo(2);
        });
  }

  @Test
  void asksNextPrimaryAfterOneReplicaTimeoutWhenMemberIsPaused() {
    ring.ring = QueriedRing.settled(5, 256);
    ring.store("k", tagged(1, "t"), ring.primaries("k"));
    ring.paused.add(BOB);
    assertThat(keys(page(10))).containsExactly("k");
    assertThat(ring.nowMillis - START_MILLIS).isEqualTo(300);
  }

  @Test
  void ignoresMergedEntriesWhenOverdueResponseArrivesAfterOthers() {
    // All keys are in one partition, whose replicas therefore need several responses.
    int partition = ring.ring.partitionsOf(BOB).get(0);
    List<String> all =
        IntStream.range(1_000, 9_000)
            .mapToObj(i -> "k" + i)
            .filter(key -> ring.ring.partitionOf(ring.key(key)) == partition)
            .limit(30)
            .toList();
    // Without the first key, the response of bob reaches one entry beyond those of the others.
    ring.store(all.get(0), tagged(1, "t"), List.of(ANN, CAT));
    for (String key : all.subList(1, all.size())) ring.store(key, tagged(1, "t"), THREE);
    ring.slow.add(BOB);
    ring.beforeEffect =
        effect -> {
          if (effect instanceof Search it && !it.search().after().equals(TermEntry.START)) {
            ring.releaseHeld();
            ring.slow.clear();
            ring.paused.add(CAT);
          }
        };
    Query query = new Query(ring.bucket, TermRange.ALL_KEYS);
    assertThat(keys(ring.page(new PageRequest(query, TermEntry.START, 32, r, timeout, Turn.FIRST))))
        .isEqualTo(all);
    assertThat(ring.effects(Read.class)).isEmpty();
  }

  @Test
  void namesPartitionsAndCausesWhenReplicasAreMissing() {
    ring.standings.put(BOB, Standing.UNREACHABLE);
    ring.refusals.put(CAT, Reason.INDEXES_INCOMPLETE);
    assertThat(((Insufficient) page(10)).text())
        .isEqualTo(
            "insufficient_vnodes_available: too few replicas for r=2 in partitions 0, 1, 2, 3, 4,"
                + " 5, 6, 7 (node bob: unreachable; node cat: indexes are still being built)");
    r = Quorum.ONE;
    assertThat(page(10)).isInstanceOf(Page.class);
  }

  @Test
  void namesSilentOwnerAtDeadlineWithOneReplica() {
    ring.properties = ring.properties.with(Map.of("n_val", 1));
    ring.paused.add(BOB);
    Insufficient failure = (Insufficient) page(10);
    assertThat(failure.partitions()).containsExactlyElementsOf(ring.ring.partitionsOf(BOB));
    assertThat(failure.text()).endsWith("(node bob: no response in time)");
    assertThat(ring.nowMillis - START_MILLIS).isEqualTo(timeout.toMillis());
  }

  @Test
  void timesOutWhenTimeoutIsTooShortToBlameReplicas() {
    ring.paused.addAll(THREE);
    timeout = Duration.ofMillis(5);
    assertThat(page(10)).isEqualTo(new Refused(new Refusal.TimedOut()));
  }

  @Test
  void sendsNothingToUnreachableMember() {
    ring.standings.put(BOB, Standing.UNREACHABLE);
    ring.mayHaveNewReplicas = true;
    assertThat(page(10)).isInstanceOf(Page.class);
    ring.unverified.add(CAT);
    assertThat(((Insufficient) page(10)).obstacles())
        .containsOnlyKeys(Obstacle.UNREACHABLE, Obstacle.UNVERIFIED);
    assertThat(ring.effects(Search.class)).map(Search::node).doesNotContain(BOB);
  }

  @Test
  void asksSuspectedMemberOnlyWhenQuorumNeedsIt() {
    ring.standings.put(BOB, Standing.SUSPECTED);
    page(10);
    assertThat(ring.effects(Search.class)).map(Search::node).doesNotContain(BOB);
    r = Quorum.ALL;
    assertThat(page(10)).isInstanceOf(Page.class);
  }

  /** The loss of one member is a busy moment, in which another can become late. */
  @Test
  void asksLateMemberBeforeSuspectedOne() {
    ring.standings.put(BOB, Standing.SUSPECTED);
    ring.standings.put(CAT, Standing.LATE);
    assertThat(page(10)).isInstanceOf(Page.class);
    assertThat(ring.effects(Search.class)).map(Search::node).contains(CAT).doesNotContain(BOB);
  }

  @Test
  void rejectsQuorumAboveReplicasOfBucket() {
    r = Quorum.of(4);
    assertThat(page(10)).isEqualTo(new Refused(new Refusal.QuorumExceedsReplicas(3)));
  }

  @Test
  void failsWhenRingHasFewerMembersThanQuorum() {
    ring.ring = QueriedRing.settled(1, 8);
    r = Quorum.of(2);
    assertThat(((Insufficient) page(10)).text()).contains("the ring has fewer members");
  }

  @Test
  void findsKeyOfOneReplicaWhileReplicasMayBeNew() {
    ring.mayHaveNewReplicas = true;
    for (NodeId node : THREE) ring.store("of " + node, tagged(1, "t"), List.of(node));
    r = Quorum.ONE;
    assertThat(keys(page(10))).hasSize(3);
  }

  @Test
  void failsWithoutFormerReplicaUntilNewOnesAreFilled() {
    ring.filledReplicas = 1;
    ring.standings.put(BOB, Standing.UNREACHABLE);
    assertThat(((Insufficient) page(10)).partitions())
        .containsExactlyElementsOf(ring.ring.partitionsOf(BOB));
  }

  @Test
  void plansAgainWithLaterRingAfterFence() {
    ring.store("k", tagged(1, "t"), NODES);
    for (NodeId node : THREE) ring.refusals.put(node, Reason.RING_CHANGED);
    Ring later = QueriedRing.joint(3, 4, 8);
    ring.beforeEffect =
        effect -> {
          if (ring.nowMillis > START_MILLIS + 500) ring.ring = later;
          if (effect instanceof Search search
              && search.targets().stream()
                  .allMatch(it -> it.stamp() == later.stamp(it.partition()))) ring.refusals.clear();
        };
    assertThat(keys(page(10))).containsExactly("k");
    assertThat(ring.nowMillis).isGreaterThan(START_MILLIS + 500);
  }

  @Test
  void namesLaterRingWhenThisNodeNeverReceivesIt() {
    for (NodeId node : THREE) ring.refusals.put(node, Reason.RING_CHANGED);
    assertThat(((Insufficient) page(10)).obstacles()).containsOnlyKeys(Obstacle.RING_CHANGED);
  }

  @Test
  void asksOtherReplicaWhenLateOneHoldsReadBack() {
    ring.store("b", tagged(1, "t"), List.of(BOB, CAT));
    ring.beforeEffect =
        effect -> {
          if (!(effect instanceof Read read) || !ring.holdingReads.isEmpty()) return;
          NodeId other = read.plan().primaries().contains(BOB) ? BOB : CAT;
          ring.holdingReads.add(other);
          ring.standings.put(other, Standing.LATE);
        };
    assertThat(keys(page(10))).containsExactly("b");
    assertThat(ring.nowMillis - QueriedRing.START_MILLIS).isEqualTo(100);
  }

  @Test
  void continuesFromLastDecidedEntryWhenReplicaPausesBeforeRead() {
    ring.store("a", tagged(1, "t"), THREE);
    ring.store("b", tagged(1, "t"), List.of(BOB, CAT));
    ring.store("c", tagged(1, "t"), THREE);
    ring.beforeEffect =
        effect -> {
          if (effect instanceof Read read && ring.paused.isEmpty())
            read.plan().primaries().stream()
                .filter(it -> !it.equals(ANN))
                .forEach(ring.paused::add);
        };
    assertThat(keys(page(10))).containsExactly("a", "b", "c");
    assertThat(ring.effects(Read.class)).hasSize(2);
  }

  @Test
  void boundsResponsesAndPageWhenTermsAreLong() {
    for (int i = 10; i < 50; i++) ring.store("k" + i, tagged(1, "t".repeat(50_000)), THREE);
    Page page = (Page) page(1_000);
    assertThat(page.entries()).hasSize(21);
    assertThat(page.isEnd()).isFalse();
    assertThat(ring.effects(Search.class))
        .allMatch(it ->
            it.search().maxBytes() * 3 * 8 <= it.targets().size() * IndexRound.MAX_BUFFERED_BYTES);
  }

  @Test
  void scansInShortStepsUntilTimeoutWhenExpressionMatchesNothing() {
    storeTermsForSlowExpression();
    assertThat(page(10)).isEqualTo(new Refused(new Refusal.TimedOut()));
    assertThat(ring.effects(TickAfter.class)).hasSizeGreaterThan(1);
  }

  @Test
  void returnsShortPageWhenTimeoutPassesAfterSomeResults() {
    storeTermsForSlowExpression();
    ring.store("first", tagged(1, "a"), THREE);
    Page page = (Page) page(10);
    assertThat(keys(page)).containsExactly("first");
    assertThat(page.isEnd()).isFalse();
  }

  @Test
  void failsWhenTermIsTooLongForExpression() {
    ring.store("long", tagged(1, "a".repeat(60_000)), THREE);
    expression = TermExpression.parse(Blob.utf8("^a+$"));
    assertThat(keys(page(10))).containsExactly("long");
    expression = TermExpression.parse(Blob.utf8("(?:a?){990}b"));
    assertThat(((Queries.Unanswerable) page(10)).text())
        .startsWith("Invalid query: term_regex has 1983 instructions")
        .contains("at most 2115 bytes");
  }

  @Test
  void namesKeyThatExceedsTheIndexUnlessOnlyAStaleReplicaHasIt() {
    FieldIndexes indexes = FieldIndexes.of(Map.of("tag_bin", ""));
    var query = new Query(ring.bucket, range).declaring(indexes);
    var request = new PageRequest(query, TermEntry.START, 10, r, timeout, Turn.FIRST);
    Value tooLong = Value.text('"' + "a".repeat(1_025) + '"');
    ring.store("short", QueriedRing.version(1, Value.text("\"a\"")), THREE);
    ring.store("long", QueriedRing.version(1, tooLong), List.of(ANN));
    ring.declare(indexes);
    assertThat(keys(ring.page(request))).containsExactly("short");
    ring.store("long", QueriedRing.version(1, tooLong), List.of(BOB));
    assertThat(((Queries.Unanswerable) ring.page(request)).text()).contains("the key long exceeds");
  }

  @Test
  void succeedsWhenOnlyOneReplicaHasTermThatIsTooLong() {
    ring.store("long", tagged(1, "a".repeat(60_000)), List.of(ANN));
    ring.store("short", tagged(1, "b"), THREE);
    expression = TermExpression.parse(Blob.utf8("(?:a?){990}b"));
    assertThat(keys(page(10))).containsExactly("short");
  }

  /** Each response has room for one of these terms, and the time has room for 50 responses. */
  private void storeTermsForSlowExpression() {
    expression = TermExpression.parse(Blob.utf8("a|x{1000}"));
    IntStream.range(0, 80).forEach(i -> ring.store("k" + i, tagged(1, "t".repeat(1_100)), THREE));
    ring.millisPerResponse = 10;
    timeout = Duration.ofMillis(500);
  }

  private static Siblings concurrent(String term) {
    var value = QueriedRing.value("tag_bin", List.of(term));
    return Siblings.of(new Version(new Dot(2, 1), new HybridTime(1), VersionVector.EMPTY, value));
  }

  private static Siblings tagged(int number, String... terms) {
    return version(number, QueriedRing.value("tag_bin", List.of(terms)));
  }

  private Outcome page(int max) {
    Query query = new Query(ring.bucket, range, expression);
    return ring.page(new PageRequest(query, TermEntry.START, max, r, timeout, Turn.FIRST));
  }

  private static List<String> keys(Outcome outcome) {
    assertThat(outcome).isInstanceOf(Page.class);
    return ((Page) outcome).entries().stream().map(entry -> entry.key().text()).toList();
  }
}
