package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.multijvm.DocumentationShell.Outcome;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The network namespace of a node, in which its operator types commands of this version.
 *
 * @param launcher the beginning of a command that runs there
 * @param run the run directory, from which commands learn the address and the files of the node
 */
record MemberHost(List<String> launcher, Path run) {

  private static final long TIMEOUT_SECONDS = 120;

  /** The Java options that the scripts would give the node. */
  List<String> nodeOptions() {
    return List.of("-Dgramme.run-dir=" + run);
  }

  /** The beginning of a command that has a variable, given as {@code NAME=value}. */
  List<String> with(String variable) {
    return Stream.concat(launcher.stream(), Stream.of("env", variable)).toList();
  }

  /** Runs {@code scripts/gramme}. */
  private Outcome type(String... words) {
    List<String> command =
        Stream.of(with("GRAMME_RUN=" + run), List.of("../scripts/gramme"), List.of(words))
            .flatMap(List::stream)
            .toList();
    Path output = run.resolveSibling("command.txt");
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
    builder.environment().keySet().removeIf(name -> name.startsWith("GRAMME_"));
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    try {
      Process process = builder.start();
      try {
        assertThat(process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS))
            .as("%s ends", command)
            .isTrue();
        return new Outcome(String.join(" ", words), process.exitValue(), Files.readString(output));
      } finally {
        process.destroyForcibly();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted", e);
    }
  }

  /** Returns the output of a command, which must exit with 0. */
  String done(String... words) {
    return ending(0, words);
  }

  /** Returns the output of a command, which must exit with 1. */
  String refused(String... words) {
    return ending(1, words);
  }

  /** Repeats a command until it exits with 0. */
  void repeat(String... words) {
    Waiting.that(List.of(words) + " succeeds").untilAsserted(() -> done(words));
  }

  private String ending(int exit, String... words) {
    Outcome outcome = type(words);
    assertThat(outcome.exit()).as("%s", outcome).isEqualTo(exit);
    return outcome.text();
  }
}
