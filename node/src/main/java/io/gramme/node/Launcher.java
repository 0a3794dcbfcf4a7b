package io.gramme.node;

import io.gramme.documents.overview.Installation;
import java.nio.file.Path;
import java.util.Optional;

/** Reads the system properties with which the scripts describe this installation. */
final class Launcher {

  private Launcher() {}

  /** The installation of this process; the default one without a script. */
  static Installation installation() {
    return new Installation(
        Installation.PROGRAM,
        property("gramme.run-dir")
            .filter(run -> !Optional.of(run).equals(property("gramme.launcher.default-run")))
            .map(run -> fromHere(Path.of(run)))
            .filter(run -> property("gramme.launcher.program").isPresent())
            .orElse(""),
        System.getProperty("gramme.launcher.service", ""));
  }

  private static Optional<String> property(String name) {
    return Optional.ofNullable(System.getProperty(name));
  }

  /** A path below the current directory is relative, as that of {@code scripts/gramme}. */
  private static String fromHere(Path path) {
    Path here = Path.of("").toAbsolutePath();
    boolean isRelative =
        path.startsWith(here)
            && Installation.DEFAULT.program().equals(System.getProperty("gramme.launcher.program"));
    return (isRelative ? here.relativize(path) : path).toString();
  }
}
