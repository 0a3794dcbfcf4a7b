package io.gramme.storage.convert;

import io.gramme.storage.convert.Conversion.Phase;
import io.gramme.storage.convert.Conversion.Progress;
import io.gramme.storage.engine.Engine;
import io.gramme.storage.engine.EngineKind;
import io.gramme.storage.engine.EngineMarker;
import io.gramme.storage.engine.FolderInspection;
import io.gramme.storage.engine.LevelTables;
import io.gramme.storage.engine.StorageSettings;
import io.gramme.storage.engine.StoreDamagedException;
import io.gramme.storage.engine.Table;
import io.gramme.storage.files.DurableFolder;
import io.gramme.storage.files.OwnerOnly;
import io.gramme.storage.records.DatabaseSnapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The copy of one LevelDB database into a new one of RocksDB.
 *
 * <p>LevelDB rewrites files when it opens them, and a kill at that moment would contradict the
 * clean flag. So it opens links to the tables and copies of the rest, and the old folder stays
 * unchanged.
 *
 * @param from the engine of the old database
 * @param wasClosed whether the old database was closed and synced
 */
record DatabaseCopy(Part part, ReplacedFolder folders, EngineKind from, boolean wasClosed) {

  private static final String MUTABLE =
      "CURRENT|" + FolderInspection.MANIFESTS + "|" + FolderInspection.LOGS;

  /**
   * The disk space that the copy needs at most. New tables have filters, and logs exist up to four
   * times: as copies, and as the tables and logs of both engines.
   */
  long neededBytes(StorageSettings settings) throws IOException {
    long tables = bytesOf(FolderInspection.TABLES);
    long logs = Math.min(tables, 2L * settings.memory().writeBufferBytes());
    return tables + tables / 10 + logs + 4 * bytesOf(MUTABLE);
  }

  /**
   * Creates {@link ReplacedFolder#target}, compares it with the old database, and syncs it.
   *
   * @throws StoreDamagedException if the old database is damaged
   */
  Entries.Count run(StorageSettings settings, Consumer<Progress> listener) throws IOException {
    List<Table> live = linkSource();
    long tableBytes = live.stream().mapToLong(Table::bytes).sum();
    verify(live, done -> listener.accept(new Progress(part, Phase.CHECKING, done, tableBytes)));
    long estimate = tableBytes + bytesOf(FolderInspection.LOGS);
    listener.accept(new Progress(part, Phase.COPYING, 0, estimate));
    OwnerOnly.createDirectory(folders.target());
    new EngineMarker(folders.target()).write(EngineKind.ROCKSDB);
    Entries.Count count;
    try (Engine source = from.open(folders.source(), settings)) {
      count =
          withoutCompactions(source, () -> copy(new Entries(source), estimate, settings, listener));
    }
    new DurableFolder(folders.source()).delete();
    OwnerOnly.restrict(folders.target());
    new DurableFolder(folders.target()).syncAll();
    return count;
  }

  /**
   * Creates {@link ReplacedFolder#source} with the tables of the manifest. LevelDB would reuse the
   * name of an unfinished table, and write through its link.
   *
   * @return these tables
   */
  private List<Table> linkSource() throws IOException {
    Path source = folders.source();
    OwnerOnly.createDirectory(folders.work());
    OwnerOnly.createDirectory(source);
    DatabaseSnapshot.linkAll(folders.folder(), FolderInspection.TABLES, source);
    DatabaseSnapshot.copyAll(folders.folder(), MUTABLE, source);
    Optional<FolderInspection.Damage> damage =
        new FolderInspection(source, from, false, wasClosed).damageBesideTables();
    if (damage.isPresent()) throw new StoreDamagedException(damage.get().what());
    List<Table> live = new LevelTables(source).live();
    Set<Long> numbers = live.stream().map(Table::number).collect(Collectors.toSet());
    for (Path file : new DurableFolder(source).files(FolderInspection.TABLES))
      if (!numbers.contains(Table.numberOf(file))) Files.delete(file);
    return live;
  }

  /**
   * Verifies every checksum. LevelDB can skip the entries behind a damaged block without an error,
   * and the comparison would skip them too.
   */
  private void verify(List<Table> tables, LongConsumer progress) throws IOException {
    long done = 0;
    for (Table table : tables) {
      Optional<String> damage = new LevelTables(folders.source()).damage(table);
      if (damage.isPresent()) throw new StoreDamagedException(damage.get());
      done += table.bytes();
      progress.accept(done);
    }
  }

  /** The comparison opens the new database again, so it reads what a start reads. */
  private Entries.Count copy(
      Entries entries, long estimate, StorageSettings settings, Consumer<Progress> listener) {
    Entries.Count count;
    try (Engine target = EngineKind.ROCKSDB.open(folders.target(), settings)) {
      count =
          entries.copyTo(
              target, done -> listener.accept(new Progress(part, Phase.COPYING, done, estimate)));
      // A damaged table of RocksDB's level 0 would cost the whole database.
      target.compact(new byte[0], Entries.END, () -> true);
    }
    listener.accept(new Progress(part, Phase.COMPARING, 0, count.bytes()));
    try (Engine target = EngineKind.ROCKSDB.open(folders.target(), settings)) {
      entries.compareWith(
          target,
          done -> listener.accept(new Progress(part, Phase.COMPARING, done, count.bytes())));
    }
    return count;
  }

  /** Compactions of the source would need disk space and time, without a use. */
  private static <T> T withoutCompactions(Engine source, Supplier<T> task) {
    AtomicReference<T> result = new AtomicReference<>();
    source.withStableFiles(() -> result.set(task.get()));
    return result.get();
  }

  private long bytesOf(String names) throws IOException {
    long bytes = 0;
    for (Path file : new DurableFolder(folders.folder()).files(names)) bytes += Files.size(file);
    return bytes;
  }
}
