package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * An unpacked distribution of this build, with a shell.
 *
 * @param folder the folder that contains it
 */
record Installation(Path folder) {

  private static final Path BUILT = Path.of("..", "server", "target");
  private static final long TIMEOUT_SECONDS = 400;

  /**
   * The result of a command.
   *
   * @param exitCode the exit code
   * @param text the standard output and standard error
   */
  record Outcome(int exitCode, String text) {}

  /** Unpacks the distribution into an empty folder. */
  static Installation unpack(Path folder) throws IOException {
    new DataDirectory(folder).wipe();
    Files.createDirectories(folder);
    try (Stream<Path> found = Files.list(BUILT)) {
      List<Path> built = found.filter(each -> Files.isDirectory(each.resolve("lib"))).toList();
      assertThat(built).as("distributions of \"mvn package\"").hasSize(1);
      copy(built.get(0), folder);
    }
    return new Installation(folder);
  }

  private static void copy(Path built, Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(built)) {
      for (Path each : (Iterable<Path>) files::iterator) {
        if (each.toString().contains(".jsa")) continue;
        Path target = folder.resolve(built.relativize(each).toString());
        if (Files.isDirectory(each)) Files.createDirectories(target);
        else Files.copy(each, target, StandardCopyOption.COPY_ATTRIBUTES);
      }
    }
  }

  /** The class archives. */
  List<Path> archives() throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.filter(each -> each.toString().matches(".*/node-[^/]*\\.jsa")).sorted().toList();
    }
  }

  /**
   * Prevents scripts from creating a class archive, by a lock that looks like that of another
   * process.
   */
  void preventArchive() throws IOException {
    Files.writeString(folder.resolve("node-busy.jsa.1"), "unfinished");
  }

  /** Runs a command line, and waits for its end. */
  Outcome type(String line, Map<String, String> environment)
      throws IOException, InterruptedException {
    Path output = folder.resolve("output");
    ProcessBuilder shell =
        new ProcessBuilder("bash", "-c", line)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    shell.environment().put("GRAMME_JVM_OPTIONS", "-XX:TieredStopAtLevel=1");
    shell.environment().put("JAVA_HOME", System.getProperty("java.home"));
    shell.environment().putAll(environment);
    Process process = shell.start();
    if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
      process.destroyForcibly();
      throw new AssertionError("no end after " + TIMEOUT_SECONDS + " s: " + line);
    }
    return new Outcome(process.exitValue(), Files.readString(output));
  }
}
