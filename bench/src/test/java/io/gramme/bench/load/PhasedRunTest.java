package io.gramme.bench.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("tools")
class PhasedRunTest {
  @Test
  void countsFailedAndSlowRequestsInThePhaseOfTheirPlannedStart(@TempDir Path folder)
      throws IOException {
    Files.write(folder.resolve("phases"), List.of("1000 slow disk", "2000 kill", "3000 end"));
    Files.write(
        folder.resolve(LoggedRequest.FILE),
        List.of(
            "READ latency raw data: op, timestamp(ms), latency(us)",
            "READ,1100,900000",
            "Intended-READ,2300,301000",
            "READ,1500,300000",
            "VERIFY,1500,1",
            new LoggedRequest("PUT", true, 2500, 1_000).line(),
            "READ,3001,1"));

    assertThat(PhasedRun.read(folder).table().lines())
        .endsWith(
            "| slow disk | 2 | 0 | 1 (50.00 %) | 301 | 1 READ |",
            "| kill | 1 | 1 | 1 (100.00 %) | 1 | 1 PUT |",
            "| all | 3 | 1 | 2 (66.67 %) | 301 | 1 PUT, 1 READ |");
  }
}
