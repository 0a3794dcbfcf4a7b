package io.gramme.service.backup.files;

import io.gramme.core.codec.MalformedBytesException;
import io.gramme.core.ring.RingIdentity;
import io.gramme.service.backup.files.BackupManifest.Entry;
import io.gramme.service.backup.files.BackupManifest.Origin;
import io.gramme.service.backup.files.BackupManifest.RingInfo;
import io.gramme.storage.DataDirectory;
import io.gramme.storage.DirectoryLock;
import io.gramme.storage.engine.DirectoryRefusedException;
import io.gramme.storage.engine.StoreDamagedException;
import io.gramme.storage.files.DurableFolder;
import io.gramme.storage.files.FileOwner;
import io.gramme.storage.files.FileThrottle;
import io.gramme.storage.files.OwnerOnly;
import io.gramme.storage.files.StorageFailedException;
import io.gramme.storage.journal.JournalCopy;
import io.gramme.storage.records.DatabaseSnapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Makes a backup of a running node.
 *
 * <p>First it links the files of the journal, then of the hints, then of the records, in a folder
 * beside them. In this order, no transfer progress in the journal claims records that the backup
 * lacks. Then it copies the files at a limited speed. Files that an earlier backup contains are not
 * copied again. The manifest is written last.
 *
 * @param root the path of the data directory
 * @param directory the open data directory
 * @param hints the open directory of the hints, in the folder {@code hints} of the root
 * @param repository the target
 */
public record NodeBackup(
    Path root, DataDirectory directory, DataDirectory hints, BackupRepository repository) {

  /**
   * The options of a backup.
   *
   * @param ringInfo the current ring
   * @param backups the number of backups that stay, with this one, at least 1
   * @param bytesPerSecond the current maximum speed of reading files, at least 1
   * @param isNewRing whether the ring was created while the node ran. Then its empty start has lost
   *     no records, although its first full repair may be pending
   * @param run see {@link BackupManifest#run}
   */
  public record Options(
      RingInfo ringInfo,
      int backups,
      LongSupplier bytesPerSecond,
      boolean isNewRing,
      Optional<Instant> run) {

    public Options {
      if (backups < 1)
        throw new IllegalArgumentException("backups is " + backups + ", must be at least 1");
    }

    /** The options of a single backup, in a ring that existed before the node started. */
    public Options(RingInfo ringInfo, int backups, LongSupplier bytesPerSecond) {
      this(ringInfo, backups, bytesPerSecond, false, Optional.empty());
    }
  }

  /**
   * The progress of a backup.
   *
   * @param files the number of files in the repository
   * @param totalFiles the number of all files, 0 until it is known
   * @param bytes the bytes that were read or copied; each file is read once, and then either copied
   *     or compared
   * @param totalBytes the estimated final value of {@code bytes}
   * @param written the bytes that were added to the repository
   */
  public record Progress(int files, int totalFiles, long bytes, long totalBytes, long written) {

    public static final Progress NONE = new Progress(0, 0, 0, 0, 0);
  }

  /**
   * The result of a backup.
   *
   * @param written the bytes that were added to the repository
   * @param writesPausedMicros the maximum pause of writes to records or hints
   * @param compactionsPausedMicros the maximum pause of compactions
   * @param pruned the number of deleted old backups
   * @param ofOtherHistories the number of backups in the repository that no command deletes
   */
  public record Result(
      BackupManifest manifest,
      long written,
      long writesPausedMicros,
      long compactionsPausedMicros,
      int pruned,
      int ofOtherHistories) {}

  private static final String STAGING = "backup-staging";
  private static final String FAILED_WRITES = "failed-writes";

  /** The bytes that clients can write during the copy of one file. */
  private static final long ROOM_FOR_WRITES = 64L << 20;

  /**
   * Makes the backup, and returns when it is complete on disk. The call blocks.
   *
   * @param takenMillis the current time, in milliseconds since 1970
   * @param listener receives the progress
   * @param stopped whether to stop
   * @throws DirectoryRefusedException if a backup is impossible now: the node uses the memory
   *     engine, it has found damage, its directory is gone, or another backup is active
   * @throws io.gramme.storage.engine.StoreDamagedException if the copy finds damage
   * @throws StorageFailedException if a disk fails or is full, or the backup was stopped. Earlier
   *     backups are unchanged, and this one has no manifest.
   */
  public Result run(
      Options options, long takenMillis, Consumer<Progress> listener, BooleanSupplier stopped) {
    if (!directory.engineKind().isLasting())
      throw new DirectoryRefusedException(
          "the node uses the memory engine, which has no files to back up. Use a LevelDB or RocksDB"
              + " engine");
    if (directory.isSuspect() || hints.isSuspect())
      throw new DirectoryRefusedException(
          "the data directory is damaged. Restart the node, which repairs its data, and repeat the"
              + " backup");
    if (Files.notExists(root.resolve("identity")))
      throw new DirectoryRefusedException(
          "the data directory "
              + root
              + " was deleted, moved or unmounted while the node runs. Stop the node, and start it"
              + " with that directory or with an empty one");
    DurableFolder staging = new DurableFolder(root.resolve(STAGING));
    try {
      OwnerOnly.createDirectory(repository.folder());
      DirectoryLock lock = DirectoryLock.take(repository.folder());
      try {
        OwnerOnly.restrict(repository.folder());
        repository.prepare();
        staging.delete();
        return run(options, takenMillis, staging.path(), listener, stopped);
      } catch (IOException | RuntimeException e) {
        deleteCopies(e);
        throw e;
      } finally {
        staging.delete();
        lock.close();
      }
    } catch (IOException e) {
      throw new StorageFailedException(
          "backing up to " + repository.folder() + ": " + explain(e), e);
    }
  }

  /** The files of a failed backup would keep a full disk full. */
  private void deleteCopies(Exception failure) {
    try {
      repository.deleteUnnamedFiles();
    } catch (IOException | DirectoryRefusedException | StorageFailedException e) {
      failure.addSuppressed(e);
    }
  }

  /**
   * A backup on the disk of the data must not make the node reject writes. Mounts can hide that
   * both folders share a disk, but room in either one shows that the copy is harmless.
   */
  private void requireRoom(long bytes) throws IOException {
    long free =
        Math.max(root.toFile().getUsableSpace(), repository.folder().toFile().getUsableSpace());
    if (free - bytes - ROOM_FOR_WRITES < directory.minFreeBytes())
      throw new IOException(
          "the disk is too full: the node would reject writes (gramme.storage.min-free-bytes)."
              + " Delete old .backup files, or move gramme.backup.dir to another disk");
  }

  private String explain(IOException failure) {
    Path existing = repository.folder().toAbsolutePath();
    while (!Files.exists(existing, LinkOption.NOFOLLOW_LINKS)) existing = existing.getParent();
    return Files.isDirectory(existing)
        ? FileOwner.explain(failure, repository.folder())
        : "the folder cannot be created, because "
            + existing
            + " is a file or a broken link. Move that away, or correct gramme.backup.dir";
  }

  private Result run(
      Options options,
      long takenMillis,
      Path staging,
      Consumer<Progress> listener,
      BooleanSupplier stopped)
      throws IOException {
    boolean isFounder = options.isNewRing() && directory.repairs().isEmptied();
    Origin origin =
        new Origin(
            directory.nodeId(),
            directory.directoryId(),
            directory.incarnation(),
            directory.startCount(),
            !isFounder && !directory.repairs().pending().isEmpty());
    OwnerOnly.createDirectory(staging);
    new JournalCopy(root).copyTo(staging);
    // A disk has each tombstone before the mark of its reaping, so the mark precedes the records.
    BackupHistory history =
        new BackupHistory(
            ringIn(staging), directory.reaping().mark(), directory.reaping().changedMillis());
    DatabaseSnapshot.PauseTimes ofHints =
        hints.copyDatabase(staging.resolve("hints").resolve("db"));
    DatabaseSnapshot.PauseTimes ofRecords = directory.copyDatabase(staging.resolve("db"));
    if (Files.exists(root.resolve(FAILED_WRITES)))
      Files.copy(root.resolve(FAILED_WRITES), staging.resolve(FAILED_WRITES));
    RepositoryCopy shelving = new RepositoryCopy(staging, listener);
    List<Entry> files = shelving.all(options.bytesPerSecond(), stopped);
    BackupManifest manifest =
        new BackupManifest(
            // Read after the copies, which can contain what a later format allows.
            directory.format(),
            origin,
            options.ringInfo(),
            takenMillis,
            options.run(),
            Optional.of(history),
            files);
    repository.publish(manifest);
    BackupRetention retention = BackupRetention.of(repository, manifest);
    int pruned = retention.keepNewest(options.backups());
    return new Result(
        manifest,
        shelving.written,
        micros(Math.max(ofHints.writesPausedNanos(), ofRecords.writesPausedNanos())),
        micros(Math.max(ofHints.compactionsPausedNanos(), ofRecords.compactionsPausedNanos())),
        pruned,
        retention.ofOtherHistories());
  }

  private static RingIdentity ringIn(Path staging) throws IOException {
    try {
      return BackupJournal.ringIn(staging).identity();
    } catch (MalformedBytesException e) {
      throw new StoreDamagedException("the journal has an unreadable ring: " + e.getMessage());
    }
  }

  private static long micros(long nanos) {
    return TimeUnit.NANOSECONDS.toMicros(nanos);
  }

  /** Copies the linked files to the repository. */
  private final class RepositoryCopy {

    private final Path staging;
    private final Consumer<Progress> listener;
    private final List<Path> sources;
    private final List<Entry> done = new ArrayList<>();
    private long bytes;
    private long totalBytes;
    private long written;

    RepositoryCopy(Path staging, Consumer<Progress> listener) throws IOException {
      this.staging = staging;
      this.listener = listener;
      try (Stream<Path> all = Files.walk(staging)) {
        sources = all.filter(Files::isRegularFile).sorted().toList();
      }
      for (Path each : sources) totalBytes += 2 * Files.size(each);
    }

    List<Entry> all(LongSupplier bytesPerSecond, BooleanSupplier stopped) throws IOException {
      FileThrottle throttle = new FileThrottle(bytesPerSecond, this::onRead, stopped);
      for (Path each : sources) {
        String path = staging.relativize(each).toString().replace('\\', '/');
        requireRoom(Files.size(each));
        BackupRepository.StoredFile storedFile = repository.put(path, each, throttle);
        done.add(storedFile.entry());
        written += storedFile.written();
        onRead(0);
      }
      return done;
    }

    private void onRead(long read) {
      bytes += read;
      long total = Math.max(bytes, totalBytes);
      listener.accept(new Progress(done.size(), sources.size(), bytes, total, written));
    }
  }
}
