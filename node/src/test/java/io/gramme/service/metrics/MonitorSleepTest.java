package io.gramme.service.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MonitorSleepTest {

  private final MonitorSleep sleeps = new MonitorSleep();

  @Test
  void isShortOnlyAfterRequests() {
    assertThat(sleeps.next(0)).isEqualTo(MonitorSleep.LONG);

    assertThat(Stream.generate(() -> sleeps.next(1)).limit(MonitorSleep.SHORT_SLEEPS))
        .containsOnly(MonitorSleep.SHORT);

    assertThat(sleeps.next(1)).isEqualTo(MonitorSleep.LONG);
    assertThat(sleeps.next(2)).isEqualTo(MonitorSleep.SHORT);
  }
}
