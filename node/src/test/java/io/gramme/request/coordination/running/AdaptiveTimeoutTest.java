package io.gramme.request.coordination.running;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class AdaptiveTimeoutTest {

  private static final Duration CONFIGURED = Duration.ofMillis(300);

  private long now = 5;
  private final AdaptiveTimeout adaptiveTimeout = new AdaptiveTimeout(CONFIGURED, () -> now);

  private void answers(int times, Duration after) {
    for (int i = 0; i < times; i++) {
      AdaptiveTimeout.Measurement answer = adaptiveTimeout.begin();
      now += after.toNanos();
      answer.stop();
    }
  }

  @Test
  void returnsConfiguredTimeoutWhenNodesAreFast() {
    assertThat(adaptiveTimeout.current()).isEqualTo(CONFIGURED);
    answers(1_000, Duration.ofMillis(20));
    assertThat(adaptiveTimeout.current()).isEqualTo(CONFIGURED);
  }

  @Test
  void exceedsResponseTimeWhenAllNodesAreSlow() {
    answers(1_000, Duration.ofMillis(700));
    assertThat(adaptiveTimeout.current()).isBetween(Duration.ofMillis(700), Duration.ofMillis(800));
  }

  @Test
  void growsWithDeviationOfResponseTimes() {
    for (int i = 0; i < 1_000; i++) answers(1, Duration.ofMillis(i % 2 == 0 ? 100 : 500));
    assertThat(adaptiveTimeout.current())
        .isBetween(Duration.ofMillis(1_000), Duration.ofMillis(1_200));
  }

  @Test
  void shrinksWhenNodesAreFastAgain() {
    answers(1_000, Duration.ofMillis(700));
    answers(200, Duration.ofMillis(5));
    assertThat(adaptiveTimeout.current()).isEqualTo(CONFIGURED);
  }

  @Test
  void limitsNumberOfEvents() {
    answers(1_000, Duration.ofMinutes(1));
    assertThat(adaptiveTimeout.current()).isEqualTo(CONFIGURED.multipliedBy(10));
  }

  @Test
  void measuresOnlyFirstResponse() {
    for (int i = 0; i < 1_000; i++) {
      AdaptiveTimeout.Measurement answer = adaptiveTimeout.begin();
      now += Duration.ofMillis(5).toNanos();
      answer.stop();
      now += Duration.ofSeconds(9).toNanos();
      answer.stop();
    }
    assertThat(adaptiveTimeout.current()).isEqualTo(CONFIGURED);
  }
}
