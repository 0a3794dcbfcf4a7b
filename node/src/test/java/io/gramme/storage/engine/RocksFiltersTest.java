package io.gramme.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterables;
import com.google.common.primitives.Ints;
import java.nio.file.Path;
import java.util.List;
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
      RocksFilters filters = new RocksFilters(database, options.cacheBytes());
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
