package io.gramme.storage;

import io.gramme.storage.commit.SpareRoom;
import io.gramme.storage.engine.DirectoryRefusedException;
import io.gramme.storage.files.DurableFolder;
import io.gramme.storage.files.FileOwner;
import io.gramme.storage.files.OwnerOnly;
import io.gramme.storage.files.StorageFailedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The folder of a {@link DataDirectory}. It is created, locked and restricted before its use. */
record DirectoryRoot(Path root) {

  private static final Logger LOG = LoggerFactory.getLogger(DataDirectory.class);

  /** Opens the content of the folder, and keeps the lock. */
  interface Content {
    DataDirectory open(DirectoryLock lock) throws IOException;
  }

  /** On a full disk, it releases the spare room and tries once more. */
  DataDirectory open(Content content) {
    try {
      return openLocked(content);
    } catch (StorageFailedException e) {
      if (!e.isDiskFull() || !SpareRoom.in(root).release()) throw e;
      return openLocked(content);
    }
  }

  private DataDirectory openLocked(Content content) {
    try {
      if (Files.notExists(root)) create();
      DirectoryLock lock = DirectoryLock.take(root);
      try {
        OwnerOnly.restrict(root);
        warnOfRoot();
        return content.open(lock);
      } catch (IOException | RuntimeException | Error e) {
        lock.close();
        throw e;
      }
    } catch (IOException e) {
      throw new StorageFailedException("opening " + root + ": " + FileOwner.explain(e, root), e);
    }
  }

  /** Each start replaces the identity, so the earlier user cannot start the node afterwards. */
  private void warnOfRoot() throws IOException {
    Path identity = root.resolve("identity");
    if (!System.getProperty("user.name").equals("root") || Files.notExists(identity)) return;
    if (FileOwner.of(identity).filter(owner -> !owner.isRoot()).isEmpty()) return;
    String user = Files.getOwner(identity).getName();
    LOG.warn(
        "The node runs as root, but {} belongs to {}. Before that user starts it again, run: chown"
            + " -R {}: {}",
        root,
        user,
        user,
        root);
  }

  void requireNoBrokenLink() throws IOException {
    if (Files.notExists(root) && Files.isSymbolicLink(root))
      throw new DirectoryRefusedException(
          root
              + " is a link to "
              + Files.readSymbolicLink(root)
              + ", which does not exist. Mount the disk, or create that directory.");
  }

  private void create() throws IOException {
    requireNoBrokenLink();
    OwnerOnly.createDirectory(root);
    new DurableFolder(root.toAbsolutePath().getParent()).sync();
  }
}
