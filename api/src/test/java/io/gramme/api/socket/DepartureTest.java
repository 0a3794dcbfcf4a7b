package io.gramme.api.socket;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DepartureTest {

  private final AtomicBoolean isLeaving = new AtomicBoolean(true);
  private final Departure departure = new Departure(isLeaving::get);

  @ParameterizedTest
  @CsvSource({"-100, 0, true", "5, 6, false", "5, 8, true", "400, 499, false", "400, 501, true"})
  void endsLaterConnectionsAfterLongerTimes(long opened, long now, boolean ends) {
    departure.update(0);
    departure.update(SECONDS.toNanos(now));
    assertThat(departure.ends(SECONDS.toNanos(opened), SECONDS.toNanos(now))).isEqualTo(ends);
  }

  @Test
  void endsNoConnectionAfterTheLeaveIsCleared() {
    departure.update(0);
    isLeaving.set(false);
    departure.update(1);
    assertThat(departure.ends(0, SECONDS.toNanos(100))).isFalse();
  }
}
