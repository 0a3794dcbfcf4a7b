package io.gramme.storage.engine;

import io.gramme.storage.files.StorageFailedException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.BooleanSupplier;
import org.rocksdb.FlushOptions;
import org.rocksdb.Range;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.SizeApproximationFlag;
import org.rocksdb.Slice;
import org.rocksdb.Status;
import org.rocksdb.WriteBatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An engine on RocksDB. Its tables have Bloom filters, so absent keys cause no disk reads. An
 * {@link EntryCache} answers repeated reads.
 *
 * <p>Native code crashes the process if a database is used after it closes, or an iterator after
 * its database. Every call therefore takes the read lock, and {@link #close} takes the write lock.
 * Iterators do not leave {@link #scan}, and an active scan ends early when another thread closes
 * the engine. Native objects are closed in the order iterator, database, options.
 *
 * <p>After an I/O error, RocksDB rejects all writes until it opens again. Only after a full disk
 * does it resume by itself. No write follows a log that an earlier opening has left, because the
 * disk may lack a part of it: the engine first writes its content as a table.
 */
public final class RocksEngine implements Engine {

  private static final Logger LOG = LoggerFactory.getLogger(RocksEngine.class);

  /** The room that a table of the write buffers leaves for the other files of a start. */
  private static final long SPARE_BYTES = 32 << 20;

  @FunctionalInterface
  private interface NativeCall<T> {
    T run() throws RocksDBException;
  }

  private final Path directory;
  private final RocksOptions options;
  private final ReentrantReadWriteLock lock = new ReentrantReadWriteLock();

  /** A compaction on request ignores a pause of the background work, so it needs this lock. */
  private final ReentrantLock files = new ReentrantLock(true);

  private final EntryCache recent;
  private final Reopening reopening;
  private final TrickleSync trickle;
  private RocksDB database;
  private RocksCompaction compaction;
  private RocksFilters filters;
  private volatile boolean hasEarlierLogs;
  private volatile boolean isOpen;
  private volatile boolean closing;
  private boolean closed;

  private RocksEngine(Path directory, RocksOptions options) {
    this.directory = directory;
    this.options = options;
    this.recent = new EntryCache(options.memory().entryCacheBytes());
    this.reopening = new Reopening(directory, EngineKind.ROCKSDB, lock.writeLock());
    this.trickle =
        new TrickleSync(this::activity, TrickleSync.diskOf(directory.resolve("CURRENT")));
  }

  /**
   * Opens or creates the database in a directory.
   *
   * @throws StoreDamagedException if a log is damaged, or a table is missing or has another length
   * @throws StorageFailedException if the directory cannot be read, written or locked
   */
  public static RocksEngine open(Path directory, StorageSettings settings) {
    RocksDB.loadLibrary();
    RocksEngine engine = open(directory, new RocksOptions(settings.memory()));
    engine.replaceEarlierLogsIfPossible();
    return engine;
  }

  /** Like {@link #open}, but starts no compactions. It keeps the logs. */
  public static RocksEngine openToRead(Path directory, StorageSettings settings) {
    RocksDB.loadLibrary();
    RocksOptions options = new RocksOptions(settings.memory());
    options.opening().setDisableAutoCompactions(true);
    return open(directory, options);
  }

  private static RocksEngine open(Path directory, RocksOptions options) {
    RocksEngine engine = new RocksEngine(directory, options);
    try {
      engine.openDatabase();
    } catch (RuntimeException e) {
      options.close();
      throw e;
    }
    engine.trickle.start();
    return engine;
  }

  /** The database stays closed unless its tables have the lengths in the manifest. */
  private void openDatabase() {
    try {
      database = RocksDB.open(options.opening(), directory.toString());
      try {
        RocksTables.requireLengths(database, directory);
        isOpen = true;
      } finally {
        if (!isOpen) database.close();
      }
    } catch (RocksDBException e) {
      throw failure("opening " + directory, e);
    }
    compaction = new RocksCompaction(database, options.opening());
    filters = new RocksFilters(database, options.memory().cacheBytes());
    hasEarlierLogs = true;
  }

  /** Reads then return only what the disk has. If this fails, the next write repeats it. */
  private void replaceEarlierLogsIfPossible() {
    try {
      if (hasRoomToFlush()) whileOpen("flushing", this::flush);
    } catch (StorageFailedException | StoreDamagedException e) {
      LOG.warn("Cannot write the logs of {} as a table: {}", directory, e.getMessage());
    }
  }

  private boolean hasRoomToFlush() {
    return directory.toFile().getUsableSpace() > headroom().minBytes() + SPARE_BYTES;
  }

  /** Writes the write buffers as a table, which replaces all logs. */
  private boolean flush() throws RocksDBException {
    try (FlushOptions flushing = new FlushOptions()) {
      database.flush(flushing.setWaitForFlush(true).setAllowWriteStall(true));
    }
    hasEarlierLogs = false;
    return true;
  }

  @Override
  public Optional<byte[]> get(byte[] key) {
    lock.readLock().lock();
    try {
      requireOpen();
      return recent.get(key, this::getStored);
    } finally {
      lock.readLock().unlock();
    }
  }

  private Optional<byte[]> getStored(byte[] key) {
    try {
      return Optional.ofNullable(database.get(options.reading(), key));
    } catch (RocksDBException e) {
      throw readFailure(key, e);
    }
  }

  @Override
  public void write(List<EntryChange> changes, boolean sync) {
    lock.readLock().lock();
    try {
      requireOpen();
      reopening.requireNoFailure();
      recent.write(changes, () -> store(changes, sync));
    } finally {
      lock.readLock().unlock();
    }
  }

  private void store(List<EntryChange> changes, boolean sync) {
    try (WriteBatch batch = RocksBatch.of(changes)) {
      if (hasEarlierLogs) flush();
      database.write(options.writing(sync), batch);
    } catch (RocksDBException e) {
      RuntimeException failure = failure("writing to " + directory, e);
      if (failure instanceof StorageFailedException it && !it.isDiskFull()) reopening.onFailed(it);
      throw failure;
    }
  }

  @Override
  public void onFailedSync(StorageFailedException cause) {
    reopening.onFailed(cause);
  }

  /** A database without the room for its write buffers stays open, for reads. */
  @Override
  public void recover() {
    if (!reopening.isDue() || isOpen && !hasRoomToFlush()) return;
    reopening.attempt(
        this::closeToReopen,
        () -> {
          openDatabase();
          replaceEarlierLogsIfPossible();
        });
  }

  private void closeToReopen() {
    if (closing) throw new StorageClosedException(directory.toString());
    if (!isOpen) return;
    // The write buffers have what the logs may lack. This works unless RocksDB has seen the error.
    replaceEarlierLogsIfPossible();
    isOpen = false;
    recent.clear();
    database.close();
  }

  @Override
  public void scan(byte[] from, byte[] to, EntryVisitor visitor) {
    lock.readLock().lock();
    try {
      requireOpen();
      if (Arrays.compareUnsigned(from, to) >= 0) return;
      try (Slice end = new Slice(to);
          ReadOptions range = new ReadOptions();
          RocksIterator iterator = database.newIterator(upTo(end, range, visitor))) {
        iterator.seek(from);
        visitAll(from, iterator, iterator::next, visitor);
      }
    } finally {
      lock.readLock().unlock();
    }
  }

  @Override
  public void scanBackward(byte[] from, byte[] to, EntryVisitor visitor) {
    lock.readLock().lock();
    try {
      requireOpen();
      if (Arrays.compareUnsigned(from, to) >= 0) return;
      try (Slice start = new Slice(from);
          Slice end = new Slice(to);
          ReadOptions range = new ReadOptions();
          RocksIterator iterator =
              database.newIterator(upTo(end, range, visitor).setIterateLowerBound(start))) {
        iterator.seekToLast();
        visitAll(to, iterator, iterator::prev, visitor);
      }
    } finally {
      lock.readLock().unlock();
    }
  }

  private static ReadOptions upTo(Slice end, ReadOptions options, EntryVisitor visitor) {
    return options
        .setVerifyChecksums(true)
        .setFillCache(visitor.isShort())
        .setIterateUpperBound(end);
  }

  /** Damage also ends an iterator, and only its status shows the difference. */
  private void visitAll(byte[] from, RocksIterator iterator, Runnable step, EntryVisitor visitor) {
    byte[] last = from;
    for (; iterator.isValid(); step.run()) {
      if (closing) throw new StorageClosedException(directory.toString());
      last = iterator.key();
      if (!visitor.visit(last, iterator.value())) return;
    }
    try {
      iterator.status();
    } catch (RocksDBException e) {
      throw readFailure(last, e);
    }
  }

  @Override
  public long approximateBytes(byte[] from, byte[] to) {
    lock.readLock().lock();
    try {
      requireOpen();
      if (Arrays.compareUnsigned(from, to) >= 0) return 0;
      try (Slice start = new Slice(from);
          Slice end = new Slice(to)) {
        return database
            .getApproximateSizes(
                List.of(new Range(start, end)),
                SizeApproximationFlag.INCLUDE_FILES,
                SizeApproximationFlag.INCLUDE_MEMTABLES)[0];
      }
    } finally {
      lock.readLock().unlock();
    }
  }

  TrickleSync.Activity activity() {
    return whileOpen(
        "watching",
        () ->
            new TrickleSync.Activity(
                database.getLatestSequenceNumber(),
                database.getLongProperty("rocksdb.num-running-flushes") > 0
                    || database.getLongProperty("rocksdb.num-running-compactions") > 0));
  }

  @Override
  public Headroom headroom() {
    return whileOpen("sizing", () -> compaction.headroom());
  }

  @Override
  public void limitCompactions(long roomBytes) {
    withFiles(
        "limiting the compactions of",
        () -> {
          compaction.limit(roomBytes);
          // RocksDB writes a file for each change of its options.
          if (roomBytes > 0) filters.adapt();
          return true;
        });
  }

  @Override
  public boolean compact(byte[] from, byte[] to, BooleanSupplier hasRoom) {
    BooleanSupplier mayContinue =
        () -> !closing && !files.hasQueuedThreads() && hasRoom.getAsBoolean();
    boolean isComplete = withFiles("compacting", () -> compaction.compact(from, to, mayContinue));
    if (!isComplete && closing) throw new StorageClosedException(directory.toString());
    return isComplete;
  }

  @Override
  public boolean withStableFiles(Runnable task) {
    return withFiles(
        "holding the files of",
        () -> {
          database.disableFileDeletions();
          try {
            runPaused(task);
          } finally {
            database.enableFileDeletions();
          }
          return true;
        });
  }

  private void runPaused(Runnable task) throws RocksDBException {
    database.pauseBackgroundWork();
    try {
      task.run();
    } finally {
      database.continueBackgroundWork();
    }
  }

  /** Like {@link #whileOpen}, while no other call changes the tables or holds them. */
  private <T> T withFiles(String doing, NativeCall<T> call) {
    files.lock();
    try {
      return whileOpen(doing, call);
    } finally {
      files.unlock();
    }
  }

  /**
   * Keeps the database open during a call.
   *
   * @param doing precedes the directory in the message of a failure
   */
  private <T> T whileOpen(String doing, NativeCall<T> call) {
    lock.readLock().lock();
    try {
      requireOpen();
      return call.run();
    } catch (RocksDBException e) {
      throw failure(doing + " " + directory, e);
    } finally {
      lock.readLock().unlock();
    }
  }

  /** Closes the log, and releases the engine's lock. The next start replays the log. */
  @Override
  public void close() {
    closing = true;
    trickle.close();
    lock.writeLock().lock();
    try {
      if (closed) return;
      closed = true;
      recent.clear();
      try {
        if (isOpen) database.closeE();
      } finally {
        options.close();
      }
    } catch (RocksDBException e) {
      throw failure("closing " + directory, e);
    } finally {
      lock.writeLock().unlock();
    }
  }

  private void requireOpen() {
    if (closed) throw new StorageClosedException(directory.toString());
    if (!isOpen) reopening.requireNoFailure();
  }

  private RuntimeException readFailure(byte[] key, RocksDBException e) {
    return failure("reading " + directory + " near key " + HexFormat.of().formatHex(key), e);
  }

  /**
   * The exception for a damaged database or a failed disk. After damage during a compaction,
   * RocksDB rejects all writes with the same status.
   */
  public static RuntimeException failure(String what, RocksDBException e) {
    Optional<Status> status = Optional.ofNullable(e.getStatus());
    String message = what + ": " + e.getMessage();
    boolean isCorrupt = status.filter(s -> s.getCode() == Status.Code.Corruption).isPresent();
    if (isCorrupt || message.contains("No such file")) return new StoreDamagedException(message, e);
    boolean isFull = status.filter(s -> s.getSubCode() == Status.SubCode.NoSpace).isPresent();
    return new StorageFailedException(isFull ? message + " (No space left)" : message, e);
  }
}
