package io.gramme.service.backup.files;

import io.gramme.cluster.access.AccessCatalog;
import io.gramme.cluster.access.LevelFile;
import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.cluster.ringstate.RingState;
import io.gramme.cluster.tls.RingLevelFile;
import io.gramme.core.codec.MalformedBytesException;
import io.gramme.core.model.Feature;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.ReapMark;
import io.gramme.core.ring.Ring;
import io.gramme.service.backup.files.BackupManifest.Entry;
import io.gramme.storage.BootId;
import io.gramme.storage.DirectoryFiles;
import io.gramme.storage.DirectoryIdentity;
import io.gramme.storage.DiskFormat;
import io.gramme.storage.FirstStart;
import io.gramme.storage.KeptData;
import io.gramme.storage.Loss;
import io.gramme.storage.ReapMarkFile;
import io.gramme.storage.engine.DirectoryRefusedException;
import io.gramme.storage.engine.EngineKind;
import io.gramme.storage.engine.EngineMarker;
import io.gramme.storage.engine.FolderInspection;
import io.gramme.storage.files.DurableFile;
import io.gramme.storage.files.DurableFolder;
import io.gramme.storage.files.FileBytes;
import io.gramme.storage.files.FileOwner;
import io.gramme.storage.files.FileThrottle;
import io.gramme.storage.files.OwnerOnly;
import io.gramme.storage.files.StorageFailedException;
import io.gramme.storage.journal.JournalCopy;
import io.gramme.storage.journal.PartialJournal;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Restores a data directory from a backup, while no process uses it.
 *
 * <p>The restored directory has a new id and a new incarnation, so no dot is used twice. Its start
 * count exceeds all earlier ones, so peers accept it as the latest. A full repair is pending, so
 * its "not found" does not count until it was compared with its peers. Its users and bucket
 * properties may be outdated, so the journal has a {@link PartialJournal}.
 *
 * <p>Its reap mark is that of the backup, so the ring judges its age when they meet, however late
 * that is. A single node serves nothing until then. After a restore of the whole ring, its journal
 * has the identity of a new history.
 *
 * <p>The identity is written last. The node does not start on a database without an identity, so a
 * partial restore is never used.
 *
 * @param manifest the manifest file of the backup
 * @param root the data directory, which must be empty or missing; see {@link RestoreTarget}
 * @param isForced whether the data stays even if it is older than a reaped delete
 */
public record BackupRestore(Path manifest, Path root, Extent extent, boolean isForced) {

  /** What the operator restores. */
  public enum Extent {
    ONE_NODE,
    WHOLE_RING
  }

  /** The restore of one node of a ring that continues. */
  public BackupRestore(Path manifest, Path root) {
    this(manifest, root, Extent.ONE_NODE, false);
  }

  /**
   * Restores the directory, and verifies every file.
   *
   * @param randomness supplies 64 random bits
   * @param now the wall clock
   * @param listener receives the number of bytes of each copy
   * @return the bucket properties in the backup
   * @throws DirectoryRefusedException if the backup is incomplete or has an unknown format, or the
   *     directory is not empty; nothing has changed then
   * @throws StorageFailedException if a disk fails or is full; the restored files are deleted then
   */
  public BucketCatalog restore(LongSupplier randomness, Instant now, LongConsumer listener) {
    BackupManifest backup = BackupManifest.read(manifest);
    BackupRepository repository = BackupRepository.of(manifest);
    try {
      BackupCheck.requireComplete(backup, repository);
      RestoreTarget target = RestoreTarget.prepare(root);
      requireRoom(backup);
      try {
        new DurableFile(target.marker()).replace(backup.name() + "\n");
        for (Entry file : backup.files()) restoreFile(backup, repository, file, listener);
        requireUsable(backup);
        var files =
            DirectoryFiles.ofStopped(root, newIdentity(backup, now, randomness), randomness);
        files.apply(Loss.RESTORE, reasonOfRepair(backup));
        BackupJournal journal = journalOf(backup);
        keepLevels(journal);
        if (extent == Extent.WHOLE_RING) beginHistory(backup, now, randomness);
        else continueHistory(backup);
        Path hints = root.resolve("hints");
        prepareForIdentity(hints);
        newIdentity(backup, now, randomness).writeTo(new DurableFile(hints.resolve("identity")));
        for (Path each : target.entries()) syncFolders(each);
        prepareForIdentity(root);
        files.writeIdentity();
        target.handOver();
        Files.delete(target.marker());
        new DurableFolder(root).sync();
        return BucketCatalog.EMPTY.with(journal.changes());
      } catch (IOException | RuntimeException | Error e) {
        target.clear();
        throw e;
      }
    } catch (IOException e) {
      throw new StorageFailedException("restoring " + root + ": " + FileOwner.explain(e, root), e);
    }
  }

  /** The restore of a whole ring has checked that the other backups fill the gaps of this one. */
  private String reasonOfRepair(BackupManifest backup) {
    boolean isIncomplete = extent == Extent.ONE_NODE && backup.origin().needsRepair();
    return DirectoryFiles.RESTORED
        + backup.name()
        + (isIncomplete ? DirectoryFiles.INCOMPLETE : "");
  }

  /**
   * A node needs its levels before it reads its journal. A ring whose members all have certificates
   * requires them of its peers.
   */
  private void keepLevels(BackupJournal journal) throws IOException {
    AccessCatalog catalog = journal.access().catalog();
    if (catalog.levelsVersion() > 0) LevelFile.in(root).write(catalog);
    Set<NodeId> members = journal.state().ring().map(Ring::participants).orElse(Set.of());
    boolean haveCertificates =
        !members.isEmpty() && journal.state().support().lacking(Feature.TLS, members).isEmpty();
    if (haveCertificates || catalog.levels().isEnforced()) new RingLevelFile(root).writeStrict();
  }

  private BackupJournal journalOf(BackupManifest backup) throws IOException {
    try {
      return BackupJournal.read(root);
    } catch (MalformedBytesException e) {
      throw BackupCheck.refusal(backup, List.of(e.getMessage()));
    }
  }

  private void continueHistory(BackupManifest backup) throws IOException {
    new PartialJournal(root).setRestored();
    if (!isForced) KeptData.recordUnjudgedBackup(root);
    if (isForced) ReapMarkFile.create(root, ReapMark.NEW);
    else if (backup.history().isPresent())
      ReapMarkFile.create(root, ReapMark.FIRST.merge(backup.history().get().reapMark()));
    else ReapMarkFile.createByTime(root, backup.takenMillis() + backup.ringInfo().graceMillis());
  }

  /** No member has later users or bucket properties, so the journal needs no confirmation. */
  private void beginHistory(BackupManifest backup, Instant now, LongSupplier randomness)
      throws IOException {
    try {
      RingState state = BackupJournal.ringIn(root);
      if (!state.isBlank())
        BackupJournal.replaceRing(root, state.afterRestore(now, (int) randomness.getAsLong()));
      ReapMark mark = BackupAge.markOf(backup, state.addresses().entries().size());
      ReapMarkFile.create(
          root, isForced ? new ReapMark(Math.max(mark.stored(), now.toEpochMilli()), 0) : mark);
    } catch (MalformedBytesException e) {
      throw BackupCheck.refusal(backup, List.of(e.getMessage()));
    }
  }

  private static int startCount(BackupManifest backup, Instant now) {
    return Math.max(backup.origin().startCount(), new FirstStart(now).count());
  }

  private void requireRoom(BackupManifest backup) throws IOException {
    FileStore disk = Files.getFileStore(root);
    if (disk.getUsableSpace() < backup.bytes())
      throw new StorageFailedException(
          root
              + " has "
              + disk.getUsableSpace()
              + " free bytes, but the backup needs "
              + backup.bytes());
  }

  private void restoreFile(
      BackupManifest backup, BackupRepository repository, Entry file, LongConsumer listener)
      throws IOException {
    Path source = repository.fileOf(file.sha256());
    Path target = root.resolve(file.path());
    Files.createDirectories(target.getParent());
    FileThrottle throttle = new FileThrottle(() -> Long.MAX_VALUE, listener, () -> false);
    FileBytes.Sum sum = new FileBytes(source).copyTo(target, throttle);
    if (!sum.sha256().equals(file.sha256()))
      throw BackupCheck.refusal(backup, List.of(BackupRepository.changed(file, source)));
  }

  /** Checks that each database contains all files that its manifest names. */
  private void requireUsable(BackupManifest backup) throws IOException {
    for (String each : List.of("db", "hints/db", JournalCopy.JOURNAL)) {
      Path folder = root.resolve(each);
      if (!Files.isDirectory(folder)) continue;
      // The journal has no marker, and both libraries of LevelDB write the same kinds of files.
      EngineKind kind = new EngineMarker(folder).read().orElse(EngineKind.LEVELDB_JAVA);
      Optional<FolderInspection.Damage> damage =
          new FolderInspection(folder, kind, false, false).damage();
      if (damage.isPresent())
        throw BackupCheck.refusal(backup, List.of(each + ": " + damage.get().what()));
    }
  }

  private static void prepareForIdentity(Path directory) throws IOException {
    OwnerOnly.createDirectory(directory);
    new DurableFolder(directory).sync();
  }

  private static DirectoryIdentity newIdentity(
      BackupManifest backup, Instant now, LongSupplier randomness) {
    return new DirectoryIdentity(
        backup.origin().node(),
        DirectoryFiles.newId(randomness),
        startCount(backup, now),
        DirectoryFiles.newId(randomness),
        false,
        false,
        BootId.readFrom(BootId.LINUX),
        DiskFormat.continuing(backup.format().number(), backup.format().firstHorizon()));
  }

  private static void syncFolders(Path top) throws IOException {
    try (Stream<Path> all = Files.walk(top)) {
      for (Path folder : all.filter(Files::isDirectory).toList()) new DurableFolder(folder).sync();
    }
  }
}
