package io.gramme.simulation.feed;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.simulation.PlantedFault;
import io.gramme.simulation.Totals;
import io.gramme.simulation.Verdict;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("cluster")
class FeedSimulationTest {

  private static final FeedHistories HISTORIES = new FeedHistories();
  private static final int SEEDS = 64;
  private static final int MAX_SEARCH = 1_000;

  /** {@code ClusterSimulationTest} requires it of its histories, which have more moves. */
  private static final Set<Enum<?>> RARE = Set.of(FeedEvent.FENCED_LISTINGS);

  /** Where the search for a fault begins, among the seeds of its theme. It only saves time. */
  private static final Map<PlantedFault, Integer> SEARCH_FROM =
      Map.ofEntries(
          Map.entry(PlantedFault.ONLY_COORDINATOR_LOGS, 2),
          Map.entry(PlantedFault.EXPIRY_NOT_LOGGED, 3),
          Map.entry(PlantedFault.POSITION_WITHOUT_START, 88),
          Map.entry(PlantedFault.READS_PAST_OPEN_NUMBER, 4),
          Map.entry(PlantedFault.IGNORES_TRIMMING, 2),
          Map.entry(PlantedFault.SKIPS_UNREADABLE_KEY, 42));

  @Test
  void mirrorEqualsBucketUnderEveryFault() {
    Totals totals = new Totals();
    for (long seed = 1; seed <= SEEDS; seed++) {
      Verdict verdict = HISTORIES.run(seed, PlantedFault.NONE);
      assertThat(verdict.violation()).as(command(seed)).isEmpty();
      totals.add(verdict);
    }
    assertThat(totals.missing(HISTORIES.events()))
        .as("events that no history contains")
        .isSubsetOf(RARE);
  }

  @ParameterizedTest
  @MethodSource("faults")
  void findsPlantedFault(PlantedFault fault) {
    long seed =
        IntStream.range(SEARCH_FROM.getOrDefault(fault, 0), MAX_SEARCH)
            .mapToLong(FeedHistories.THEMES.get(fault)::seed)
            .filter(each -> hasWrongMirror(HISTORIES.run(each, fault)))
            .findFirst()
            .orElseThrow(() -> new AssertionError("no history reveals " + fault));
    assertThat(HISTORIES.run(seed, PlantedFault.NONE).violation()).as(command(seed)).isEmpty();
  }

  @Test
  void repeatsHistoryOfSeed() {
    for (Theme theme : List.of(Theme.ANYTHING, Theme.MOVES)) {
      Verdict traced = HISTORIES.runTraced(theme.seed(1), PlantedFault.NONE);
      assertThat(traced.trace()).contains("the mirror has");
      assertThat(HISTORIES.run(theme.seed(1), PlantedFault.NONE).traceHash())
          .isEqualTo(traced.traceHash());
    }
  }

  static Set<PlantedFault> faults() {
    return HISTORIES.faults();
  }

  private static boolean hasWrongMirror(Verdict verdict) {
    return verdict.violation().filter(it -> it.startsWith("the mirror has")).isPresent();
  }

  private static String command(long seed) {
    return "scripts/simulate feed --from " + seed + " --trace";
  }
}
