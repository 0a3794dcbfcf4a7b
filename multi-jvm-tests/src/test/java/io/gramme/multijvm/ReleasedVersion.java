package io.gramme.multijvm;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The released versions of the program, which nodes run before an upgrade. {@code
 * scripts/lib/build-released} builds each once from the history of this repository, which can take
 * a minute.
 */
final class ReleasedVersion {

  private static final String FIRST = "a6217bf";
  private static final String SECOND = "55467287";
  private static final String THIRD = "ba635eb5";
  private static final String FOURTH = "4b1a8da9";
  private static final String FIFTH = "5521042f";
  private static final String LATEST = "3f048fb6";
  private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();

  private ReleasedVersion() {}

  /**
   * The latest release, or the built source tree in the system property {@code gramme.released}.
   */
  static NodeClasses classes() {
    String given = System.getProperty("gramme.released", "");
    return NodeClasses.ofTree(given.isEmpty() ? build(LATEST) : Path.of(given));
  }

  /** The fifth release, which reads no ranges, and whose rings have no random identity. */
  static NodeClasses classesOfFifth() {
    return NodeClasses.ofTree(build(FIFTH));
  }

  /** The fourth release, which has no renewals and no Redis port. */
  static NodeClasses classesOfFourth() {
    return NodeClasses.ofTree(build(FOURTH));
  }

  /** The third release, which has no declared indexes. */
  static NodeClasses classesOfThird() {
    return NodeClasses.ofTree(build(THIRD));
  }

  /** The second release, which has no indexes, consistent types or feeds. */
  static NodeClasses classesOfSecond() {
    return NodeClasses.ofTree(build(SECOND));
  }

  /** The first release, which has no data types, certificates or users. */
  static NodeClasses classesOfFirst() {
    return NodeClasses.ofTree(build(FIRST));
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
