package io.gramme.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.Iterables;
import com.google.common.primitives.Ints;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.TableProperties;

class RocksFiltersTest {

  private static final StorageSettings.Memory SMALL =
      new StorageSettings.Memory(1 << 20, 16 << 20, 128, 2);

  @TempDir Path folder;

  @Test
  void writesWholeIndexesOnlyWhileTheyFit() throws RocksDBException {
    RocksDB.loadLibrary();
    try (RocksOptions options = new RocksOptions(SMALL);
        RocksDB database = RocksDB.open(options.opening(), folder.toString())) {
      RocksFilters filters = new RocksFilters(database, SMALL.cacheBytes());
      filters.adapt();
      for (int i = 0; i < 120_000; i++) database.put(Ints.toByteArray(i), new byte[1]);
      TableProperties whole = rewritten(database);
      assertThat(whole.getIndexPartitions()).isZero();
      assertThat(whole.getFilterSize()).isGreaterThan(SMALL.cacheBytes() / 8);

      filters.adapt();
      assertThat(rewritten(database).getIndexPartitions()).isPositive();

      database.deleteRange(Ints.toByteArray(10), Ints.toByteArray(120_000));
      rewritten(database);
      filters.adapt();
      assertThat(rewritten(database).getIndexPartitions()).isZero();
      assertThat(database.getLongProperty("rocksdb.block-cache-capacity"))
          .isEqualTo(SMALL.cacheBytes());
    }
  }

  /** The filter and the index of one large value would fit, so only a sum could choose them. */
  @Test
  void omitsTheSumWhenTablesAreFarLargerThanTheCache() throws RocksDBException {
    RocksDB.loadLibrary();
    try (RocksOptions options = new RocksOptions(SMALL);
        RocksDB database = RocksDB.open(options.opening(), folder.toString())) {
      byte[] large = new byte[1 << 20];
      new Random(1).nextBytes(large);
      database.put(Ints.toByteArray(0), large);
      TableProperties table = rewritten(database);
      assertThat(table.getIndexSize() + table.getFilterSize()).isLessThan(1 << 10);

      new RocksFilters(database, 8 << 10).adapt();
      assertThat(rewritten(database).getIndexPartitions()).isPositive();
    }
  }

  @Test
  void toleratesUnreadableTable() throws RocksDBException, IOException {
    RocksDB.loadLibrary();
    try (RocksOptions options = new RocksOptions(SMALL);
        RocksDB database = RocksDB.open(options.opening().setMaxOpenFiles(20), folder.toString())) {
      // More tables than the engine keeps open.
      for (int i = 0; i < 100; i++) {
        database.put(Ints.toByteArray(i), new byte[1]);
        database.compactRange(Ints.toByteArray(i), Ints.toByteArray(i));
      }
      for (var table : database.getLiveFilesMetaData())
        Files.write(Path.of(table.path(), table.fileName()), new byte[(int) table.size()]);
      assertThatThrownBy(database::getPropertiesOfAllTables).isInstanceOf(RocksDBException.class);
      new RocksFilters(database, SMALL.cacheBytes()).adapt();
    }
  }

  @Test
  void engineAdaptsWithItsCompactions() throws RocksDBException {
    try (Engine engine = RocksEngine.open(folder, StorageSettings.DEFAULTS)) {
      engine.limitCompactions(Long.MAX_VALUE);
      engine.write(List.of(new EntryChange.Put(new byte[] {1}, new byte[1])), false);
      engine.compact(new byte[] {0}, new byte[] {2}, () -> true);
    }
    try (RocksOptions options = new RocksOptions(SMALL);
        RocksDB database = RocksDB.open(options.opening(), folder.toString())) {
      assertThat(onlyTable(database).getIndexPartitions()).isZero();
      assertThat(database.get(new byte[] {1})).hasSize(1);
    }
  }

  private static TableProperties rewritten(RocksDB database) throws RocksDBException {
    database.put(Ints.toByteArray(1), new byte[1]);
    database.compactRange();
    return onlyTable(database);
  }

  private static TableProperties onlyTable(RocksDB database) throws RocksDBException {
    return Iterables.getOnlyElement(database.getPropertiesOfAllTables().values());
  }
}
