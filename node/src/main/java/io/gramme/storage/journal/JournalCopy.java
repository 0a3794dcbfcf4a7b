package io.gramme.storage.journal;

import io.gramme.storage.engine.EngineKind;
import io.gramme.storage.engine.FolderInspection;
import io.gramme.storage.engine.LogInspection;
import io.gramme.storage.engine.StoreDamagedException;
import io.gramme.storage.files.DurableFolder;
import io.gramme.storage.files.StorageFailedException;
import io.gramme.storage.records.DatabaseSnapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Copies the journal and its snapshots for a backup. Pekko writes the files, and cannot pause. The
 * copy is therefore repeated until only the end of the log has changed meanwhile. What is missing
 * at the end of the copy would also be lost in a crash at that moment.
 *
 * @param root the path of the data directory
 */
public record JournalCopy(Path root) {

  public static final String JOURNAL = "journal";
  static final String SNAPSHOTS = "snapshots";

  private static final int ATTEMPTS = 20;
  private static final String TABLES = "\\d+\\.(sst|ldb)";
  private static final String LOGS = "\\d+\\.log";
  private static final String REST = "CURRENT|MANIFEST-\\d+|" + LOGS;
  private static final String STILL = "CURRENT|MANIFEST-\\d+|" + TABLES;
  private static final String SAVED = "snapshot-.*(?<!\\.tmp)";

  /**
   * Copies the journal, if there is one.
   *
   * @param target a folder on the same file system, in which two folders are created
   * @throws StoreDamagedException if the journal is damaged
   * @throws StorageFailedException if the journal changes during every attempt
   */
  public void copyTo(Path target) throws IOException {
    if (!Files.isDirectory(root.resolve(JOURNAL))) return;
    Optional<String> damage = Optional.empty();
    for (int left = ATTEMPTS; left > 0; left--) {
      if (!isCopied(target)) continue;
      damage = damageIn(target.resolve(JOURNAL));
      if (damage.isEmpty()) return;
    }
    if (damage.isPresent())
      throw new StoreDamagedException(
          root.resolve(JOURNAL)
              + ": "
              + damage.get()
              + ". Restart the node, which repairs its journal, and repeat the backup");
    throw new StorageFailedException(
        root.resolve(JOURNAL) + " changed during every attempt to copy it. Try again");
  }

  private boolean isCopied(Path target) throws IOException {
    Path journal = target.resolve(JOURNAL);
    Path snapshots = target.resolve(SNAPSHOTS);
    new DurableFolder(journal).delete();
    new DurableFolder(snapshots).delete();
    Files.createDirectories(journal);
    Files.createDirectories(snapshots);
    try {
      List<String> before = fingerprint();
      DatabaseSnapshot.linkAll(root.resolve(JOURNAL), TABLES, journal);
      DatabaseSnapshot.copyAll(root.resolve(JOURNAL), REST, journal);
      if (Files.isDirectory(root.resolve(SNAPSHOTS)))
        DatabaseSnapshot.copyAll(root.resolve(SNAPSHOTS), SAVED, snapshots);
      return before.equals(fingerprint());
    } catch (NoSuchFileException gone) {
      return false;
    }
  }

  /** A log that grew during the copy may have a gap, which another copy does not have. */
  private static Optional<String> damageIn(Path journal) throws IOException {
    for (Path log : new DurableFolder(journal).files("MANIFEST-\\d+|" + LOGS)) {
      if (LogInspection.of(log).state() == LogInspection.State.DAMAGED)
        return Optional.of(log.getFileName() + " is damaged");
      DatabaseSnapshot.trim(log);
    }
    return new FolderInspection(journal, EngineKind.LEVELDB_JAVA, true, false)
        .damage()
        .map(FolderInspection.Damage::what);
  }

  private List<String> fingerprint() throws IOException {
    List<String> all = new ArrayList<>();
    for (Path file : new DurableFolder(root.resolve(JOURNAL)).files(STILL))
      all.add(fingerprint(file));
    if (Files.isDirectory(root.resolve(SNAPSHOTS)))
      for (Path file : new DurableFolder(root.resolve(SNAPSHOTS)).files(SAVED))
        all.add(fingerprint(file));
    return all;
  }

  private static String fingerprint(Path file) throws IOException {
    return file.getFileName() + " " + Files.size(file) + " " + Files.getLastModifiedTime(file);
  }
}
