package io.gramme.api.connection;

import static java.time.Duration.ofNanos;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DeadlineTest {

  private final List<Duration> timers = new ArrayList<>();
  private final Deadline deadline = new Deadline(timers::add);

  @Test
  void usesRunningTimerForLaterDeadline() {
    deadline.set(ofNanos(30), 0);
    deadline.clear();
    deadline.set(ofNanos(30), 10);
    assertThat(deadline.onTimer(30)).isFalse();
    assertThat(deadline.onTimer(40)).isTrue();
    assertThat(timers).containsExactly(ofNanos(30), ofNanos(10));
  }

  @Test
  void replacesTimerForEarlierDeadline() {
    deadline.set(ofNanos(30), 0);
    deadline.set(ofNanos(5), 10);
    assertThat(timers).containsExactly(ofNanos(30), ofNanos(5));
  }

  @Test
  void neverPassesAfterItIsCleared() {
    deadline.set(ofNanos(30), 0);
    deadline.clear();
    assertThat(deadline.onTimer(30)).isFalse();
    assertThat(timers).hasSize(1);
  }
}
