package io.gramme.repair.reaping;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.config.NodeSettings;
import io.gramme.core.causality.Dot;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.SteadyClock.Removal;
import io.gramme.core.causality.Version;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.model.Expiry;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.ReapMark;
import io.gramme.core.model.Tombstone;
import io.gramme.core.model.Value;
import io.gramme.platform.admission.FreeAdmission;
import io.gramme.platform.stats.NodeStats;
import io.gramme.repair.WorkerActor;
import io.gramme.repair.antientropy.TwoReplicasFixture;
import io.gramme.repair.scanning.ExpiryPlan;
import io.gramme.replica.hints.HintBuffers;
import io.gramme.replica.hints.HintProtocol;
import io.gramme.replica.vnode.TestNodes;
import io.gramme.replica.vnode.protocol.MaintenanceProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

class ReapingTest extends TwoReplicasFixture {

  private final AtomicReference<TombstonesView> tombstones =
      new AtomicReference<>(TombstonesView.NONE);

  @Test
  void reapsTombstoneThatAllReplicasStore() {
    delete(ann, OWNED);
    start(0);
    Awaitility.await()
        .until(
            () -> find(ann, OWNED).siblings().isEmpty() && find(bob, OWNED).siblings().isEmpty());
    Awaitility.await().until(() -> tombstones.get().count() == 0);
  }

  /** Bob's vnodes replace expired values only when the test sends the command. */
  @Test
  void reapsExpiredValueAfterAllReplicasHaveReplacedIt() {
    Siblings fading =
        Siblings.of(
            new Version(
                new Dot(1, 1),
                HybridTime.ofMillis(1),
                VersionVector.EMPTY,
                Value.text("milk").expiring(new Expiry.At(2))));
    merge(ann, fading);
    merge(bob, fading);
    start(0);
    Awaitility.await().until(() -> find(ann, OWNED).siblings().isDeleted());
    Awaitility.await().until(() -> tombstones.get().lastBlockReason().equals("NOT_HELD_BY_ALL"));
    assertThat(find(bob, OWNED).siblings()).isEqualTo(fading);
    bob.tell(new MaintenanceProtocol.Expire(1, OWNED, 3, 1, LATER, replies.getRef()));
    replies.expectMessageClass(MaintenanceProtocol.Expired.class);
    Awaitility.await()
        .until(
            () -> find(ann, OWNED).siblings().isEmpty() && find(bob, OWNED).siblings().isEmpty());
  }

  @Test
  void keepsTombstoneWhileAnyNodeStoresHints() {
    delete(ann, OWNED);
    start(1);
    Awaitility.await().until(() -> tombstones.get().lastBlockReason().equals("HINTS_OUTSTANDING"));
    assertThat(find(ann, OWNED).siblings().isDeleted()).isTrue();
    assertThat(tombstones.get().count()).isEqualTo(1);
  }

  /** Starts the reaper of ann, and the actors on which it depends. */
  private void start(long hintsOfBob) {
    kit.spawn(hints(BOB, hintsOfBob), HintBuffers.PATH);
    kit.spawn(ReapMarks.create(BOB, new MarkDisk()), ReapMarks.PATH);
    startAntiEntropy();
    setPeers(true);
    var expiry = new NodeSettings.ExpirySettings(Duration.ofSeconds(1), Duration.ZERO, 16);
    startScanner(
        new ExpiryPlan(
            expiry, new ExpiryPlan.Lane(0, 1), () -> Removal.USUAL, new NodeStats(0).backlogs()));
    var reaps =
        new RunningReaps.Dependencies(
            antiEntropy.narrow(),
            RunningReaps.Members.in(
                kit.system(),
                ANN,
                ann,
                kit.spawn(hints(ANN, 0)),
                kit.spawn(ReapMarks.create(ANN, new MarkDisk()))),
            new NodeSettings.TombstoneSettings(
                Duration.ofMillis(1), Duration.ofMillis(1), Duration.ofMillis(500), 16, 8),
            ReapSchedule.Capacity.of(2, 256 << 20),
            TIMEOUT,
            e -> {
              throw e;
            },
            tombstones::set);
    var actor =
        WorkerActor.create(
            new WorkerActor.Dependencies(TestNodes.of(ANN), ann, kit.spawn(FreeAdmission.create())),
            host -> new RunningReaps(host, reaps));
    var reaper = new WorkerActor.Ref<>(kit.spawn(actor));
    reaper.tellRing(ring());
    reaper.tellPeers(peers(true));
  }

  private static final class MarkDisk implements ReapMarks.Disk {
    private ReapMark mark = ReapMark.NEW;

    @Override
    public boolean isCompared() {
      return true;
    }

    @Override
    public Optional<ReapMark> store(ReapMark higher) {
      mark = mark.merge(higher);
      return Optional.of(mark);
    }

    @Override
    public long ringEpoch() {
      return 1;
    }
  }

  private static Behavior<HintProtocol.Command> hints(NodeId node, long count) {
    return Behaviors.receive(HintProtocol.Command.class)
        .onMessage(
            HintProtocol.CountHints.class,
            ask -> {
              ask.replyTo().tell(new HintProtocol.HintsCounted(ask.request(), node, count));
              return Behaviors.same();
            })
        .build();
  }

  private void merge(ActorRef<VnodeProtocol.Command> vnodes, Siblings siblings) {
    merge(vnodes, OWNED, siblings, new ReplicationPolicy(2, Reconciliation.KEEP_SIBLINGS));
  }

  private void delete(ActorRef<VnodeProtocol.Command> vnodes, int partition) {
    Siblings milk = create(vnodes, partition, CART, "milk");
    create(vnodes, partition, CART, milk.seen(), new Tombstone());
  }
}
