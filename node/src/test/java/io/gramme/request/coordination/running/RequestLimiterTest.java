package io.gramme.request.coordination.running;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RequestLimiterTest {

  private final RequestLimiter limiter = new RequestLimiter(2, 100_000);

  @Test
  void admitsRequestsUpToLimit() {
    admit(2);
    assertThat(limiter.admit()).isEmpty();
  }

  @Test
  void admitsRequestWhenAnotherClientHasItsAnswer() {
    RequestLimiter.Permit first = admit(2).get(0);
    assertThat(first.clientAnswered()).isTrue();
    assertThat(limiter.admit()).isPresent();
    assertThat(limiter.admit()).isEmpty();
  }

  @Test
  void limitsAnsweredRequestsThatWait() {
    for (int i = 0; i < 2; i++) assertThat(admit(1).get(0).clientAnswered()).isTrue();
    RequestLimiter.Permit third = admit(1).get(0);
    assertThat(third.clientAnswered()).isFalse();
    third.release();
    assertThat(admit(1).get(0).clientAnswered()).isFalse();
  }

  @Test
  void limitsAllRequestsTogether() {
    for (int i = 0; i < 6; i++) admit(1).get(0).clientAnswered();
    assertThat(limiter.admit()).isEmpty();
  }

  /** The request's actor releases the permit, and the coordinators do it again. */
  @Test
  void releasesPermitOnce() {
    List<RequestLimiter.Permit> both = admit(2);
    both.get(0).clientAnswered();
    for (RequestLimiter.Permit permit : both) {
      permit.release();
      permit.release();
    }
    admit(2);
    assertThat(limiter.admit()).isEmpty();
  }

  @Test
  void limitsBytesOfRequestsUntilTheyEnd() {
    List<RequestLimiter.Permit> both = admit(2);
    assertThat(both.get(0).hold(60_000)).isTrue();
    assertThat(both.get(1).hold(60_000)).isFalse();
    assertThat(both.get(1).hold(40_000)).isTrue();
    assertThat(both.get(1).hold(10_000)).as("too small to count").isTrue();
    both.get(0).clientAnswered();
    assertThat(limiter.bytes()).isEqualTo(100_000);
    for (RequestLimiter.Permit permit : both) {
      permit.release();
      permit.release();
    }
    assertThat(limiter.bytes()).isZero();
  }

  @Test
  void keepsRequestsWithLargeValuesWaitingWhileHalfOfTheBytesAreFree() {
    List<RequestLimiter.Permit> both = admit(2);
    both.get(0).hold(40_000);
    assertThat(both.get(0).clientAnswered()).isTrue();
    both.get(1).hold(40_000);
    assertThat(both.get(1).clientAnswered()).isFalse();
    both.get(1).release();
    assertThat(admit(1).get(0).clientAnswered()).as("holds nothing").isTrue();
  }

  @Test
  void replacesReservationByResponseSize() {
    List<RequestLimiter.Permit> both = admit(2);
    assertThat(both.get(0).reserve(50_000, true)).isTrue();
    assertThat(both.get(1).reserve(20_000, true)).as("more than half").isFalse();
    assertThat(both.get(1).reserve(60_000, false)).as("more than all").isFalse();
    assertThat(both.get(1).reserve(50_000, false)).isTrue();
    assertThat(both.get(0).received(10, 50_000)).isTrue();
    assertThat(limiter.bytes()).isEqualTo(50_000);
    assertThat(both.get(1).received(100_000, 50_000)).isTrue();
    assertThat(both.get(0).received(20_000, 0)).isFalse();
    assertThat(limiter.bytes()).isEqualTo(100_000);
    for (RequestLimiter.Permit permit : both) permit.release();
    assertThat(limiter.bytes()).isZero();
  }

  @Test
  void releasesReservationWhenResponseExceedsLimit() {
    List<RequestLimiter.Permit> both = admit(2);
    both.get(0).hold(40_000);
    both.get(1).reserve(50_000, false);
    assertThat(both.get(1).received(70_000, 50_000)).isFalse();
    assertThat(limiter.bytes()).isEqualTo(40_000);
    both.get(1).release();
    assertThat(limiter.bytes()).isEqualTo(40_000);
  }

  @Test
  void acceptsSingleValueOfAnySize() {
    List<RequestLimiter.Permit> both = admit(2);
    assertThat(both.get(0).hold(1_000_000)).isTrue();
    assertThat(both.get(1).hold(20_000)).isFalse();
  }

  private List<RequestLimiter.Permit> admit(int count) {
    List<RequestLimiter.Permit> permits = new ArrayList<>();
    for (int i = 0; i < count; i++) permits.add(limiter.admit().orElseThrow());
    return permits;
  }
}
