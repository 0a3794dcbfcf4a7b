package io.gramme.storage.engine;

import java.util.List;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.Cache;
import org.rocksdb.CompressionType;
import org.rocksdb.DataBlockIndexType;
import org.rocksdb.Filter;
import org.rocksdb.HyperClockCache;
import org.rocksdb.IndexType;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.WALRecoveryMode;
import org.rocksdb.WriteOptions;

/**
 * The native options to open, read and write a RocksDB database. They are closed together, after
 * the database.
 *
 * <p>The cache and two write buffers bound the memory outside the heap. The cache also contains the
 * filters and indexes, in parts if they are {@linkplain RocksFilters large}. More data therefore
 * make reads slower, and not the process larger.
 */
public final class RocksOptions implements AutoCloseable {

  private static final int ANY_ENTRY_SIZE = 0;
  private static final int ANY_SHARDS = -1;
  private static final int FILTER_BITS_PER_KEY = 10;
  private static final long BLOCK_BYTES = 4 << 10;
  private static final double RECENT_FILTER_SHARE = 0.02;

  /** A compaction needs room for its tables until it ends, so these bound the room. */
  private static final long MAX_TABLE_BYTES = 32 << 20;

  private static final int TABLES_PER_COMPACTION = 8;
  private static final int BUFFERS_IN_FIRST_LEVEL = 8;
  private static final int COMPACT_AT_TABLES = 5;
  private static final int SLOW_DOWN_AT_TABLES = 8;
  private static final long FIRST_SLOW_BYTES_PER_SECOND = 32 << 20;
  private static final long SYNC_EVERY_BYTES = 1 << 20;
  private static final long MANIFEST_BYTES = 16 << 20;
  private static final long INFO_LOG_BYTES = 1 << 20;
  private static final int INFO_LOGS = 2;

  private final StorageSettings.Memory memory;
  private final Cache cache;
  private final Filter filter = new BloomFilter(FILTER_BITS_PER_KEY);
  private final Options options = new Options();
  private final ReadOptions reading = new ReadOptions().setVerifyChecksums(true);
  private final WriteOptions writing = new WriteOptions().setSync(false);
  private final WriteOptions syncing = new WriteOptions().setSync(true);

  public RocksOptions(StorageSettings.Memory memory) {
    this.memory = memory;
    this.cache = new HyperClockCache(memory.blockCacheBytes(), ANY_ENTRY_SIZE, ANY_SHARDS, false);
    options.setCreateIfMissing(true).setTableFormatConfig(tables());
    bufferWrites(memory.writeBufferBytes());
    shapeLevels(memory.writeBufferBytes());
    slowWritesEarly();
    compress();
    detectDamage();
    openOnFullDisk();
    limitResources(memory);
  }

  /** One thread writes at a time. The filter lets most reads skip the search of the buffer. */
  private void bufferWrites(long bufferBytes) {
    options
        .setWriteBufferSize(bufferBytes)
        .setAllowConcurrentMemtableWrite(false)
        .setMemtableWholeKeyFiltering(true)
        .setMemtablePrefixBloomSizeRatio(RECENT_FILTER_SHARE);
  }

  /** Tables reach the disk in small parts, so that no write waits behind a whole table. */
  private void shapeLevels(long bufferBytes) {
    long tableBytes = Math.min(bufferBytes, MAX_TABLE_BYTES);
    options
        .setLevelCompactionDynamicLevelBytes(true)
        .setMaxBytesForLevelBase(BUFFERS_IN_FIRST_LEVEL * bufferBytes)
        .setTargetFileSizeBase(tableBytes)
        .setMaxCompactionBytes(TABLES_PER_COMPACTION * tableBytes)
        .setBytesPerSync(SYNC_EVERY_BYTES);
  }

  /**
   * RocksDB prefers the compaction of level 0 in proportion to its tables, and that compaction
   * rewrites the whole next level. If writes could fill level 0 further, the next level would grow
   * to gigabytes, and with it the time and the room for each of these compactions.
   */
  private void slowWritesEarly() {
    options
        .setLevel0FileNumCompactionTrigger(COMPACT_AT_TABLES)
        .setLevel0SlowdownWritesTrigger(SLOW_DOWN_AT_TABLES)
        .setDelayedWriteRate(FIRST_SLOW_BYTES_PER_SECOND);
  }

  /**
   * The tables of level 0 are soon rewritten, so they stay as they are. So does each block that LZ4
   * does not shorten by an eighth.
   */
  private void compress() {
    options.setCompressionPerLevel(
        List.of(CompressionType.NO_COMPRESSION, CompressionType.LZ4_COMPRESSION));
  }

  /**
   * Rejects a damaged log as a whole, because all other recovery modes accept a shorter one
   * silently. {@link LogInspection} has cut off an incomplete last write before. It cannot read
   * recycled logs.
   */
  private void detectDamage() {
    options
        .setParanoidChecks(true)
        .setWalRecoveryMode(WALRecoveryMode.AbsoluteConsistency)
        .setRecycleLogFileNum(0);
  }

  /**
   * The content of the logs fits into memory, so the database can open without writing tables. A
   * log takes only the room of its content.
   */
  private void openOnFullDisk() {
    options.setAvoidFlushDuringRecovery(true).setAllowFAllocate(false);
  }

  private void limitResources(StorageSettings.Memory memory) {
    options
        .setMaxOpenFiles(memory.openFiles())
        .setMaxBackgroundJobs(memory.backgroundThreads())
        .setMaxManifestFileSize(MANIFEST_BYTES)
        .setInfoLogLevel(InfoLogLevel.WARN_LEVEL)
        .setMaxLogFileSize(INFO_LOG_BYTES)
        .setKeepLogFileNum(INFO_LOGS)
        .setStatsDumpPeriodSec(0)
        .setStatsPersistPeriodSec(0);
  }

  private BlockBasedTableConfig tables() {
    return new BlockBasedTableConfig()
        .setBlockCache(cache)
        .setBlockSize(BLOCK_BYTES)
        .setDataBlockIndexType(DataBlockIndexType.kDataBlockBinaryAndHash)
        .setEnableIndexCompression(false)
        .setFilterPolicy(filter)
        .setIndexType(IndexType.kTwoLevelIndexSearch)
        .setPartitionFilters(true)
        .setMetadataBlockSize(BLOCK_BYTES)
        .setCacheIndexAndFilterBlocks(true)
        .setCacheIndexAndFilterBlocksWithHighPriority(true)
        .setPinTopLevelIndexAndFilter(true)
        .setPinL0FilterAndIndexBlocksInCache(true);
  }

  StorageSettings.Memory memory() {
    return memory;
  }

  Options opening() {
    return options;
  }

  /** The options to read single keys, with verified checksums. */
  ReadOptions reading() {
    return reading;
  }

  public WriteOptions writing(boolean sync) {
    return sync ? syncing : writing;
  }

  /** Call this after the database is closed, or if it could not be opened. */
  @Override
  public void close() {
    syncing.close();
    writing.close();
    reading.close();
    options.close();
    filter.close();
    cache.close();
  }
}
