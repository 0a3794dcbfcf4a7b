package io.gramme.storage.journal;

import io.gramme.storage.files.DurableFile;
import io.gramme.storage.files.DurableFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The file that marks a journal which may lack users and bucket properties of its ring. It outlasts
 * restarts, until the node has received them. Earlier versions ignore it.
 *
 * @param root the data directory
 */
public record PartialMark(Path root) {

  public boolean isSet() {
    return file().exists();
  }

  /** Sets the mark durably. */
  public void set() throws IOException {
    if (!isSet()) file().replace("");
  }

  public void clear() throws IOException {
    if (Files.deleteIfExists(file().path())) new DurableFolder(root).sync();
  }

  private DurableFile file() {
    return new DurableFile(root.resolve("journal-partial"));
  }
}
