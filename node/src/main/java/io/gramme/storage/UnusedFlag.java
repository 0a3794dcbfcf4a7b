package io.gramme.storage;

import io.gramme.storage.files.DurableFile;
import io.gramme.storage.files.DurableFolder;
import io.gramme.storage.files.StorageFailedException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The file that marks a data directory whose node has never had a ring. Peers send a node nothing
 * before it has stored their ring, so the directory has no data, dots or votes, and can take
 * another id.
 *
 * <p>An empty journal cannot show that, because it may be damaged. The flag names the start that
 * has written it, so it is void after the start of an earlier version, which does not delete it.
 *
 * @param root the data directory
 */
public record UnusedFlag(Path root) {

  private static final String HINTS = "hints";

  /** Whether the directory is new, or its last start has left the flag. */
  boolean isUnused() throws IOException {
    Optional<DirectoryIdentity> last = identity();
    if (last.isEmpty())
      return Files.notExists(root.resolve("journal")) && Files.notExists(root.resolve(HINTS));
    return file().exists()
        && Files.readString(file().path(), StandardCharsets.ISO_8859_1).equals(text(last.get()));
  }

  void set(DirectoryIdentity start) throws IOException {
    file().replace(text(start));
  }

  /**
   * Deletes the flag durably. Call it before the node stores a ring.
   *
   * @throws StorageFailedException if the disk fails
   */
  public void clear() {
    try {
      Files.deleteIfExists(file().path());
      // Also without the file: an earlier call can have failed after the deletion.
      new DurableFolder(root).sync();
    } catch (IOException e) {
      throw new StorageFailedException("deleting " + file().path() + ": " + e, e);
    }
  }

  /** The directory of the hints is empty, and has the earlier id. */
  void prepareOtherId() throws IOException {
    new DurableFolder(root.resolve(HINTS)).delete();
    new DurableFolder(root).sync();
  }

  private static String text(DirectoryIdentity start) {
    return "%s has no ring at start %d\n".formatted(start.node(), start.startCount());
  }

  private Optional<DirectoryIdentity> identity() throws IOException {
    DurableFile file = new DurableFile(root.resolve("identity"));
    return file.exists() ? Optional.of(DirectoryIdentity.readFrom(file)) : Optional.empty();
  }

  private DurableFile file() {
    return new DurableFile(root.resolve("unused"));
  }
}
