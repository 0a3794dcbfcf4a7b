package io.gramme.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the command behind {@code scripts/simulate}. */
@Tag("cluster")
class SimulateTest {

  private static final int OPERATIONS = 120;

  /** Sets and maps of the platform have another iteration order in each process. */
  @Test
  void repeatsHistoriesInAnotherProcess() throws IOException, InterruptedException {
    String other = simulate("--seeds", "3", "--trace");
    for (long seed = 1; seed <= 3; seed++) {
      Verdict here =
          new MixedHistories(OPERATIONS, MixedHistories.ANY_NODES)
              .runTraced(seed, PlantedFault.NONE);
      assertThat(other).contains(here.trace());
      assertThat(other).contains(String.format(Locale.ROOT, "trace %016x", here.traceHash()));
    }
  }

  @Test
  void repeatsFailureAndPrintsTraceOfKey() throws IOException, InterruptedException {
    PlantedFault fault = PlantedFault.ACKNOWLEDGE_BEFORE_STORING;
    String seed = "1";
    String one = simulate("--seed", seed, "--fault", fault.name());
    assertThat(one).contains("seed " + seed + ": I1: ").contains("acknowledges");
    assertThat(simulate("--seed", seed, "--fault", fault.name())).isEqualTo(one);
  }

  private static String simulate(String... arguments) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-Xmx128m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-cp"));
    command.add(System.getProperty("java.class.path"));
    command.add(Simulate.class.getName());
    command.addAll(List.of("--ops", String.valueOf(OPERATIONS)));
    command.addAll(List.of(arguments));
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    try {
      String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      process.waitFor();
      return output;
    } finally {
      process.destroyForcibly();
    }
  }
}
