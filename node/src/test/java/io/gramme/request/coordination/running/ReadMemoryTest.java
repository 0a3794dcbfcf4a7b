package io.gramme.request.coordination.running;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.NodeId;
import org.junit.jupiter.api.Test;

class ReadMemoryTest {

  private static final NodeId ANN = new NodeId("ann");
  private static final NodeId BOB = new NodeId("bob");
  private static final long MAX = 8 * PeerByteBudget.LARGE_BYTES;

  private final RequestLimiter limiter = new RequestLimiter(10, 2 * MAX);
  private final ReadMemory first = begin();

  @Test
  void replacesReservationBySizeOfValue() {
    first.assignTo(ANN);
    assertThat(limiter.bytes()).isEqualTo(MAX);
    assertThat(first.onValue(ANN, MAX / 2)).isTrue();
    assertThat(limiter.bytes()).isEqualTo(MAX / 2);
  }

  @Test
  void releasesReservationOnceWhenResponseArrivesTwice() {
    first.assignTo(ANN);
    first.onNoValue(ANN);
    first.onNoValue(ANN);
    assertThat(limiter.bytes()).isZero();
  }

  @Test
  void requestsDigestsOfLargeValuesWhenHalfOfMemoryIsUsed() {
    ReadMemory second = begin();
    assertThat(first.digestAboveBytes(MAX)).isEqualTo(MAX);
    assertThat(second.hasRoom()).isFalse();
    assertThat(second.digestAboveBytes(MAX)).isEqualTo(PeerByteBudget.LARGE_BYTES);
    assertThat(second.reserveForHints(BOB)).isFalse();
  }

  @Test
  void skipsNodeOnceWhenValueOfUnknownSizeMayNotFit() {
    first.onDigest(ANN, MAX / 2);
    first.onDigest(BOB, 0);
    assertThat(first.reserveForValue(ANN)).isTrue();
    assertThat(first.reserveForValue(BOB)).isFalse();
    assertThat(first.nextSkipped()).contains(BOB);
    assertThat(first.nextSkipped()).isEmpty();
  }

  private ReadMemory begin() {
    return new ReadMemory(limiter.admit().orElseThrow(), MAX);
  }
}
