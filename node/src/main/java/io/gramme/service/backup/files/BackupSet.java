package io.gramme.service.backup.files;

import io.gramme.cluster.access.AccessEntries;
import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.cluster.ringstate.RingState;
import io.gramme.core.model.Key;
import io.gramme.core.ring.Ring;
import io.gramme.storage.engine.DirectoryRefusedException;
import io.gramme.storage.engine.StoreDamagedException;
import io.gramme.storage.files.StorageFailedException;
import io.gramme.storage.records.RecordCursor;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;

/**
 * Backups of one ring, read together without a node: their bucket properties, their coverage, and
 * each key once. It never writes into the backups. Its memory grows with the number of backups, and
 * not with their size. It does not read the {@link LeftOutBackups}. Not thread-safe.
 */
public final class BackupSet implements AutoCloseable {

  private final WorkFolder work;
  private final Map<Path, UnpackedBackup> opened = new LinkedHashMap<>();
  private final BucketHistory history = new BucketHistory();
  private final LeftOutBackups leftOut;
  private RingState state = RingState.BLANK;

  private BackupSet(
      BackupSelection selection,
      WorkFolder work,
      LongConsumer listener,
      BiConsumer<Path, String> whenDamaged) {
    this.work = work;
    try {
      List<Path> manifests = selection.manifests();
      for (int i = 0; i < manifests.size(); i++)
        add(manifests.get(i), work.path().resolve("backup-" + i), listener, whenDamaged);
      leftOut = new LeftOutBackups(selection, opened, state);
      leftOut.manifests().forEach(each -> opened.remove(each).close());
    } catch (RuntimeException | Error e) {
      close();
      throw e;
    }
  }

  /**
   * Compares all files with their checksums, and opens the backups.
   *
   * @param work the parent of a temporary folder, which needs room for the logs of the backups
   * @param listener receives the number of bytes of each read
   * @throws DirectoryRefusedException if a backup is damaged, or belongs to another ring
   * @throws StorageFailedException if a backup cannot be read, or the folder cannot be written
   */
  public static BackupSet open(BackupSelection selection, Path work, LongConsumer listener) {
    return openIntact(
        selection,
        work,
        listener,
        (manifest, reason) -> {
          throw new DirectoryRefusedException(manifest + ": " + reason);
        });
  }

  /**
   * Like {@link #open}, but continues without the backups that are damaged.
   *
   * @param whenDamaged receives the manifest of each such backup, and the reason
   */
  public static BackupSet openIntact(
      BackupSelection selection,
      Path work,
      LongConsumer listener,
      BiConsumer<Path, String> whenDamaged) {
    return new BackupSet(selection, WorkFolder.in(work), listener, whenDamaged);
  }

  private void add(
      Path manifest, Path folder, LongConsumer listener, BiConsumer<Path, String> whenDamaged) {
    UnpackedBackup backup;
    try {
      backup = UnpackedBackup.open(manifest, folder, listener, history);
    } catch (DirectoryRefusedException e) {
      whenDamaged.accept(manifest, e.getMessage());
      return;
    } catch (IOException e) {
      throw new StorageFailedException(
          "unpacking %s in %s: %s. If that disk is full, name another: --work DIR"
              .formatted(manifest, work.path().getParent(), e),
          e);
    }
    opened.put(manifest, backup);
    RingState own = backup.state();
    if (!state.isBlank() && !own.isBlank() && !state.identity().isSameHistory(own.identity()))
      throw new DirectoryRefusedException(
          manifest
              + " belongs to another ring than the backups before it. Name the backups of one"
              + " ring at a time");
    state = state.merge(own.everything());
  }

  /** The backups that are open, by their manifest files and in the order of these. */
  public Map<Path, BackupManifest> backups() {
    Map<Path, BackupManifest> backups = new LinkedHashMap<>();
    opened.forEach((manifest, each) -> backups.put(manifest, each.backup()));
    return backups;
  }

  public LeftOutBackups leftOut() {
    return leftOut;
  }

  /** The number of partitions; 0 if no node had a ring. */
  public int partitions() {
    int named =
        backups().values().stream().mapToInt(each -> each.ringInfo().partitions()).max().orElse(0);
    return state.ring().map(Ring::partitions).orElse(named);
  }

  /** The bucket types and properties. Where the backups differ, the later change applies. */
  public BucketCatalog catalog() {
    return history.catalog();
  }

  /** The names of the users. Where the backups differ, their changes are merged. */
  public SortedSet<String> users() {
    AccessEntries all = AccessEntries.EMPTY;
    for (UnpackedBackup each : opened.values()) all = all.with(each.access().encoded());
    return all.userNames();
  }

  /** What the backups cover of the newest ring in any of them. */
  public BackupCoverage coverage() {
    List<BackupCoverage.Source> sources =
        opened.values().stream().flatMap(each -> sourceOf(each).stream()).toList();
    return state
        .ring()
        .map(ring -> BackupCoverage.of(ring, catalog(), sources, history::createdMillis))
        .orElse(BackupCoverage.NO_RING);
  }

  private Optional<BackupCoverage.Source> sourceOf(UnpackedBackup unpacked) {
    BackupManifest backup = unpacked.backup();
    BackupAge age = BackupAge.of(backup, backups().values());
    return unpacked
        .state()
        .ring()
        .map(ring ->
            new BackupCoverage.Source(
                unpacked.node(),
                ring,
                backup.origin().needsRepair(),
                backup.ringInfo().filled(),
                age));
  }

  /**
   * Counts the records of one backup, with tombstones and without hints. Throws like {@link
   * #forEach}.
   *
   * @param manifest a key of {@link #backups}
   */
  public long records(Path manifest) {
    long records = 0;
    for (int partition = 0; partition < partitions(); partition++) {
      RecordCursor cursor =
          RecordCursor.ofRecords(opened.get(manifest).records(), partition, Optional.empty());
      while (cursor.next().isPresent()) records++;
    }
    return records;
  }

  /**
   * Visits each key of a partition once, in the order of type, bucket and key. The records and the
   * hints of all backups are merged as replicas merge them. Tombstones and expired values stay.
   *
   * @throws StoreDamagedException if a record or a hint is damaged
   * @throws StorageFailedException if a backup cannot be read
   */
  public void forEach(int partition, MergedKeys.Visitor visitor) {
    forEach(partition, Optional.empty(), visitor);
  }

  /** The same from a key on, which need not exist. */
  void forEach(int partition, Optional<Key> first, MergedKeys.Visitor visitor) {
    MergedKeys keys = new MergedKeys();
    for (UnpackedBackup each : opened.values()) each.cursors(partition, first).forEach(keys::add);
    keys.forEach(visitor);
  }

  /** Closes the databases, and deletes the temporary folder. */
  @Override
  public void close() {
    try {
      opened.values().forEach(UnpackedBackup::close);
    } finally {
      work.close();
    }
  }
}
