package io.gramme.storage.engine;

import java.lang.reflect.Constructor;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.TableProperties;

/**
 * Chooses the form of the filters and indexes in new tables. Whole ones are faster to search, but a
 * read that misses one in the cache loads all of it. They are therefore whole only while those of
 * all tables fit their share of the cache. A database opens with partitioned ones, and reads both
 * forms. The engine makes one call at a time.
 */
final class RocksFilters {

  private static final int CACHE_SHARES = 8;

  /** The sum reads a block of each table, so it waits until their size has changed by this part. */
  private static final int CHANGE_DIVISOR = 8;

  /** Filters and indexes rarely fit if the tables exceed the cache by this factor. */
  private static final int MAX_SUMMED_CACHES = 100;

  private final RocksDB database;
  private final long cacheBytes;
  private long checkedBytes = -1;
  private boolean areWhole;

  RocksFilters(RocksDB database, long cacheBytes) {
    this.database = database;
    this.cacheBytes = cacheBytes;
  }

  void adapt() throws RocksDBException {
    long tableBytes = database.getLongProperty("rocksdb.live-sst-files-size");
    if (Math.abs(tableBytes - checkedBytes) <= checkedBytes / CHANGE_DIVISOR) return;
    boolean fit = tableBytes / MAX_SUMMED_CACHES <= cacheBytes && fit();
    if (fit != areWhole)
      database.setOptions(
          tableFormat(
              fit
                  ? "{index_type=kBinarySearch;partition_filters=false}"
                  : "{index_type=kTwoLevelIndexSearch;partition_filters=true}"));
    areWhole = fit;
    checkedBytes = tableBytes;
  }

  /**
   * RocksDB has this sum as {@code aggregated-table-properties}, but then reads the tables under
   * the mutex that flushes and writes need.
   */
  private boolean fit() {
    try {
      long bytes = 0;
      for (TableProperties table : database.getPropertiesOfAllTables().values())
        bytes += table.getIndexSize() + table.getFilterSize();
      return bytes <= cacheBytes / CACHE_SHARES;
    } catch (RocksDBException unreadableTable) {
      // A read or a scrub reports the table. Compactions must not wait for that.
      return false;
    }
  }

  /** RocksDB permits this change while it runs, but its Java builder has no setter for it. */
  private static MutableColumnFamilyOptions tableFormat(String settings) {
    try {
      Constructor<MutableColumnFamilyOptions> options =
          MutableColumnFamilyOptions.class.getDeclaredConstructor(String[].class, String[].class);
      options.setAccessible(true);
      return options.newInstance(
          new String[] {"block_based_table_factory"}, new String[] {settings});
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("this version of RocksDB creates options in another way", e);
    }
  }
}
