package io.gramme.simulation.expiry;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.simulation.PlantedFault;
import io.gramme.simulation.Totals;
import io.gramme.simulation.Verdict;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("cluster")
class ExpirySimulationTest {

  private static final ExpiryHistories HISTORIES = new ExpiryHistories();
  private static final int SEEDS = 50;
  private static final int MAX_SEARCH = 1_000;

  @Test
  void mapsKeepWhatLivesAndNothingElseUnderFaults() {
    Totals totals = new Totals();
    for (long seed = 1; seed <= SEEDS; seed++) {
      Verdict verdict = HISTORIES.run(seed, PlantedFault.NONE);
      assertThat(verdict.violation())
          .as("scripts/simulate expiry --trace --from " + seed)
          .isEmpty();
      totals.add(verdict);
    }
    assertThat(totals.missing(HISTORIES.events())).as("events that no history contains").isEmpty();
  }

  @ParameterizedTest
  @MethodSource("faults")
  void findsPlantedFault(PlantedFault fault) {
    String pattern = ExpiryHistories.FAULTS.get(fault);
    boolean isFound =
        LongStream.range(1, MAX_SEARCH)
            .anyMatch(seed -> HISTORIES.run(seed, fault).violation().orElse("").matches(pattern));
    assertThat(isFound).as("%s is detected as %s", fault, pattern).isTrue();
  }

  static Set<PlantedFault> faults() {
    return HISTORIES.faults();
  }
}
