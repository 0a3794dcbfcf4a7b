package io.gramme.multijvm;

import com.google.common.hash.Hashing;
import com.google.common.io.MoreFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The data directory of a node, as an operator sees it.
 *
 * @param root the path of the directory
 */
record DataDirectory(Path root) {

  /** How often the node has opened the directory. */
  int starts() {
    return Integer.parseInt(field("starts"));
  }

  /** The distance of the last Artery port from the base port. */
  int portOffset() {
    try {
      return Integer.parseInt(Files.readString(root.resolve("port")).strip());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The id of the store's content, which changes after possible data loss. */
  String incarnation() {
    return field("incarnation");
  }

  /** The boot id of the machine at the last start. */
  String boot() {
    return field("boot");
  }

  /** Whether the node closed its store cleanly. */
  boolean isClean() {
    return field("clean").equals("true");
  }

  /** The secret of the operator on the node's host. */
  String operatorSecret() {
    try {
      return Files.readString(root.resolve("access").resolve("operator")).strip();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Deletes the directory. */
  void wipe() {
    if (Files.notExists(root)) return;
    try (Stream<Path> all = Files.walk(root)) {
      for (Path each : all.sorted(Comparator.reverseOrder()).toList()) Files.delete(each);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Replaces the directory by a copy of another. */
  void copy(DataDirectory other) {
    wipe();
    try (Stream<Path> all = Files.walk(other.root)) {
      for (Path each : all.toList()) Files.copy(each, root.resolve(other.root.relativize(each)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The SHA-256 of each file, and an empty text for each folder. */
  Map<Path, String> content() throws IOException {
    Map<Path, String> content = new TreeMap<>();
    try (Stream<Path> all = Files.walk(root)) {
      for (Path each : all.toList())
        content.put(
            root.relativize(each),
            Files.isDirectory(each)
                ? ""
                : MoreFiles.asByteSource(each).hash(Hashing.sha256()).toString());
    }
    return content;
  }

  /** The folders with outdated data that the node has moved aside. */
  List<String> setAside() {
    try (Stream<Path> all = Files.list(root)) {
      return all.map(each -> each.getFileName().toString())
          .filter(name -> name.startsWith("outdated-"))
          .sorted()
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private String field(String name) {
    List<String> lines;
    try {
      lines = Files.readAllLines(root.resolve("identity"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return lines.stream()
        .filter(line -> line.startsWith(name + "="))
        .map(line -> line.substring(name.length() + 1))
        .findFirst()
        .orElseThrow(() -> new IllegalStateException("no " + name + " in " + lines));
  }
}
