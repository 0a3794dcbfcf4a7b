package io.gramme.simulation.scale;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.simulation.scale.ScaleSimulation.Result;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Rings of 10 and 100 nodes. {@code scripts/simulate scale} simulates larger ones. */
@Tag("cluster")
class ScaleSimulationTest {

  private static final long SEED = 7;
  private static Result small;
  private static Result large;

  @BeforeAll
  static void run() {
    try (MessageSizes sizes = new MessageSizes()) {
      small = ScaleSimulation.run(10, SEED, sizes);
      large = ScaleSimulation.run(100, SEED, sizes);
    }
  }

  @Test
  void trafficOfSteadyRingGrowsNoFasterThanLogarithm() {
    assertThat(
            ScaleCommand.isLogarithmic(
                List.of(small, large), result -> result.steady().allMessages()))
        .as("messages: %s, %s", small.steady().messages(), large.steady().messages())
        .isTrue();
    assertThat(
            ScaleCommand.isLogarithmic(List.of(small, large), result -> result.steady().allBytes()))
        .as("bytes: %s, %s", small.steady().bytes(), large.steady().bytes())
        .isTrue();
  }

  @Test
  void allNodesKnowNewMemberWithinSeconds() {
    for (Result result : List.of(small, large)) {
      assertThat(result.joinKnownMillis()).isBetween(0L, 5_000L);
      assertThat(result.joinDoneMillis()).isBetween(0L, 60_000L);
    }
  }

  @Test
  void allNodesDetectFailedRackAndItsReturn() {
    for (Result result : List.of(small, large)) {
      assertThat(result.rackLostMillis()).isBetween(0L, 10_000L);
      assertThat(result.rackBackMillis()).isBetween(0L, 10_000L);
    }
  }

  /** Lost messages and slow links make no node look unreachable. */
  @Test
  void reachesAllNodesOfSteadyRing() {
    for (Result result : List.of(small, large)) assertThat(result.steady().unreachable()).isZero();
  }
}
