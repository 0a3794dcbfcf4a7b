package io.gramme.request.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.request.coordination.TransferSimulation.Fault;
import java.util.List;
import java.util.stream.LongStream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Reads, queries and writes in a {@link TransferSimulation} at all stages of the transfer. */
class TransferSimulationProperties {

  private static final int ENOUGH = 600;

  /**
   * With R+W&gt;N, no read returns an older value or "not found". No query misses an entry or
   * returns a removed one. The transfer ends, and requests with the new ring succeed.
   */
  @Property(tries = 500)
  void readsReturnEarlierWritesAtEachStage(@ForAll long seed) {
    TransferSimulation simulation = new TransferSimulation(seed, Fault.NONE).execute();
    assertThat(simulation.stale).isEmpty();
    assertThat(simulation.isSettledEverywhere()).isTrue();
    assertThat(simulation.reads.get(simulation.reads.size() - 1).outcomes)
        .singleElement()
        .isNotInstanceOf(ReadOutcome.Refused.class);
    if (!simulation.hasQueries) return;
    assertThat(simulation.queries.get(simulation.queries.size() - 1).results())
        .as("%s", simulation.log)
        .isPresent();
  }

  /** Shows that the simulation detects faults. */
  @ParameterizedTest
  @EnumSource(value = Fault.class, mode = EnumSource.Mode.EXCLUDE, names = "NONE")
  void detectsEachOmittedTransferStep(Fault fault) {
    assertThat(LongStream.range(0, ENOUGH).boxed())
        .anyMatch(seed -> !new TransferSimulation(seed, fault).execute().stale.isEmpty());
  }

  /** Shows that requests of different stages meet. */
  @Example
  void simulationMixesRequestsOfAllStages() {
    int written = 0;
    int found = 0;
    int writesMoved = 0;
    int readsMoved = 0;
    int queried = 0;
    int queriedAfterFence = 0;
    for (long seed = 0; seed < 200; seed++) {
      TransferSimulation simulation = new TransferSimulation(seed, Fault.NONE).execute();
      written += simulation.acknowledged.size();
      for (SimulatedRead read : simulation.reads) {
        if (read.outcomes.stream().anyMatch(ReadOutcome.Found.class::isInstance)) found++;
        if (read.outcomes.contains(MOVED_READ)) readsMoved++;
      }
      for (SimulatedQuery query : simulation.queries) {
        if (query.results().orElse(List.of()).isEmpty()) continue;
        queried++;
        if (query.hasMetFence()) queriedAfterFence++;
      }
      for (SimulatedWrite write : simulation.writes) {
        if (write.outcomes.contains(MOVED_WRITE)) writesMoved++;
      }
    }
    assertThat(written).isGreaterThan(500);
    assertThat(found).isGreaterThan(500);
    assertThat(writesMoved).isGreaterThan(20);
    assertThat(readsMoved).isGreaterThan(20);
    assertThat(queried).isGreaterThan(100);
    assertThat(queriedAfterFence).isPositive();
  }

  private static final ReadOutcome MOVED_READ = new ReadOutcome.Refused(new Refusal.RingChanged());
  private static final WriteOutcome MOVED_WRITE =
      new WriteOutcome.Refused(new Refusal.RingChanged());
}
