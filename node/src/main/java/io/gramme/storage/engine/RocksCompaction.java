package io.gramme.storage.engine;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.CompactRangeOptions.BottommostLevelCompaction;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/**
 * The compactions of a {@link RocksEngine} on request, and their size on a nearly full disk. The
 * engine keeps the database open during each call, and makes one change at a time.
 */
final class RocksCompaction {

  private static final long CHECK_EVERY_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

  /** With more room than this, the engine keeps its configured sizes. */
  private static final long AMPLE_BYTES = 4L << 30;

  private static final long MIN_LIMIT_BYTES = 4 << 20;
  private static final int TABLES_PER_COMPACTION = 4;

  private final RocksDB database;
  private final Options configured;
  private long limitBytes = Long.MAX_VALUE;

  RocksCompaction(RocksDB database, Options configured) {
    this.database = database;
    this.configured = configured;
  }

  /** A compaction that does not fit is cancelled, so only the write buffers must fit. */
  Headroom headroom() throws RocksDBException {
    long buffered = database.getLongProperty("rocksdb.cur-size-all-mem-tables");
    long firstLevel = database.getColumnFamilyMetaData().levels().get(0).size();
    return new Headroom(buffered, buffered + firstLevel);
  }

  /**
   * A compaction deletes its input only at its end. Smaller tables and a smaller level below level
   * 0 therefore need less room. The limit is a power of two, so that it rarely changes.
   */
  void limit(long roomBytes) throws RocksDBException {
    long limit = roomBytes >= AMPLE_BYTES ? Long.MAX_VALUE : Long.highestOneBit(roomBytes / 4);
    if (limit == limitBytes || limit < MIN_LIMIT_BYTES) return;
    database.setOptions(
        MutableColumnFamilyOptions.builder()
            .setMaxCompactionBytes(Math.min(limit, configuredCompactionBytes()))
            .setMaxBytesForLevelBase(Math.min(limit, configured.maxBytesForLevelBase()))
            .setTargetFileSizeBase(
                Math.min(limit / TABLES_PER_COMPACTION, configured.targetFileSizeBase()))
            .build());
    limitBytes = limit;
  }

  /** RocksDB replaces 0 by the size of 25 tables. */
  private long configuredCompactionBytes() {
    long bytes = configured.maxCompactionBytes();
    return bytes > 0 ? bytes : 25 * configured.targetFileSizeBase();
  }

  /**
   * Compacts a range through all levels. The last level is included, because a table with deleted
   * entries can move there unchanged.
   *
   * @param mayContinue is asked every few milliseconds, by another thread
   * @return false if the compaction was cancelled
   */
  boolean compact(byte[] from, byte[] to, BooleanSupplier mayContinue) throws RocksDBException {
    try (CompactRangeOptions options = new CompactRangeOptions()) {
      options
          .setBottommostLevelCompaction(BottommostLevelCompaction.kForceOptimized)
          .setExclusiveManualCompaction(false)
          .setAllowWriteStall(true)
          .setCanceled(false);
      CompletableFuture<Void> ended = new CompletableFuture<>();
      CompletableFuture<Void> watch =
          CompletableFuture.runAsync(
              () -> cancelUnless(mayContinue, options, ended),
              task -> new Thread(task, "compaction-watch").start());
      try {
        database.compactRange(database.getDefaultColumnFamily(), from, to, options);
        return true;
      } catch (RocksDBException e) {
        if (e.getStatus() != null && e.getStatus().getCode() == Status.Code.Incomplete)
          return false;
        throw e;
      } finally {
        ended.complete(null);
        watch.join();
      }
    }
  }

  private static void cancelUnless(
      BooleanSupplier mayContinue, CompactRangeOptions options, CompletableFuture<Void> ended) {
    while (!ended.isDone()) {
      if (!mayContinue.getAsBoolean()) options.setCanceled(true);
      LockSupport.parkNanos(CHECK_EVERY_NANOS);
    }
  }
}
