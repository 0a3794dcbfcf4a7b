package io.gramme.repair.scanning;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.FastTicks;
import io.gramme.config.NodeSettings.ExpirySettings;
import io.gramme.core.causality.HybridClock;
import io.gramme.core.causality.SteadyClock.Removal;
import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingVersion;
import io.gramme.platform.admission.Admission;
import io.gramme.platform.admission.WorkKind;
import io.gramme.platform.stats.NodeStats;
import io.gramme.repair.WorkerActor;
import io.gramme.replica.vnode.ThisNode;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.Expire;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol.Expired;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A scanner with an {@link ExpiryPlan}, and probes for the vnodes and admission control. */
class ScanRunnerTest {

  private static final NodeId ANN = new NodeId("ann");
  private static final long NOW = 1_000_000;
  private static final long MARGIN = 60_000;
  private static final int SLICE = 16;

  @AutoClose("shutdownTestKit")
  private static ActorTestKit kit;

  private final TestProbe<VnodeProtocol.Command> vnodes = kit.createTestProbe();
  private final TestProbe<Admission.Command> admission = kit.createTestProbe();

  private final AtomicReference<Removal> removal = new AtomicReference<>(Removal.USUAL);

  @BeforeEach
  void start() {
    var node =
        new ThisNode(
            ANN,
            new HybridClock(() -> NOW, 0),
            () -> NOW,
            0,
            0,
            () -> 1,
            new NodeStats(0, Duration.ofDays(1)));
    var settings = new ExpirySettings(Duration.ofMillis(1), Duration.ofMillis(MARGIN), SLICE);
    var plan =
        new ExpiryPlan(settings, new ExpiryPlan.Lane(0, 1), removal::get, node.stats().backlogs());
    var scanner =
        WorkerActor.create(
            new WorkerActor.Dependencies(node, vnodes.getRef(), admission.getRef()),
            host -> new ScanRunner(host, plan, Duration.ofSeconds(30)));
    new WorkerActor.Ref<>(kit.spawn(scanner))
        .tellRing(Ring.of(RingVersion.first(List.of(Member.of(ANN)), 4, 1)));
  }

  @BeforeAll
  static void startKit() {
    kit = ActorTestKit.create("scanner", FastTicks.CONFIG);
  }

  @Test
  void shortensMarginBeforeTimeStepsBack() {
    int partition = scan(true).partition();
    removal.set(Removal.URGENT);
    grant();
    assertThat(expire(partition, 1, false).beforeMillis()).isEqualTo(NOW - 3_000);
  }

  @Test
  void scansPartitionsInTurnWithoutSlicesWhenNothingHasExpired() {
    int first = scan(false).partition();
    for (int i = 1; i < 4; i++) assertThat(scan(false).partition()).isEqualTo((first + i) % 4);
    admission.expectNoMessage(Duration.ZERO);
  }

  @Test
  void expiresNothingWhileClockIsUncertain() {
    int partition = scan(true).partition();
    removal.set(Removal.PAUSED);
    grant();
    vnodes.expectNoMessage(Duration.ofMillis(150));
    removal.set(Removal.USUAL);
    assertThat(scan(false).partition()).isNotEqualTo(partition);
  }

  @Test
  void expiresValuesInSlicesUntilNoneIsLeft() {
    int partition = scan(true).partition();
    grant();
    assertThat(expire(partition, SLICE, true).beforeMillis()).isEqualTo(NOW - MARGIN);
    grant();
    expire(partition, 3, false);
    assertThat(scan(false).partition()).isNotEqualTo(partition);
  }

  @Test
  void scansNextPartitionWhenSliceReplacesNothing() {
    int partition = scan(true).partition();
    grant();
    expire(partition, 0, true);
    assertThat(scan(false).partition()).isNotEqualTo(partition);
  }

  @Test
  void scansNextPartitionWhenVnodeRejectsScan() {
    Expire refused = vnodes.expectMessageClass(Expire.class);
    refused
        .replyTo()
        .tell(new VnodeProtocol.Refused(refused.request(), ANN, VnodeProtocol.Reason.STORE_FAILED));
    assertThat(scan(false).partition()).isNotEqualTo(refused.partition());
  }

  private Expire scan(boolean isMore) {
    Expire scan = vnodes.expectMessageClass(Expire.class);
    assertThat(scan.limit()).isZero();
    scan.replyTo().tell(new Expired(scan.request(), ANN, 0, isMore));
    return scan;
  }

  private void grant() {
    Admission.Ask ask = admission.expectMessageClass(Admission.Ask.class);
    ask.replyTo().tell(new Admission.Granted(WorkKind.REAPING));
  }

  private Expire expire(int partition, int keys, boolean isMore) {
    Expire expire = vnodes.expectMessageClass(Expire.class);
    assertThat(expire.partition()).isEqualTo(partition);
    assertThat(expire.limit()).isEqualTo(SLICE);
    expire.replyTo().tell(new Expired(expire.request(), ANN, keys, isMore));
    return expire;
  }
}
