package io.gramme.storage.engine;

import io.gramme.storage.files.DurableFolder;
import io.gramme.storage.files.StorageFailedException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;

/** The write-ahead logs in the folder of an open engine. */
record LogFiles(Path directory) {

  /**
   * Syncs all of them, beside the engine.
   *
   * @throws StorageFailedException if some may not be on disk
   */
  void sync() {
    try {
      new DurableFolder(directory).syncFiles(FolderInspection.LOGS);
    } catch (IOException | UncheckedIOException e) {
      throw new StorageFailedException("syncing the logs of " + directory + ": " + e, e);
    }
  }
}
