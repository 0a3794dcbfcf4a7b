package io.gramme.service.backup.files;

import io.gramme.storage.files.DurableFolder;
import io.gramme.storage.files.StorageFailedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A new folder that only this user can read. It contains records, so it is also deleted when a
 * signal ends the process.
 */
final class WorkFolder implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(WorkFolder.class);
  private static final int ATTEMPTS = 5;

  private final Path path;
  private final Thread atExit = new Thread(this::delete, "work-folder");

  private WorkFolder(Path path) {
    this.path = path;
  }

  /**
   * Creates the folder.
   *
   * @throws StorageFailedException if the parent cannot be written
   */
  static WorkFolder in(Path parent) {
    try {
      if (!Files.isDirectory(parent)) Files.createDirectories(parent);
      WorkFolder folder = new WorkFolder(Files.createTempDirectory(parent, "gramme-backups-"));
      Runtime.getRuntime().addShutdownHook(folder.atExit);
      return folder;
    } catch (IOException e) {
      throw new StorageFailedException(
          "the work folder " + parent + " cannot be written: " + e + ". Name another: --work DIR",
          e);
    }
  }

  Path path() {
    return path;
  }

  @Override
  public void close() {
    try {
      Runtime.getRuntime().removeShutdownHook(atExit);
    } catch (IllegalStateException exiting) {
      return;
    }
    delete();
  }

  /** After a signal, an engine can still create and delete files. */
  private void delete() {
    for (int left = ATTEMPTS; left > 0; left--) {
      try {
        new DurableFolder(path).delete();
        return;
      } catch (IOException e) {
        if (left == 1)
          LOG.warn("The unpacked backups in {} cannot be deleted: {}", path, e.toString());
      }
    }
  }
}
