package io.gramme.simulation.expiry;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.simulation.FaultSearch;
import io.gramme.simulation.PlantedFault;
import io.gramme.simulation.Totals;
import io.gramme.simulation.Verdict;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("cluster")
class ExpirySimulationTest {

  private static final ExpiryHistories HISTORIES = new ExpiryHistories();
  private static final int SEEDS = 50;

  /** Where the search for a fault begins. It only saves time. */
  private static final Map<PlantedFault, Integer> SEARCH_FROM =
      Map.of(
          PlantedFault.SERVE_WITH_DISPUTED_TIME,
          85,
          PlantedFault.EXPIRED_STATE_BECOMES_TOMBSTONE,
          84,
          PlantedFault.TIME_OF_UPDATE_ENDS_STATES,
          105);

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
    FaultSearch.assertDetected(HISTORIES, fault, SEARCH_FROM.getOrDefault(fault, 1), pattern);
  }

  static Set<PlantedFault> faults() {
    return HISTORIES.faults();
  }
}
