package io.gramme.multijvm;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The programs of Debian's redis-tools, for a port of the loopback interface. */
record RedisTools(int port) {

  private static final int TIMEOUT_MINUTES = 3;

  /** The output of redis-cli. */
  String cli(String... arguments) {
    return run("redis-cli", arguments);
  }

  /** The output of redis-benchmark, which fails at the first error of a command. */
  String benchmark(String... arguments) {
    return run("redis-benchmark", arguments);
  }

  /** Sends lines of text as one pipeline, and fails after an error. */
  void pipe(int database, List<String> commands) throws IOException {
    Path file = Files.write(Path.of("target", "commands-" + port), commands);
    output(
        new ProcessBuilder(command("redis-cli", "-n", "" + database, "--pipe"))
            .redirectInput(file.toFile()));
  }

  private String run(String program, String... arguments) {
    return output(new ProcessBuilder(command(program, arguments)));
  }

  private List<String> command(String program, String... arguments) {
    List<String> command = new ArrayList<>(List.of(program, "-h", "127.0.0.1", "-p", "" + port));
    command.addAll(List.of(arguments));
    return command;
  }

  /** The output of a program that must succeed. */
  static String output(ProcessBuilder command) {
    try {
      Process process = command.redirectErrorStream(true).start();
      var end =
          process
              .onExit()
              .completeOnTimeout(process, TIMEOUT_MINUTES, TimeUnit.MINUTES)
              .thenAccept(it -> it.toHandle().destroyForcibly());
      String output = new String(process.getInputStream().readAllBytes(), UTF_8).strip();
      end.join();
      assertThat(process.onExit().join().exitValue())
          .as("%s: %s", command.command(), output)
          .isZero();
      return output;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
