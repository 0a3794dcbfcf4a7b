package io.gramme.storage.journal;

import io.gramme.storage.engine.EntryChange;
import io.gramme.storage.files.StorageFailedException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.DBException;
import org.iq80.leveldb.DBFactory;
import org.iq80.leveldb.DBIterator;
import org.iq80.leveldb.Options;
import org.iq80.leveldb.Range;
import org.iq80.leveldb.ReadOptions;
import org.iq80.leveldb.Snapshot;
import org.iq80.leveldb.WriteBatch;
import org.iq80.leveldb.WriteOptions;

/**
 * The database of Pekko's journal. It writes only while {@link JournalRoom} allows it, and
 * otherwise throws {@link StorageFailedException}. Thread-safe.
 */
public final class JournalDatabase implements DB {

  private final DB database;
  private final JournalRoom room;

  /** At most one entry for each persistent actor; see {@link #put(byte[], byte[])}. */
  private final List<EntryChange.Put> postponed = new ArrayList<>();

  private Optional<DBException> failure = Optional.empty();

  private JournalDatabase(DB database, JournalRoom room) {
    this.database = database;
    this.room = room;
  }

  /**
   * Opens or creates the database in the folder of {@code room}.
   *
   * @throws StorageFailedException if the disk has no room for that
   */
  public static JournalDatabase open(DBFactory library, Options options, JournalRoom room)
      throws IOException {
    room.prepareOpening();
    DB database = library.open(room.folder().toFile(), options);
    room.reserve();
    return new JournalDatabase(database, room);
  }

  /**
   * Pekko stores the number of a new actor with this method, during recovery, and uses the number
   * even if that fails. Without room, the entry is therefore written before the next write.
   */
  @Override
  public synchronized void put(byte[] key, byte[] value) {
    postponed.add(new EntryChange.Put(key, value));
    if (room.allowsWrite()) writing(Optional::empty);
  }

  @Override
  public Snapshot put(byte[] key, byte[] value, WriteOptions options) {
    return writing(() -> database.put(key, value, options));
  }

  @Override
  public void delete(byte[] key) {
    delete(key, new WriteOptions());
  }

  @Override
  public Snapshot delete(byte[] key, WriteOptions options) {
    return writing(() -> database.delete(key, options));
  }

  @Override
  public void write(WriteBatch batch) {
    write(batch, new WriteOptions());
  }

  @Override
  public Snapshot write(WriteBatch batch, WriteOptions options) {
    return writing(() -> database.write(batch, options));
  }

  /** LevelDB would append to a half-written record, and no start could read what follows. */
  private synchronized <R> R writing(Supplier<R> write) {
    if (failure.isPresent())
      throw new StorageFailedException(
          "The journal accepts no writes after a failed one. Check the disk, and restart the node",
          failure.get());
    if (!room.allowsWrite())
      throw new StorageFailedException("No space left for the journal " + room.folder());
    try {
      for (EntryChange.Put put : postponed) database.put(put.key(), put.value());
      postponed.clear();
      R result = write.get();
      room.reserve();
      return result;
    } catch (DBException e) {
      failure = Optional.of(e);
      throw e;
    }
  }

  /**
   * Does nothing; automatic compactions remove deleted events. The Java port has no such method,
   * and the native library writes for so long that another program can fill the disk meanwhile.
   */
  @Override
  public void compactRange(byte[] from, byte[] to) {}

  @Override
  public byte[] get(byte[] key) {
    return database.get(key);
  }

  @Override
  public byte[] get(byte[] key, ReadOptions options) {
    return database.get(key, options);
  }

  @Override
  public DBIterator iterator() {
    return database.iterator();
  }

  @Override
  public DBIterator iterator(ReadOptions options) {
    return database.iterator(options);
  }

  @Override
  public WriteBatch createWriteBatch() {
    return database.createWriteBatch();
  }

  @Override
  public Snapshot getSnapshot() {
    return database.getSnapshot();
  }

  @Override
  public long[] getApproximateSizes(Range... ranges) {
    return database.getApproximateSizes(ranges);
  }

  @Override
  public String getProperty(String name) {
    return database.getProperty(name);
  }

  @Override
  public void suspendCompactions() throws InterruptedException {
    database.suspendCompactions();
  }

  @Override
  public void resumeCompactions() {
    database.resumeCompactions();
  }

  @Override
  public void close() throws IOException {
    database.close();
  }
}
