package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Continues the histories of {@code ClusterSimulationTest} in module {@code node}. */
@Tag("histories")
class LongSimulationTest {

  @Test
  void keepsInvariantsIn100Histories() throws IOException, InterruptedException {
    Process simulation =
        new ProcessBuilder("scripts/simulate", "--seed", "71", "--seeds", "100", "--stop")
            .directory(Path.of("..").toFile())
            .redirectErrorStream(true)
            .start();
    String output = new String(simulation.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(simulation.waitFor()).as(output).isZero();
    assertThat(output).contains("100 histories, 0 failed");
  }
}
