package io.gramme.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the scripts print when nodes need longer for their start than the scripts wait. */
class SlowStartTest {

  private static final Path SCRIPTS = Path.of("../scripts").toAbsolutePath().normalize();

  @TempDir private Path root;

  @Test
  void namesLogWhenNodeDoesNotCreateRingInTime() throws Exception {
    Files.writeString(root.resolve("pid"), "7\n");
    Files.writeString(root.resolve("address"), "h1:8098\n");
    String script =
        """
        . "$1/lib/start.sh"
        complain() { echo "$*" >&2; }
        node_address() { cat "$1/address"; }
        node_pid() { cat "$1/pid"; }
        ask_operator() { return 7; }
        create_ring "$2" 0 h1:8098
        """;
    assertThat(failure("bash", "-c", script, "test", SCRIPTS.toString(), root.toString()))
        .contains("still runs", root + "/gramme.log");
  }

  @Test
  void demoNamesNextStepWhenClusterDoesNotStart() throws Exception {
    Path scripts = Files.createDirectory(root.resolve("scripts"));
    Files.copy(SCRIPTS.resolve("demo"), scripts.resolve("demo"));
    Files.createDirectory(scripts.resolve("lib"));
    Files.writeString(scripts.resolve("lib/cluster.sh"), "");
    Files.writeString(
        scripts.resolve("lib/node.sh"), "ROOT=.; say() { :; }; complain() { echo \"$*\" >&2; }");
    Path cluster = Files.writeString(scripts.resolve("dev-cluster"), "#!/bin/sh\nexit 1\n");
    assertThat(cluster.toFile().setExecutable(true)).isTrue();
    assertThat(failure("bash", "scripts/demo"))
        .contains("repeat scripts/demo", "scripts/dev-cluster stop");
  }

  private String failure(String... command) throws IOException, InterruptedException {
    Process process =
        new ProcessBuilder(command).directory(root.toFile()).redirectErrorStream(true).start();
    String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(text).isEqualTo(1);
    return text;
  }
}
