package io.gramme.platform.stats;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class HistoryTest {

  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

  private final NodeStats stats = new NodeStats(0);

  private void read(int times) {
    for (int i = 0; i < times; i++) {
      stats.reads().begin();
      stats.reads().record(TimeUnit.MILLISECONDS.toNanos(3));
    }
  }

  @Test
  void addsPointEveryFiveSeconds() {
    read(20);
    stats.failed().add(FailedRequests.Cause.QUORUM, "");
    for (int second = 1; second <= 9; second++) stats.sample(second * SECOND);
    assertThat(stats.history().points()).hasSize(1);
    History.Point point = stats.history().points().get(0);
    assertThat(point.readsPerSecond()).isEqualTo(4);
    assertThat(point.readP99Micros()).isBetween(2_970L, 3_030L);
    assertThat(point.writesPerSecond()).isZero();
    assertThat(point.errorsPerSecond()).isEqualTo(0.2);
  }

  @Test
  void countsImportedRecordsAsWritesOfOneStep() {
    stats.history().countImported(500);
    stats.sample(5 * SECOND);
    stats.sample(10 * SECOND);
    assertThat(stats.history().points())
        .extracting(History.Point::writesPerSecond)
        .containsExactly(100.0, 0.0);
  }

  @Test
  void missedStepsAreZero() {
    read(60);
    stats.sample(15 * SECOND);
    assertThat(stats.history().points())
        .extracting(History.Point::readsPerSecond)
        .containsExactly(0.0, 0.0, 4.0);
  }

  @Test
  void keepsTenMinutes() {
    for (int step = 1; step <= 130; step++) {
      if (step == 130) read(5);
      stats.sample(step * 5 * SECOND);
    }
    assertThat(stats.history().points()).hasSize(History.MAX_POINTS);
    assertThat(stats.history().points().get(History.MAX_POINTS - 1).readsPerSecond()).isEqualTo(1);
  }
}
