package io.gramme.multijvm;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The latest release, which nodes run before an upgrade. {@code scripts/lib/build-released} builds
 * it once from the history of this repository, which can take a minute.
 */
final class ReleasedVersion {

  private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();

  private ReleasedVersion() {}

  /**
   * The latest release, or the built source tree in the system property {@code gramme.released}.
   */
  static NodeClasses classes() {
    String given = System.getProperty("gramme.released", "");
    return NodeClasses.ofTree(given.isEmpty() ? build("latest") : Path.of(given));
  }

  /** The release of an earlier commit. */
  static NodeClasses at(String commit) {
    return NodeClasses.ofTree(build(commit));
  }

  private static Path build(String commit) {
    List<String> command = new ArrayList<>(List.of("scripts/lib/build-released", commit));
    // Surefire sets the local repository of the Maven process that runs this test.
    String repository = System.getProperty("localRepository", "");
    if (!repository.isEmpty()) command.add("-Dmaven.repo.local=" + repository);
    ProcessBuilder build =
        new ProcessBuilder(command).directory(ROOT.toFile()).redirectErrorStream(true);
    build.environment().put("JAVA_HOME", System.getProperty("java.home"));
    try {
      Process process = build.start();
      String output = new String(process.getInputStream().readAllBytes()).strip();
      if (process.waitFor() != 0) throw new IllegalStateException(output);
      return Path.of(output.substring(output.lastIndexOf('\n') + 1));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted", e);
    }
  }
}
