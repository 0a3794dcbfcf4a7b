package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.multijvm.Document.Block;
import io.gramme.multijvm.DocumentationShell.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Runs the commands of the documentation on one development cluster, and records which of them ran.
 */
final class DocumentationRun implements AutoCloseable {

  /** The time to start three nodes on a busy machine, which exceeds the default of the script. */
  private static final int MAX_STARTS = 2;

  private static final Pattern SCRIPT = Pattern.compile("scripts/[a-z][a-z-]*");

  private final ShortForms shortForms = ShortForms.ofTheDocumentation();
  private final List<Block> blocks = new ArrayList<>();
  private final Set<String> lines = new TreeSet<>();
  private final DocumentationShell shell;

  private DocumentationRun(DocumentationShell shell) {
    this.shell = shell;
  }

  /** Starts a cluster of three nodes in an empty directory. */
  static DocumentationRun begin(Path root) throws IOException {
    Path room = Path.of("target", "readme").toAbsolutePath();
    Files.createDirectories(room);
    Files.createDirectories(root.resolve("target"));
    Files.deleteIfExists(room.resolve("variables"));
    // Without a terminal, curl prints its progress.
    Files.writeString(room.resolve(".curlrc"), "silent\nshow-error\n");
    DocumentationRun run = new DocumentationRun(new DocumentationShell(root, Ports.free(), room));
    run.shell.endAll();
    assertThat(
            run.type(
                "rm -rf target/plots target/ring-lab "
                    + room.resolve("hosts")
                    + " "
                    + room.resolve("files")))
        .matches(Outcome::isDone);
    assertThat(run.type("scripts/dev-cluster wipe")).matches(Outcome::isDone);
    // The archives halve the processor time of each start and command. In the background, they
    // are not finished while other tests use the processors.
    assertThat(run.type("scripts/gramme prepare")).matches(Outcome::isDone);
    Outcome started = run.type("scripts/dev-cluster start");
    for (int i = 1; i < MAX_STARTS && !started.isDone(); i++)
      started = run.type("scripts/dev-cluster start");
    assertThat(started).matches(Outcome::isDone);
    return run;
  }

  /** Stops all nodes. */
  @Override
  public void close() {
    shell.type("scripts/dev-cluster wipe");
    shell.endAll();
  }

  DocumentationShell shell() {
    return shell;
  }

  /** Runs all lines of a block. Each must succeed. */
  List<Outcome> typed(Block block) {
    List<Outcome> outcomes = new ArrayList<>();
    for (String line : markAsTyped(block)) outcomes.add(typed(line));
    return outcomes;
  }

  /** Runs a block that writes files, in a folder of the test. */
  List<Outcome> typedIn(String folder, Block block) {
    return markAsTyped(block).stream().map(line -> typedIn(folder, line)).toList();
  }

  Outcome typedIn(String folder, String line) {
    return typed(
        "mkdir -p '%1$s'; cd '%1$s'; ".formatted(folder(folder))
            + line.replace("scripts/", "\"$OLDPWD\"/scripts/"));
  }

  Path folder(String name) {
    return shell.room().resolve("files").resolve(name);
  }

  /** Runs a line, and repeats it while the node asks for a retry. It must succeed. */
  Outcome typed(String line) {
    lines.add(line);
    Outcome outcome = shell.typeWithRetries(shortForms.of(line));
    assertThat(outcome).matches(Outcome::isDone);
    return outcome;
  }

  /** Runs a line once, with any result. */
  Outcome type(String line) {
    lines.add(line);
    return shell.type(shortForms.of(line));
  }

  /** Marks a block as run, and returns its lines for a test that runs them differently. */
  List<String> markAsTyped(Block block) {
    blocks.add(block);
    return block.lines();
  }

  /** The names of the blocks that ran. */
  List<String> blocks() {
    return blocks.stream().map(Block::name).toList();
  }

  /** The scripts that ran. */
  Set<String> scripts() {
    return scripts(lines);
  }

  /** The scripts in some lines. */
  static Set<String> scripts(Iterable<String> lines) {
    Set<String> scripts = new TreeSet<>();
    for (String line : lines)
      SCRIPT.matcher(line).results().forEach(found -> scripts.add(found.group()));
    return scripts;
  }

  /** The short forms of commands that did not run. */
  Set<String> unusedShortForms() {
    return shortForms.missingFrom(lines);
  }
}
