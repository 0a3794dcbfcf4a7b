package io.gramme.request.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.gramme.cluster.liveness.Lateness;
import io.gramme.cluster.liveness.Peers;
import io.gramme.config.NodeSettings;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.model.Expiry;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.Value;
import io.gramme.platform.stats.ConsensusOutcome;
import io.gramme.platform.stats.Metric;
import io.gramme.platform.stats.NodeStats;
import io.gramme.replica.vnode.RecordRules;
import io.gramme.replica.vnode.TestNodes;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.replica.vnode.protocol.VoteProtocol.Accept;
import io.gramme.replica.vnode.protocol.VoteProtocol.Floor;
import io.gramme.replica.vnode.protocol.VoteProtocol.Outbid;
import io.gramme.replica.vnode.protocol.VoteProtocol.Prepare;
import io.gramme.replica.vnode.protocol.VoteProtocol.Promised;
import io.gramme.request.consensus.ConsensusProtocol.Address;
import io.gramme.request.consensus.ConsensusProtocol.Confirm;
import io.gramme.request.consensus.ConsensusProtocol.Confirmed;
import io.gramme.request.consensus.ConsensusProtocol.Decided;
import io.gramme.request.consensus.ConsensusProtocol.Forward;
import io.gramme.request.consensus.ConsensusProtocol.Message;
import io.gramme.request.consensus.ConsensusProtocol.Withdrawn;
import io.gramme.request.coordination.Refusal;
import io.gramme.request.coordination.Trace;
import io.gramme.request.coordination.running.Coordinators;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.ManualTime;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/**
 * The real actors of ann, with probes in place of her vnodes and of her peer bob. No timer runs.
 */
class ConsensusRequestsTest {

  private static final NodeId ANN = new NodeId("ann");
  private static final NodeId BOB = new NodeId("bob");
  private static final Address AT_BOB = new Address(BOB, 7);
  private static final Duration LONG = Duration.ofMinutes(1);
  private static final long NOW = 1_000;
  private static final long MAX_BYTES = 150_000;
  private static final ConsensusLimits LIMITS = new ConsensusLimits(LONG, LONG, LONG, 5, 1, 9, 999);
  private static final ConsensusPlan READ = plan(new KeyOperation.Read());
  private static final ConsensusPlan PUT = put(Value.text("milk"));

  @AutoClose("shutdownTestKit")
  private static final ActorTestKit KIT =
      ActorTestKit.create(
          "consensus",
          ConfigFactory.parseString(
                  "pekko.loglevel = OFF, pekko.actor.testkit.typed.single-expect-default = 1m")
              .withFallback(ManualTime.config()));

  private final NodeStats stats = new NodeStats(0);
  private final TestProbe<VnodeProtocol.Command> vnodes = KIT.createTestProbe();
  private final TestProbe<Message> bob = KIT.createTestProbe();
  private final TestProbe<Decision> client = KIT.createTestProbe();
  private final ActorRef<Coordinators.Command> coordinators = coordinators();
  private final ConsensusRequests requests = requests(ANN);
  private final ActorRef<Message> inbox = KIT.spawn(ConsensusInbox.create(requests));

  @Test
  void writesInTwoPhasesAndExplainsThem() {
    Trace trace = Trace.begin();
    Value lease = Value.text("h1").expiring(new Expiry.After(30));
    requests.submit(put(lease), LONG, trace, client.ref()::tell);
    promise(prepared());
    Version proposal = vote();
    client.expectMessage(new Decision.Chosen(Siblings.of(proposal)));
    assertThat(proposal.expiresMillis()).hasValue(NOW + 30_000);
    assertThat(stats.total(ConsensusOutcome.WRITTEN)).isEqualTo(1);
    assertThat(trace.whenEnded()).succeedsWithin(LONG);
    assertThat(trace.events())
        .extracting(Trace.Event::type)
        .containsExactly("plans", "asked", "answered", "asked", "stored", "responded");
  }

  /** The node may have started from a backup, whose promises are below the lost revisions. */
  @Test
  void beginsWithTheTimeAsItsBallot() {
    submit(PUT);
    assertThat(prepared().ballot()).isEqualTo(NOW * 1_000);
  }

  @Test
  void retriesAboveBallotThatHasOutbidIt() {
    submit(PUT);
    Prepare first = prepared();
    first.replyTo().tell(new Outbid(first.request(), ANN, Floor.of(first.ballot() + 500)));
    Prepare second = prepared();
    assertThat(second.ballot()).isEqualTo(first.ballot() + 501);
    assertThat(second.request()).isNotEqualTo(first.request());
    assertThat(stats.total(Metric.CONSENSUS_RETRIES)).isEqualTo(1);
  }

  @Test
  void runsOneWriteOfKeyAtATimeAndReadsBesideIt() {
    submit(PUT);
    Prepare first = prepared();
    submit(PUT);
    submit(PUT);
    client.expectMessage(
        new Decision.Refused(new Refusal.Overloaded("1 requests wait for this key")));
    submit(READ);
    assertThat(prepared().ballot()).isZero();
    promise(first);
    vote();
    assertThat(prepared().ballot()).isGreaterThan(first.ballot());
  }

  @Test
  void respondsToWinnerAfterItsRival() {
    ConsensusPlan swap =
        plan(new KeyOperation.Write(Condition.revisionIn(List.of(1L)), Value.text("eggs")));
    submit(swap);
    Prepare first = prepared();
    submit(swap);
    submit(swap);
    assertThat(client.expectMessageClass(Decision.Refused.class).why().isTransient()).isTrue();
    promise(first, Siblings.of(RoundFixture.version(1, 1, Value.text("milk"))));
    vote();
    Prepare rival = prepared();
    client.expectNoMessage(Duration.ofMillis(200));
    promise(rival, Siblings.of(RoundFixture.version(2, 2, Value.text("eggs"))));
    assertThat(client.receiveSeveralMessages(2))
        .hasAtLeastOneElementOfType(Decision.Chosen.class)
        .contains(new Decision.Refused(new Refusal.ConditionFailed(2, 2)));
  }

  @Test
  void freesKeyAndPermitWhenActorFails() {
    coordinators.tell(new Coordinators.ChangeLimits(2, MAX_BYTES));
    submit(PUT);
    Prepare first = prepared();
    submit(PUT);
    first.replyTo().tell(new Promised(first.request(), ANN, null, true, 0));
    prepared();
    submit(READ);
    prepared();
  }

  @Test
  void sharesLimitOfRequestsInFlight() {
    coordinators.tell(new Coordinators.ChangeLimits(1, MAX_BYTES));
    submit(READ);
    submit(READ);
    assertThat(client.expectMessageClass(Decision.Refused.class).why().toString())
        .contains("request limit reached");
    assertThat(stats.total(ConsensusOutcome.REFUSED)).isEqualTo(1);
  }

  @Test
  void rejectsReadWhenLargeValueExceedsMemory() {
    submit(put(Value.text("x".repeat(100_000))));
    prepared();
    submit(READ);
    Prepare read = prepared();
    Siblings emptied = Siblings.of(RoundFixture.version(5, 5, Value.text("")));
    read.replyTo().tell(new Promised(read.request(), ANN, emptied, true, 60_000));
    assertThat(client.expectMessageClass(Decision.Refused.class).why().toString())
        .contains("memory limit reached");
  }

  @Test
  void proposesOnlyConfirmedCopyOfForwardedWrite() {
    inbox.tell(new Forward(AT_BOB, PUT, LONG.toMillis()));
    Address first = bob.expectMessageClass(Confirm.class).from();
    promise(prepared());
    inbox.tell(new Forward(AT_BOB, put(Value.text("eggs")), LONG.toMillis()));
    Address second = bob.expectMessageClass(Confirm.class).from();
    inbox.tell(new Confirmed(AT_BOB, second.id()));
    inbox.tell(new Withdrawn(AT_BOB, first.id()));
    promise(prepared());
    Version proposal = vote();
    assertThat(proposal.payload()).isEqualTo(Value.text("eggs"));
    bob.expectMessage(
        new Decided(second, AT_BOB.id(), new Decision.Chosen(Siblings.of(proposal)), false));
  }

  @Test
  void completesForwardedWriteDuringStopAndRejectsNext() {
    requests.onMessage(new Forward(AT_BOB, PUT, LONG.toMillis()));
    inbox.tell(new Confirmed(AT_BOB, bob.expectMessageClass(Confirm.class).from().id()));
    CompletableFuture<Void> stopped = new CompletableFuture<>();
    requests.stop();
    coordinators.tell(new Coordinators.Stop(stopped));
    inbox.tell(new Forward(AT_BOB, PUT, LONG.toMillis()));
    assertThat(bob.expectMessageClass(Decided.class).decision())
        .isEqualTo(new Decision.Refused(new Refusal.NotReady("the node stops")));
    assertThat(stopped).isNotDone();
    promise(prepared());
    vote();
    assertThat(stopped).succeedsWithin(LONG);
  }

  @Test
  void forwardsContendedKeyAndWithdrawsLateCopy() {
    Peers.Peer peer = new Peers.Peer(BOB, "pekko://gramme@127.0.0.1:1", true);
    coordinators.tell(new Coordinators.PeersChanged(new Peers(Map.of(BOB, peer))));
    ConsensusRequests origin = requests(BOB, ANN);
    origin.onMessage(new ConsensusProtocol.GiveWay(BOB, PUT.key()));
    Trace trace = Trace.begin();
    origin.submit(PUT, LONG, trace, client.ref()::tell);
    Address from = bob.expectMessageClass(Forward.class).from();
    origin.onMessage(new Confirm(AT_BOB, from.id()));
    bob.expectMessage(new Confirmed(from, AT_BOB.id()));
    origin.onMessage(new Decided(AT_BOB, from.id(), Decision.Refused.UNKNOWN, false));
    client.expectMessage(Decision.Refused.UNKNOWN);
    assertThat(trace.whenEnded()).succeedsWithin(LONG);
    origin.onMessage(new Confirm(new Address(BOB, 8), from.id()));
    bob.expectMessage(new Withdrawn(from, 8));
  }

  @Test
  void runsAtOriginUntilKeyIsContended() {
    var peer = new Peers.Peer(BOB, "pekko://gramme@127.0.0.1:1", true);
    coordinators.tell(new Coordinators.PeersChanged(new Peers(Map.of(BOB, peer))));
    ConsensusRequests origin = requests(BOB, ANN);
    origin.submit(PUT, LONG, Trace.NONE, client.ref()::tell);
    assertThat(prepared().ballot()).isPositive();

    origin.onMessage(new ConsensusProtocol.GiveWay(BOB, PUT.key()));
    origin.submit(PUT, LONG, Trace.NONE, client.ref()::tell);
    bob.expectMessageClass(Forward.class);
  }

  private void submit(ConsensusPlan plan) {
    requests.submit(plan, LONG, Trace.NONE, client.ref()::tell);
  }

  private Prepare prepared() {
    return vnodes.expectMessageClass(Prepare.class);
  }

  private static void promise(Prepare prepare) {
    promise(prepare, Siblings.NONE);
  }

  private static void promise(Prepare prepare, Siblings stored) {
    prepare.replyTo().tell(new Promised(prepare.request(), ANN, stored, true, 0));
  }

  private Version vote() {
    Accept accept = vnodes.expectMessageClass(Accept.class);
    accept.replyTo().tell(new VnodeProtocol.Stored(accept.request(), ANN));
    return accept.proposal();
  }

  private static ConsensusPlan put(Value value) {
    return plan(new KeyOperation.Write(Condition.NONE, value));
  }

  private static ConsensusPlan plan(KeyOperation operation) {
    return new ConsensusPlan(Key.of("carts", "ann"), 7, 3, operation);
  }

  private ConsensusRequests requests(NodeId... primaries) {
    var host =
        new TestConsensusHost(List.of(primaries), coordinators::tell, bob.ref()::tell, () -> NOW);
    return new ConsensusRequests(ANN, LIMITS, host, stats);
  }

  private ActorRef<Coordinators.Command> coordinators() {
    var settings =
        new NodeSettings.Requests(10, MAX_BYTES, MAX_BYTES, LONG, 16 << 10, LONG, LONG, LONG);
    return KIT.spawn(
        Coordinators.create(
            new Coordinators.Dependencies(
                TestNodes.of(ANN, () -> NOW, 0, stats),
                vnodes.ref(),
                KIT.system().ignoreRef(),
                new RecordRules(20, 5, 100_000),
                settings,
                LONG,
                () -> false,
                () -> true,
                new Lateness(() -> 0))));
  }
}
