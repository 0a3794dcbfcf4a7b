package io.gramme.bench.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("tools")
class ProcessFiguresTest {

  @TempDir private Path process;

  @Test
  void parsesTimesAfterUnusualProcessName() throws IOException {
    Files.writeString(
        process.resolve("stat"), "7 (a) b 1 (c) S 1 7 7 0 -1 4194560 1 2 3 4 150 50 0 0 20 0 9");
    Files.writeString(
        process.resolve("status"),
        "Name:\tjava\nVmHWM:\t  4096 kB\nVmRSS:\t  2048 kB\nRssAnon:\t  1 kB\nThreads:\t3\n");
    assertThat(ProcessFigures.of(process))
        .isEqualTo(new ProcessFigures(2_000_000, 2_097_152, 1_024, 4_194_304));
  }

  @Test
  void valuesOfMissingProcessAreZero() {
    assertThat(ProcessFigures.of(process.resolve("missing")))
        .isEqualTo(new ProcessFigures(0, 0, 0, 0));
  }
}
