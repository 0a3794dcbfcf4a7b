package io.gramme.storage.engine;

import io.gramme.storage.files.DurableFolder;
import io.gramme.storage.files.StorageFailedException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.ReadOptions;
import org.iq80.leveldb.impl.DbImpl;

/**
 * The compactions of a {@link LevelEngine} on request, and the room that they need. LevelDB cannot
 * cancel a compaction, so the room must suffice before it starts. The engine keeps the database
 * open during each call, and runs one compaction at a time.
 */
final class LevelCompaction {

  /** The size of level 2, which one large table of level 1 can overlap completely. */
  private static final long SECOND_LEVEL_BYTES = 100L << 20;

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
  private final LevelErrors errors;
  private final Reopening reopening;

  LevelCompaction(DB database, LevelFolder folder, Reopening reopening) {
    this.reopening = reopening;
    this.database = database;
    this.directory = folder.path();
    this.writeBufferBytes = folder.writeBufferBytes();
    this.errors = new LevelErrors(folder.kind(), directory);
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

  /**
   * Performs a write, unless one has failed. Every write must pass through this method, because of
   * {@link #span}. Throws like {@link Engine#write}.
   */
  synchronized void admit(Write write) {
    reopening.requireNoFailure();
    try {
      write.run();
    } catch (IOException | RuntimeException e) {
      RuntimeException failure = errors.ofWrite(e);
      if (failure instanceof StorageFailedException) reopening.onFailed(failure);
      throw failure;
    }
  }

  /**
   * Compacts a range of the native library through all levels.
   *
   * <p>The native library rewrites a table of its last level only if a newer table overlaps it, and
   * a write buffer with deleted entries can go straight to that level. So the buffer becomes a
   * table first, and a second table then spans the range.
   *
   * @param mayContinue is asked between the two
   * @return false if the range is not compacted
   */
  boolean compact(byte[] from, byte[] to, BooleanSupplier mayContinue) {
    database.compactRange(BEYOND_ALL, BEYOND_ALL);
    if (!mayContinue.getAsBoolean()) return false;
    span(from, to);
    database.compactRange(from, to);
    return true;
  }

  /** Writes two keys without a change of their entries. */
  private synchronized void span(byte[] first, byte[] last) {
    for (byte[] key : List.of(first, last)) {
      byte[] value = database.get(key, new ReadOptions().verifyChecksums(true));
      if (value == null) admit(() -> database.delete(key));
      else admit(() -> database.put(key, value));
    }
  }
}
