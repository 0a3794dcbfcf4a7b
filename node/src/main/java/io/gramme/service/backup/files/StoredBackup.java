package io.gramme.service.backup.files;

import io.gramme.core.codec.MalformedBytesException;
import io.gramme.core.ring.RingIdentity;
import io.gramme.service.backup.files.BackupManifest.Entry;
import io.gramme.storage.engine.DirectoryRefusedException;
import io.gramme.storage.files.FileThrottle;
import io.gramme.storage.files.StorageFailedException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;

/**
 * A manifest in a repository, with what places it among the others. It does not keep the list of
 * files, so a folder with many backups needs little memory.
 *
 * @param ring the identity of its ring
 * @param directory the id of the data directory that it copies
 * @param run equal for the backups of one {@code backup --all}; for another backup, its own name
 * @param runMillis the start of that run; for another backup, its own start
 */
record StoredBackup(
    Path manifest,
    RingIdentity ring,
    String directory,
    long takenMillis,
    String run,
    long runMillis) {

  /** Reads a manifest; empty if it is damaged, or if its ring cannot be read. */
  static Optional<StoredBackup> read(Path manifest) {
    try {
      BackupManifest backup = BackupManifest.read(manifest);
      RingIdentity ring =
          backup.history().isPresent()
              ? backup.history().get().ring()
              : ringInJournal(backup, BackupRepository.of(manifest));
      String run = backup.run().map(Instant::toString).orElse(backup.name());
      long runMillis = backup.run().map(Instant::toEpochMilli).orElse(backup.takenMillis());
      return Optional.of(
          new StoredBackup(
              manifest, ring, backup.origin().directory(), backup.takenMillis(), run, runMillis));
    } catch (DirectoryRefusedException
        | StorageFailedException
        | MalformedBytesException
        | IOException unreadable) {
      return Optional.empty();
    }
  }

  /** Manifests up to version 0.5.0 do not name their ring. */
  private static RingIdentity ringInJournal(BackupManifest backup, BackupRepository repository)
      throws IOException {
    try (WorkFolder work = WorkFolder.in(Path.of(System.getProperty("java.io.tmpdir")))) {
      for (Entry file : backup.files()) {
        if (!file.path().matches("(journal|snapshots)/.*")) continue;
        // A damaged journal would look like that of a node without a ring.
        if (!repository.matchesChecksum(file, FileThrottle.unbounded()))
          throw new MalformedBytesException(file.path() + " is damaged");
        UnpackedBackup.unpack(file, repository.fileOf(file.sha256()), work.path());
      }
      return BackupJournal.ringIn(work.path()).identity();
    }
  }

  /**
   * Whether this backup is certain to have the history of a later one. Rings up to 0.4.0 share
   * their root if their names are equal, so only the directory shows that.
   */
  boolean precedes(StoredBackup later) {
    return ring.isSameHistory(later.ring)
        && (ring.id().isPresent() || directory.equals(later.directory));
  }
}
