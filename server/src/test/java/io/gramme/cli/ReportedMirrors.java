package io.gramme.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.gramme.cli.ReportedRows.Row;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The {@link ReportedRows} of mirrors. A ring is the target of one mirror, and then no source, so
 * the ring of the test is only a source here. Each cell has its own target.
 */
final class ReportedMirrors {

  /** The bucket at the target after the commands have succeeded. */
  private record Copy(String keys, JsonNode properties) {}

  private ReportedMirrors() {}

  static List<Row<?>> rows() {
    return List.of(
        row("mirror --once, status and end", "--once", "status --max-lag 900", "end"),
        row("mirror --resync and --verify", "--once", "--once --resync", "--verify"));
  }

  private static Row<Copy> row(String name, String... commands) {
    return new Row<>(name, cell -> copy(cell, commands), ReportedMirrors::hasEverything);
  }

  private static Copy copy(ReportedCell cell, String... commands) throws Exception {
    Path folder = Files.createTempDirectory(cell.folder(), cell.name());
    LocalRing target = LocalRing.create(folder, 1, 1);
    try {
      String rings =
          "mirror --type default --bucket @ --from %s --into %s --state %s "
              .formatted(cell.address(), target.address(), folder.resolve("state"));
      for (String command : commands)
        cell.run(
            command.startsWith("--")
                ? rings + command
                : "mirror " + command + " --node " + target.address());
      return new Copy(
          CommandRun.at(target.address(), "", "ls", cell.name()).out(),
          target.read("/buckets/" + cell.name() + "/props"));
    } finally {
      target.stop();
    }
  }

  private static void hasEverything(ReportedCell cell, Copy copy) throws Exception {
    ReportedRows.namesAllKeys(cell, copy.keys());
    assertThat(copy.properties().toString()).contains("n_num", "9999");
  }
}
