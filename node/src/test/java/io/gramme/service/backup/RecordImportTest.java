package io.gramme.service.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.collect.Iterables;
import com.typesafe.config.ConfigFactory;
import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.cluster.liveness.Lateness;
import io.gramme.cluster.liveness.ProbeAnswer;
import io.gramme.cluster.ringstate.MembershipStatus;
import io.gramme.config.NodeSettings;
import io.gramme.core.causality.Ballots;
import io.gramme.core.causality.Dot;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.Proposals;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.DataType;
import io.gramme.core.model.DataTypeState;
import io.gramme.core.model.Durability;
import io.gramme.core.model.Expiry;
import io.gramme.core.model.Key;
import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.Value;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingVersion;
import io.gramme.platform.admission.Admission;
import io.gramme.platform.admission.Admission.Granted;
import io.gramme.platform.admission.WorkKind;
import io.gramme.platform.stats.NodeStats;
import io.gramme.replica.hints.HintProtocol;
import io.gramme.replica.vnode.RecordRules;
import io.gramme.replica.vnode.TestNodes;
import io.gramme.replica.vnode.protocol.BundleProtocol;
import io.gramme.replica.vnode.protocol.BundleProtocol.Bundle;
import io.gramme.replica.vnode.protocol.TransferProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Merge;
import io.gramme.request.coordination.Refusal;
import io.gramme.request.coordination.running.Coordinators;
import io.gramme.service.AdminResult;
import io.gramme.service.NodeView;
import io.gramme.service.TestViews;
import io.gramme.service.data.AwaitedRequests;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.ManualTime;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Imports from a backup, with probes for vnodes and admission control. */
class RecordImportTest {

  private static final NodeId ANN = new NodeId("ann");
  private static final Siblings APPLES =
      Siblings.of(
          new Version(
              new Dot(9, 4), HybridTime.ofMillis(6), VersionVector.EMPTY, Value.text("apples")));
  private static final Key CART = Key.of("shop", "cart");
  private static final Key NAME =
      new Key(new Bucket("names", Blob.utf8("users")), Blob.utf8("ann"));

  @AutoClose("shutdownTestKit")
  private static ActorTestKit kit;

  private final NodeView view = TestViews.beforeFormat6();
  private final TestProbe<VnodeProtocol.Input> vnodes = kit.createTestProbe();
  private final TestProbe<HintProtocol.Command> hints = kit.createTestProbe();
  private final TestProbe<Admission.Command> admission = kit.createTestProbe();
  private final CompletableFuture<List<Optional<Refusal>>> rounds = new CompletableFuture<>();
  private final AtomicInteger counted = new AtomicInteger();
  private final RecordImport recordImport =
      new RecordImport(
          view,
          coordinators(),
          new AwaitedRequests(kit.system()),
          hints.ref(),
          admission.ref(),
          (batch, timeout) -> rounds,
          counted::addAndGet,
          kit.system());

  @BeforeAll
  static void startKit() {
    kit =
        ActorTestKit.create(
            "intake",
            ConfigFactory.parseString("pekko.loglevel = OFF").withFallback(ManualTime.config()));
  }

  @Test
  void storesUnchangedSiblingsBeforeItResponds() {
    ringOf(ANN);
    CompletableFuture<AdminResult> taken = take(CART);
    grant();
    Merge merge = onlyMerge();
    assertThat(merge.key()).isEqualTo(CART);
    assertThat(merge.siblings()).isEqualTo(APPLES);
    assertThat(taken).isNotDone();
    merge.replyTo().tell(new VnodeProtocol.Stored(merge.request(), ANN));
    assertThat(taken.join()).isInstanceOf(AdminResult.Done.class);
  }

  @Test
  void sendsALargeBatchInOneMessageAndPaysForItsKeys() {
    ringOf(ANN);
    int keys = 2 * RecordBatch.SLICE_ITEMS + 1;
    CompletableFuture<AdminResult> taken =
        take(IntStream.range(0, keys).mapToObj(i -> Key.of("shop", "k" + i)).toArray(Key[]::new));
    assertThat(grant().cost()).isEqualTo(3);
    Bundle bundle = vnodes.expectMessageClass(Bundle.class);
    bundle.answer(
        ANN,
        bundle.commands().stream()
            .<VnodeProtocol.Reply>map(it -> new VnodeProtocol.Stored(it.request(), ANN))
            .toList());
    assertThat(taken.join()).isInstanceOf(AdminResult.Done.class);
    assertThat(counted).hasValue(keys);
    admission.expectNoMessage(Duration.ZERO);
  }

  @Test
  void acceptsTheResponsesToABundleInSeveralMessages() {
    ringOf(ANN);
    CompletableFuture<AdminResult> taken = take(CART, Key.of("shop", "list"));
    grant();
    Bundle bundle = vnodes.expectMessageClass(Bundle.class);
    for (VnodeProtocol.Command merge : bundle.commands())
      bundle.answer(ANN, List.of(new VnodeProtocol.Stored(merge.request(), ANN)));
    assertThat(taken.join()).isInstanceOf(AdminResult.Done.class);
  }

  @Test
  void sendsLargeRecordsAloneAndLimitsTheSizeOfABundle() {
    ringOf(ANN);
    List<RecordBatch.Item> items = new ArrayList<>(List.of(itemOf(20_000)));
    items.addAll(Collections.nCopies(150, itemOf(10_000)));
    take(new RecordBatch(items));
    grant();
    vnodes.expectMessageClass(Merge.class);
    int first = vnodes.expectMessageClass(Bundle.class).commands().size();
    assertThat(first).isLessThan(BundleProtocol.MAX_BYTES / 10_000);
    assertThat(vnodes.expectMessageClass(Bundle.class).commands()).hasSize(150 - first);
  }

  private static RecordBatch.Item itemOf(int bytes) {
    Value value = Value.text("x".repeat(bytes));
    return new RecordBatch.Item(
        CART,
        Siblings.of(
            new Version(new Dot(9, 4), HybridTime.ofMillis(6), VersionVector.EMPTY, value)));
  }

  @Test
  void sendsOnlyTheRecordsOfAConfirmationThatAReplicaLacks() {
    ringOf(ANN);
    Ring ring = view.ring().orElseThrow();
    Key lacking =
        IntStream.range(0, 10_000)
            .mapToObj(i -> Key.of("shop", "k" + i))
            .filter(it -> ring.partitionOf(it) == ring.partitionOf(CART))
            .findFirst()
            .orElseThrow();
    var batch =
        new RecordBatch(
            List.of(new RecordBatch.Item(CART, APPLES), new RecordBatch.Item(lacking, APPLES)));
    var taken =
        recordImport.take(batch, BatchTerms.ofConfirmation(Long.MAX_VALUE)).toCompletableFuture();
    grant();
    var find = vnodes.expectMessageClass(TransferProtocol.FindMatching.class);
    find.replyTo()
        .tell(
            new TransferProtocol.MatchingFound(find.request(), ANN, find.entries().subList(0, 1)));
    Merge merge = onlyMerge();
    assertThat(merge.key()).isEqualTo(lacking);
    assertThat(merge.durability()).isEqualTo(Durability.SYNC);
    assertThat(taken).isNotDone();
    merge.replyTo().tell(new VnodeProtocol.Stored(merge.request(), ANN));
    assertThat(taken.join()).isInstanceOf(AdminResult.Done.class);
    assertThat(counted).hasValue(0);
  }

  @Test
  void syncsABatchOnDemand() {
    ringOf(ANN);
    recordImport.take(
        new RecordBatch(List.of(new RecordBatch.Item(CART, APPLES))),
        new BatchTerms(Long.MAX_VALUE, true));
    grant();
    assertThat(onlyMerge().durability()).isEqualTo(Durability.SYNC);
  }

  @ParameterizedTest
  @CsvSource({"gramme_durability, sync", "sync_on_write, one", "sync_on_write, all"})
  void syncsWhenTheWritesOfTheBucketDo(String property, String value) {
    ringOf(ANN);
    configure(property, value);
    take(CART);
    grant();
    assertThat(onlyMerge().durability()).isEqualTo(Durability.SYNC);
  }

  @ParameterizedTest
  @CsvSource({"w, one, true", "w, all, false", "pw, all, false", "node_confirms, all, false"})
  void needsTheReplicasThatTheWritesOfTheBucketNeed(
      String property, String value, boolean isMajorityEnough) {
    List<NodeId> members = List.of(ANN, new NodeId("bob"), new NodeId("cat"));
    ringOf(members.toArray(NodeId[]::new));
    configure(property, value);
    var record =
        new PendingRecord(
            new RecordBatch.Item(CART, APPLES),
            view.ring().orElseThrow(),
            view.catalog().orElseThrow().of(CART.bucket()).orElseThrow(),
            false);
    List<Boolean> hasQuorum = new ArrayList<>();
    for (NodeId member : members) {
      record.count(member, PendingRecord.Merged.STORED);
      hasQuorum.add(record.hasQuorum());
    }
    assertThat(hasQuorum).containsExactly(false, isMajorityEnough, true);
  }

  private void configure(String property, String value) {
    view.publishCatalog(
        BucketCatalog.EMPTY.with(
            BucketCatalog.Scope.of(CART.bucket()),
            new BucketCatalog.Entry(new HybridTime(1), "ann", Map.of(property, value))));
  }

  @Test
  void waitsForEachRecordWhenAResponseComesTwice() {
    ringOf(ANN);
    CompletableFuture<AdminResult> taken = take(CART, Key.of("shop", "list"));
    grant();
    List<VnodeProtocol.Command> both = vnodes.expectMessageClass(Bundle.class).commands();
    for (VnodeProtocol.Command each : List.of(both.get(0), both.get(0), both.get(1)))
      each.replyTo().tell(new VnodeProtocol.Stored(each.request(), ANN));
    assertThat(taken.join()).isInstanceOf(AdminResult.Done.class);
    assertThat(counted).hasValue(2);
  }

  @Test
  void reportsNoAnswerWhenAReplicaIsSilentUntilTheDeadline() {
    ringOf(ANN);
    CompletableFuture<AdminResult> taken = take(CART);
    grant();
    Merge merge = onlyMerge();
    await()
        .until(() -> {
          ManualTime.get(kit.system()).timePasses(Duration.ofSeconds(5));
          return taken.isDone();
        });
    assertThat(taken.join()).isInstanceOf(AdminResult.NoAnswer.class);
    assertThat(counted).hasValue(0);
    hints.expectMessage(new HintProtocol.RequireRepair(ANN, merge.partition()));
  }

  @Test
  void reportsNoAnswerAtTheLimitOfRequests() {
    ringOf(ANN);
    take(CART);
    grant();
    onlyMerge();
    CompletableFuture<AdminResult> taken = take(CART);
    grant();
    assertThat(taken.join()).isEqualTo(new AdminResult.NoAnswer("this node, which is overloaded,"));
  }

  @Test
  void rejectsOldCounterThatExpires() {
    ringOf(ANN);
    assertThat(take(oldCounter(new Expiry.At(9))).toCompletableFuture().join())
        .isEqualTo(
            AdminResult.refused(
                "the bucket type default of this ring has no counters that expire"));
  }

  private static RecordBatch oldCounter(Expiry expiry) {
    var state = new DataTypeState(DataType.COUNTER, true, Blob.EMPTY, expiry, false);
    var version = new Version(new Dot(9, 4), HybridTime.ofMillis(6), VersionVector.EMPTY, state);
    return new RecordBatch(List.of(new RecordBatch.Item(CART, Siblings.of(version))));
  }

  @Test
  void reportsNoAnswerWithoutQuorum() {
    ringOf(ANN, new NodeId("bob"), new NodeId("cat"));
    CompletableFuture<AdminResult> taken = take(CART);
    grant();
    Merge merge = onlyMerge();
    merge.replyTo().tell(new VnodeProtocol.Stored(merge.request(), ANN));
    assertThat(taken.join())
        .isInstanceOfSatisfying(
            AdminResult.NoAnswer.class,
            failure -> assertThat(failure.who()).contains("bob or cat", "default/shop"));
  }

  @Test
  void recordsRangeRepairForEachReplicaThatMissesRecord() {
    ringOf(ANN, new NodeId("bob"));
    take(CART);
    grant();
    Merge merge = onlyMerge();
    merge.replyTo().tell(new VnodeProtocol.Stored(merge.request(), ANN));
    hints.expectMessage(new HintProtocol.RequireRepair(new NodeId("bob"), merge.partition()));
  }

  @Test
  void namesMemberWhoseDiskIsFull() {
    ringOf(ANN);
    CompletableFuture<AdminResult> taken = take(CART);
    grant();
    Merge merge = onlyMerge();
    merge
        .replyTo()
        .tell(new VnodeProtocol.Refused(merge.request(), ANN, VnodeProtocol.Reason.DISK_FULL));
    assertThat(taken.join())
        .isEqualTo(
            AdminResult.refused(
                "the disk of ann is full, and a quorum for the bucket default/shop needs it"));
  }

  @Test
  void keepsSiblingsWhenBucketDoesNot() {
    ringOf(ANN);
    Version pears =
        new Version(
            new Dot(3, 1), HybridTime.ofMillis(7), VersionVector.EMPTY, Value.text("pears"));
    take(new RecordBatch(List.of(new RecordBatch.Item(CART, APPLES.merge(Siblings.of(pears))))));
    grant();
    assertThat(onlyMerge().policy().reconciliation()).isEqualTo(Reconciliation.KEEP_SIBLINGS);
  }

  @Test
  void doesNotCountReplicaThatRejects() {
    ringOf(ANN);
    CompletableFuture<AdminResult> taken = take(CART);
    grant();
    Merge merge = onlyMerge();
    merge
        .replyTo()
        .tell(new VnodeProtocol.Refused(merge.request(), ANN, VnodeProtocol.Reason.values()[0]));
    assertThat(taken.join()).isInstanceOf(AdminResult.NoAnswer.class);
  }

  @Test
  void rejectsUnknownBucketTypeBeforeItStores() {
    ringOf(ANN);
    Key foreign = new Key(new Bucket("foreign", Blob.utf8("shop")), Blob.utf8("cart"));
    assertThat(take(CART, foreign).join()).isInstanceOf(AdminResult.Refused.class);
    vnodes.expectNoMessage();
  }

  @Test
  void waitsForSlice() {
    ringOf(ANN);
    CompletableFuture<AdminResult> taken = take(CART);
    Admission.Ask ask = admission.expectMessageClass(Admission.Ask.class);
    ask.replyTo().tell(new Admission.Refused(WorkKind.TRANSFER));
    assertThat(taken.join()).isInstanceOf(AdminResult.NoAnswer.class);
    vnodes.expectNoMessage();
  }

  @Test
  void refusesImportWhenNodeDoesNotServe() {
    assertThat(take(CART).join()).isInstanceOf(AdminResult.Refused.class);
  }

  @Test
  void keepsProposalsAndOrdinaryVersionsInTheirKindsOfTypes() {
    ringWithConsistentType();
    Siblings proposal =
        Siblings.of(Ballots.proposal(7, 5, HybridTime.ofMillis(6), Value.text("17")));
    List<RecordBatch> wrong =
        List.of(
            new RecordBatch(List.of(new RecordBatch.Item(NAME, APPLES))),
            new RecordBatch(List.of(new RecordBatch.Item(NAME, APPLES.merge(proposal)))),
            new RecordBatch(List.of(new RecordBatch.Item(CART, proposal))),
            new RecordBatch(List.of(new RecordBatch.Item(CART, APPLES)), List.of(0L)));
    for (RecordBatch batch : wrong)
      assertThat(take(batch).toCompletableFuture())
          .isCompletedWithValueMatching(AdminResult.Refused.class::isInstance);

    take(new RecordBatch(List.of(new RecordBatch.Item(NAME, proposal))));
    grant();
    assertThat(onlyMerge().policy().reconciliation()).isEqualTo(Reconciliation.HIGHEST_BALLOT);
  }

  @Test
  void takesVersionWithLineageOnlyInFormat6() {
    ringOf(ANN);
    Siblings deleted = Siblings.of(Proposals.tombstoneAfter(APPLES, HybridTime.ofMillis(9), 77));
    var batch = new RecordBatch(List.of(new RecordBatch.Item(CART, deleted)));
    assertThat(take(batch).toCompletableFuture().getNow(null)).asString().contains("need format 6");

    view.publishFormat6();
    take(batch);
    grant();
    assertThat(onlyMerge().siblings()).isEqualTo(deleted);
  }

  @Test
  void reportsNoAnswerWhenTheOutcomeOfARoundIsUnknown() {
    ringWithConsistentType();
    rounds.complete(List.of(Optional.of(new Refusal.OutcomeUnknown())));
    var taken = take(new RecordBatch(List.of(new RecordBatch.Item(NAME, APPLES)), List.of(0L)));
    grant();
    assertThat(taken.toCompletableFuture().join()).isInstanceOf(AdminResult.NoAnswer.class);
  }

  /** They run one request at a time. */
  private ActorRef<Coordinators.Command> coordinators() {
    Duration minute = Duration.ofMinutes(1);
    return kit.spawn(
        Coordinators.create(
            new Coordinators.Dependencies(
                TestNodes.of(ANN, () -> 1_000, 0, new NodeStats(0)),
                vnodes.ref().narrow(),
                hints.ref(),
                new RecordRules(20, 5, 1_000),
                new NodeSettings.Requests(1, 9_000, 9_000, minute, 1_000, minute, minute, minute),
                minute,
                () -> false,
                () -> true,
                new Lateness(() -> 0))));
  }

  private void ringWithConsistentType() {
    ringOf(ANN);
    view.publishCatalog(
        BucketCatalog.EMPTY.with(
            BucketCatalog.Scope.ofType("names"),
            new BucketCatalog.Entry(
                new HybridTime(1), "ann", BucketProperties.ownOfConsistent(3))));
  }

  private void ringOf(NodeId... members) {
    view.publishRing(
        Ring.of(RingVersion.first(List.of(members).stream().map(Member::of).toList(), 4, 3)));
    view.publishMembershipStatus(new MembershipStatus(MembershipStatus.Kind.MEMBER, ""));
    view.publishCatalog(BucketCatalog.EMPTY);
    view.publishSelf(new ProbeAnswer(ANN, 1, "", "", 0));
  }

  private Merge onlyMerge() {
    return (Merge) Iterables.getOnlyElement(vnodes.expectMessageClass(Bundle.class).commands());
  }

  private Admission.Ask grant() {
    Admission.Ask ask = admission.expectMessageClass(Admission.Ask.class);
    ask.replyTo().tell(new Granted(ask.kind()));
    return ask;
  }

  private CompletableFuture<AdminResult> take(Key... keys) {
    return take(new RecordBatch(
            List.of(keys).stream().map(key -> new RecordBatch.Item(key, APPLES)).toList()))
        .toCompletableFuture();
  }

  private CompletionStage<AdminResult> take(RecordBatch batch) {
    return recordImport.take(batch, BatchTerms.NONE);
  }
}
