package io.gramme.reactor;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.reactor.DiskSpeed.Totals;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class DiskSpeedTest {

  private static final long SLOW_NANOS = DiskSpeed.SLOW_FOR.toNanos();
  private static final long SAMPLE_NANOS = DiskSpeed.SAMPLE.toNanos();
  private static final long MIN_TASKS = SAMPLE_NANOS / DiskSpeed.MAX_MEAN.toNanos();
  private static final DiskSpeed FAST = DiskSpeed.begin(0, OptionalLong.of(4_096));

  @Test
  void staysFastWithoutReadsFromDisk() {
    assertThat(FAST.onReads(OptionalLong.of(4_096), 5).isFast(5)).isTrue();
  }

  @Test
  void isSlowUntilReadsHavePaused() {
    DiskSpeed speed = FAST.onReads(OptionalLong.of(8_192), 5).onReads(OptionalLong.of(8_192), 9);
    assertThat(speed.isFast(4 + SLOW_NANOS)).isFalse();
    assertThat(speed.isFast(5 + SLOW_NANOS)).isTrue();
  }

  @Test
  void isSlowWhileReadsAreUnknown() {
    DiskSpeed speed = FAST.onReads(OptionalLong.empty(), 5);
    assertThat(speed.onReads(OptionalLong.empty(), SLOW_NANOS).isFast(5 + SLOW_NANOS)).isFalse();
  }

  @Test
  void isSlowWhenMeanTimeExceedsLimit() {
    assertThat(FAST.onTasks(new Totals(MIN_TASKS, SAMPLE_NANOS), 5).isFast(5)).isTrue();
    assertThat(FAST.onTasks(new Totals(MIN_TASKS - 1, SAMPLE_NANOS), 5).isFast(5)).isFalse();
  }

  @Test
  void ignoresSingleLongTask() {
    assertThat(FAST.onTasks(new Totals(1, SAMPLE_NANOS - 1), 5).isFast(5)).isTrue();
  }

  @Test
  void judgesEachSampleAlone() {
    DiskSpeed speed = FAST.onTasks(new Totals(1_000_000, SAMPLE_NANOS), 5);
    assertThat(speed.onTasks(new Totals(1_000_010, 2 * SAMPLE_NANOS), 6).isFast(6)).isFalse();
  }
}
