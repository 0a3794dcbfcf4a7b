package io.gramme.service.overview;

import io.gramme.core.ring.Ring;
import io.gramme.documents.BackupState;
import io.gramme.documents.overview.DiskSpace;
import io.gramme.documents.overview.LastBackup;
import io.gramme.service.NodeView;
import io.gramme.service.backup.Backups;
import io.gramme.storage.DataDirectory;
import io.gramme.storage.files.StorageFailedException;
import java.time.Instant;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The part of a {@link NodeReport} that comes from the disk. A timer reads it ahead, so that a
 * stalled disk delays no report. Thread-safe.
 */
public final class DiskReport {

  private final NodeView view;
  private final DataDirectory directory;
  private final Backups backups;
  private final long startedMillis;
  private volatile Disk disk = Disk.UNKNOWN;
  private volatile Optional<DiskSpace> space = Optional.empty();
  private volatile long lostDataMillis;
  private volatile boolean hadEmptyDisk;
  private volatile long refilledMillis;
  private volatile long keptOutdatedMillis;

  /**
   * The data from disk.
   *
   * @param lastBackupMillis see {@link LastBackup#lastMillis}
   * @param backupError the reason why the backup folder cannot be read; empty if it can
   */
  private record Disk(
      long usedBytes,
      Map<Integer, Long> partitionBytes,
      Optional<Long> lastBackupMillis,
      Optional<String> backupError) {

    static final Disk UNKNOWN = new Disk(0, Map.of(), Optional.empty(), Optional.empty());
  }

  DiskReport(NodeView view, DataDirectory directory, Backups backups) {
    this.view = view;
    this.directory = directory;
    this.backups = backups;
    this.startedMillis = view.nowMillis();
  }

  /**
   * Reads the sizes of moving partitions and the list of backups. Blocks while it reads the disk.
   *
   * @param usedBytes the size of the data directory
   */
  public void readFiles(long usedBytes) {
    Map<Integer, Long> partitionBytes =
        view.ring().filter(ring -> !ring.isSettled()).map(this::partitionBytes).orElse(Map.of());
    try {
      disk = new Disk(usedBytes, partitionBytes, lastBackupMillis(), Optional.empty());
    } catch (StorageFailedException unreadable) {
      disk =
          new Disk(
              usedBytes, partitionBytes, Optional.empty(), Optional.of(unreadable.getMessage()));
    }
  }

  /**
   * Updates the free space of the disk, and the time of its last loss. Unlike the sizes of files,
   * it needs no time, so that a full disk appears soon. It can wait for the engine.
   */
  public void readFreeSpace(long bytes) {
    long lossMillis = directory.repairs().lostData().millis();
    hadEmptyDisk = directory.repairs().lostData().wasEmpty();
    lostDataMillis = lossMillis;
    long repairMillis = directory.repairs().lostData().refilledMillis();
    refilledMillis = lostDataMillis != 0 && repairMillis >= lostDataMillis ? repairMillis : 0;
    keptOutdatedMillis = directory.keptData().outdatedMillis();
    space = Optional.of(new DiskSpace(bytes, directory.minFreeBytes()));
  }

  private Map<Integer, Long> partitionBytes(Ring ring) {
    Map<Integer, Long> bytes = new HashMap<>();
    for (int partition = 0; partition < ring.partitions(); partition++)
      if (!ring.receivers(partition).isEmpty())
        bytes.put(partition, directory.store(partition).bytes());
    return bytes;
  }

  /**
   * The time of the newest backup. Without one, the age counts from the time since which the node
   * should have one, or else from its start.
   */
  private Optional<Long> lastBackupMillis() {
    boolean hasFolder = !backups.withFolder().folder().isEmpty();
    return newestBackupMillis()
        .or(() -> view.reports().backupDuty().map(Instant::toEpochMilli))
        .or(() -> Optional.of(startedMillis).filter(any -> hasFolder));
  }

  Optional<Long> newestBackupMillis() {
    return view.reports()
        .newestBackup()
        .filter(it -> !it.equals(Instant.MIN))
        .map(Instant::toEpochMilli);
  }

  LastBackup backup() {
    Disk now = disk;
    BackupState current = backups.current();
    LastBackup backup =
        new LastBackup(
                current.state().name().toLowerCase(Locale.ROOT),
                current.error(),
                current.progress().bytes(),
                current.progress().bytesTotal(),
                Optional.empty(),
                newestBackupMillis().or(now::lastBackupMillis),
                view.reports().backupDuty().isPresent(),
                view.reports().backupSchedule())
            .estimated(view.nowMillis() - current.beginMillis().orElse(0L));
    return now.backupError().map(backup::failed).orElse(backup);
  }

  long usedBytes() {
    return disk.usedBytes();
  }

  Map<Integer, Long> movingBytes() {
    return disk.partitionBytes();
  }

  Optional<DiskSpace> space() {
    return space;
  }

  long lostDataMillis() {
    return lostDataMillis;
  }

  boolean hadEmptyDisk() {
    return hadEmptyDisk;
  }

  long refilledMillis() {
    return refilledMillis;
  }

  long keptOutdatedMillis() {
    return keptOutdatedMillis;
  }
}
