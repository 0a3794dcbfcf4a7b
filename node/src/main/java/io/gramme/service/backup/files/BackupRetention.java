package io.gramme.service.backup.files;

import io.gramme.storage.engine.DirectoryRefusedException;
import io.gramme.storage.files.DurableFile;
import io.gramme.storage.files.DurableFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Deletes old backups of one history, and the files that no manifest names. It deletes no backup
 * whose history is another one or unknown. The caller holds the lock of the repository.
 *
 * @param latest the backup that was just made; it stays, also if the clock was set back
 * @param own the backups of its history, newest first
 * @param ofOtherHistories the number of the other readable backups
 */
record BackupRetention(
    BackupRepository repository,
    StoredBackup latest,
    List<StoredBackup> own,
    int ofOtherHistories) {

  /** The suffix of the empty file beside a manifest whose run has backed up all members. */
  private static final String COMPLETE = ".complete";

  /** A run that seems to be even later than the latest one was made with a wrong clock. */
  private static final Duration MAX_OVERLAP = Duration.ofDays(1);

  static BackupRetention of(BackupRepository repository, BackupManifest latest) {
    Path manifest = repository.manifestOf(latest.name());
    StoredBackup made =
        StoredBackup.read(manifest)
            .orElseThrow(() -> new DirectoryRefusedException(manifest + " is damaged"));
    List<StoredBackup> all = repository.backups();
    List<StoredBackup> own = all.stream().filter(each -> each.precedes(made)).toList();
    return new BackupRetention(repository, made, own, all.size() - own.size());
  }

  /**
   * Keeps a number of backups. Those of one run count as one.
   *
   * @return the number of deleted backups
   */
  int keepNewest(int backups) throws IOException {
    return keep(own, backups, any -> true);
  }

  /**
   * Records that the run of the latest backup is complete, and keeps a number of such runs. The
   * backups of failed runs do not count, because they cannot restore the ring.
   *
   * @return the number of deleted backups
   */
  int keepCompleteRuns(int runs) throws IOException {
    new DurableFile(flagOf(latest.manifest())).replace("");
    List<StoredBackup> earlier = own.stream().filter(each -> !isOfLaterRun(each)).toList();
    return keep(earlier, runs, each -> isOfCompleteRun(each.manifest()));
  }

  /** If each of two concurrent runs deleted backups of the other, no complete one would stay. */
  private boolean isOfLaterRun(StoredBackup backup) {
    long laterMillis = backup.runMillis() - latest.runMillis();
    return laterMillis > 0 && laterMillis < MAX_OVERLAP.toMillis();
  }

  static boolean isOfCompleteRun(Path manifest) {
    return Files.exists(flagOf(manifest));
  }

  /** The backups that do not count stay as long as an older one does. */
  private int keep(List<StoredBackup> candidates, int runs, Predicate<StoredBackup> counts)
      throws IOException {
    Set<String> kept = new HashSet<>(Set.of(latest.run()));
    List<StoredBackup> old = new ArrayList<>();
    for (StoredBackup each : candidates) {
      if (kept.size() < runs) {
        if (counts.test(each)) kept.add(each.run());
      } else if (!kept.contains(each.run())) old.add(each);
    }
    for (StoredBackup each : old) {
      Files.deleteIfExists(flagOf(each.manifest()));
      Files.delete(each.manifest());
    }
    new DurableFolder(repository.folder()).sync();
    repository.deleteUnnamedFiles();
    return old.size();
  }

  private static Path flagOf(Path manifest) {
    String name = manifest.getFileName().toString();
    return manifest.resolveSibling(name.replace(BackupManifest.SUFFIX, COMPLETE));
  }
}
