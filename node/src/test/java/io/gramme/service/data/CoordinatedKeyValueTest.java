package io.gramme.service.data;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.cluster.ringstate.MembershipStatus;
import io.gramme.core.causality.Context;
import io.gramme.core.causality.Dot;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.causality.WriteIdentity;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Expiry;
import io.gramme.core.model.Key;
import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.Payload;
import io.gramme.core.model.Tombstone;
import io.gramme.core.model.Value;
import io.gramme.core.quorum.Requirement;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingVersion;
import io.gramme.platform.stats.FailedRequests;
import io.gramme.platform.stats.Latency;
import io.gramme.platform.stats.NodeStats;
import io.gramme.request.consensus.ConsensusLimits;
import io.gramme.request.consensus.ConsensusRequests;
import io.gramme.request.consensus.TestConsensusHost;
import io.gramme.request.coordination.ReadOptions;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.Refusal;
import io.gramme.request.coordination.WriteOptions;
import io.gramme.request.coordination.WriteOutcome;
import io.gramme.request.coordination.running.Coordinators;
import io.gramme.service.NodeView;
import io.gramme.service.TestViews;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Requests and their statistics, with a probe for the coordinators. */
class CoordinatedKeyValueTest {

  private static final Dot REPLACED = new Dot(1, 1);
  private static final NodeId ANN = new NodeId("ann");
  private static final Key CART = Key.of("carts", "ann");
  private static final Duration LONG = Duration.ofMinutes(1);
  private static final Duration AT_ONCE = Duration.ofNanos(1);

  private static final long NOW = 1_000_000;

  @AutoClose("shutdownTestKit")
  private static ActorTestKit kit;

  private final NodeStats stats = new NodeStats(System.nanoTime());
  private final NodeView view = TestViews.create();
  private final TestProbe<Coordinators.Command> coordinators = kit.createTestProbe();
  private final KeyValue values =
      new CoordinatedKeyValue(
          view,
          coordinators.ref(),
          new ConsensusRequests(
              ANN,
              ConsensusLimits.DEFAULT,
              new TestConsensusHost(
                  List.of(ANN), coordinators.ref()::tell, message -> {}, () -> NOW),
              stats),
          new AwaitedRequests(kit.system()),
          stats,
          () -> NOW);

  @BeforeEach
  void start() {
    Member ann = Member.of(ANN);
    view.publishRing(Ring.of(RingVersion.first(List.of(ann), 16, 3)));
    view.publishMembershipStatus(new MembershipStatus(MembershipStatus.Kind.MEMBER, ""));
    view.publishCatalog(BucketCatalog.EMPTY);
  }

  @BeforeAll
  static void startKit() {
    kit = ActorTestKit.create("key-value", ConfigFactory.parseString("pekko.loglevel = OFF"));
  }

  @Test
  void countsRequestInFlightUntilResponse() {
    CompletableFuture<ReadOutcome> read = read(LONG);
    Coordinators.Read asked = coordinators.expectMessageClass(Coordinators.Read.class);
    assertThat(stats.reads().inFlight()).isEqualTo(1);
    asked.callback().accept(new ReadOutcome.NotFound());
    read.join();
    assertThat(stats.reads().inFlight()).isZero();
    assertThat(tail(stats.reads()).p99()).isLessThan(Latency.LONGEST_MICROS);
  }

  @Test
  void doesNotCountRefusedReadAsFast() {
    CompletableFuture<ReadOutcome> read = read(LONG);
    answerRead(new Refusal.Overloaded("full"));
    read.join();
    assertThat(tail(stats.reads())).isEqualTo(new Latency.Tail(1, Latency.LONGEST_MICROS));
    assertThat(stats.reads().lastMinute(System.nanoTime()).count()).isZero();
  }

  @Test
  void doesNotCountReadWithShortDeadlineAsFast() {
    CompletableFuture<ReadOutcome> read = read(AT_ONCE);
    answerRead(new Refusal.Unsatisfied(Requirement.R, 1, 2));
    read.join();
    assertThat(tail(stats.reads())).isEqualTo(new Latency.Tail(1, Latency.LONGEST_MICROS));
  }

  @Test
  void doesNotAcknowledgeWriteThatARestoreHasOvertaken() {
    CompletableFuture<WriteOutcome> outcome = write(LONG);
    Coordinators.Write write = coordinators.expectMessageClass(Coordinators.Write.class);
    view.publishCatalog(
        BucketCatalog.EMPTY.with(
            BucketCatalog.Scope.ofType("default"),
            new BucketCatalog.Entry(
                HybridTime.ZERO, "ann", Map.of("gramme_restore", "checking-1"))));
    write.callback().accept(new WriteOutcome.Written(Siblings.NONE, Context.NONE));
    assertThat(outcome.join()).isEqualTo(new WriteOutcome.Refused(new Refusal.OutcomeUnknown()));
  }

  @Test
  void timesOutLostRequest() {
    assertThat(read(AT_ONCE))
        .succeedsWithin(LONG)
        .isEqualTo(new ReadOutcome.Refused(new Refusal.TimedOut()));
    assertThat(stats.reads().inFlight()).isZero();
  }

  @Test
  void recordsLatencyOfFailedRead() {
    CompletableFuture<ReadOutcome> read = read(LONG);
    answerRead(new Refusal.Unsatisfied(Requirement.R, 1, 2));
    read.join();
    assertThat(tail(stats.reads()).count()).isEqualTo(1);
    assertThat(tail(stats.reads()).p99()).isLessThan(Latency.LONGEST_MICROS);
  }

  @Test
  void doesNotCountRefusedOrLateWriteAsFast() {
    CompletableFuture<WriteOutcome> late = write(AT_ONCE);
    answerWrite(new Refusal.TimedOut());
    late.join();
    CompletableFuture<WriteOutcome> refused = write(LONG);
    answerWrite(new Refusal.Overloaded("full"));
    refused.join();
    assertThat(tail(stats.writes())).isEqualTo(new Latency.Tail(2, Latency.LONGEST_MICROS));
    assertThat(stats.writes().inFlight()).isZero();
  }

  @Test
  void countsFailureOnceAndNoMistakeOfClient() {
    var delete = values.delete(CART, ReadOptions.defaults(LONG), WriteOptions.defaults(LONG));
    answerRead(new Refusal.Unsatisfied(Requirement.R, 1, 2));
    delete.toCompletableFuture().join();
    for (Refusal mistake :
        List.of(new Refusal.TooManySiblings(5), new Refusal.WrongTime(HybridTime.ofMillis(1)))) {
      CompletableFuture<WriteOutcome> write = write(LONG);
      answerWrite(mistake);
      write.join();
    }
    stats.sample(System.nanoTime());
    FailedRequests.Minute minute = stats.failed().lastMinute(System.nanoTime()).orElseThrow();
    assertThat(minute.failed()).isEqualTo(1);
    assertThat(minute.cause()).isEqualTo(FailedRequests.Cause.QUORUM);
    assertThat(minute.bucket()).isEqualTo("carts");
  }

  @Test
  void returnsExpiredValueAsDeleted() {
    assertThat(found(fading(NOW + 1)).siblings().isDeleted()).isFalse();
    ReadOutcome.Found gone = found(fading(NOW));
    assertThat(gone.siblings().isDeleted()).isTrue();
    assertThat(gone.context().seen()).isEqualTo(fading(NOW).seen());
  }

  /** Its context would otherwise be empty, and another coordinator would keep the value. */
  @Test
  void repeatedDeleteCoversWhatItsFirstAttemptHasDeleted() {
    var outcome = repeatDeleteAfter(new Tombstone());
    Coordinators.Write write = coordinators.expectMessageClass(Coordinators.Write.class);
    assertThat(write.plan().seen().covers(REPLACED)).isTrue();
    write.callback().accept(new WriteOutcome.Written(Siblings.NONE, Context.NONE));
    assertThat(outcome.join()).isEqualTo(new WriteOutcome.NothingToDelete());
  }

  @Test
  void repeatedDeleteConfirmsALaterValueThatItSpares() {
    var outcome = repeatDeleteAfter(Value.text("later"));
    coordinators
        .expectMessageClass(Coordinators.Run.class)
        .onRefused()
        .accept(new Refusal.TimedOut());
    assertThat(outcome.join()).isEqualTo(new WriteOutcome.Refused(new Refusal.TimedOut()));
  }

  /** The read of the repeat finds one version, which has the time of the first attempt. */
  private CompletableFuture<WriteOutcome> repeatDeleteAfter(Payload payload) {
    Key key = new Key(new Bucket("siblings", CART.bucket().name()), CART.name());
    HybridTime time = HybridTime.ofMillis(NOW);
    var options = WriteOptions.defaults(LONG).with(WriteIdentity.first(time, 7).repeated());
    var outcome = values.delete(key, ReadOptions.defaults(LONG), options).toCompletableFuture();
    VersionVector past = VersionVector.EMPTY.with(REPLACED, HybridTime.ofMillis(NOW - 1));
    answerFound(Siblings.of(new Version(new Dot(2, 1), time, past, payload)));
    return outcome;
  }

  @Test
  void returnsNothingToDeleteOnlyAfterTombstoneWhenRenewalMayFollow() {
    var outcome = delete(CART);
    answerFound(fading(NOW));
    Coordinators.Write write = coordinators.expectMessageClass(Coordinators.Write.class);
    assertThat(write.plan().payload()).isEqualTo(new Tombstone());
    write.callback().accept(new WriteOutcome.Written(Siblings.NONE, Context.NONE));
    assertThat(outcome.join()).isEqualTo(new WriteOutcome.NothingToDelete());

    var failed = delete(CART);
    answerFound(fading(NOW));
    answerWrite(new Refusal.TimedOut());
    assertThat(failed.join()).isEqualTo(new WriteOutcome.Refused(new Refusal.TimedOut()));
  }

  private CompletableFuture<WriteOutcome> delete(Key key) {
    return values
        .delete(key, ReadOptions.defaults(LONG), WriteOptions.defaults(LONG))
        .toCompletableFuture();
  }

  private ReadOutcome.Found found(Siblings siblings) {
    CompletableFuture<ReadOutcome> read = read(LONG);
    answerFound(siblings);
    return (ReadOutcome.Found) read.join();
  }

  private void answerFound(Siblings siblings) {
    coordinators
        .expectMessageClass(Coordinators.Read.class)
        .callback()
        .accept(new ReadOutcome.Found(siblings, new Context(siblings.seen(), "ann")));
  }

  private static Siblings fading(long expiresMillis) {
    return Siblings.of(
        new Version(
            new Dot(1, 1),
            HybridTime.ofMillis(1),
            VersionVector.EMPTY,
            Value.text("milk").expiring(new Expiry.At(expiresMillis))));
  }

  @Test
  void refusesRequestsWhenRingRejectsNode() {
    view.publishMembershipStatus(
        new MembershipStatus(MembershipStatus.Kind.REFUSED, "ann runs already at h9:1"));
    Refusal why = new Refusal.NotReady("ann runs already at h9:1");
    assertThat(read(LONG).join()).isEqualTo(new ReadOutcome.Refused(why));
    assertThat(write(LONG).join()).isEqualTo(new WriteOutcome.Refused(why));
    coordinators.expectNoMessage();
  }

  private CompletableFuture<ReadOutcome> read(Duration timeout) {
    return values.get(CART, ReadOptions.defaults(timeout)).toCompletableFuture();
  }

  private CompletableFuture<WriteOutcome> write(Duration timeout) {
    return values
        .put(CART, Context.NONE, Value.text("milk"), WriteOptions.defaults(timeout))
        .toCompletableFuture();
  }

  private void answerRead(Refusal why) {
    coordinators
        .expectMessageClass(Coordinators.Read.class)
        .callback()
        .accept(new ReadOutcome.Refused(why));
  }

  private void answerWrite(Refusal why) {
    coordinators
        .expectMessageClass(Coordinators.Write.class)
        .callback()
        .accept(new WriteOutcome.Refused(why));
  }

  private static Latency.Tail tail(Latency latency) {
    return latency.tailOfMinute(System.nanoTime());
  }
}
