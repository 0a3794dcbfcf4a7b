package io.gramme.simulation.vnodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.simulation.vnodes.FeedScenario.Theme;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class FeedSimulationTest {

  private static final int SEEDS = 64;
  private static final int MAX_SEARCH = 1_000;

  /** Where the search begins for faults that few histories reveal. It only saves time. */
  private static final Map<FeedFault, Integer> SEARCH_FROM =
      Map.of(FeedFault.POSITION_WITHOUT_START, 31, FeedFault.SKIPS_UNREADABLE_KEY, 18);

  private final FeedSimulation simulation = new FeedSimulation();

  @Test
  void mirrorEqualsBucketUnderEveryFault() {
    Set<Event> missing = Event.ofFeeds();
    for (long seed = 1; seed <= SEEDS; seed++) {
      Verdict verdict = simulation.run(seed, FeedFault.NONE, false);
      assertThat(verdict.violation()).as(command(seed)).isEmpty();
      missing.removeIf(event -> verdict.counts()[event.ordinal()] > 0);
    }
    assertThat(missing).as("events that no history contains").isEmpty();
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
  void findsPlantedFault(FeedFault fault) {
    long seed =
        IntStream.range(SEARCH_FROM.getOrDefault(fault, 0), MAX_SEARCH)
            .mapToLong(fault.theme()::seed)
            .filter(each -> hasWrongMirror(simulation.run(each, fault, false)))
            .findFirst()
            .orElseThrow(() -> new AssertionError("no history reveals " + fault));

    assertThat(simulation.run(seed, FeedFault.NONE, false).violation()).as(command(seed)).isEmpty();
  }

  @Test
  void repeatsHistoryOfSeed() {
    for (Theme theme : List.of(Theme.ANYTHING, Theme.MOVES)) {
      Verdict traced = simulation.run(theme.seed(1), FeedFault.NONE, true);
      assertThat(traced.trace()).contains("the mirror has");
      assertThat(simulation.run(theme.seed(1), FeedFault.NONE, false).counts())
          .isEqualTo(traced.counts());
    }
  }

  private static boolean hasWrongMirror(Verdict verdict) {
    return verdict.violation().filter(it -> it.startsWith("the mirror has")).isPresent();
  }

  private static String command(long seed) {
    return "scripts/simulate feed --from " + seed + " --trace";
  }
}
