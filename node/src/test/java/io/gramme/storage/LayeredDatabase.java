package io.gramme.storage;

import io.gramme.core.model.Blob;
import io.gramme.storage.engine.Engine;
import io.gramme.storage.engine.EngineChoice;
import io.gramme.storage.engine.EngineContract;
import io.gramme.storage.engine.EngineKind;
import io.gramme.storage.engine.EntryChange;
import io.gramme.storage.engine.StorageSettings;
import io.gramme.storage.engine.Table;
import io.gramme.storage.engine.Tables;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.rocksdb.CompactionOptions;
import org.rocksdb.FlushOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * A closed database with tables in two levels. The lower tables contain the first value of all
 * keys. The upper ones replace or delete the keys in the middle. The log has the last keys again.
 */
record LayeredDatabase(EngineKind kind, Path folder) {

  static final int KEYS = 600;
  static final int FIRST_CHANGED = 170;
  static final int END_CHANGED = 430;

  static LayeredDatabase create(EngineKind kind, Path folder) throws IOException, RocksDBException {
    LayeredDatabase database = new LayeredDatabase(kind, folder);
    database.open(Database.Past.NEW).engine().close();
    List<EntryChange> first =
        IntStream.range(0, KEYS)
            .<EntryChange>mapToObj(i -> new EntryChange.Put(key(i), value(i, 1)))
            .toList();
    List<EntryChange> second =
        IntStream.range(FIRST_CHANGED, END_CHANGED).mapToObj(LayeredDatabase::lastChange).toList();
    if (kind == EngineKind.ROCKSDB) database.writeRocks(first, second);
    else database.writeLevel(first, second);
    return database;
  }

  private void writeLevel(List<EntryChange> first, List<EntryChange> second) {
    try (Engine engine = kind.open(folder, settings())) {
      for (EntryChange change : first) engine.write(List.of(change), false);
      flush(engine, KEYS);
      for (EntryChange change : second) engine.write(List.of(change), false);
      flush(engine, END_CHANGED);
      engine.write(List.of(lastChange(KEYS - 1)), true);
    }
  }

  /** A value of the size of the write buffer makes the next write begin a new table. */
  private static void flush(Engine engine, int before) {
    byte[] filler =
        (new String(key(before - 1), StandardCharsets.UTF_8) + "+")
            .getBytes(StandardCharsets.UTF_8);
    engine.write(List.of(new EntryChange.Put(filler, new byte[70_000])), false);
  }

  /** RocksDB would put so few entries into one table. */
  private void writeRocks(List<EntryChange> first, List<EntryChange> second)
      throws RocksDBException {
    try (Options options = new Options().setDisableAutoCompactions(true);
        RocksDB rocks = RocksDB.open(options, folder.toString())) {
      writeInto(rocks, first, 6);
      writeInto(rocks, second, 5);
      rocks.put(key(KEYS - 1), newest(KEYS - 1).orElseThrow());
    }
  }

  private static void writeInto(RocksDB rocks, List<EntryChange> changes, int level)
      throws RocksDBException {
    for (EntryChange change : changes) {
      if (change instanceof EntryChange.Put put) rocks.put(put.key(), put.value());
      else rocks.delete(change.key());
    }
    try (FlushOptions flush = new FlushOptions().setWaitForFlush(true);
        CompactionOptions small = new CompactionOptions().setOutputFileSizeLimit(60_000)) {
      rocks.flush(flush);
      List<String> flushed =
          rocks.getLiveFilesMetaData().stream()
              .filter(file -> file.level() == 0)
              .map(file -> file.fileName())
              .toList();
      rocks.compactFiles(small, flushed, level, 0, null);
    }
  }

  static byte[] key(int number) {
    return String.format("key%04d", number).getBytes(StandardCharsets.UTF_8);
  }

  /** The value that a read must return; empty if the key is deleted. */
  static Optional<byte[]> newest(int number) {
    return lastChange(number) instanceof EntryChange.Put put
        ? Optional.of(put.value())
        : Optional.empty();
  }

  private static EntryChange lastChange(int number) {
    boolean isChanged = number >= FIRST_CHANGED && number < END_CHANGED || number == KEYS - 1;
    if (isChanged && number % 3 == 0) return new EntryChange.Delete(key(number));
    return new EntryChange.Put(key(number), value(number, isChanged ? 2 : 1));
  }

  private static byte[] value(int number, int version) {
    byte[] value = new byte[1_000];
    new Random(number * 10L + version).nextBytes(value);
    return value;
  }

  StorageSettings settings() {
    return EngineContract.SMALL.withEngine(EngineChoice.valueOf(kind.name()));
  }

  Database.Opened open(Database.Past past) {
    return new Database(folder, settings()).open(past, 2, (what, loss) -> {});
  }

  List<Table> tables() throws IOException {
    return Tables.of(kind, folder, settings()).live();
  }

  /** The tables whose range contains a key, from the newest. */
  List<Table> tablesOf(int number) throws IOException {
    Blob key = Blob.wrap(key(number));
    return tables().stream()
        .filter(table -> table.first().compareTo(key) <= 0 && key.compareTo(table.last()) <= 0)
        .sorted(Comparator.comparingInt(Table::level).thenComparing(table -> -table.number()))
        .toList();
  }
}
