package io.gramme.service.backup;

import io.gramme.service.NodeView;
import io.gramme.storage.DataDirectory;
import io.gramme.storage.files.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records since when a node should have backups: since it was first a member on a network. Its
 * grace period begins then. The time is that of a file, so that no restart renews the grace, while
 * a restore and the upgrade from a version without the file do.
 *
 * @param root the path of the data directory
 */
public record BackupDuty(Path root, DataDirectory directory, NodeView view) {

  private static final Logger LOG = LoggerFactory.getLogger(BackupDuty.class);

  /** Publishes the time, once the node has the duty. The call can wait for the disk. */
  public void check() {
    boolean hasDuty =
        view.exposure().isExposed()
            && view.ring().isPresent()
            && directory.engineKind().isLasting();
    if (hasDuty && view.reports().backupDuty().isEmpty())
      view.reports().publishBackupDuty(since(Instant.ofEpochMilli(view.nowMillis())));
  }

  private Instant since(Instant now) {
    DurableFile file = new DurableFile(root.resolve("needs-backups"));
    try {
      if (file.exists()) {
        Instant stored = Files.getLastModifiedTime(file.path()).toInstant();
        if (!stored.isAfter(now)) return stored;
      }
      file.replace("This node has been a member on a network since the time of this file.\n");
      Files.setLastModifiedTime(file.path(), FileTime.from(now));
    } catch (IOException e) {
      LOG.warn("Cannot record since when this node needs backups: {}", e.toString());
    }
    return now;
  }
}
