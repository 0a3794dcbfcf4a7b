package io.gramme.storage.commit;

import static io.gramme.storage.commit.Gathering.MAX_NANOS;
import static io.gramme.storage.commit.Gathering.NANOS_PER_WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class GatheringTest {

  @Test
  void delaysNoLoneClient() {
    assertThat(new Gathering(1, 0).leftNanos(1, 0, 0)).isZero();
  }

  @Test
  void waitsUntilExpectedWritesHaveCome() {
    Gathering three = new Gathering(3, 0);
    assertThat(three.leftNanos(2, 10, 50)).isEqualTo(3 * NANOS_PER_WRITE - 40);
    assertThat(three.leftNanos(3, 10, 50)).isZero();
  }

  @Test
  void countsNoTimeBehindPreviousSync() {
    assertThat(new Gathering(3, 5_000_000).leftNanos(1, 0, 5_000_000))
        .isEqualTo(3 * NANOS_PER_WRITE);
  }

  @Test
  void endsWaitAtItsLimit() {
    assertThat(new Gathering(1_000, 0).leftNanos(1, 0, MAX_NANOS)).isZero();
  }
}
