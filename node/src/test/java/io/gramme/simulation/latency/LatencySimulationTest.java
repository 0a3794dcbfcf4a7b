package io.gramme.simulation.latency;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.simulation.PlantedFault;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("cluster")
class LatencySimulationTest {
  private static final LatencyHistories HISTORIES = new LatencyHistories();

  @ParameterizedTest
  @EnumSource
  void servesClientsOfHealthyMembersWithoutStorm(Illness illness) {
    assertThat(HISTORIES.run(illness.ordinal(), PlantedFault.NONE).violation())
        .as("scripts/simulate latency --from " + illness.ordinal())
        .isEmpty();
  }

  @ParameterizedTest
  @EnumSource(names = {"STUTTER", "SLOW_DISK", "SLOW_LINK"})
  void missesSlaWhenLatenessIsIgnored(Illness illness) {
    assertThat(
            HISTORIES
                .run(illness.ordinal(), PlantedFault.LATENESS_IGNORED)
                .violation()
                .orElseThrow())
        .contains("misses the SLA");
  }
}
