package io.gramme.node;

import com.typesafe.config.Config;
import io.gramme.storage.engine.StorageClosedException;
import io.gramme.storage.journal.JournalDatabase;
import io.gramme.storage.journal.JournalRoom;
import java.io.File;
import java.io.IOException;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.apache.pekko.persistence.journal.leveldb.LeveldbJournal;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.DBFactory;
import org.iq80.leveldb.DBIterator;
import org.iq80.leveldb.Options;
import scala.Function1;

/**
 * Pekko's journal on LevelDB, with two additions. It does not write on a full disk ({@link
 * JournalDatabase}). And it closes its database after the last read: other threads read it, also
 * while the node stops, and native code crashes the process if a database is used after it closes.
 * The configuration names this class.
 */
// The journal is deprecated for clusters that share it. Each node has its own.
@SuppressWarnings("deprecation")
public final class LevelJournal extends LeveldbJournal {

  private final ReentrantReadWriteLock lock = new ReentrantReadWriteLock();
  private boolean isClosed;

  public LevelJournal(Config config) {
    super(config);
  }

  @Override
  public DBFactory leveldbFactory() {
    DBFactory library = super.leveldbFactory();
    return new DBFactory() {
      @Override
      public DB open(File folder, Options options) throws IOException {
        return JournalDatabase.open(library, options, JournalRoom.of(folder.toPath()));
      }

      @Override
      public void destroy(File folder, Options options) throws IOException {
        library.destroy(folder, options);
      }

      @Override
      public void repair(File folder, Options options) throws IOException {
        library.repair(folder, options);
      }
    };
  }

  @Override
  public <R> R withIterator(Function1<DBIterator, R> read) {
    lock.readLock().lock();
    try {
      requireOpen();
      return super.withIterator(read);
    } finally {
      lock.readLock().unlock();
    }
  }

  @Override
  public long readHighestSequenceNr(int actor) {
    lock.readLock().lock();
    try {
      requireOpen();
      return super.readHighestSequenceNr(actor);
    } finally {
      lock.readLock().unlock();
    }
  }

  private void requireOpen() {
    if (isClosed) throw new StorageClosedException(leveldbDir().toString());
  }

  @Override
  public void postStop() {
    lock.writeLock().lock();
    try {
      isClosed = true;
      super.postStop();
    } finally {
      lock.writeLock().unlock();
    }
  }
}
