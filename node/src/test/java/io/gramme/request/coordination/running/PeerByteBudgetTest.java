package io.gramme.request.coordination.running;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.NodeId;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class PeerByteBudgetTest {

  private static final NodeId BOB = new NodeId("bob");
  private static final NodeId CAT = new NodeId("cat");
  private static final long SOON = 1_000;
  private static final long LATER = 9_000;

  private final AtomicLong now = new AtomicLong();
  private final PeerByteBudget budget = new PeerByteBudget(100, now::get);

  @Test
  void limitsEachPeerToHalfOfAllBytes() {
    assertThat(budget.reserve(BOB, 1, 30, LATER)).isTrue();
    assertThat(budget.reserve(BOB, 2, 21, LATER)).isFalse();
    assertThat(budget.reserve(BOB, 3, 20, LATER)).isTrue();
    assertThat(budget.reserve(CAT, 4, 50, LATER)).isTrue();
    assertThat(budget.bytesTo(BOB)).isEqualTo(50);
    assertThat(budget.bytes()).isEqualTo(100);
  }

  @Test
  void releasesOnlyAnsweredMessageOnce() {
    budget.reserve(BOB, 1, 40, LATER);
    budget.reserve(BOB, 2, 10, LATER);
    budget.release(CAT, 1);
    budget.release(BOB, 7);
    assertThat(budget.bytes()).isEqualTo(50);
    budget.release(BOB, 1);
    budget.release(BOB, 1);
    assertThat(budget.bytesTo(BOB)).isEqualTo(10);
    assertThat(budget.bytes()).isEqualTo(10);
  }

  @Test
  void releasesAllMessagesOfRequestWithOneResponse() {
    budget.reserve(BOB, 1, 10, LATER);
    budget.reserve(BOB, 1, 15, LATER);
    assertThat(budget.bytes()).isEqualTo(25);
    budget.release(BOB, 1);
    assertThat(budget.bytes()).isZero();
  }

  @Test
  void acceptsSingleValueLargerThanLimit() {
    assertThat(budget.reserve(BOB, 1, 1_000, LATER)).isTrue();
    assertThat(budget.reserve(BOB, 2, 1, LATER)).isFalse();
    assertThat(budget.reserve(CAT, 3, 1, LATER)).isFalse();
    budget.release(BOB, 1);
    assertThat(budget.reserve(CAT, 4, 1, LATER)).isTrue();
  }

  @Test
  void releasesBytesAfterDeadline() {
    budget.reserve(BOB, 1, 40, SOON);
    budget.reserve(BOB, 2, 10, LATER);
    now.set(SOON + 1);
    assertThat(budget.reserve(BOB, 3, 40, LATER)).isTrue();
    assertThat(budget.bytesTo(BOB)).isEqualTo(50);
    budget.release(BOB, 1);
    assertThat(budget.bytesTo(BOB)).isEqualTo(50);
  }

  @Test
  void releasesBytesWhenPeerProcessEnds() {
    budget.reserve(BOB, 1, 40, LATER);
    budget.reserve(CAT, 2, 30, LATER);
    budget.removePeer(BOB);
    budget.release(BOB, 1);
    assertThat(budget.bytes()).isEqualTo(30);
    assertThat(budget.reserve(BOB, 3, 50, LATER)).isTrue();
  }
}
