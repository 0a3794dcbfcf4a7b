package io.gramme.drill;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class DrillTest {

  @Test
  @Tag("cluster")
  void findsNoFaultInOneSeed(@TempDir Path work) {
    assertThat(faults(work, "--seed", "104", "--steps", "16")).isEmpty();
  }

  /** The timeout exceeds the drill's own limit, because JUnit deletes the worlds at a timeout. */
  @Test
  @Tag("long")
  @Timeout(value = 130, unit = TimeUnit.MINUTES)
  void findsNoFaultInAnyPossiblePair(@TempDir Path work) {
    assertThat(faults(work, "--cover", "--worlds", "3", "--seconds", "7200")).isEmpty();
  }

  static List<String> faults(Path work, String... arguments) {
    String[] all =
        Stream.concat(Stream.of(arguments), Stream.of("--work", work.toString()))
            .toArray(String[]::new);
    return new Drill(Options.parse(all), System.out).run();
  }
}
