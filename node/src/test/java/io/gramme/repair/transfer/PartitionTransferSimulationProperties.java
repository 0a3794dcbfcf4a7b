package io.gramme.repair.transfer;

import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;

/** Transfers with faults end, and publish only correct progress. */
class PartitionTransferSimulationProperties {

  @Property(tries = 2_000)
  void isCompleteOnlyAfterFencesAndComparison(
      @ForAll long seed, @ForAll @IntRange(max = 600) int faults) {
    new TransferSimulation(seed).run(faults);
  }
}
