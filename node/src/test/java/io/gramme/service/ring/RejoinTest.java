package io.gramme.service.ring;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cluster.liveness.NodeDescriptor;
import io.gramme.cluster.ringstate.RingDelta;
import io.gramme.cluster.ringstate.RingSnapshot;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.RingId;
import io.gramme.core.ring.RingVersion;
import io.gramme.documents.HintStatus;
import io.gramme.service.AdminResult;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class RejoinTest {
  private static final NodeDescriptor MEMBER =
      new NodeDescriptor(new NodeId("ann"), 100, "", "ann:8098", "d", 7);
  private static final RingVersion RING = RingVersion.first(List.of(MEMBER.member()), 16, 3);
  private static final NodeId FORMER = new NodeId("bob");

  private int setAside;

  @Test
  void setsDataAsideAfterConfirmedLeave() {
    assertThat(begin(FORMER, RING.id(), true, 0)).isInstanceOf(AdminResult.Done.class);
    assertThat(setAside).isOne();
  }

  @Test
  void keepsDataThatRingMayNeed() {
    assertThat(begin(FORMER, RingId.NONE, true, 0)).asString().contains("another ring");
    assertThat(begin(MEMBER.id(), RING.id(), true, 0)).asString().contains("still contains");
    assertThat(begin(FORMER, RING.id(), true, 1)).asString().contains("hints");
    assertThat(begin(FORMER, RING.id(), false, 0)).asString().contains("hints");
    assertThat(setAside).isZero();
  }

  private AdminResult begin(NodeId self, RingId root, boolean isCounted, long hints) {
    return new Rejoin(
            () -> new HintStatus(isCounted, hints, 0, 0, Map.of(), Map.of()),
            () -> CompletableFuture.completedStage(++setAside))
        .begin(self, root, new RingSnapshot(RingDelta.about(RING.id()).with(RING)))
        .toCompletableFuture()
        .join();
  }
}
