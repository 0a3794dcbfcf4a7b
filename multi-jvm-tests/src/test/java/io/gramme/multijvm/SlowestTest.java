package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.multijvm.Installation.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code .ci/slowest} warns of exceeded budgets, and does not fail. */
class SlowestTest {

  @TempDir private Path root;

  private final Instant now = Instant.now();

  @Test
  void warnsOfClassAboveThreePercentOfFirstTier() throws Exception {
    for (int i = 0; i < 32; i++) report("first", "Quick" + i + "Test", 3);
    report("first", "SlowTest", 4);

    assertThat(slowest(began("first", 5)))
        .contains("Warning: SlowTest takes 4.0 %", "first (budget: 6)")
        .containsOnlyOnce("Warning");
  }

  @Test
  void warnsOfShardAbove175PercentOfFirstTier() throws Exception {
    assertThat(slowest(began("first", 19), began("ring", 15), began("ports", 8)))
        .contains("Warning: the shard ports", "4.0  first", "7.0  ring")
        .containsOnlyOnce("Warning");
  }

  @Test
  void reportsRunOfCiWithoutClassesOfEarlierRuns() throws Exception {
    report("ring", "NewTest", 70);
    Files.setLastModifiedTime(report("ring", "OldTest", 80), FileTime.from(Instant.EPOCH));

    assertThat(slowest(began("first", 30), began("fixed", 24), began("ring", 9)))
        .contains("70  node: NewTest", "the whole run (budget: 35)")
        .doesNotContain("OldTest")
        .endsWith("3 passed, 3 failed, 4 skipped\n");
  }

  private Path report(String part, String name, int seconds) throws IOException {
    Path folder = Files.createDirectories(root.resolve("node/target/surefire-reports/" + part));
    String suite =
        "<testsuite name='io.%s' time='%d.0' tests='10' errors='1' skipped='4' failures='2'>";
    return Files.writeString(
        folder.resolve("TEST-" + name + ".xml"), suite.formatted(name, seconds).replace('\'', '"'));
  }

  private String began(String part, int minutesAgo) {
    return part + "=" + now.minus(Duration.ofMinutes(minutesAgo)).toEpochMilli();
  }

  private String slowest(String... parts) throws Exception {
    Files.copy(
        Path.of("../.ci/slowest"), Files.createDirectory(root.resolve(".ci")).resolve("slowest"));
    Outcome outcome =
        new Installation(root).type("bash .ci/slowest " + String.join(" ", parts), Map.of());
    assertThat(outcome.exitCode()).as(outcome.text()).isZero();
    return outcome.text();
  }
}
