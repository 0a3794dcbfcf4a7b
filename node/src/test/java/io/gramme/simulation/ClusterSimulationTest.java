package io.gramme.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.gramme.simulation.ClusterSimulation.Verdict;
import io.gramme.simulation.Scenario.Options;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Runs 50 histories; {@code -Dgramme.simulation.seeds=N} sets the number. The multi-JVM tests run
 * the next 200.
 */
class ClusterSimulationTest {

  private static final int OPERATIONS = 200;
  private static final int SEEDS = Integer.getInteger("gramme.simulation.seeds", 64);

  /** The counts show that the histories test something. */
  @Test
  void keepsInvariantsUnderAllFaults() {
    int writes = 0;
    int acknowledged = 0;
    int required = 0;
    int reaped = 0;
    int repeats = 0;
    int promisedResults = 0;
    int disputedEntries = 0;
    TokenPromise.Counts tokens = TokenPromise.Counts.NONE;
    for (long seed = 1; seed <= SEEDS; seed++) {
      Verdict verdict = ClusterSimulation.run(Scenario.of(Options.of(seed, OPERATIONS)));
      if (!verdict.isGood()) {
        fail(
            "%s%n%s%nagain with: scripts/simulate --seed %d --ops %d%n%s",
            verdict.broken(), verdict.scenario(), seed, OPERATIONS, verdict.trace());
      }
      writes += verdict.figures().writes();
      acknowledged += verdict.figures().acknowledged();
      required += verdict.figures().required();
      repeats += verdict.figures().repeats();
      reaped += verdict.figures().reaped();
      promisedResults += verdict.figures().promisedResults();
      disputedEntries += verdict.figures().disputedEntries();
      tokens = tokens.plus(verdict.figures().tokens());
    }
    assertThat(writes).isGreaterThan(40 * SEEDS);
    assertThat(acknowledged).isGreaterThan(30 * SEEDS);
    assertThat(required).isGreaterThan(SEEDS);
    assertThat(repeats).isGreaterThan(SEEDS);
    assertThat(reaped).isGreaterThan(SEEDS / 2);
    assertThat(promisedResults).isGreaterThan(20 * SEEDS);
    assertThat(disputedEntries).isGreaterThan(SEEDS / 5);
    assertThat(tokens.satisfied()).isGreaterThan(10 * SEEDS);
    assertThat(tokens.refused()).isGreaterThan(SEEDS / 10);
    assertThat(tokens.afterReaping()).isGreaterThan(SEEDS / 5);
  }

  @Test
  @Tag("cluster")
  void repeatsHistoryOfSeed() {
    for (long seed = 1; seed <= 5; seed++) {
      Scenario scenario = Scenario.of(Options.of(seed, OPERATIONS));
      Verdict one = ClusterSimulation.withTrace(scenario);
      Verdict other = ClusterSimulation.withTrace(Scenario.of(Options.of(seed, OPERATIONS)));
      assertThat(other.trace()).isEqualTo(one.trace());
      assertThat(other.traceHash()).isEqualTo(one.traceHash());
      assertThat(ClusterSimulation.run(scenario).traceHash()).isEqualTo(one.traceHash());
    }
  }

  /** Shows that the oracle detects faults. */
  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
  @Tag("cluster")
  void detectsPlantedFault(PlantedFault fault) {
    assertDetected(fault, fault.firstSeed(), fault.pattern());
  }

  /** Shows that each check of I8 detects copies that do not know each other. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "2 | shows request .* twice",
        "19 | shows request .*, which a later one has seen and replaced",
        "29 | wins over request .*, which has seen it",
        "68 | shows .[xyz]. .*, which a later request removed or replaced"
      })
  void detectsEachEffectOfUnrelatedCopies(long firstSeed, String violation) {
    assertDetected(PlantedFault.EACH_COPY_HAS_ITS_OWN_IDENTITY, firstSeed, "I8: .*" + violation);
  }

  private static void assertDetected(PlantedFault fault, long first, String pattern) {
    for (long seed = first; seed < first + fault.seeds(); seed++) {
      Verdict verdict =
          ClusterSimulation.run(Scenario.of(Options.of(seed, OPERATIONS).with(fault)));
      if (verdict.broken().matches(pattern)) return;
    }
    fail("%s was not detected as %s", fault, pattern);
  }
}
