package io.gramme.platform.admission;

import static io.gramme.platform.admission.RateReason.FAST;
import static io.gramme.platform.admission.RateReason.IDLE;
import static io.gramme.platform.admission.RateReason.MUCH_TOO_SLOW;
import static io.gramme.platform.admission.RateReason.RECOVERING;
import static io.gramme.platform.admission.RateReason.UNKNOWN;
import static io.gramme.platform.admission.RateReason.WRITER_BEHIND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gramme.platform.stats.Latency.Tail;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The target is 50 ms and the rate 5 to 2,000 slices. The last reduction was long ago. */
class SlicePlanTest {

  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
  private static final long NOW = 100 * SECOND;
  private static final SlicePlan.Bounds BOUNDS = new SlicePlan.Bounds(50_000, 100_000, 5, 2_000);

  /** Background work uses its whole rate. */
  private static final int ALL = 2_000;

  @ParameterizedTest
  @CsvSource({
    "49, 49, FAST, 850",
    "51, 50, RECOVERING, 825",
    "50, 51, AT_THE_LIMIT, 800",
    "50, 100, AT_THE_LIMIT, 800",
    "51, 51, TOO_SLOW, 400",
    "49, 101, MUCH_TOO_SLOW, 400",
    "600, 101, MUCH_TOO_SLOW, 400"
  })
  void evaluatesMinuteAndRecentSeconds(
      long minuteMillis, long recentMillis, RateReason reason, int rate) {
    SlicePlan next = at(800).evaluate(NOW, signals(minuteMillis, recentMillis));
    assertThat(next.reason()).isEqualTo(reason);
    assertThat(next.rate()).isEqualTo(rate);
  }

  @Test
  void halvesRateWhenWritesWaitForDisk() {
    LoadSignals behind =
        new LoadSignals(millis(1), millis(1), 0, TimeUnit.MILLISECONDS.toMicros(100) + 1, ALL);
    assertThat(at(800).evaluate(NOW, behind).reason()).isEqualTo(WRITER_BEHIND);
    assertThat(at(800).evaluate(NOW, behind).rate()).isEqualTo(400);
  }

  @Test
  void halvesRateWhenOnlyWritesAreSlow() {
    ForegroundLatency mixed = new ForegroundLatency(new Tail(1_000_000, 900), new Tail(3, 101_000));
    assertThat(at(800).evaluate(NOW, new LoadSignals(mixed, mixed, 0, 0, ALL)).reason())
        .isEqualTo(MUCH_TOO_SLOW);
  }

  @Test
  void halvesTheRateThatWasUsed() {
    var slow = new LoadSignals(millis(200), millis(200), 0, 0, 100);
    assertThat(at(2_000).evaluate(NOW, slow).rate()).isEqualTo(50);
  }

  @Test
  void growsWhileTheDiskIsAsSlowAsWithoutBackgroundWork() {
    SlicePlan plan = at(5).evaluate(NOW, new LoadSignals(millis(1), millis(1), 0, 300_000, 5));
    assertThat(plan.rate()).isEqualTo(30);
    assertThat(
            plan.evaluate(NOW + SECOND, new LoadSignals(millis(1), millis(1), 0, 300_000, 30))
                .rate())
        .isEqualTo(55);
    assertThat(
            plan.evaluate(NOW + SECOND, new LoadSignals(millis(1), millis(1), 0, 400_000, 30))
                .rate())
        .isEqualTo(15);
  }

  @Test
  void doublesRateWithoutRequests() {
    assertThat(at(800).evaluate(NOW, LoadSignals.NONE).rate()).isEqualTo(1_600);
    assertThat(at(800).evaluate(NOW, LoadSignals.NONE).reason()).isEqualTo(IDLE);
  }

  @Test
  void isNotIdleWhenRequestsHang() {
    LoadSignals hung = new LoadSignals(millis(1), ForegroundLatency.NONE, 3, 0, ALL);
    assertThat(at(800).evaluate(NOW, hung).reason()).isEqualTo(UNKNOWN);
    assertThat(at(800).evaluate(NOW, hung).rate()).isEqualTo(800);
  }

  @Test
  void isIdleAfterMinuteWithoutResponse() {
    LoadSignals lost = new LoadSignals(ForegroundLatency.NONE, ForegroundLatency.NONE, 1, 0, ALL);
    assertThat(at(800).evaluate(NOW, lost).reason()).isEqualTo(IDLE);
  }

  @Test
  void keepsRateWithoutResponsesAfterReduction() {
    SlicePlan cut = at(800).evaluate(NOW, signals(1, 200));
    LoadSignals silent = new LoadSignals(millis(1), ForegroundLatency.NONE, 0, 0, ALL);
    assertThat(cut.evaluate(NOW + 4 * SECOND, silent).reason()).isEqualTo(UNKNOWN);
    assertThat(cut.evaluate(NOW + 5 * SECOND, silent).reason()).isEqualTo(IDLE);
  }

  @Test
  void growsImmediatelyAfterStart() {
    SlicePlan plan = SlicePlan.begin(BOUNDS, NOW);
    assertThat(plan.rate()).isEqualTo(5);
    assertThat(plan.evaluate(NOW + SECOND, LoadSignals.NONE).rate()).isEqualTo(55);
    assertThat(plan.evaluate(NOW + SECOND, signals(1, 1)).rate()).isEqualTo(55);
  }

  /** Twenty seconds after a minute of overload, the rate is a quarter of the maximum again. */
  @Test
  void recoversWithinSecondsAfterOverload() {
    SlicePlan plan = at(5);
    for (int i = 1; i <= 20; i++) plan = plan.evaluate(NOW + i * SECOND, signals(5_000, 2));
    assertThat(plan.reason()).isEqualTo(RECOVERING);
    assertThat(plan.rate()).isGreaterThanOrEqualTo(500);
  }

  @Test
  void returnsThrottledTime() {
    SlicePlan plan = at(2_000).evaluate(NOW, signals(1, 200));
    plan = plan.evaluate(NOW + SECOND, signals(60, 60)).evaluate(NOW + 2 * SECOND, signals(1, 1));
    assertThat(plan.throttledFor(NOW + 3 * SECOND)).isEqualTo(Duration.ofSeconds(3));
    while (plan.rate() < 2_000) plan = plan.evaluate(NOW + 3 * SECOND, signals(1, 1));
    assertThat(plan.throttledFor(NOW + 3 * SECOND)).isZero();
  }

  @Test
  void rejectsInvalidBounds() {
    assertThatThrownBy(() -> new SlicePlan.Bounds(50_000, 100_000, 0, 10))
        .hasMessageContaining("min 0, max 10");
    assertThatThrownBy(() -> new SlicePlan.Bounds(50_000, 100_000, 11, 10))
        .hasMessageContaining("min 11, max 10");
    assertThatThrownBy(() -> new SlicePlan.Bounds(0, 100_000, 5, 10))
        .hasMessageContaining("latency target 0 µs");
  }

  private static SlicePlan at(int rate) {
    return new SlicePlan(BOUNDS, rate, FAST, 0, false, 0, new Baseline(0, 0, 0));
  }

  private static LoadSignals signals(long minuteMillis, long recentMillis) {
    return new LoadSignals(millis(minuteMillis), millis(recentMillis), 0, 0, ALL);
  }

  private static ForegroundLatency millis(long p99) {
    return new ForegroundLatency(new Tail(500, TimeUnit.MILLISECONDS.toMicros(p99)), Tail.NOTHING);
  }
}
