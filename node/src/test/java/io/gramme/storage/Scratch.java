package io.gramme.storage;

import io.gramme.storage.files.DurableFile;
import io.gramme.storage.files.DurableFolder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A temporary folder for one test. */
public record Scratch(Path path) implements AutoCloseable {

  private static final int MAX_COPY_ATTEMPTS = 1_000;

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

  /**
   * Copies all files as they are at one moment, like a crash would leave them. It begins again if
   * an open database changes them meanwhile, for example by a compaction.
   */
  public Path copyOf(Path folder, String name) {
    Path target = at(name);
    try {
      for (int attempt = 0; attempt < MAX_COPY_ATTEMPTS; attempt++) {
        if (copyIfUnchanged(folder, target)) return target;
        if (Files.exists(target)) new DurableFolder(target).delete();
      }
      throw new IOException(folder + " is missing, or its files keep changing");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static boolean copyIfUnchanged(Path folder, Path target) throws IOException {
    try {
      SortedMap<Path, Long> before = sizesIn(folder);
      for (Path file : before.keySet()) {
        Path copy = target.resolve(folder.relativize(file).toString());
        if (Files.isDirectory(file)) Files.createDirectories(copy);
        else Files.copy(file, copy);
      }
      return before.equals(sizesIn(folder));
    } catch (NoSuchFileException deleted) {
      return false;
    }
  }

  private static SortedMap<Path, Long> sizesIn(Path folder) throws IOException {
    SortedMap<Path, Long> sizes = new TreeMap<>();
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.toList()) sizes.put(file, Files.size(file));
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
    return sizes;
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
    DirectoryIdentity clean = DirectoryIdentity.readFrom(file);
    new DirectoryIdentity(
            clean.node(),
            clean.directory(),
            clean.startCount(),
            clean.incarnation(),
            false,
            false,
            clean.boot(),
            clean.format())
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
