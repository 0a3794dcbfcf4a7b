package io.gramme.repair.antientropy;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.config.NodeSettings.ScrubSettings;
import io.gramme.core.causality.Siblings;
import io.gramme.core.model.Key;
import io.gramme.platform.stats.FailingKeys;
import io.gramme.platform.stats.Metric;
import io.gramme.repair.scanning.ScrubPlan;
import io.gramme.replica.hints.HintProtocol;
import io.gramme.replica.vnode.MemoryVnodes;
import io.gramme.replica.vnode.VerifiedReplicas;
import io.gramme.replica.vnode.Vnodes;
import io.gramme.replica.vnode.protocol.VnodeProtocol;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Get;
import io.gramme.replica.vnode.protocol.VnodeProtocol.KeyRead;
import java.time.Duration;
import java.util.Random;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/** Anti-entropy of one node with its own vnodes and those of a peer, on in-memory stores. */
class AntiEntropyTest extends TwoReplicasFixture {

  @Test
  void verifiesPartitionsOfNewNodeAfterComparison() {
    startAntiEntropy();
    assertThat(find(ann, 0).isVerified()).isFalse();
    assertThat(annsDisk.repairs().pending()).isNotEmpty();
    setPeers(true);
    Awaitility.await().until(() -> find(ann, 0).isVerified() && find(ann, 7).isVerified());
    Awaitility.await().until(() -> annsDisk.repairs().pending().isEmpty());
    Awaitility.await().until(() -> view.get().unverified().isEmpty());
  }

  @Test
  void copiesMissingRecordsInBothDirections() {
    for (int i = 0; i < 100; i++) create(bob, 3, Key.of("carts", "b" + i), "v");
    create(ann, 3, CART, "milk");
    startAntiEntropy();
    setPeers(true);
    Awaitility.await().until(() -> find(ann, 3).isVerified());
    assertThat(find(bob, 3).siblings()).isEqualTo(find(ann, 3).siblings());
    assertThat(find(ann, 3, Key.of("carts", "b99")).siblings().size()).isEqualTo(1);
    Awaitility.await().until(() -> view.get().totals().keysCompared() == 101);
    assertThat(view.get().totals().keysSent()).isEqualTo(1);
    assertThat(view.get().totals().keysReceived()).isEqualTo(100);
    assertThat(view.get().totals().bytesReceived()).isPositive();
  }

  @Test
  void namesKeyAtWhichSessionsFailAgainAndAgain() {
    create(bob, 3, CART, "milk");
    MemoryVnodes.damage(bobsDisk, 3);
    startAntiEntropy();
    setPeers(true);

    FailingKeys failing = comparingNode.stats().failingKeys();
    Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> !failing.repeated().isEmpty());

    assertThat(failing.repeated())
        .extracting(FailingKeys.Series::failure)
        .contains(new FailingKeys.Failure(CART, BOB, true));
    assertThat(verified.isVerified(3)).isFalse();
  }

  @Test
  void repliesToRangeRepairAfterComparison() {
    TestProbe<HintProtocol.RangeRepaired> asker = kit.createTestProbe();
    startAntiEntropy();
    antiEntropy.tell(new HintProtocol.RepairRange(5, asker.getRef()));
    create(bob, 5, CART, "milk");
    setPeers(true);
    asker.expectMessage(new HintProtocol.RangeRepaired(ANN, 5));
    assertThat(find(ann, 5).siblings().size()).isEqualTo(1);
  }

  @Test
  void repeatsSessionWhenLostPeerReturns() {
    startAntiEntropy();
    kit.stop(bob);
    setPeers(true);
    Awaitility.await().until(() -> view.get().running() > 0);
    setPeers(false);
    Awaitility.await().until(() -> view.get().running() == 0);
    assertThat(verified.isVerified(0)).isFalse();
    kit.spawn(vnodes(bobsDisk, VerifiedReplicas.allVerified()), Vnodes.PATH);
    setPeers(true);
    Awaitility.await().until(() -> find(ann, 0).isVerified());
  }

  @Test
  void restoresDamagedRecordFromPeer() {
    create(bob, 3, CART, "milk");
    startAntiEntropy();
    startScanner(new ScrubPlan(new ScrubSettings(Duration.ofDays(7), 64), verified, new Random(1)));
    setPeers(true);
    Awaitility.await().until(() -> find(ann, 3).isVerified());
    Siblings before = find(bob, 3).siblings();
    MemoryVnodes.damage(annsDisk, 3);
    ann.tell(new Get(1, 3, CART, LATER, replies.getRef()));
    replies.expectMessageClass(VnodeProtocol.Refused.class);
    Awaitility.await()
        .until(() -> {
          ann.tell(new Get(1, 3, CART, LATER, replies.getRef()));
          VnodeProtocol.Reply reply = replies.receiveMessage();
          if (!(reply instanceof KeyRead read)) return false;
          assertThat(read.siblings().isEmpty() && read.isVerified()).isFalse();
          return read.isVerified() && read.siblings().equals(before);
        });
    Awaitility.await().until(() -> annsStats.total(Metric.SCRUB_DAMAGED) == 1);
    Awaitility.await().until(() -> annsDisk.repairs().pending().isEmpty());
  }
}
