package io.gramme.core.causality;

import io.gramme.CoreRule;
import io.gramme.core.causality.Simulation.Promise;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.constraints.IntRange;

/**
 * Compares causality with an oracle that records the true history of each writer. Messages and log
 * tails are lost, hints arrive late, partitions move, disks are wiped and backups restored.
 */
@CoreRule
class CausalityOracleProperties {

  /** More entries than any run has writes. */
  private static final int UNBOUNDED = 1_000;

  @Property(tries = 600, shrinking = ShrinkingMode.OFF)
  void keepsSiblingsExactlyWhenNeitherWriterReadTheOther(
      @ForAll long seed, @ForAll @IntRange(min = 50, max = 200) int steps) {
    new Simulation(seed, Promise.EXACT, UNBOUNDED).run(steps).settle();
  }

  @Property(tries = 400, shrinking = ShrinkingMode.OFF)
  void losesNoVersionWhenVectorsArePruned(
      @ForAll long seed,
      @ForAll @IntRange(min = 50, max = 200) int steps,
      @ForAll @IntRange(min = 2, max = 4) int vectorLimit) {
    new Simulation(seed, Promise.NO_LOSS, vectorLimit).run(steps).settle();
  }

  @Property(tries = 400, shrinking = ShrinkingMode.OFF)
  void keepsNewestKnownVersionWithLastWriteWins(
      @ForAll long seed,
      @ForAll @IntRange(min = 50, max = 200) int steps,
      @ForAll @IntRange(min = 2, max = 40) int vectorLimit) {
    new Simulation(seed, Promise.LAST_WRITE_WINS, vectorLimit).run(steps).settle();
  }
}
