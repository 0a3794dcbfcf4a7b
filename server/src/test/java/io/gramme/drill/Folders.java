package io.gramme.drill;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** What an operator does with files, without checked exceptions. */
final class Folders {

  private interface Work<T> {
    T run() throws IOException;
  }

  private Folders() {}

  /** A file or folder with all that it contains, parents first; nothing if it is missing. */
  static List<Path> walk(Path top) {
    if (Files.notExists(top)) return List.of();
    return unchecked(() -> {
      try (Stream<Path> all = Files.walk(top)) {
        return all.toList();
      }
    });
  }

  static void delete(Path top) {
    for (Path each : walk(top).stream().sorted(Comparator.reverseOrder()).toList())
      unchecked(() -> Files.deleteIfExists(each));
  }

  static void deleteFile(Path file) {
    unchecked(() -> Files.deleteIfExists(file));
  }

  static void copy(Path from, Path to) {
    create(to.getParent());
    for (Path each : walk(from))
      unchecked(() -> Files.copy(each, to.resolve(from.relativize(each)), COPY_ATTRIBUTES));
  }

  static void move(Path from, Path to) {
    create(to.getParent());
    unchecked(() -> Files.move(from, to));
  }

  static void replace(Path from, Path to) {
    unchecked(() -> Files.move(from, to, ATOMIC_MOVE));
  }

  static Path create(Path folder) {
    return unchecked(() -> Files.createDirectories(folder));
  }

  static Path createIn(Path parent, String prefix) {
    return unchecked(() -> Files.createTempDirectory(create(parent), prefix));
  }

  static void write(Path file, Iterable<String> lines) {
    unchecked(() -> Files.write(file, lines));
  }

  static List<String> read(Path file) {
    return unchecked(() -> Files.readAllLines(file));
  }

  private static <T> T unchecked(Work<T> work) {
    try {
      return work.run();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
