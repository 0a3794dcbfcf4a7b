package io.gramme.storage;

import io.gramme.storage.files.DurableFile;
import io.gramme.storage.files.DurableFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A start count that the ring knows of this node, and that the next start exceeds. The file exists
 * only until that start.
 *
 * @param root the data directory
 */
record KnownStartFile(Path root) {

  /** Higher counts leave no room for further starts. */
  static final int MAX_COUNT = Integer.MAX_VALUE - 32;

  /** The count; 0 if the file is missing or malformed. The ring then names the count again. */
  int read() throws IOException {
    return file().number().filter(count -> count >= 0 && count <= MAX_COUNT).orElse(0);
  }

  void write(int count) throws IOException {
    file().replace(count + "\n");
  }

  void delete() throws IOException {
    if (Files.deleteIfExists(file().path())) new DurableFolder(root).sync();
  }

  private DurableFile file() {
    return new DurableFile(root.resolve("known-start"));
  }
}
