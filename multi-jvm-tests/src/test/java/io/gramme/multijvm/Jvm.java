package io.gramme.multijvm;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The process of one node.
 *
 * @param name the name in messages
 * @param process the operating system process
 * @param log the file with its output
 */
record Jvm(String name, Process process, Path log) {

  private static final Path LOGGING = Path.of("src/test/resources/logback-test.xml");
  private static final long END_SECONDS = 60;
  private static final Path CHRT = Path.of("/usr/bin/chrt");

  /** The scheduling policy of the launcher, where Linux offers it (decision 0024). */
  private static final List<String> BATCH_POLICY =
      Files.isExecutable(CHRT) ? List.of(CHRT.toString(), "-b", "0") : List.of();

  /**
   * Starts a process.
   *
   * @param configuration the configuration file
   * @param log the file to which the output is appended
   * @param options additional Java options, which override the configuration
   */
  static Jvm start(String name, Path configuration, Path log, String... options) {
    return startBy(
        List.of(), NodeClasses.ofThisBuild(), name, configuration, log, List.of(options));
  }

  /**
   * Starts a process through a launcher, which the JVM replaces.
   *
   * @param launcher the beginning of the command
   * @param classes the version to run
   */
  static Jvm startBy(
      List<String> launcher,
      NodeClasses classes,
      String name,
      Path configuration,
      Path log,
      List<String> options) {
    List<String> command = new ArrayList<>(launcher);
    command.addAll(BATCH_POLICY);
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.add("-Xmx256m");
    // Several nodes share few cores, and most run for one minute.
    command.add("-XX:+UseSerialGC");
    command.add("-XX:TieredStopAtLevel=1");
    command.add("-Djava.util.concurrent.ForkJoinPool.common.parallelism=4");
    // The class path of a distribution has no logging configuration.
    command.add("-Dlogback.configurationFile=" + LOGGING.toAbsolutePath());
    command.add("--sun-misc-unsafe-memory-access=allow");
    command.add("--enable-native-access=ALL-UNNAMED");
    command.addAll(options);
    command.add("-Dconfig.file=" + configuration.toAbsolutePath());
    command.addAll(classes.options());
    command.add(classes.mainClass());
    File output = log.toFile();
    try {
      Process process =
          new ProcessBuilder(command)
              .redirectErrorStream(true)
              .redirectOutput(Redirect.appendTo(output))
              .start();
      return new Jvm(name, process, log);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Kills the process (SIGKILL), and waits until it has ended. */
  void kill() {
    process.destroyForcibly();
    exitCode();
  }

  /** Sends SIGTERM, and does not wait. */
  void askToStop() {
    process.destroy();
  }

  /** Waits for the end of the process. A negative result means that it did not end. */
  int exitCode() {
    try {
      if (!process.waitFor(END_SECONDS, TimeUnit.SECONDS))
        throw new IllegalStateException(this + " did not end within " + END_SECONDS + " s");
      return process.exitValue();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted", e);
    }
  }

  /** Suspends the process. */
  void pause() {
    signal("-STOP");
  }

  /** Resumes a suspended process. */
  void resume() {
    signal("-CONT");
  }

  private void signal(String signal) {
    try {
      // The command of the shell, because small systems lack the program.
      int code =
          new ProcessBuilder("sh", "-c", "kill " + signal + " " + process.pid())
              .inheritIO()
              .start()
              .waitFor();
      if (code != 0) throw new IllegalStateException("kill " + signal + " of " + this);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted", e);
    }
  }

  /** The content of the log, including earlier processes. */
  String output() {
    try {
      return Files.readString(log);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The end of the log, which says why a process has ended. */
  String lastLines() {
    List<String> lines = output().lines().toList();
    return String.join("\n", lines.subList(Math.max(0, lines.size() - 10), lines.size()));
  }

  @Override
  public String toString() {
    return name + " (process " + process.pid() + ", log " + log.toAbsolutePath() + ")";
  }
}
