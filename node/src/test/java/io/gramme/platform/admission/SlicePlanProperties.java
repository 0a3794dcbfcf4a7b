package io.gramme.platform.admission;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.platform.stats.Latency;
import io.gramme.platform.stats.Latency.Tail;
import java.util.List;
import java.util.concurrent.TimeUnit;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.From;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;

class SlicePlanProperties {

  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
  private static final SlicePlan.Bounds BOUNDS = new SlicePlan.Bounds(50_000, 100_000, 5, 2_000);

  @Property
  void keepsRateWithinBounds(
      @ForAll("bounds") SlicePlan.Bounds bounds,
      @ForAll @Size(max = 80) List<@From("signals") LoadSignals> history) {
    SlicePlan plan = SlicePlan.begin(bounds, 0);
    for (int i = 0; i < history.size(); i++) {
      plan = plan.evaluate((i + 1) * SECOND, history.get(i));
      assertThat(plan.rate()).isBetween(bounds.minRate(), bounds.maxRate());
    }
  }

  @Property
  void neverRaisesRateForSlowerRequests(
      @ForAll("plans") SlicePlan plan,
      @ForAll("signals") LoadSignals signals,
      @ForAll @IntRange(max = 200_000) int moreInMinute,
      @ForAll @IntRange(max = 200_000) int moreLately,
      @ForAll @IntRange(max = 200_000) int moreWait) {
    LoadSignals slower =
        new LoadSignals(
            slower(signals.minute(), moreInMinute),
            slower(signals.recent(), moreLately),
            signals.inFlight(),
            signals.writeQueueMicros() + moreWait,
            signals.usedRate());
    long now = 1_000 * SECOND;
    assertThat(plan.evaluate(now, slower).rate())
        .isLessThanOrEqualTo(plan.evaluate(now, signals).rate());
  }

  @Property
  void reachesMaximumRateWithinSecondsWhenIdle(@ForAll("plans") SlicePlan plan) {
    SlicePlan later = plan;
    for (int i = 1; i <= 14; i++) later = later.evaluate((1_000 + i) * SECOND, LoadSignals.NONE);
    assertThat(later.rate()).isEqualTo(BOUNDS.maxRate());
    assertThat(later.throttledFor(1_014 * SECOND)).isZero();
  }

  @Property
  void staysAtMinimumRateUnderConstantOverload(
      @ForAll("plans") SlicePlan plan, @ForAll("overloads") LoadSignals overload) {
    SlicePlan later = plan;
    for (int i = 1; i <= 9; i++) later = later.evaluate((1_000 + i) * SECOND, overload);
    assertThat(later.rate()).isEqualTo(BOUNDS.minRate());
    assertThat(later.evaluate(1_010 * SECOND, overload).rate()).isEqualTo(BOUNDS.minRate());
  }

  @Property
  void startsRecentPeriodAfterLastReduction(
      @ForAll("plans") SlicePlan plan, @ForAll("overloads") LoadSignals overload) {
    SlicePlan cut = plan.evaluate(1_000 * SECOND, overload);
    assertThat(cut.recentSinceNanos(1_001 * SECOND)).isEqualTo(1_000 * SECOND);
    assertThat(cut.recentSinceNanos(1_100 * SECOND))
        .isEqualTo(1_100 * SECOND - Latency.RECENT.toNanos());
  }

  private static ForegroundLatency slower(ForegroundLatency load, long micros) {
    return new ForegroundLatency(slower(load.reads(), micros), slower(load.writes(), micros));
  }

  /** Latencies of zero requests are zero. */
  private static Tail slower(Tail tail, long micros) {
    return tail.count() == 0 ? tail : new Tail(tail.count(), tail.p99() + micros);
  }

  @Provide
  Arbitrary<SlicePlan.Bounds> bounds() {
    return Combinators.combine(
            Arbitraries.integers().between(1, 3_000), Arbitraries.integers().between(0, 5_000))
        .as((floor, more) -> new SlicePlan.Bounds(50_000, 100_000, floor, floor + more));
  }

  /** Plans at second 1,000, with an earlier reduction. */
  @Provide
  Arbitrary<SlicePlan> plans() {
    return Combinators.combine(
            Arbitraries.integers().between(BOUNDS.minRate(), BOUNDS.maxRate()),
            Arbitraries.of(RateReason.class),
            Arbitraries.longs().between(980 * SECOND, 999 * SECOND),
            Arbitraries.of(true, false))
        .as((rate, found, cut, held) ->
            new SlicePlan(BOUNDS, rate, found, cut, held, cut, new Baseline(0, 0, cut)));
  }

  /** The signals of a node with background work. */
  @Provide
  Arbitrary<LoadSignals> signals() {
    return Combinators.combine(
            loads(),
            loads(),
            Arbitraries.longs().between(0, 3),
            Arbitraries.longs().between(0, 300_000),
            Arbitraries.integers().between(10, 3_000))
        .as(LoadSignals::new);
  }

  @Provide
  Arbitrary<LoadSignals> overloads() {
    return signals()
        .filter(s -> s.recent().count() > 0 && s.recent().p99() > 2 * 50_000)
        .map(s -> new LoadSignals(s.minute(), s.recent(), s.inFlight(), 0, s.usedRate()));
  }

  private static Arbitrary<ForegroundLatency> loads() {
    return Combinators.combine(tails(), tails()).as(ForegroundLatency::new);
  }

  private static Arbitrary<Tail> tails() {
    Arbitrary<Tail> some =
        Combinators.combine(
                Arbitraries.longs().between(1, 100), Arbitraries.longs().between(0, 300_000))
            .as(Tail::new);
    return Arbitraries.oneOf(some, some, Arbitraries.just(Tail.NOTHING));
  }
}
