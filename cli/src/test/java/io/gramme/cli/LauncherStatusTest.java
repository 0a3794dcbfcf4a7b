package io.gramme.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The status of a run directory without a node. It sends no request. */
class LauncherStatusTest {

  @TempDir private Path folder;

  private List<String> status() throws Exception {
    ProcessBuilder shell =
        new ProcessBuilder("../scripts/gramme", "status", "--run", folder + "/run");
    shell.environment().keySet().retainAll(Set.of("PATH"));
    shell.environment().put("GRAMME_DEV_STATE", folder.toString());
    Process process = shell.start();
    String text = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).isEqualTo(1);
    return text.lines().toList();
  }

  @Test
  void namesRingOfDemoWhileItRuns() throws Exception {
    Path run = Files.createDirectory(folder.resolve("n2"));
    Process node = new ProcessBuilder("bash", "-c", "read", "-Dgramme.run-dir=" + run).start();
    try {
      Files.writeString(run.resolve("pid"), node.pid() + "\n");
      Files.writeString(run.resolve("address"), "127.0.0.1:8098\n");
      assertThat(status().get(1)).contains("127.0.0.1:8098").endsWith("gramme status --cluster");
      Files.writeString(run.resolve("address"), "127.0.0.1:8099\n");
      assertThat(status().get(1)).contains("127.0.0.1:8099").endsWith("--cluster --run " + run);
    } finally {
      node.destroy();
      node.waitFor();
    }
    assertThat(status()).singleElement().asString().startsWith("Not running");
  }
}
