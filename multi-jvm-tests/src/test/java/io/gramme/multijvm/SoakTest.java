package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Five real nodes keep their promises under the faults of {@code scripts/soak}. */
@Tag("cluster")
class SoakTest {

  /** The script ends by itself, with a reason, if the ring does not heal. */
  private static final long TIMEOUT_MINUTES = 20;

  private static final List<String> FAULTS_OF_TWO_ROUNDS =
      List.of(
          "short pause",
          "long pause",
          "kill",
          "partition",
          "lost disk",
          "leave",
          "replacement",
          "power loss",
          "failed sync");

  @Test
  @Timeout(value = TIMEOUT_MINUTES + 1, unit = TimeUnit.MINUTES)
  void historyOfTwoRoundsHasNoViolation(@TempDir Path folder)
      throws IOException, InterruptedException {
    assertThat(summaryOfPassedRun(folder, 2)).contains(FAULTS_OF_TWO_ROUNDS);
  }

  @Test
  @Tag("long")
  @Timeout(value = TIMEOUT_MINUTES + 1, unit = TimeUnit.MINUTES)
  void historyHasNoViolationUnderEveryKindOfFault(@TempDir Path folder)
      throws IOException, InterruptedException {
    assertThat(summaryOfPassedRun(folder, 4)).contains(FAULTS_OF_TWO_ROUNDS).contains("join");
  }

  private static String summaryOfPassedRun(Path folder, int minutes)
      throws IOException, InterruptedException {
    Path output = folder.resolve("output");
    ProcessBuilder command =
        new ProcessBuilder("scripts/soak", "--seed", "1", "--minutes", Integer.toString(minutes))
            .directory(Path.of("..").toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    command.environment().putAll(environment(Ports.free()));

    Process soak = command.start();
    if (!soak.waitFor(TIMEOUT_MINUTES, TimeUnit.MINUTES)) soak.destroy();
    int exitCode = soak.waitFor();

    String summary = Files.readString(output);
    assertThat(exitCode).as(summary).isZero();
    assertThat(summary).endsWith("verdict       passed\n");
    return summary;
  }

  private static Map<String, String> environment(Ports ports) {
    return Map.of(
        "GRAMME_DEV_HTTP_PORT", Integer.toString(ports.http(0)),
        "GRAMME_DEV_PB_PORT", Integer.toString(ports.pb(0)),
        "GRAMME_DEV_REDIS_PORT", Integer.toString(ports.redis(0)),
        "GRAMME_DEV_ARTERY_PORT", Integer.toString(ports.artery(0)),
        // Five nodes share few cores, and run for a few minutes.
        "GRAMME_JVM_OPTIONS", "-XX:TieredStopAtLevel=1",
        "JAVA_HOME", System.getProperty("java.home"));
  }
}
