package io.gramme.service.backup.files;

import io.gramme.core.ring.RingIdentity;
import io.gramme.service.backup.files.BackupManifest.Entry;
import io.gramme.storage.DirectoryLock;
import io.gramme.storage.engine.DirectoryRefusedException;
import io.gramme.storage.engine.StoreDamagedException;
import io.gramme.storage.files.DurableFile;
import io.gramme.storage.files.DurableFolder;
import io.gramme.storage.files.FileBytes;
import io.gramme.storage.files.FileThrottle;
import io.gramme.storage.files.StorageFailedException;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The folder with all backups of one node: a manifest per backup, and the files. A file is stored
 * once under its checksum, and several backups can share it.
 *
 * @param folder the folder, which contains only backups of this node
 */
public record BackupRepository(Path folder) {

  /**
   * A file in the repository.
   *
   * @param written the bytes that were written for it; 0 if an earlier backup had stored it
   */
  record StoredFile(Entry entry, long written) {}

  private static final Logger LOG = LoggerFactory.getLogger(BackupRepository.class);
  private static final String MANIFESTS = "\\d{8}T\\d{6}\\.\\d{3}Z\\.backup";
  private static final String SUM = "[0-9a-f]{64}";
  private static final String PART = ".part";

  /** The number of backups among which {@link #newestComplete} searches. */
  private static final int MAX_SEARCHED = 20;

  /** A backup that began this much later than now was made with a wrong clock. */
  private static final Duration MAX_CLOCK_STEP = Duration.ofHours(1);

  /** The repository that contains a manifest. */
  static BackupRepository of(Path manifest) {
    return new BackupRepository(manifest.toAbsolutePath().getParent());
  }

  /**
   * The repository in a folder, or else one for each folder in it.
   *
   * @throws StorageFailedException if a folder cannot be read
   */
  static List<BackupRepository> allIn(Path folder) {
    BackupRepository own = new BackupRepository(folder);
    if (!own.manifests().isEmpty()) return List.of(own);
    try (Stream<Path> entries = Files.list(folder)) {
      return entries
          .filter(each -> !RestoreTarget.OF_FILE_SYSTEM.contains(each.getFileName().toString()))
          .sorted()
          .map(BackupRepository::new)
          .toList();
    } catch (IOException e) {
      throw own.unreadable(e);
    }
  }

  /** Creates the folders, and deletes the partial files of an interrupted backup. */
  void prepare() throws IOException {
    Files.createDirectories(files());
    for (Path part : new DurableFolder(files()).files(SUM + PART)) Files.delete(part);
    new DurableFolder(folder).sync();
  }

  /** The folder of the files. */
  public Path files() {
    return folder.resolve("files");
  }

  Path fileOf(String sha256) {
    return files().resolve(sha256);
  }

  Path manifestOf(String name) {
    return folder.resolve(name + BackupManifest.SUFFIX);
  }

  /**
   * The manifests, newest first.
   *
   * @throws StorageFailedException if the folder cannot be read
   */
  public List<Path> manifests() {
    if (!Files.isDirectory(folder)) return List.of();
    try {
      List<Path> oldestFirst = new DurableFolder(folder).files(MANIFESTS);
      List<Path> newestFirst = new ArrayList<>();
      for (Path each : oldestFirst) newestFirst.add(0, each);
      return newestFirst;
    } catch (IOException e) {
      throw unreadable(e);
    }
  }

  /** The readable backups, newest first. Throws like {@link #manifests}. */
  List<StoredBackup> backups() {
    return manifests().stream().flatMap(each -> StoredBackup.read(each).stream()).toList();
  }

  private StorageFailedException unreadable(IOException cause) {
    String reason =
        cause instanceof AccessDeniedException
            ? "this user has no permission. Run the command as the user of the node, or as root"
            : cause.toString();
    return new StorageFailedException("reading " + folder + ": " + reason, cause);
  }

  /**
   * The start time of the newest backup of a history whose manifest is undamaged, and whose files
   * all exist with their lengths; empty without one. It does not read the records.
   *
   * @throws StorageFailedException if the folder cannot be read
   */
  public Optional<Instant> newestComplete(RingIdentity ring, Instant now) {
    List<Path> newestFirst = manifests();
    for (Path each : newestFirst.subList(0, Math.min(MAX_SEARCHED, newestFirst.size()))) {
      if (StoredBackup.read(each).filter(it -> it.ring().isSameHistory(ring)).isEmpty()) continue;
      try {
        BackupManifest backup = BackupManifest.read(each);
        BackupCheck.requireComplete(backup, this);
        Instant begin = Instant.ofEpochMilli(backup.takenMillis());
        if (begin.isBefore(now.plus(MAX_CLOCK_STEP))) return Optional.of(begin);
      } catch (DirectoryRefusedException incomplete) {
        LOG.debug("{} does not count for the age of backups", each, incomplete);
      } catch (IOException e) {
        throw unreadable(e);
      }
    }
    return Optional.empty();
  }

  /**
   * The start time of the newest backup of a history whose run has backed up all members; empty
   * without one. Throws like {@link #manifests}.
   */
  public Optional<Instant> newestOfCompleteRun(RingIdentity ring, Instant now) {
    return manifests().stream()
        .filter(BackupRetention::isOfCompleteRun)
        .flatMap(each -> StoredBackup.read(each).stream())
        .filter(each -> each.ring().isSameHistory(ring))
        .map(each -> Instant.ofEpochMilli(each.takenMillis()))
        .filter(now.plus(MAX_CLOCK_STEP)::isAfter)
        .findFirst();
  }

  /** The reason why a file is damaged, as far as its length shows. */
  Optional<String> problemWith(Entry file) throws IOException {
    Path stored = fileOf(file.sha256());
    if (!Files.isRegularFile(stored)) return Optional.of(file.path() + " is missing: no " + stored);
    return Files.size(stored) == file.bytes()
        ? Optional.empty()
        : Optional.of(
            file.path()
                + " is damaged: "
                + stored
                + " has "
                + Files.size(stored)
                + " bytes and should have "
                + file.bytes());
  }

  /** Reads a file, and compares it with its checksum. */
  boolean matchesChecksum(Entry file, FileThrottle throttle) throws IOException {
    return new FileBytes(fileOf(file.sha256())).sum(throttle).sha256().equals(file.sha256());
  }

  /** The error text for a file with a wrong checksum. */
  static String changed(Entry file, Path stored) {
    return file.path() + " is damaged: " + stored + " does not match its checksum";
  }

  /** Stores a file, synced, unless an undamaged copy exists. */
  StoredFile put(String path, Path source, FileThrottle throttle) throws IOException {
    FileBytes.Sum sum = new FileBytes(source).sum(throttle);
    Entry entry = new Entry(path, sum.bytes(), sum.sha256());
    Path stored = fileOf(sum.sha256());
    if (problemWith(entry).isEmpty()) {
      if (matchesChecksum(entry, throttle)) return new StoredFile(entry, 0);
      LOG.warn(
          "{}. This backup writes it again, which also repairs earlier backups",
          changed(entry, stored));
    }
    Path part = files().resolve(sum.sha256() + PART);
    Files.deleteIfExists(part);
    try {
      FileBytes.Sum written = new FileBytes(source).copyTo(part, throttle);
      if (!written.equals(sum))
        throw new StoreDamagedException(source + " changed between two reads");
      Files.move(part, stored, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    } finally {
      Files.deleteIfExists(part);
    }
    return new StoredFile(entry, sum.bytes());
  }

  /** Writes the manifest, which completes the backup. */
  void publish(BackupManifest manifest) throws IOException {
    new DurableFolder(files()).sync();
    new DurableFile(manifestOf(manifest.name())).replace(manifest.text());
  }

  /**
   * Deletes the files that no manifest names.
   *
   * @throws DirectoryRefusedException if a manifest is unreadable; its files are unknown, so all
   *     stay
   */
  void deleteUnnamedFiles() throws IOException {
    Set<String> named = new HashSet<>();
    for (Path each : manifests())
      for (Entry file : BackupManifest.read(each).files()) named.add(file.sha256());
    for (Path file : new DurableFolder(files()).files(SUM))
      if (!named.contains(file.getFileName().toString())) Files.delete(file);
  }

  /**
   * Ends a complete {@code backup --all}, if its backup is undamaged: it deletes the backups that
   * are older than a number of such runs. The call blocks.
   *
   * @param latest the name of that backup, which stays
   * @return the number of deleted backups
   * @throws DirectoryRefusedException if that backup is missing or incomplete, or another is active
   * @throws StorageFailedException if the disk fails
   */
  public int pruneBeside(String latest, int runs) {
    if (!manifests().contains(manifestOf(latest)))
      throw new DirectoryRefusedException(folder + " has no backup " + latest);
    try {
      DirectoryLock lock = DirectoryLock.take(folder);
      try {
        BackupManifest manifest = BackupManifest.read(manifestOf(latest));
        BackupCheck.requireComplete(manifest, this);
        return BackupRetention.of(this, manifest).keepCompleteRuns(runs);
      } finally {
        lock.close();
      }
    } catch (IOException e) {
      throw new StorageFailedException("deleting backups in " + folder + ": " + e, e);
    }
  }
}
