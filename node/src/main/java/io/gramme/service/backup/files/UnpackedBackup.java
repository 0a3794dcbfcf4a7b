package io.gramme.service.backup.files;

import io.gramme.cluster.access.AccessEntries;
import io.gramme.cluster.ringstate.RingState;
import io.gramme.core.codec.MalformedBytesException;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.service.backup.files.BackupManifest.Entry;
import io.gramme.storage.engine.DirectoryRefusedException;
import io.gramme.storage.engine.Engine;
import io.gramme.storage.engine.EngineChoice;
import io.gramme.storage.engine.EngineKind;
import io.gramme.storage.engine.EngineMarker;
import io.gramme.storage.engine.FolderInspection;
import io.gramme.storage.engine.RocksEngine;
import io.gramme.storage.engine.StorageSettings;
import io.gramme.storage.engine.StoreDamagedException;
import io.gramme.storage.records.RecordCursor;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;

/**
 * One backup whose databases are open for reading. Engines write logs and manifests when they open,
 * so these files are copies. Tables never change, so they are links into the backup.
 */
record UnpackedBackup(
    BackupManifest backup, RingState state, AccessEntries access, Engine records, Engine hints)
    implements AutoCloseable {

  /** Small, because each record is read once, and the databases of all members are open. */
  private static final StorageSettings SETTINGS =
      StorageSettings.DEFAULTS.with(new StorageSettings.Memory(1 << 20, 2 << 20, 64, 1));

  /**
   * LevelDB cannot open without compactions. With a large buffer, its log becomes one table, so
   * that only those run that were due on the node. The buffer is empty after the opening.
   */
  private static final StorageSettings LEVEL_SETTINGS =
      StorageSettings.DEFAULTS.with(new StorageSettings.Memory(1 << 20, 64 << 20, 64, 1));

  /**
   * Compares all files with their checksums, and opens the backup.
   *
   * @param root a new folder for the copies and links
   * @param listener receives the number of bytes of each read
   * @param history receives the changes of bucket properties, which are too large to keep for each
   *     backup
   * @throws DirectoryRefusedException if the backup is damaged
   */
  static UnpackedBackup open(Path manifest, Path root, LongConsumer listener, BucketHistory history)
      throws IOException {
    BackupManifest backup = BackupManifest.read(manifest);
    BackupRepository repository = BackupRepository.of(manifest);
    List<String> problems = BackupCheck.problems(backup, repository, listener);
    if (!problems.isEmpty()) throw BackupCheck.refusal(backup, problems);
    for (Entry file : backup.files()) unpack(file, repository.fileOf(file.sha256()), root);
    try {
      BackupJournal journal = BackupJournal.read(root);
      Engine records = openDatabase(root, "db");
      try {
        Engine hints = openDatabase(root, "hints/db");
        history.add(journal.changes(), backup.takenMillis());
        return new UnpackedBackup(backup, journal.state(), journal.access(), records, hints);
      } catch (IOException | RuntimeException e) {
        records.close();
        throw e;
      }
    } catch (MalformedBytesException | StoreDamagedException e) {
      throw BackupCheck.refusal(backup, List.of(e.getMessage()));
    }
  }

  static void unpack(Entry file, Path source, Path root) throws IOException {
    Path target = root.resolve(file.path());
    Files.createDirectories(target.getParent());
    if (file.path().matches("(hints/)?db/" + FolderInspection.TABLES) && isLinked(source, target))
      return;
    // A copy of the file would also have its permissions, which may forbid writes.
    try (InputStream bytes = Files.newInputStream(source)) {
      Files.copy(bytes, target);
    }
  }

  private static boolean isLinked(Path source, Path target) throws IOException {
    try {
      Files.createSymbolicLink(target, source.toRealPath());
      return true;
    } catch (UnsupportedOperationException | FileSystemException withoutLinks) {
      return false;
    }
  }

  private static Engine openDatabase(Path root, String name) throws IOException {
    Path folder = root.resolve(name);
    Optional<EngineKind> recorded = new EngineMarker(folder).read();
    // An engine would create an empty database.
    if (recorded.isEmpty() || Files.notExists(folder.resolve("CURRENT")))
      throw new StoreDamagedException("it has no database " + name);
    EngineKind kind = EngineChoice.AUTO.resolve(folder, recorded, each -> each.runsHere(root));
    Optional<FolderInspection.Damage> damage =
        new FolderInspection(folder, kind, false, false).damageBesideTables();
    if (damage.isPresent()) throw new StoreDamagedException(name + ": " + damage.get().what());
    return kind == EngineKind.ROCKSDB
        ? RocksEngine.openToRead(folder, SETTINGS)
        : kind.open(folder, LEVEL_SETTINGS);
  }

  NodeId node() {
    return backup.origin().node();
  }

  /** The cursors over the records and the hints of a partition, from a key on. */
  List<RecordCursor> cursors(int partition, Optional<Key> first) {
    List<RecordCursor> cursors = new ArrayList<>(RecordCursor.ofHints(hints, partition, first));
    cursors.add(RecordCursor.ofRecords(records, partition, first));
    return cursors;
  }

  @Override
  public void close() {
    try {
      hints.close();
    } finally {
      records.close();
    }
  }
}
