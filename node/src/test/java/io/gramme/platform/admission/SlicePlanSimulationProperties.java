package io.gramme.platform.admission;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.platform.stats.Latency;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;

/** A node whose requests are slow while background work exceeds its spare capacity. */
@Tag("cluster")
class SlicePlanSimulationProperties {

  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
  private static final long MILLI = TimeUnit.MILLISECONDS.toNanos(1);
  private static final SlicePlan.Bounds BOUNDS = new SlicePlan.Bounds(50_000, 100_000, 5, 2_000);
  private static final int REQUESTS = 200;

  /**
   * The rate stays around the spare capacity: it uses more than half of it and rarely exceeds it.
   * Repeated reductions do not drive it to the minimum.
   */
  @Property(tries = 20)
  void usesMostOfSpareCapacity(
      @ForAll @IntRange(min = 200, max = 1_500) int spare,
      @ForAll @IntRange(max = 999) int phaseMillis) {
    List<Integer> rates = run(spare, phaseMillis).subList(120, 360);
    assertThat(rates).allMatch(rate -> rate >= spare / 4);
    assertThat(rates).allMatch(rate -> rate <= spare + BOUNDS.maxRate() / 40);
    assertThat(rates.stream().mapToInt(rate -> rate).average().orElseThrow())
        .isGreaterThan(0.55 * spare);
    assertThat(rates.stream().filter(rate -> rate > spare).count()).isLessThan(rates.size() / 4);
  }

  private static List<Integer> run(int spare, int phaseMillis) {
    long now = phaseMillis * MILLI;
    Latency reads = new Latency(0);
    SlicePlan plan = SlicePlan.begin(BOUNDS, now);
    List<Integer> rates = new ArrayList<>();
    for (int second = 0; second < 360; second++) {
      long took = plan.rate() > spare ? 300 * MILLI : 4 * MILLI;
      for (int i = 0; i < REQUESTS; i++) reads.record(took);
      now += SECOND;
      plan = plan.evaluate(now, look(reads, plan, now));
      rates.add(plan.rate());
    }
    return rates;
  }

  private static LoadSignals look(Latency reads, SlicePlan plan, long now) {
    return new LoadSignals(
        new ForegroundLatency(reads.tailOfMinute(now), Latency.Tail.NOTHING),
        new ForegroundLatency(
            reads.tailSince(now, plan.recentSinceNanos(now)), Latency.Tail.NOTHING),
        reads.inFlight(),
        0,
        plan.rate());
  }
}
