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
public record PartialJournal(Path root) {
  private static final String RESTORED = "restored\n";

  public boolean isSet() {
    return file().exists();
  }

  /**
   * Whether the node must stay closed until a member confirms its journal. A restored journal is
   * only old, like that of a node that was down for long. But a ring with certificates may have
   * raised its levels since the backup.
   */
  public boolean requiresConfirmation(boolean hasCertificate) {
    return isSet() && (hasCertificate || !isOnlyRestored());
  }

  /** Writes the file durably, for a journal that is new or damaged. */
  public void set() throws IOException {
    if (!isSet() || isOnlyRestored()) file().replace("");
  }

  /** Writes the file durably, for a journal from a backup. */
  public void setRestored() throws IOException {
    file().replace(RESTORED);
  }

  public void clear() throws IOException {
    if (Files.deleteIfExists(file().path())) new DurableFolder(root).sync();
  }

  private boolean isOnlyRestored() {
    try {
      return file().text().equals(RESTORED);
    } catch (IOException e) {
      // An unreadable file must not open the node.
      return false;
    }
  }

  private DurableFile file() {
    return new DurableFile(root.resolve("journal-partial"));
  }
}
