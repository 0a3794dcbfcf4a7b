package io.gramme.request.coordination.write;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.CoreRule;
import io.gramme.core.model.NodeId;
import io.gramme.request.coordination.ReadOutcome;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** Reads and writes in a {@link CoordinationSimulation}. */
@CoreRule
class WriteRoundSimulationProperties {

  /**
   * The simulation itself asserts that {@code Written} implies W, PW, DW and node_confirms, that
   * candidates are tried once and in order, that no write is forwarded twice, and that reads return
   * acknowledged writes if R and W overlap.
   */
  @Property
  void answersEachClientOnceAndCorrectly(@ForAll long seed) {
    CoordinationSimulation simulation = new CoordinationSimulation(seed).execute();
    for (SimulatedWrite write : simulation.writes) {
      if (write.isRunning()) assertThat(write.outcomes).as("%s", simulation.log).hasSize(1);
    }
    for (SimulatedRead read : simulation.reads) {
      if (read.isRunning()) assertThat(read.outcomes).as("%s", simulation.log).hasSize(1);
    }
  }

  /** Applies to every version that a round has received, whatever response the client got. */
  @Property
  void storesVersionOrHintOrRequiresRepairForEachPrimary(@ForAll long seed) {
    CoordinationSimulation simulation = new CoordinationSimulation(seed).execute();
    for (SimulatedWrite write : simulation.writes) {
      assertThat(write.isOver()).as("%s", simulation.log).isTrue();
      if (!write.isRunning() || write.replicated.isEmpty()) continue;
      for (NodeId primary : simulation.primaries) {
        assertThat(simulation.isStoredOrPending(primary, write.replicated.get()))
            .as("%s at %s after %s", write.replicated.get().dot(), primary, simulation.log)
            .isTrue();
      }
    }
  }

  /** Shows that the simulation acknowledges writes and returns values. */
  @Example
  void simulationWritesAndReads() {
    int written = 0;
    int found = 0;
    int forwarded = 0;
    int hinted = 0;
    int repairs = 0;
    int madeByFallbacks = 0;
    for (long seed = 0; seed < 200; seed++) {
      CoordinationSimulation simulation = new CoordinationSimulation(seed).execute();
      written += simulation.acknowledged.size();
      for (SimulatedRead read : simulation.reads) {
        if (read.outcomes.stream().anyMatch(ReadOutcome.Found.class::isInstance)) found++;
      }
      for (SimulatedWrite write : simulation.writes) {
        if (!write.attempted.isEmpty() && !write.attempted.get(0).equals(write.coordinator))
          forwarded++;
        if (write.replicated.isPresent() && simulation.fallbacks.contains(write.coordinator))
          madeByFallbacks++;
      }
      hinted += simulation.hints.size();
      repairs += simulation.requiredRepairs.size();
    }
    assertThat(written).isGreaterThan(200);
    assertThat(found).isGreaterThan(100);
    assertThat(forwarded).isGreaterThan(50);
    assertThat(hinted).isGreaterThan(100);
    assertThat(repairs).isGreaterThan(50);
    assertThat(madeByFallbacks).isGreaterThan(20);
  }
}
