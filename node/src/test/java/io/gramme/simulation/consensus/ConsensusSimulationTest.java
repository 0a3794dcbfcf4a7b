package io.gramme.simulation.consensus;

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
class ConsensusSimulationTest {

  private static final ConsensusHistories HISTORIES = new ConsensusHistories();
  private static final int SEEDS = 200;
  private static final int MAX_SEARCH = 1_000;

  /** Where the search for a fault begins, among the seeds of its theme. It only saves time. */
  private static final Map<PlantedFault, Integer> SEARCH_FROM =
      Map.ofEntries(
          Map.entry(PlantedFault.VOTES_NOT_SYNCED, 20),
          Map.entry(PlantedFault.EMPTY_DISK_VOTES, 11),
          Map.entry(PlantedFault.ENROLMENT_WITHOUT_WAIT, 39),
          Map.entry(PlantedFault.ENROLMENT_WITHOUT_PROMISES, 6),
          Map.entry(PlantedFault.COPY_COUNTS_AS_VOTE, 5),
          Map.entry(PlantedFault.NO_FENCE, 7),
          Map.entry(PlantedFault.EXPIRY_WITHOUT_VOTE, 4),
          Map.entry(PlantedFault.DAMAGE_KEEPS_VOTER_ENTRY, 57));

  @Test
  void keepsKeysLinearizableUnderEveryFault() {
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
    long seed =
        IntStream.range(SEARCH_FROM.getOrDefault(fault, 0), MAX_SEARCH)
            .mapToLong(ConsensusHistories.THEMES.get(fault)::seed)
            .filter(each -> HISTORIES.run(each, fault).violation().isPresent())
            .findFirst()
            .orElseThrow(() -> new AssertionError("no history reveals " + fault));
    assertThat(HISTORIES.run(seed, fault).violation().orElseThrow())
        .as(command(seed) + " --fault " + fault.label())
        .containsPattern("not linearizable|two revisions|two proposals|failed write took effect");
    assertThat(HISTORIES.run(seed, PlantedFault.NONE).violation()).as(command(seed)).isEmpty();
  }

  @Test
  void repeatsHistoryOfSeed() {
    for (Theme theme : Theme.values()) {
      Verdict traced = HISTORIES.runTraced(theme.seed(1), PlantedFault.NONE);
      assertThat(traced.trace()).contains("Accept");
      assertThat(HISTORIES.runTraced(theme.seed(1), PlantedFault.NONE).trace())
          .isEqualTo(traced.trace());
      assertThat(HISTORIES.run(theme.seed(1), PlantedFault.NONE).traceHash())
          .isEqualTo(traced.traceHash());
    }
  }

  static Set<PlantedFault> faults() {
    return HISTORIES.faults();
  }

  private static String command(long seed) {
    return "scripts/simulate consensus --from " + seed + " --trace";
  }
}
