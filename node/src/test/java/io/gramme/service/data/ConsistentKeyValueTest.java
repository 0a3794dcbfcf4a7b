package io.gramme.service.data;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.cluster.liveness.Lateness;
import io.gramme.cluster.ringstate.MembershipStatus;
import io.gramme.config.NodeSettings;
import io.gramme.core.causality.Ballots;
import io.gramme.core.causality.Context;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.datatypes.Operation;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Expiry;
import io.gramme.core.model.Key;
import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.Value;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingVersion;
import io.gramme.platform.stats.Metric;
import io.gramme.platform.stats.NodeStats;
import io.gramme.replica.vnode.RecordRules;
import io.gramme.replica.vnode.TestNodes;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.replica.vnode.protocol.VoteProtocol.Accept;
import io.gramme.replica.vnode.protocol.VoteProtocol.Prepare;
import io.gramme.replica.vnode.protocol.VoteProtocol.Promised;
import io.gramme.request.consensus.Condition;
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
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.ManualTime;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Each method of the service sends only the messages of a vote for a consistent key. */
class ConsistentKeyValueTest {

  private static final NodeId ANN = new NodeId("ann");
  private static final Key LOCK = new Key(new Bucket("locks", Blob.utf8("b")), Blob.utf8("k"));
  private static final Duration LONG = Duration.ofMinutes(1);
  private static final ReadOptions READING = ReadOptions.defaults(LONG);
  private static final WriteOptions WRITING = WriteOptions.defaults(LONG);
  private static final long NOW = 1_000;
  private static final Value HOLDER = Value.text("h1");

  /** The version has expired by the clock of the service, but not by that of the round. */
  private static final Siblings HELD =
      Siblings.of(
          Ballots.proposal(1, 1, HybridTime.ofMillis(7), HOLDER.expiring(new Expiry.At(NOW + 1))));

  @AutoClose("shutdownTestKit")
  private static final ActorTestKit KIT =
      ActorTestKit.create(
          "consistent-key-value",
          ConfigFactory.parseString("pekko.loglevel = OFF").withFallback(ManualTime.config()));

  private final NodeStats stats = new NodeStats(System.nanoTime());
  private final NodeView view = TestViews.create();
  private final TestProbe<VnodeProtocol.Command> vnodes = KIT.createTestProbe();
  private final KeyValue values = service();

  @BeforeEach
  void start() {
    view.publishRing(Ring.of(RingVersion.first(List.of(Member.of(ANN)), 16, 3)));
    view.publishMembershipStatus(new MembershipStatus(MembershipStatus.Kind.MEMBER, ""));
    var entry =
        new BucketCatalog.Entry(HybridTime.ofMillis(1), "ann", BucketProperties.ownOfConsistent(3));
    view.publishCatalog(BucketCatalog.EMPTY.with(BucketCatalog.Scope.ofType("locks"), entry));
  }

  @Test
  void readsReturnWhatRoundHasChosen() {
    var found = new ReadOutcome.Found(HELD, context(1));
    assertThat(afterPromise(values.get(LOCK, READING))).isEqualTo(found);
    assertThat(afterPromise(values.unmeasured().getState(LOCK, READING))).isEqualTo(found);
  }

  @Test
  void contextIsConditionAndItsFailureIsNoRefusedWrite() {
    var failed = new WriteOutcome.Refused(new Refusal.ConditionFailed(1, 7));
    assertThat(afterPromise(values.put(LOCK, context(2), HOLDER, WRITING))).isEqualTo(failed);
    assertThat(afterPromise(values.delete(LOCK, context(2), WRITING))).isEqualTo(failed);
    assertThat(stats.total(Metric.WRITES_REFUSED)).isZero();
    assertThat(stats.writes().inFlight()).isZero();
  }

  @Test
  void deleteWithoutContextNeedsNoRead() {
    assertThat(written(values.delete(LOCK, READING, WRITING)).isTombstone()).isTrue();
  }

  @Test
  void valueKeepsItsExpiryTime() {
    Value imported = HOLDER.expiring(new Expiry.At(5_000));
    assertThat(written(values.putIf(LOCK, Condition.NONE, imported, WRITING)).payload())
        .isEqualTo(imported);
  }

  @Test
  void rejectsUpdate() {
    assertThat(values.update(LOCK, Context.NONE, new Operation.Increment(1), WRITING))
        .succeedsWithin(LONG)
        .isEqualTo(new WriteOutcome.Refused(new Refusal.WrongDataType()));
  }

  @Test
  void runsNoRoundInOrdinaryType() {
    assertThat(values.putIf(Key.of("carts", "ann"), Condition.NONE, HOLDER, WRITING))
        .succeedsWithin(LONG)
        .isInstanceOf(WriteOutcome.Refused.class);
  }

  private <T> T afterPromise(CompletionStage<T> request) {
    promise(HELD);
    assertThat(request).succeedsWithin(LONG);
    return request.toCompletableFuture().join();
  }

  private Version written(CompletionStage<WriteOutcome> write) {
    promise(Siblings.of(Ballots.proposal(1, 1, HybridTime.ZERO, HOLDER)));
    Accept accept = vnodes.expectMessageClass(Accept.class);
    accept.replyTo().tell(new VnodeProtocol.Stored(accept.request(), ANN));
    assertThat(write).succeedsWithin(LONG).isInstanceOf(WriteOutcome.Written.class);
    return accept.proposal();
  }

  private void promise(Siblings stored) {
    Prepare prepare = vnodes.expectMessageClass(Prepare.class);
    prepare.replyTo().tell(new Promised(prepare.request(), ANN, stored, true, 0));
  }

  private static Context context(long revision) {
    return new Context(Ballots.context(revision), "");
  }

  private KeyValue service() {
    ActorRef<Coordinators.Command> coordinators =
        KIT.spawn(
            Coordinators.create(
                new Coordinators.Dependencies(
                    TestNodes.of(ANN, () -> NOW, 0, stats),
                    vnodes.ref(),
                    KIT.system().ignoreRef(),
                    new RecordRules(20, 5, 1_000),
                    new NodeSettings.Requests(10, 9_000, 9_000, LONG, 1_000, LONG, LONG, LONG),
                    LONG,
                    () -> false,
                    () -> true,
                    new Lateness(() -> 0))));
    var host = new TestConsensusHost(List.of(ANN), coordinators::tell, message -> {}, () -> NOW);
    var limits = new ConsensusLimits(LONG, LONG, LONG, 5, 9, 9, 999);
    var consensus = new ConsensusRequests(ANN, limits, host, stats);
    return new CoordinatedKeyValue(
        view, coordinators, consensus, new AwaitedRequests(KIT.system()), stats, () -> NOW + 1);
  }
}
