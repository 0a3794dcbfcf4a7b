package io.gramme.platform.stats;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.platform.stats.FailedRequests.Cause;
import io.gramme.platform.stats.FailedRequests.Minute;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class FailedRequestsTest {

  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

  private final FailedRequests failed = new FailedRequests();

  @Test
  void describesFailuresOfLastMinuteWithLatestCause() {
    for (int i = 0; i < 9; i++) failed.add(Cause.OVERLOAD, "carts");
    failed.sample(50, SECOND);
    failed.add(Cause.TIMEOUT, "carts");
    failed.add(Cause.DISK, "carts");
    failed.add(Cause.DISK, "orders");
    failed.sample(80, 2 * SECOND);
    failed.sample(100, 3 * SECOND);
    assertThat(failed.lastMinute(5 * SECOND))
        .contains(new Minute(12, 100, 2, Duration.ofSeconds(3), Cause.DISK, "orders"));
  }

  @Test
  void dropsFailuresAfterOneMinute() {
    failed.add(Cause.QUORUM, "carts");
    failed.sample(1, SECOND);
    failed.sample(1, 60 * SECOND);
    assertThat(failed.lastMinute(60 * SECOND)).isPresent();
    failed.sample(1, 61 * SECOND);
    assertThat(failed.lastMinute(61 * SECOND)).isEmpty();
    assertThat(failed.total()).isEqualTo(1);
  }

  @Test
  void includesFailuresThatOtherComponentCounts() {
    AtomicLong errors = new AtomicLong();
    failed.include(Cause.INTERNAL, errors::get);
    errors.set(4);
    failed.sample(0, SECOND);
    assertThat(failed.lastMinute(SECOND))
        .contains(new Minute(4, 4, 1, Duration.ZERO, Cause.INTERNAL, ""));
  }
}
