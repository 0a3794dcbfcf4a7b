package io.gramme.platform.stats;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class MinuteCountsTest {

  private final NodeStats stats = new NodeStats(0);

  private static long seconds(long seconds) {
    return TimeUnit.SECONDS.toNanos(seconds);
  }

  private long reads(long atSecond) {
    return stats.lastMinute(Metric.VNODE_READS, seconds(atSecond));
  }

  @Test
  void returnsAllCountsInTheFirstMinute() {
    stats.count(Metric.VNODE_READS, 3);
    assertThat(reads(1)).isEqualTo(3);
    stats.sample(seconds(10));
    assertThat(reads(59)).isEqualTo(3);
  }

  @Test
  void omitsCountsOlderThanAMinute() {
    stats.count(Metric.VNODE_READS, 3);
    stats.sample(seconds(10));
    stats.count(Metric.VNODE_READS, 4);
    stats.sample(seconds(30));
    assertThat(reads(69)).isEqualTo(7);
    assertThat(reads(70)).isEqualTo(4);
    assertThat(reads(90)).isZero();
    assertThat(stats.total(Metric.VNODE_READS)).isEqualTo(7);
  }

  @Test
  void separatesCounters() {
    stats.count(Metric.VNODE_WRITES);
    stats.sample(seconds(5));
    stats.count(Metric.VNODE_READS, 2);
    assertThat(reads(70)).isEqualTo(2);
    assertThat(stats.lastMinute(Metric.VNODE_WRITES, seconds(70))).isZero();
  }

  @Test
  void returnsTheLastMinuteAfterManySamples() {
    for (int i = 1; i <= 10_000; i++) {
      stats.count(Metric.VNODE_READS);
      stats.sample(seconds(i));
    }
    assertThat(reads(10_000)).isEqualTo(60);
  }
}
