package io.gramme.storage;

import io.gramme.storage.files.DurableFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The files that a database had before its conversion. The first complete start deletes them.
 *
 * @param database the folder of the converted database
 */
public record OldDatabase(Path database) {

  private static final Logger LOG = LoggerFactory.getLogger(OldDatabase.class);

  public Path path() {
    return database.resolveSibling(database.getFileName() + ".before-conversion");
  }

  /** Beside a damaged database, the old files may be the best copy, so they stay for good. */
  void setAside(int startCount) throws IOException {
    if (!Files.exists(path())) return;
    Path aside = path().resolveSibling(path().getFileName() + "-" + startCount);
    Files.move(path(), aside, StandardCopyOption.ATOMIC_MOVE);
    new DurableFolder(aside.toAbsolutePath().getParent()).sync();
    LOG.warn(
        "The converted database is damaged, so its old files stay in {}. Delete them after the"
            + " peers have repaired this node",
        aside);
  }
}
