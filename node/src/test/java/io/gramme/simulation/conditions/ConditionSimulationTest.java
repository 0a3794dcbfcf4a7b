package io.gramme.simulation.conditions;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.simulation.PlantedFault;
import io.gramme.simulation.Totals;
import io.gramme.simulation.Verdict;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("cluster")
class ConditionSimulationTest {

  private static final ConditionHistories HISTORIES = new ConditionHistories();
  private static final int SEEDS = 80;
  private static final int MAX_SEARCH = 1_000;
  private static final String TWO_WINNERS = "succeed with one precondition";
  private static final String LOST_CHECK = TWO_WINNERS + "|failed rival|without a check|wins over";

  /** The faults that must show as something else than a condition that has not held. */
  private static final Map<PlantedFault, String> VIOLATIONS =
      Map.of(
          PlantedFault.READ_THEN_WRITE, TWO_WINNERS,
          PlantedFault.REFUSAL_AFTER_PROPOSAL, "is refused, and a read can return it",
          PlantedFault.BALLOT_COVERS_ALL_LOWER, "without what that has replaced|is lost");

  /** Where the search for a fault begins, among the seeds of its theme. It only saves time. */
  private static final Map<PlantedFault, Integer> SEARCH_FROM =
      Map.of(
          PlantedFault.PROMISES_LOST_AT_START,
          21,
          PlantedFault.READ_THEN_WRITE,
          8,
          PlantedFault.NEW_REPLICA_WITHOUT_RECORDS,
          45);

  @Test
  void keepsConditionsAtomicUnderEveryFault() {
    Totals totals = new Totals();
    for (long seed = 1; seed <= SEEDS; seed++) {
      Verdict verdict = HISTORIES.run(seed, PlantedFault.NONE);
      assertThat(verdict.violation()).as(command(seed)).isEmpty();
      totals.add(verdict);
    }
    assertThat(totals.missing(HISTORIES.events())).as("events that no history contains").isEmpty();
  }

  @ParameterizedTest
  @MethodSource("faults")
  void findsPlantedFault(PlantedFault fault) {
    String pattern = ".*(" + VIOLATIONS.getOrDefault(fault, LOST_CHECK) + ").*";
    long seed =
        IntStream.range(SEARCH_FROM.getOrDefault(fault, 0), MAX_SEARCH)
            .mapToLong(ConditionHistories.THEMES.get(fault)::seed)
            .filter(each -> HISTORIES.run(each, fault).violation().orElse("").matches(pattern))
            .findFirst()
            .orElseThrow(() -> new AssertionError("no history reveals " + fault));
    assertThat(HISTORIES.run(seed, PlantedFault.NONE).violation()).as(command(seed)).isEmpty();
  }

  static Set<PlantedFault> faults() {
    return HISTORIES.faults();
  }

  private static String command(long seed) {
    return "scripts/simulate conditions --from " + seed + " --trace";
  }
}
