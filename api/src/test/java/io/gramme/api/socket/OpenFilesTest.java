package io.gramme.api.socket;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OpenFilesTest {

  @ParameterizedTest
  @CsvSource({
    "65536, 1024, 4096, 1024, 4096",
    "8192, 1024, 4096, 1024, 2944",
    "8192, 4096, 1024, 2944, 1024",
    "1024, 1024, 4096, 192, 192",
    "1024, 1024, 0, 384, 0",
    "256, 1024, 4096, 1024, 4096"
  })
  void dividesHalfOfTheFilesAmongThePorts(
      long max, int first, int second, int ofFirst, int ofSecond) {
    OpenFiles files = OpenFiles.of(max, first, second);
    assertThat(files.connections(first)).isEqualTo(ofFirst);
    assertThat(files.connections(second)).isEqualTo(ofSecond);
  }

  @Test
  void givesMarginsOnlyFilesThatAreLeft() {
    assertThat(OpenFiles.of(8192, 1024, 4096).marginPerPort()).isZero();
    assertThat(OpenFiles.of(8192, 1024, 2048).marginPerPort()).isEqualTo(448);
  }

  @Test
  void leavesAQuarterToNewConnections() {
    assertThat(OpenFiles.of(1024, 10).newConnections(8192)).isEqualTo(256);
    assertThat(OpenFiles.of(65536, 10).newConnections(8192)).isEqualTo(8192);
  }
}
