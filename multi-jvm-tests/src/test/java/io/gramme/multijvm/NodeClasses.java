package io.gramme.multijvm;

import io.gramme.process.NodeProgram;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The version of the program that a node runs.
 *
 * @param options the Java options with the class path and the class archive
 * @param mainClass the class that starts a node
 */
record NodeClasses(List<String> options, String mainClass) {

  private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
  private static final Pattern MAIN_CLASS = Pattern.compile("(?m)^MAIN_CLASS=(\\S+)$");

  private static final NodeClasses THIS_BUILD =
      new NodeClasses(found(), NodeProgram.class.getName());

  NodeClasses {
    options = List.copyOf(options);
  }

  /**
   * The classes of this build. If the modules are packaged, they come from the distribution with
   * its class archive, which halves the start time. Otherwise the node uses the class path of the
   * test.
   */
  static NodeClasses ofThisBuild() {
    return THIS_BUILD;
  }

  /**
   * The classes of another source tree, which must be built.
   *
   * @param root the root of the tree
   */
  static NodeClasses ofTree(Path root) {
    try {
      Path distribution =
          distribution(root)
              .orElseThrow(() -> new IllegalStateException(root + " is not a built source tree"));
      Matcher main = MAIN_CLASS.matcher(Files.readString(root.resolve("scripts/lib/node.sh")));
      if (!main.find()) throw new IllegalStateException(root + " does not name its main class");
      // Without a class archive, each start would verify all classes again.
      List<String> options =
          List.of(
              "-XX:+UnlockDiagnosticVMOptions",
              "-XX:-BytecodeVerificationRemote",
              "-cp",
              jars(distribution));
      return new NodeClasses(options, main.group(1));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static List<String> found() {
    try {
      Path origin =
          Path.of(NodeProgram.class.getProtectionDomain().getCodeSource().getLocation().toURI());
      boolean isPackaged = origin.toString().endsWith(".jar") && origin.startsWith(built(ROOT));
      Optional<Path> distribution = isPackaged ? distribution(ROOT) : Optional.empty();
      if (distribution.isEmpty()) return List.of("-cp", System.getProperty("java.class.path"));
      String jars = jars(distribution.get());
      return archive(distribution.get())
          .map(it -> List.of("-XX:AOTCache=" + it, "-Xlog:aot*=off", "-Xlog:cds*=off", "-cp", jars))
          .orElse(List.of("-cp", jars));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (URISyntaxException e) {
      throw new IllegalStateException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted", e);
    }
  }

  /** Up to 0.5.0, the module of the HTTP port builds the distribution. */
  private static Path built(Path root) {
    String module = Files.isDirectory(root.resolve("server")) ? "server" : "api-http";
    return root.resolve(module).resolve("target");
  }

  private static Optional<Path> distribution(Path root) throws IOException {
    return only(built(root), each -> Files.isDirectory(each.resolve("lib")));
  }

  private static String jars(Path distribution) {
    return distribution.resolve("lib") + "/*";
  }

  /** The class archive, created on demand. Empty if that fails. */
  private static Optional<Path> archive(Path distribution)
      throws IOException, InterruptedException {
    ProcessBuilder prepare =
        new ProcessBuilder("bash", "scripts/gramme", "prepare")
            .directory(ROOT.toFile())
            .redirectErrorStream(true)
            .redirectOutput(Path.of("target", "prepare.txt").toFile());
    prepare.environment().put("JAVA_HOME", System.getProperty("java.home"));
    if (prepare.start().waitFor() != 0) return Optional.empty();
    String name = "node-" + System.getProperty("java.version") + ".jsa";
    return only(distribution, each -> each.endsWith(name));
  }

  private static Optional<Path> only(Path folder, Predicate<Path> wanted) throws IOException {
    if (Files.notExists(folder)) return Optional.empty();
    try (Stream<Path> paths = Files.list(folder)) {
      List<Path> found = paths.filter(wanted).toList();
      return found.size() == 1 ? Optional.of(found.get(0)) : Optional.empty();
    }
  }
}
