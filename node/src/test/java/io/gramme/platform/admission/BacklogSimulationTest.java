package io.gramme.platform.admission;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.platform.stats.NodeStats;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Admission control of one node with the shipped settings, in virtual time. Each write causes every
 * kind of cleanup, and a transfer takes all slices that it gets.
 */
class BacklogSimulationTest {
  private static final int TICKS_PER_SECOND = 100;
  private static final long MILLI = 1_000_000;

  private final NodeStats stats = new NodeStats(0);
  private Written written = new Written(0, 0);
  private long now;
  private final SliceGrants<WorkKind> grants =
      new SliceGrants<>(
          new Admission.Dependencies(
              new SlicePlan.Bounds(50_000, 100_000, 5, 2_000),
              1,
              16,
              stats,
              () -> written,
              () -> 0,
              () -> now,
              view -> {}),
          0);

  /** The work that is left, in slices. */
  private final Map<WorkKind, Double> backlog = new EnumMap<>(Map.of(WorkKind.TRANSFER, 1e9));

  private final Map<WorkKind, Integer> lastSecond = new EnumMap<>(WorkKind.class);

  @ParameterizedTest
  @CsvSource({
    "100, 1000, 80",
    "3000, 100, 80",
    "3000, 1000, 3000",
    "12000, 1000, 3000",
    "100, 1000000, 3000"
  })
  void noBacklogGrowsHoweverSlowTheRequestsAre(int writes, int bytes, int millis) {
    for (int second = 0; second < 90; second++) second(writes, bytes, millis);
    cleanupOf(writes, bytes)
        .forEach((kind, ofSecond) ->
            assertThat(backlog.get(kind)).as("%s", kind).isLessThan(1 + ofSecond));
    assertThat(lastSecond.get(WorkKind.TRANSFER)).isPositive();
  }

  /** Limit "Transfers yield". */
  @Test
  void latencyOfAnotherCauseStarvesNoWork() {
    var random = new SplittableRandom(1);
    assertThat(meanTransferRate(rate -> 100 + random.nextInt(40)))
        .as("ten times the minimum")
        .isGreaterThan(50);
  }

  @Test
  void workThatAddsToSuchLatencyYields() {
    assertThat(meanTransferRate(rate -> 120 + rate / 4)).isBetween(30.0, 140.0);
  }

  @Test
  void largeBacklogGetsOnlyWhatTheWritesEarnUnderOverload() {
    backlog.put(WorkKind.REAPING, 1e9);
    for (int second = 0; second < 10; second++) second(200, 100, 3_000);
    assertThat(lastSecond.get(WorkKind.REAPING)).isBetween(10, 30);
    assertThat(lastSecond.get(WorkKind.TRANSFER)).isBetween(1, 5);
  }

  @Test
  void earnedSlicesStayWithinTheMaximumRate() {
    grants.onBounds(new SlicePlan.Bounds(50_000, 100_000, 5, 20), now);
    for (int second = 0; second < 10; second++) second(3_000, 100, 3_000);
    assertThat(lastSecond.values().stream().mapToInt(it -> it).sum()).isBetween(18, 21);
  }

  private double meanTransferRate(IntUnaryOperator millisByRate) {
    int seconds = 120;
    for (int second = 0; second < seconds; second++)
      second(0, 0, millisByRate.applyAsInt(lastSecond.getOrDefault(WorkKind.TRANSFER, 0)));
    return (1e9 - backlog.get(WorkKind.TRANSFER)) / seconds;
  }

  /** Hints; expiry and reaping; compaction and change logs. */
  private static Map<WorkKind, Double> cleanupOf(int writes, int bytes) {
    return Map.of(
        WorkKind.HANDOFF,
        writes / 16.0,
        WorkKind.REAPING,
        writes / 64.0 + writes / 256.0,
        WorkKind.COMPACTION,
        3.0 * writes * bytes / (1 << 20) + writes / 8_192.0);
  }

  private void second(int writes, int bytes, int millis) {
    lastSecond.clear();
    written = new Written(written.records() + writes, written.bytes() + (long) writes * bytes);
    cleanupOf(writes, bytes).forEach((kind, slices) -> backlog.merge(kind, slices, Double::sum));
    for (int tick = 0; tick < TICKS_PER_SECOND; tick++) {
      now += 1_000 / TICKS_PER_SECOND * MILLI;
      stats.writes().record(millis * MILLI);
      work();
    }
    grants.evaluate(now);
  }

  private void work() {
    List<SliceQueue.Next<WorkKind>> granted;
    do {
      for (WorkKind kind : backlog.keySet())
        if (backlog.get(kind) >= 1)
          grants.add(kind, new SliceQueue.Request<>(kind, 1, now, Long.MAX_VALUE));
      granted = grants.grant(now);
      for (var next : granted) {
        backlog.merge(next.kind(), -1.0, Double::sum);
        lastSecond.merge(next.kind(), 1, Integer::sum);
      }
    } while (!granted.isEmpty());
  }
}
