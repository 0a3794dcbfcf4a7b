package io.gramme.storage;

import io.gramme.storage.files.DurableFile;
import io.gramme.storage.files.DurableFolder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** A temporary folder for one test. */
public record Scratch(Path path) implements AutoCloseable {

  public static Scratch create() {
    try {
      return new Scratch(Files.createTempDirectory("gramme-storage"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public Path at(String name) {
    return path.resolve(name);
  }

  /** Copies all files as they are now, like a crash would leave them. */
  public Path copyOf(Path folder, String name) {
    Path target = at(name);
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.toList()) {
        Path copy = target.resolve(folder.relativize(file).toString());
        if (Files.isDirectory(file)) Files.createDirectories(copy);
        else Files.copy(file, copy);
      }
      return target;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The files whose names match, oldest first. */
  public static List<Path> files(Path folder, String namePattern) {
    try {
      return new DurableFolder(folder).files(namePattern);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The latest file whose name matches. */
  public static Path newest(Path folder, String namePattern) {
    List<Path> files = files(folder, namePattern);
    return files.get(files.size() - 1);
  }

  /** Marks a data directory as one whose process was killed. */
  public static void markUnclean(Path data) throws IOException {
    DurableFile file = new DurableFile(data.resolve("identity"));
    Identity clean = Identity.readFrom(file);
    new Identity(
            Identity.FIRST_FORMAT,
            clean.node(),
            clean.directory(),
            clean.startCount(),
            clean.incarnation(),
            false,
            false,
            clean.boot())
        .writeTo(file);
  }

  /** Changes one byte, as a failing disk does. */
  public static void flip(Path file, int position) {
    try {
      byte[] bytes = Files.readAllBytes(file);
      bytes[position] ^= 0x40;
      Files.write(file, bytes);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Truncates a file. */
  public static void cut(Path file, int length) {
    try {
      Files.write(file, Arrays.copyOf(Files.readAllBytes(file), length));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    try {
      new DurableFolder(path).delete();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
