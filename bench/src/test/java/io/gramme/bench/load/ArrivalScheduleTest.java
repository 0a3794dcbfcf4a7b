package io.gramme.bench.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("tools")
class ArrivalScheduleTest {

  @Test
  void openLoopHasFixedStartTimes() {
    ArrivalSchedule schedule = ArrivalSchedule.open(4_000, 1_000);
    assertThat(schedule.due(1_000)).isEqualTo(1_000);
    schedule.take();
    assertThat(schedule.due(9_000_000)).isEqualTo(251_000);
    schedule.take();
    assertThat(schedule.due(0)).isEqualTo(501_000);
  }

  @Test
  void startTimesHaveNoRoundingDrift() {
    ArrivalSchedule schedule = ArrivalSchedule.open(3_000_000, 0);
    for (int i = 0; i < 3_000_000; i++) schedule.take();
    assertThat(schedule.due(0)).isBetween(999_999_999L, 1_000_000_001L);
  }

  @Test
  void closedLoopStartsNow() {
    ArrivalSchedule schedule = ArrivalSchedule.closed();
    schedule.take();
    assertThat(schedule.due(77)).isEqualTo(77);
    assertThat(schedule.isOpen()).isFalse();
  }

  @Test
  void rejectsRateOfZero() {
    assertThatThrownBy(() -> ArrivalSchedule.open(0, 0))
        .isInstanceOf(IllegalArgumentException.class);
  }
}
