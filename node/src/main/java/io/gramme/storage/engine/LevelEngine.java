package io.gramme.storage.engine;

import io.gramme.core.model.Blob;
import io.gramme.storage.engine.LevelErrors.TableGoneException;
import io.gramme.storage.files.StorageFailedException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.BooleanSupplier;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.DBException;
import org.iq80.leveldb.DBIterator;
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
 *
 * <p>After a failed write, LevelDB either rejects all writes, or appends them to a half-written
 * record, where no start can read them. {@link #recover} therefore reopens the database, which
 * writes its logs as tables. Reads fail only while the database does not open.
 */
public final class LevelEngine implements Engine {

  private static final int ATTEMPTS = 5;

  /** All native databases of a process share one compaction thread. */
  private static final ReentrantLock FILES_LOCK = new ReentrantLock(true);

  private final LevelFolder folder;
  private final Path directory;
  private final LevelErrors errors;
  private final ReentrantReadWriteLock lock = new ReentrantReadWriteLock();
  private final Reopening reopening;
  private DB database;
  private volatile LevelCompaction compaction;
  private boolean isOpen;
  private boolean isClosed;
  private volatile boolean closing;

  private LevelEngine(LevelFolder folder) {
    this.folder = folder;
    this.directory = folder.path();
    this.errors = new LevelErrors(folder.kind(), directory);
    this.reopening = new Reopening(directory, folder.kind(), lock.writeLock());
    openDatabase();
  }

  /**
   * Opens or creates the database in a directory.
   *
   * @throws StoreDamagedException if the engine's paranoid checks find damage
   * @throws StorageFailedException if the directory cannot be read, written or locked
   */
  public static LevelEngine open(EngineKind kind, Path directory, StorageSettings settings) {
    return new LevelEngine(new LevelFolder(kind, directory, settings.memory()));
  }

  private void openDatabase() {
    folder.requireRoomToOpen();
    try {
      database = folder.open();
    } catch (IOException | RuntimeException e) {
      throw errors.ofOpening(e);
    }
    compaction = new LevelCompaction(database, folder, reopening);
    isOpen = true;
  }

  @Override
  public Optional<byte[]> get(byte[] key) {
    lock.readLock().lock();
    try {
      requireOpen();
      for (int left = ATTEMPTS; ; left--) {
        try {
          return errors.reading(key, () -> read(key));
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
      folder.requireRoomToWrite(changes);
      compaction.admit(() -> writeBatch(changes, sync));
    } finally {
      lock.readLock().unlock();
    }
  }

  /** LevelDB syncs only its newest log, and the Java port none for a write without changes. */
  @Override
  public void syncEarlierWrites() {
    lock.readLock().lock();
    try {
      if (isClosed) throw new StorageClosedException(directory.toString());
      new LogFiles(directory).sync();
    } catch (StorageFailedException e) {
      reopening.onFailed(e);
      throw e;
    } finally {
      lock.readLock().unlock();
    }
  }

  @Override
  public void onFailedSync(StorageFailedException cause) {
    reopening.onFailed(cause);
  }

  /** A database without the room to open again stays open, for reads. */
  @Override
  public void recover() {
    if (!reopening.isDue()) return;
    folder.requireRoomToWrite(List.of());
    folder.requireRoomToOpen();
    reopening.attempt(
        () -> {
          if (closing) throw new StorageClosedException(directory.toString());
          closeDatabase();
        },
        this::openDatabase);
  }

  private void writeBatch(List<EntryChange> changes, boolean sync) throws IOException {
    try (WriteBatch batch = database.createWriteBatch()) {
      for (EntryChange change : changes) {
        if (change instanceof EntryChange.Put put) batch.put(put.key(), put.value());
        else batch.delete(change.key());
      }
      WriteOptions options = new WriteOptions().sync(sync);
      if (folder.kind() == EngineKind.LEVELDB_JNI) NativeFields.write(database, batch, options);
      else database.write(batch, options);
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

  /** Does nothing in the Java port: there, a call whose compaction fails never returns. */
  @Override
  public boolean compact(byte[] from, byte[] to, BooleanSupplier hasRoom) {
    FILES_LOCK.lock();
    lock.readLock().lock();
    try {
      requireOpen();
      if (folder.kind() == EngineKind.LEVELDB_JAVA) return true;
      new LevelTables(directory).verifyIndexes(Blob.wrap(from), Blob.wrap(to));
      boolean isComplete =
          errors.reading(
              from, () -> compaction.compact(from, to, () -> !closing && hasRoom.getAsBoolean()));
      if (!isComplete && closing) throw new StorageClosedException(directory.toString());
      return isComplete;
    } catch (TableGoneException gone) {
      throw gone.failure;
    } catch (IOException e) {
      throw new StorageFailedException("reading " + directory + ": " + e.getMessage(), e);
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
      DBIterator iterator = errors.reading(from, () -> database.iterator(options));
      try {
        visitAll(iterator);
      } finally {
        iterator.close();
      }
    }

    private void visitAll(DBIterator iterator) {
      errors.reading(
          from,
          () -> {
            iterator.seek(from);
            return from;
          });
      while (errors.reading(from, iterator::hasNext)) {
        if (closing) throw new StorageClosedException(directory.toString());
        Map.Entry<byte[], byte[]> entry = errors.reading(from, iterator::next);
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
      isClosed = true;
      closeDatabase();
    } catch (IOException | RuntimeException e) {
      throw new StorageFailedException("closing " + directory + ": " + e.getMessage(), e);
    } finally {
      lock.writeLock().unlock();
    }
  }

  private void closeDatabase() throws IOException {
    if (!isOpen) return;
    isOpen = false;
    database.close();
  }

  private void requireOpen() {
    if (isClosed) throw new StorageClosedException(directory.toString());
    if (!isOpen)
      throw new StorageFailedException(directory + " has not reopened after a failed write");
  }
}
