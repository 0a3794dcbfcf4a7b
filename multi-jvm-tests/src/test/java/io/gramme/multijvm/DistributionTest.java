package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.multijvm.Installation.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The tarball is complete, and works without the source tree. */
@Tag("tools")
final class DistributionTest {

  private static final Path FOLDER = Path.of("target", "tarball").toAbsolutePath();
  private static final Path BUILT = Path.of("..", "server", "target").toAbsolutePath();
  private static final Installation INSTALLATION = new Installation(FOLDER);

  private static final String LINK_TO_FILE = "]\\((?!https?:|#)([^)#]+)";
  private static final String SOURCED_LIBRARY = "# shellcheck source=(\\S+)";
  private static final String OTHER_SCRIPT = "\\$ROOT\"?/((?:scripts|bench|conf)/[\\w./-]+)";

  @BeforeAll
  static void unpack() throws IOException, InterruptedException {
    new DataDirectory(FOLDER).wipe();
    Files.createDirectories(FOLDER);
    type("tar xzf \"$BUILT\"/gramme-*.tar.gz --strip-components=1");
    INSTALLATION.preventArchive();
  }

  @Test
  void containsEachFileThatItsPagesLinkTo() throws IOException {
    List<Path> targets = new ArrayList<>();
    for (Path page : files("."))
      if (page.toString().endsWith(".md"))
        for (String link : found(LINK_TO_FILE, page))
          targets.add(page.resolveSibling(link).normalize());
    assertThat(targets)
        .contains(FOLDER.resolve("SECURITY.md"), FOLDER.resolve("NOTICE"))
        .filteredOn(target -> !target.startsWith(FOLDER) || Files.notExists(target))
        .isEmpty();
  }

  @Test
  void containsOnlyTheJarsOfTheProduct() throws IOException {
    assertThat(files("lib"))
        .map(jar -> jar.getFileName().toString().replaceFirst("-[0-9].*", ""))
        .filteredOn(name -> name.startsWith("gramme-"))
        .containsExactlyInAnyOrder(
            "gramme-api",
            "gramme-api-http",
            "gramme-api-pb",
            "gramme-api-redis",
            "gramme-cli",
            "gramme-client",
            "gramme-node",
            "gramme-server");
  }

  @Test
  void containsNoScriptThatNeedsTheSourceTree() throws IOException {
    Set<Path> sourced = new TreeSet<>();
    for (Path script : files("scripts")) {
      assertThat(found("(mvn -B|require_running_nodes$)", script)).as("%s", script).isEmpty();
      for (String used : found(OTHER_SCRIPT, script))
        assertThat(FOLDER.resolve(used)).as("used by %s", script).exists();
      for (String library : found(SOURCED_LIBRARY, script)) sourced.add(FOLDER.resolve(library));
    }
    assertThat(files("scripts/lib")).containsExactlyElementsOf(sourced);
  }

  @Test
  void readmeNamesExactlyItsScriptsAndEachRuns() throws IOException, InterruptedException {
    Set<String> named = new TreeSet<>(found("(scripts/[a-z-]+)", FOLDER.resolve("README.md")));
    assertThat(files("scripts"))
        .filteredOn(script -> !script.startsWith(FOLDER.resolve("scripts/lib")))
        .containsExactlyElementsOf(named.stream().map(FOLDER::resolve).toList());
    for (String script : named) type(script + " --help");
  }

  @Test
  void commandsOfTheReadmeStoreAndReturnAValue() throws IOException, InterruptedException {
    Ports ports = Ports.free();
    String options =
        " --wait 200 --http 127.0.0.1:%d -Dgramme.artery.base-port=%d"
            .formatted(ports.http(0), ports.artery(0));
    List<String> texts = new ArrayList<>();
    try {
      for (String line : Document.read(FOLDER, "README.md").block("scripts/gramme start").lines())
        texts.add(type(line.contains(" start") ? line + options : line));
    } finally {
      type("scripts/gramme stop --force");
    }
    assertThat(texts).contains("bread");
  }

  /** The example has fixed ports, so it gets its own network. Its nodes end with the namespace. */
  @Test
  @Tag("root")
  void exampleStartsRingOfThree() throws IOException, InterruptedException {
    String text =
        type(
            """
            unshare --net --pid --fork --kill-child --mount-proc bash -ec '
              ip link set lo up
              bash examples/operate/three-nodes.sh
              until scripts/gramme put notes/first bread --pw 3 --node 127.0.0.1:8098; do sleep 1; done
              scripts/gramme get notes/first --node 127.0.0.1:8100'
            """);
    assertThat(text).endsWith("bread");
  }

  @Test
  void noticeNamesExactlyTheLibraries() throws IOException {
    List<String> prefixes =
        found("^  jars: (.*)", FOLDER.resolve("NOTICE")).stream()
            .flatMap(line -> Stream.of(line.replace("*", "").split(" ")))
            .toList();
    List<String> jars =
        files("lib").stream()
            .map(jar -> jar.getFileName().toString())
            .filter(jar -> !jar.startsWith("gramme-"))
            .toList();
    assertThat(jars)
        .isNotEmpty()
        .filteredOn(jar -> prefixes.stream().noneMatch(jar::startsWith))
        .as("jars that packaging/distribution/NOTICE omits")
        .isEmpty();
    assertThat(prefixes)
        .filteredOn(prefix -> jars.stream().noneMatch(jar -> jar.startsWith(prefix)))
        .as("jars that only packaging/distribution/NOTICE names")
        .isEmpty();
  }

  /** Runs a command that must succeed, and returns its output. */
  private static String type(String line) throws IOException, InterruptedException {
    Outcome outcome = INSTALLATION.type(line, Map.of("BUILT", BUILT.toString()));
    assertThat(outcome.exitCode()).as("%s: %s", line, outcome.text()).isZero();
    return outcome.text();
  }

  /** The first group of each match in a file. */
  private static List<String> found(String pattern, Path file) throws IOException {
    return Pattern.compile(pattern, Pattern.MULTILINE)
        .matcher(Files.readString(file))
        .results()
        .map(match -> match.group(1))
        .toList();
  }

  private static List<Path> files(String folder) throws IOException {
    try (Stream<Path> all = Files.walk(FOLDER.resolve(folder).normalize())) {
      return all.filter(Files::isRegularFile).sorted().toList();
    }
  }
}
