package io.gramme.config;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InboundLanesTest {

  @ParameterizedTest
  @CsvSource({"1, 1", "2, 1", "7, 1", "8, 2", "16, 4", "32, 8", "192, 8"})
  void hasOneLanePerFourCores(int cores, int lanes) {
    assertThat(new InboundLanes(cores).asDefault().getInt(InboundLanes.SETTING)).isEqualTo(lanes);
  }
}
