package io.gramme.simulation.vnodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ConsensusSimulationTest {

  private static final int SEEDS = 200;

  /** Each fault shows in several percent of its histories, so the search seldom needs 100. */
  private static final int MAX_SEARCH = 1_000;

  private final ConsensusSimulation simulation = new ConsensusSimulation();

  @Test
  void keepsKeysLinearizableUnderEveryFault() {
    Set<Event> missing = Event.ofConsensus();
    for (long seed = 1; seed <= SEEDS; seed++) {
      Verdict verdict = simulation.run(seed, PlantedFault.NONE, false);
      assertThat(verdict.violation()).as(command(seed)).isEmpty();
      missing.removeIf(event -> verdict.counts()[event.ordinal()] > 0);
    }
    assertThat(missing).as("events that no history contains").isEmpty();
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
  void findsPlantedFault(PlantedFault fault) {
    long seed =
        IntStream.range(0, MAX_SEARCH)
            .mapToLong(fault.theme()::seed)
            .filter(each -> simulation.run(each, fault, false).violation().isPresent())
            .findFirst()
            .orElseThrow(() -> new AssertionError("no history reveals " + fault));

    assertThat(simulation.run(seed, fault, false).violation().orElseThrow())
        .as(command(seed) + " --fault " + fault.label())
        .containsPattern("not linearizable|two revisions|two proposals|failed write took effect");
    assertThat(simulation.run(seed, PlantedFault.NONE, false).violation())
        .as(command(seed))
        .isEmpty();
  }

  @Test
  void repeatsHistoryOfSeed() {
    for (Scenario.Theme theme : Scenario.Theme.values()) {
      Verdict traced = simulation.run(theme.seed(1), PlantedFault.NONE, true);
      assertThat(traced.trace()).contains("Accept");
      assertThat(simulation.run(theme.seed(1), PlantedFault.NONE, true).trace())
          .isEqualTo(traced.trace());
      assertThat(simulation.run(theme.seed(1), PlantedFault.NONE, false).counts())
          .isEqualTo(traced.counts());
    }
  }

  private static String command(long seed) {
    return "scripts/simulate consensus --from " + seed + " --trace";
  }
}
