package io.gramme.node;

import io.gramme.core.model.NodeId;
import io.gramme.documents.overview.Installation;
import io.gramme.service.overview.findings.CommandLine;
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

  /**
   * The command line of the operator of this node.
   *
   * @param http the HTTP address of the node
   */
  static CommandLine commandLine(NodeId node, String http) {
    return property("gramme.launcher.namespace")
        .filter(name -> name.matches("[a-z0-9][-a-z0-9]*"))
        .map(namespace -> CommandLine.inPod(namespace, node))
        .orElseGet(() -> CommandLine.beside(installation(), http));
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
