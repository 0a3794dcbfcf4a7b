package io.gramme.soak;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * The machine of a node with RocksDB, whose process has preloaded the library of {@code machine.c}.
 * A loss of power takes the unsynced part of the logs of records and hints. Other files stay.
 *
 * @param folder the folder with the node's configuration and its directory {@code data}
 */
public record Machine(Path folder) {

  /** What a loss of power leaves of the unsynced part of a log. */
  public enum End {
    /** Nothing. */
    CUT,
    /** Its beginning. */
    TORN,
    /** A few zeros. */
    PADDED,
    /** Its beginning and then zeros, so the last record looks like a damaged one. */
    GARBLED
  }

  /** Compiles the library into a folder, and returns the value for {@code LD_PRELOAD}. */
  public static Path compileLibrary(Path sourceTree, Path target) {
    String source = sourceTree.resolve("multi-jvm-tests/src/test/c/machine.c").toString();
    Path library = target.resolve("machine.so").toAbsolutePath();
    try {
      Files.createDirectories(target);
      Process compiler =
          new ProcessBuilder("cc", "-shared", "-fPIC", "-O1", "-o", library.toString(), source)
              .redirectErrorStream(true)
              .start();
      List<String> output = compiler.inputReader().lines().toList();
      if (compiler.onExit().join().exitValue() != 0) throw new IOException(output.toString());
      return library;
    } catch (IOException e) {
      throw new UncheckedIOException("compiling " + source + " needs cc: " + e.getMessage(), e);
    }
  }

  /** Gives the machine a new boot id. All that its files contain now is on the disk. */
  public void boot() {
    try {
      Files.createDirectories(folder);
      List<String> synced = new ArrayList<>();
      for (Path log : logs()) synced.add("synced " + Files.size(log) + " " + log);
      Files.write(folder.resolve("syncs"), synced);
      Files.writeString(folder.resolve("boot-id"), UUID.randomUUID() + "\n");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    resume();
  }

  public String bootId() {
    try {
      return Files.readString(folder.resolve("boot-id")).strip();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** From now on, each sync of a log waits. */
  public void stall() {
    create("stall");
  }

  public void resume() {
    try {
      Files.deleteIfExists(folder.resolve("stall"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Lets the next sync of a log fail.
   *
   * @param database {@code db}, {@code hints} or {@code journal}
   */
  public void failNextSync(String database) {
    create("fail-" + database);
  }

  /** Whether the sync of {@link #failNextSync} has come. */
  public boolean hasFailedSync(String database) {
    return Files.notExists(folder.resolve("fail-" + database));
  }

  /**
   * Takes what was not synced, and boots. The process must have ended.
   *
   * @return whether a log had unsynced bytes
   */
  public boolean losePower(End end, RandomGenerator random) {
    boolean hasLost = false;
    try {
      List<String> syncs = Files.readAllLines(folder.resolve("syncs"));
      for (Path log : logs()) {
        try (RandomAccessFile file = new RandomAccessFile(log.toFile(), "rw")) {
          long synced =
              dropFailedSyncs(file, syncs.stream().filter(it -> it.endsWith(" " + log)).toList());
          long unsynced = file.length() - synced;
          hasLost |= unsynced > 0;
          if (unsynced > 0) leave(end, file, synced, random.nextLong(unsynced / 2 + 1));
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    boot();
    return hasLost;
  }

  /**
   * Linux marks the pages of a failed sync as clean, so later syncs leave zeros in their place.
   *
   * @return the synced length
   */
  private static long dropFailedSyncs(RandomAccessFile log, List<String> syncs) throws IOException {
    long synced = 0;
    for (String sync : syncs) {
      long bytes = Math.min(Long.parseLong(sync.split(" ")[1]), log.length());
      if (bytes <= synced) continue;
      log.seek(synced);
      if (sync.startsWith("failed")) log.write(new byte[Math.toIntExact(bytes - synced)]);
      synced = bytes;
    }
    return synced;
  }

  private static void leave(End end, RandomAccessFile log, long synced, long part)
      throws IOException {
    long length = log.length();
    log.setLength(end == End.TORN || end == End.GARBLED ? synced + part : synced);
    // A header has seven bytes.
    if (end == End.PADDED) log.setLength(synced + 1 + part % 8);
    if (end == End.GARBLED) log.setLength(length);
  }

  private List<Path> logs() throws IOException {
    List<Path> logs = new ArrayList<>();
    for (String name : List.of("data/db", "data/hints/db")) {
      if (Files.notExists(folder.resolve(name))) continue;
      try (Stream<Path> files = Files.list(folder.resolve(name).toRealPath())) {
        files.filter(it -> it.toString().endsWith(".log")).sorted().forEach(logs::add);
      }
    }
    return logs;
  }

  private void create(String name) {
    try {
      Files.writeString(folder.resolve(name), "");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
