package io.gramme.multijvm;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A page of the documentation, with its code blocks and commands.
 *
 * @param name the path from the root of the source tree
 * @param blocks the code blocks in their order
 * @param commands inline code that begins with a script of the source tree
 */
record Document(String name, List<Block> blocks, List<String> commands) {

  private static final String FENCE = "```";
  private static final List<String> FOLDERS = List.of("docs", "conf/sample-three-hosts");
  private static final Pattern COMMAND = Pattern.compile("`(scripts/[a-z][^`]*)`");

  /**
   * A code block.
   *
   * @param page the name of its page
   * @param language the language of the fence; empty if there is none
   * @param lines the lines of the block
   */
  record Block(String page, String language, List<String> lines) {

    /** The identifier of the block: its page and first line. */
    String name() {
      return page + ": " + lines.get(0);
    }

    String text() {
      return String.join("\n", lines) + "\n";
    }

    /** Whether the block contains commands. All other blocks state their language. */
    boolean isCommands() {
      return language.isEmpty();
    }
  }

  static Document read(Path root, String name) {
    List<Block> blocks = new ArrayList<>();
    List<String> text = new ArrayList<>();
    List<String> inside = new ArrayList<>();
    String language = "";
    boolean isInside = false;
    for (String line : lines(root.resolve(name))) {
      if (!line.startsWith(FENCE)) {
        (isInside ? inside : text).add(line);
        continue;
      }
      if (isInside) blocks.add(new Block(name, language, List.copyOf(inside)));
      language = line.substring(FENCE.length());
      inside = new ArrayList<>();
      isInside = !isInside;
    }
    List<String> commands =
        COMMAND
            .matcher(String.join(" ", text))
            .results()
            .map(found -> found.group(1).replaceAll(" +", " "))
            .toList();
    return new Document(name, List.copyOf(blocks), commands);
  }

  /** All pages. The README comes first. */
  static List<Document> all(Path root) {
    List<String> names = new ArrayList<>(List.of("README.md"));
    for (String folder : FOLDERS) {
      try (Stream<Path> files = Files.walk(root.resolve(folder))) {
        files
            .map(file -> root.relativize(file).toString())
            .filter(name -> name.endsWith(".md"))
            .sorted()
            .forEach(names::add);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return names.stream().map(name -> read(root, name)).toList();
  }

  /** The block that begins with this text. */
  Block block(String beginning) {
    return blocks.stream()
        .filter(each -> each.lines().get(0).startsWith(beginning))
        .findFirst()
        .orElseThrow(() -> new AssertionError(name + " has no block that begins: " + beginning));
  }

  /** The first inline command that begins with this text. */
  String command(String beginning) {
    return commands.stream()
        .filter(each -> each.startsWith(beginning))
        .findFirst()
        .orElseThrow(() -> new AssertionError(name + " has no command that begins: " + beginning));
  }

  private static List<String> lines(Path file) {
    try {
      return Files.readAllLines(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
