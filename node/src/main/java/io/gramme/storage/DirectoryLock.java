package io.gramme.storage;

import io.gramme.storage.engine.DirectoryRefusedException;
import io.gramme.storage.files.OwnerOnly;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The exclusive right of one process to use a directory. The system releases it when the process
 * ends. The lock file stays, and contains the id of the last process.
 */
public final class DirectoryLock implements AutoCloseable {

  /**
   * The directories that this process has locked. It must not open their lock files again: when a
   * process closes any channel of a file, the system releases all locks that the process has on
   * this file.
   */
  private static final Set<Path> HELD = ConcurrentHashMap.newKeySet();

  private final Path directory;
  private final FileChannel file;

  private DirectoryLock(Path directory, FileChannel file) {
    this.directory = directory;
    this.file = file;
  }

  /**
   * Takes the lock.
   *
   * @param named the directory, by any path
   * @throws DirectoryRefusedException if another process, or this one, has the lock
   */
  public static DirectoryLock take(Path named) throws IOException {
    Path directory = named.toRealPath();
    long self = ProcessHandle.current().pid();
    if (!HELD.add(directory)) throw inUse(named, directory, String.valueOf(self));
    FileChannel file = null;
    try {
      Path path = directory.resolve("lock");
      file =
          FileChannel.open(
              path, Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE), OwnerOnly.file());
      if (file.tryLock() == null)
        throw inUse(named, directory, Files.readString(path, StandardCharsets.UTF_8).strip());
      file.truncate(0);
      file.write(StandardCharsets.UTF_8.encode(self + "\n"));
      return new DirectoryLock(directory, file);
    } catch (IOException | RuntimeException | Error e) {
      if (file != null) file.close();
      HELD.remove(directory);
      throw e;
    }
  }

  /**
   * Checks that no process has the lock. It creates and changes no file.
   *
   * @throws DirectoryRefusedException if one has it
   */
  static void requireFree(Path named) throws IOException {
    if (Files.notExists(named.resolve("lock"))) return;
    Path directory = named.toRealPath();
    if (HELD.contains(directory))
      throw inUse(named, directory, String.valueOf(ProcessHandle.current().pid()));
    Path path = directory.resolve("lock");
    try (FileChannel file = FileChannel.open(path, StandardOpenOption.READ)) {
      if (file.tryLock(0, Long.MAX_VALUE, true) == null)
        throw inUse(named, directory, Files.readString(path, StandardCharsets.UTF_8).strip());
    }
  }

  private static DirectoryRefusedException inUse(Path named, Path directory, String process) {
    boolean isSame = named.toAbsolutePath().normalize().equals(directory);
    return new DirectoryRefusedException(
        named
            + (isSame ? "" : " (" + directory + ")")
            + " is in use by "
            + (process.isEmpty() ? "another process" : "process " + process)
            + ". Stop that process, or give this node a data directory of its own.");
  }

  @Override
  public void close() throws IOException {
    file.close();
    HELD.remove(directory);
  }
}
