package io.gramme.process;

import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;

import io.gramme.storage.files.DurableFolder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The data directory of a node that runs. */
public record RunningDisk(Path data) {

  /**
   * Replaces a folder by a copy of this directory.
   *
   * @return whether the copy is a snapshot: no file has changed meanwhile
   */
  public boolean copyTo(Path copy) {
    try {
      new DurableFolder(copy).delete();
      Files.createDirectories(copy.getParent());
      Map<Path, String> before = versions();
      for (Path each : before.keySet())
        Files.copy(each, copy.resolve(data.relativize(each)), COPY_ATTRIBUTES);
      return before.equals(versions());
    } catch (NoSuchFileException e) {
      return false;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Reads the file, because the sync mark in the responses of a node lags behind it. */
  public long syncMarkOf(String directoryId) {
    Path file = data.resolve("sync-marks");
    try {
      if (!Files.exists(file)) return 0;
      return Files.readAllLines(file).stream()
          .filter(line -> line.startsWith(directoryId + "="))
          .mapToLong(line -> Long.parseUnsignedLong(line.split("=")[1], 16))
          .findAny()
          .orElse(0);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The size and time of each file, parents first. */
  private Map<Path, String> versions() throws IOException {
    Map<Path, String> versions = new TreeMap<>();
    try (Stream<Path> all = Files.walk(data)) {
      for (Path each : all.toList())
        versions.put(each, Files.size(each) + " " + Files.getLastModifiedTime(each));
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
    return versions;
  }
}
