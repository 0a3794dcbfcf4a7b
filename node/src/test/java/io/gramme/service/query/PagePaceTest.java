package io.gramme.service.query;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class PagePaceTest {

  private static final int CORES = 4;
  private static final int PARTITIONS = 64;
  private static final long PAUSE_NANOS = PARTITIONS * PagePace.NANOS_PER_PARTITION / CORES;

  private final PagePace pace = new PagePace(CORES, 0);

  @Test
  void beginsAllPagesAtOnceOnNodeWithoutRequestsForKeys() {
    pace.onBegin(0, PARTITIONS, 0);
    assertThat(pace.delay(0, 63, 0)).isZero();
  }

  @Test
  void beginsPageAtOnceWhileOneCoreIsFree() {
    pace.onBegin(0, PARTITIONS, 0);
    assertThat(pace.delay(0, 1, CORES - 2)).isZero();
    assertThat(pace.delay(0, 2, CORES - 2)).isEqualTo(Duration.ofNanos(PAUSE_NANOS));
  }

  @Test
  void keepsPaceBetweenTwoRequestsForKeysAndEndsItAfterTheLast() {
    pace.delay(0, 0, 1);
    long soon = PagePace.KEYS_NANOS - 1;
    pace.onBegin(soon, 16 * PARTITIONS, 0);
    assertThat(pace.delay(soon, CORES, 0)).isPositive();
    assertThat(pace.delay(soon + 1, CORES, 0)).isZero();
  }

  @Test
  void keepsPaceUnderAnyLoadAlthoughTimersAreLateAndNoPageEnds() {
    long tickNanos = Duration.ofMillis(10).toNanos();
    int pages = 0;
    for (long now = 0; now < 1_000 * PagePace.MAX_STRETCH * PAUSE_NANOS; now += tickNanos)
      for (; pace.delay(now, pages, 1_000).isZero(); pages++) pace.onBegin(now, PARTITIONS, 1_000);
    assertThat(pages).isBetween(995, 1_001);
  }

  @Test
  void pauseGrowsWithRequestsForKeysPerCore() {
    pace.onBegin(0, PARTITIONS, 2 * CORES);
    assertThat(pace.delay(0, 0, CORES)).isEqualTo(Duration.ofNanos(3 * PAUSE_NANOS));
  }

  @Test
  void pagesOfAnIdleTimeDelayTheNextByOnePause() {
    for (int page = 0; page < 1_000; page++) pace.onBegin(0, PARTITIONS, 0);
    assertThat(pace.delay(0, 0, CORES)).isEqualTo(Duration.ofNanos(PAUSE_NANOS));
  }
}
