package io.gramme.storage.engine;

import io.gramme.storage.files.DurableFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.ReadOptions;
import org.iq80.leveldb.impl.DbImpl;
import org.iq80.leveldb.util.Slices;

/**
 * The compactions of a {@link LevelEngine} on request, and the room that they need. LevelDB cannot
 * cancel a compaction, so the room must suffice before it starts. The engine keeps the database
 * open during each call, and runs one compaction at a time.
 *
 * <p><b>The native library must not compact a range while level 0 has two tables.</b> It may move
 * the newer one below the older one, and old values then return. Its automatic compaction is
 * correct. This class therefore lets that one empty level 0 first, and delays writes that could
 * fill another write buffer until the range is compacted.
 */
final class LevelCompaction {

  /** The size of level 2, which one large table of level 1 can overlap completely. */
  private static final long SECOND_LEVEL_BYTES = 100L << 20;

  /** The number of tables in level 0 at which the library compacts them. */
  private static final int AUTOMATIC_TABLES = 4;

  /** An upper bound for the memory of an entry in the write buffer, without key and value. */
  private static final int ENTRY_BYTES = 64;

  private static final int MAX_FLUSHES = 3 * AUTOMATIC_TABLES;
  private static final long MAX_WAIT_NANOS = TimeUnit.MINUTES.toNanos(1);
  private static final long CHECK_EVERY_NANOS = TimeUnit.MILLISECONDS.toNanos(5);
  private static final int LAST_LEVEL = 6;
  private static final byte[] LOWEST = {0};
  private static final byte[] HIGHEST = {-1, -1};
  private static final byte[] BEYOND_ALL = {-1, -1, -1};

  /** A line of the property {@code leveldb.stats}: level, tables, and their size in MiB. */
  private static final Pattern LEVEL = Pattern.compile("(?m)^ *(\\d) +\\d+ +(\\d+) ");

  /** A write to the database. */
  @FunctionalInterface
  interface Write {
    void run() throws IOException;
  }

  private final DB database;
  private final Path directory;
  private final long writeBufferBytes;
  private final ReentrantLock writes = new ReentrantLock();
  private final Condition compacted = writes.newCondition();
  private long bytesSinceFlush;
  private boolean isCompacting;

  LevelCompaction(DB database, Path directory, long writeBufferBytes) {
    this.database = database;
    this.directory = directory;
    this.writeBufferBytes = writeBufferBytes;
  }

  /**
   * The logs become a table. Then the largest compaction rewrites either that table with the levels
   * 0 and 1, or one table and what it overlaps. The Java port reports no levels.
   */
  Headroom headroom() throws IOException {
    long logs = 0;
    for (Path log : new DurableFolder(directory).files(FolderInspection.LOGS))
      logs += log.toFile().length();
    if (database instanceof DbImpl) return new Headroom(logs, logs);
    long upper = 0;
    long all = 0;
    for (Matcher level = LEVEL.matcher(database.getProperty("leveldb.stats")); level.find(); ) {
      long bytes = (Long.parseLong(level.group(2)) + 1) << 20;
      if (Integer.parseInt(level.group(1)) <= 1) upper += bytes;
      all += bytes;
    }
    long bytes = logs + Math.max(upper, Math.min(all, writeBufferBytes + SECOND_LEVEL_BYTES));
    return new Headroom(bytes, bytes);
  }

  /** Performs the write of changes. Every write of the engine must pass through this method. */
  void admit(List<EntryChange> changes, Write write) throws IOException {
    writes.lock();
    try {
      while (isCompacting && isBufferHalfFull()) compacted.awaitUninterruptibly();
      for (EntryChange change : changes) bytesSinceFlush += change.bytes() + ENTRY_BYTES;
      write.run();
    } finally {
      writes.unlock();
    }
  }

  /**
   * Compacts a range through all levels.
   *
   * @param mayContinue is asked before the compaction of the range begins
   * @return false if it did not begin
   */
  boolean compact(byte[] from, byte[] to, BooleanSupplier mayContinue) {
    if (database instanceof DbImpl port) {
      compactByLevel(port, from, to);
      return true;
    }
    for (int left = MAX_FLUSHES; left > 0 && mayContinue.getAsBoolean(); left--) {
      flush();
      if (!awaitAutomatic(mayContinue)) return false;
      if (begin()) {
        compactAlone(from, to);
        return true;
      }
      span(LOWEST, HIGHEST);
    }
    return false;
  }

  /** No table overlaps this range, so the call only turns the write buffer into a table. */
  private void flush() {
    writes.lock();
    bytesSinceFlush = 0;
    writes.unlock();
    database.compactRange(BEYOND_ALL, BEYOND_ALL);
  }

  private boolean awaitAutomatic(BooleanSupplier mayContinue) {
    long start = System.nanoTime();
    while (firstLevelTables() >= AUTOMATIC_TABLES) {
      if (!mayContinue.getAsBoolean() || System.nanoTime() - start > MAX_WAIT_NANOS) return false;
      LockSupport.parkNanos(CHECK_EVERY_NANOS);
    }
    return true;
  }

  private boolean begin() {
    writes.lock();
    try {
      isCompacting = !isBufferHalfFull() && firstLevelTables() == 0;
      return isCompacting;
    } finally {
      writes.unlock();
    }
  }

  /** The library rewrites a table of its last level only if a newer table overlaps it. */
  private void compactAlone(byte[] from, byte[] to) {
    try {
      span(from, to);
      database.compactRange(from, to);
    } finally {
      writes.lock();
      isCompacting = false;
      compacted.signalAll();
      writes.unlock();
    }
  }

  /** Makes the next table span two keys, without a change of their entries. */
  private void span(byte[] first, byte[] last) {
    writes.lock();
    try {
      for (byte[] key : List.of(first, last)) {
        byte[] value = database.get(key, new ReadOptions().verifyChecksums(true));
        if (value == null) database.delete(key);
        else database.put(key, value);
        bytesSinceFlush += key.length + (value == null ? 0 : value.length) + ENTRY_BYTES;
      }
    } finally {
      writes.unlock();
    }
  }

  private boolean isBufferHalfFull() {
    return bytesSinceFlush > writeBufferBytes / 2;
  }

  private int firstLevelTables() {
    return Integer.parseInt(database.getProperty("leveldb.num-files-at-level0"));
  }

  /** The Java port compacts one level at a time. Level 0 goes as a whole, to keep its order. */
  private static void compactByLevel(DbImpl port, byte[] from, byte[] to) {
    port.flushMemTable();
    port.compactRange(0, Slices.wrappedBuffer(new byte[0]), Slices.wrappedBuffer(BEYOND_ALL));
    for (int level = 1; level < LAST_LEVEL; level++)
      port.compactRange(level, Slices.wrappedBuffer(from), Slices.wrappedBuffer(to));
  }
}
