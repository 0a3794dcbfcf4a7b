package io.gramme.storage.engine;

import io.gramme.storage.files.StorageFailedException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.iq80.leveldb.CompressionType;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.DBException;
import org.iq80.leveldb.DBIterator;
import org.iq80.leveldb.Options;
import org.iq80.leveldb.Range;
import org.iq80.leveldb.ReadOptions;
import org.iq80.leveldb.WriteBatch;
import org.iq80.leveldb.WriteOptions;

/**
 * An engine on LevelDB, native or Java.
 *
 * <p>Native code crashes the process if a database is used after it closes, or an iterator after
 * its database. Every call therefore takes the read lock, and {@link #close} takes the write lock.
 * Iterators do not leave {@link #scan}, and an active scan ends early when another thread closes
 * the engine.
 */
public final class LevelEngine implements Engine {

  private static final int ATTEMPTS = 5;

  /**
   * A read checks and searches one block per table that may contain the key, so blocks are small.
   * Most contain one record or a few.
   */
  private static final int BLOCK_BYTES = 1024;

  /** All native databases of a process share one compaction thread. */
  private static final ReentrantLock FILES_LOCK = new ReentrantLock(true);

  private final EngineKind kind;
  private final Path directory;
  private final DB database;
  private final LevelCompaction compaction;
  private final ReentrantReadWriteLock lock = new ReentrantReadWriteLock();
  private volatile boolean closing;
  private boolean closed;

  private LevelEngine(EngineKind kind, Path directory, DB database, StorageSettings settings) {
    this.kind = kind;
    this.directory = directory;
    this.database = database;
    this.compaction =
        new LevelCompaction(database, directory, settings.memory().writeBufferBytes());
  }

  /**
   * Opens or creates the database in a directory.
   *
   * @throws StoreDamagedException if the engine's paranoid checks find damage
   * @throws StorageFailedException if the directory cannot be read, written or locked
   */
  public static LevelEngine open(EngineKind kind, Path directory, StorageSettings settings) {
    Options options =
        new Options()
            .createIfMissing(true)
            .paranoidChecks(true)
            .verifyChecksums(true)
            .compressionType(CompressionType.NONE)
            .blockSize(BLOCK_BYTES)
            .cacheSize(settings.memory().cacheBytes())
            .writeBufferSize(settings.memory().writeBufferBytes());
    try {
      CompactionThread.Opening opening = () -> kind.factory().open(directory.toFile(), options);
      boolean isNative = kind == EngineKind.LEVELDB_JNI;
      return new LevelEngine(
          kind, directory, isNative ? CompactionThread.open(opening) : opening.open(), settings);
    } catch (IOException | RuntimeException e) {
      throw refusal(kind, directory, e);
    }
  }

  @Override
  public Optional<byte[]> get(byte[] key) {
    lock.readLock().lock();
    try {
      requireOpen();
      for (int left = ATTEMPTS; ; left--) {
        try {
          return reading(key, () -> read(key));
        } catch (TableGoneException gone) {
          if (left == 1) throw gone.failure;
        }
      }
    } finally {
      lock.readLock().unlock();
    }
  }

  private Optional<byte[]> read(byte[] key) {
    return Optional.ofNullable(database.get(key, new ReadOptions().verifyChecksums(true)));
  }

  @Override
  public void write(List<EntryChange> changes, boolean sync) {
    lock.readLock().lock();
    try {
      requireOpen();
      try {
        compaction.admit(changes, () -> writeBatch(changes, sync));
      } catch (IOException | RuntimeException e) {
        throw writeFailure(e);
      }
    } finally {
      lock.readLock().unlock();
    }
  }

  private void writeBatch(List<EntryChange> changes, boolean sync) throws IOException {
    try (WriteBatch batch = database.createWriteBatch()) {
      for (EntryChange change : changes) {
        if (change instanceof EntryChange.Put put) batch.put(put.key(), put.value());
        else batch.delete(change.key());
      }
      database.write(batch, new WriteOptions().sync(sync));
    }
  }

  @Override
  public long approximateBytes(byte[] from, byte[] to) {
    lock.readLock().lock();
    try {
      requireOpen();
      return database.getApproximateSizes(new Range(from, to))[0];
    } catch (DBException e) {
      throw new StorageFailedException("sizing " + directory + ": " + e.getMessage(), e);
    } finally {
      lock.readLock().unlock();
    }
  }

  @Override
  public Headroom headroom() {
    lock.readLock().lock();
    try {
      requireOpen();
      return compaction.headroom();
    } catch (IOException | DBException e) {
      throw new StorageFailedException("sizing " + directory + ": " + e.getMessage(), e);
    } finally {
      lock.readLock().unlock();
    }
  }

  @Override
  public boolean compact(byte[] from, byte[] to, BooleanSupplier hasRoom) {
    FILES_LOCK.lock();
    lock.readLock().lock();
    try {
      requireOpen();
      boolean isComplete =
          reading(
              from, () -> compaction.compact(from, to, () -> !closing && hasRoom.getAsBoolean()));
      if (!isComplete && closing) throw new StorageClosedException(directory.toString());
      return isComplete;
    } catch (TableGoneException gone) {
      throw gone.failure;
    } finally {
      lock.readLock().unlock();
      FILES_LOCK.unlock();
    }
  }

  @Override
  public boolean withStableFiles(Runnable task) {
    FILES_LOCK.lock();
    lock.readLock().lock();
    try {
      requireOpen();
      database.suspendCompactions();
      try {
        task.run();
      } finally {
        database.resumeCompactions();
      }
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StorageFailedException(
          "interrupted while compactions of " + directory + " paused", e);
    } finally {
      lock.readLock().unlock();
      FILES_LOCK.unlock();
    }
  }

  @Override
  public void scan(byte[] from, byte[] to, EntryVisitor visitor) {
    lock.readLock().lock();
    try {
      requireOpen();
      byte[] at = from;
      int left = ATTEMPTS;
      while (left > 0) {
        Walk walk = new Walk(at, to, visitor);
        try {
          walk.run();
          return;
        } catch (TableGoneException gone) {
          left = walk.last.length > 0 ? ATTEMPTS - 1 : left - 1;
          if (left == 0) throw gone.failure;
          if (walk.last.length > 0) at = Arrays.copyOf(walk.last, walk.last.length + 1);
        }
      }
    } catch (IOException e) {
      throw new StorageFailedException("reading " + directory + ": " + e.getMessage(), e);
    } finally {
      lock.readLock().unlock();
    }
  }

  /** The pass of one iterator through a range. */
  private final class Walk {

    private final byte[] from;
    private final byte[] to;
    private final EntryVisitor visitor;
    private byte[] last = {};

    Walk(byte[] from, byte[] to, EntryVisitor visitor) {
      this.from = from;
      this.to = to;
      this.visitor = visitor;
    }

    void run() throws IOException {
      ReadOptions options = new ReadOptions().verifyChecksums(true).fillCache(false);
      DBIterator iterator = reading(from, () -> database.iterator(options));
      try {
        visitAll(iterator);
      } finally {
        iterator.close();
      }
    }

    private void visitAll(DBIterator iterator) {
      reading(
          from,
          () -> {
            iterator.seek(from);
            return from;
          });
      while (reading(from, iterator::hasNext)) {
        if (closing) throw new StorageClosedException(directory.toString());
        Map.Entry<byte[], byte[]> entry = reading(from, iterator::next);
        if (Arrays.compareUnsigned(entry.getKey(), to) >= 0) return;
        last = entry.getKey();
        if (!visitor.visit(entry.getKey(), entry.getValue())) return;
      }
    }
  }

  /** Closes the log, and releases the engine's lock. The next start replays the log. */
  @Override
  public void close() {
    closing = true;
    lock.writeLock().lock();
    try {
      if (closed) return;
      closed = true;
      database.close();
    } catch (IOException | RuntimeException e) {
      throw new StorageFailedException("closing " + directory + ": " + e.getMessage(), e);
    } finally {
      lock.writeLock().unlock();
    }
  }

  private void requireOpen() {
    if (closed) throw new StorageClosedException(directory.toString());
  }

  private <T> T reading(byte[] key, Supplier<T> read) {
    try {
      return read.get();
    } catch (RuntimeException e) {
      String what = directory + " near key " + HexFormat.of().formatHex(key);
      if (isDamage(kind, e)) throw new StoreDamagedException(what + ": " + e.getMessage(), e);
      StorageFailedException failure =
          new StorageFailedException("reading " + what + ": " + e.getMessage(), e);
      if (String.valueOf(e.getMessage()).contains("Could not open table"))
        throw new TableGoneException(failure);
      throw failure;
    }
  }

  /**
   * The Java LevelDB deletes compacted tables while they are read. A repeated read finds the tables
   * that replaced them.
   */
  private static final class TableGoneException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final transient StorageFailedException failure;

    TableGoneException(StorageFailedException failure) {
      super(failure);
      this.failure = failure;
    }
  }

  /** The native LevelDB rejects all writes after it has found damage during a compaction. */
  private RuntimeException writeFailure(Exception e) {
    String what = "writing to " + directory + ": " + e.getMessage();
    return what.contains("Corruption")
        ? new StoreDamagedException(what, e)
        : new StorageFailedException(what, e);
  }

  private static RuntimeException refusal(EngineKind kind, Path directory, Exception e) {
    String message = directory + ": " + e.getMessage();
    return isDamage(kind, e)
        ? new StoreDamagedException(message, e)
        : new StorageFailedException("opening " + message, e);
  }

  /**
   * Whether an exception means damaged bytes, and not a failed disk. The native LevelDB reports
   * "Corruption". The Java one throws any exception of its decoders, and wraps I/O errors.
   */
  private static boolean isDamage(EngineKind kind, Exception e) {
    String message = String.valueOf(e.getMessage());
    if (message.contains("Corruption") || message.contains("No such file")) return true;
    return kind == EngineKind.LEVELDB_JAVA
        && e instanceof RuntimeException
        && !(e.getCause() instanceof IOException);
  }
}
