package io.gramme.service.ring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gramme.cluster.liveness.NodeDescriptor;
import io.gramme.cluster.ringstate.RingDelta;
import io.gramme.cluster.ringstate.RingSnapshot;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.RingId;
import io.gramme.core.ring.RingIdentity;
import io.gramme.core.ring.RingVersion;
import io.gramme.documents.HintStatus;
import io.gramme.service.AdminResult;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class RejoinTest {
  private static final NodeDescriptor MEMBER =
      new NodeDescriptor(new NodeId("ann"), 100, "", "ann:8098", "d", 7);
  private static final RingVersion RING = RingVersion.first(List.of(MEMBER.member()), 16, 3);
  private static final NodeId FORMER = new NodeId("bob");

  private int setAside;
  private CompletionStage<?> outcome = CompletableFuture.completedStage("requested");
  private HintStatus stored;
  private final Rejoin rejoin =
      new Rejoin(
          () -> stored,
          () -> {
            setAside++;
            return outcome;
          });

  @Test
  void setsDataAsideOnceAfterConfirmedLeave() {
    for (int command = 0; command < 2; command++)
      assertThat(begin(FORMER, RING.id(), true, 0)).isInstanceOf(AdminResult.Done.class);
    assertThat(setAside).isOne();
  }

  @Test
  void repeatsFailedRequest() {
    outcome = CompletableFuture.failedStage(new IOException("full"));
    assertThatThrownBy(() -> begin(FORMER, RING.id(), true, 0)).hasMessageContaining("full");
    outcome = CompletableFuture.completedStage("requested");
    assertThat(begin(FORMER, RING.id(), true, 0)).isInstanceOf(AdminResult.Done.class);
  }

  @Test
  void keepsDataThatRingMayNeed() {
    assertThat(begin(FORMER, RingId.ofContent(new byte[0]), true, 0))
        .asString()
        .contains("another ring");
    assertThat(begin(MEMBER.id(), RING.id(), true, 0)).asString().contains("still contains");
    assertThat(begin(FORMER, RING.id(), true, 1)).asString().contains("hints");
    assertThat(begin(FORMER, RING.id(), false, 0)).asString().contains("hints");
    assertThat(
            rejoin
                .begin(FORMER, RingIdentity.of(RING.id()), new byte[] {9})
                .toCompletableFuture()
                .join())
        .asString()
        .contains("unreadable");
    assertThat(setAside).isZero();
  }

  private AdminResult begin(NodeId self, RingId root, boolean isCounted, long hints) {
    stored = new HintStatus(isCounted, hints, 0, 0, Map.of(), Map.of());
    return rejoin
        .begin(
            self,
            RingIdentity.of(root),
            new RingSnapshot(RingDelta.about(RING.id()).with(RING)).toBytes())
        .toCompletableFuture()
        .join();
  }
}
