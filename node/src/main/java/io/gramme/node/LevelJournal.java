package io.gramme.node;

import com.typesafe.config.Config;
import io.gramme.storage.engine.EngineKind;
import io.gramme.storage.engine.Reopening;
import io.gramme.storage.engine.StorageClosedException;
import io.gramme.storage.files.StorageFailedException;
import io.gramme.storage.journal.JournalGuard;
import io.gramme.storage.journal.JournalRoom;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Supplier;
import org.apache.pekko.dispatch.Futures;
import org.apache.pekko.persistence.AtomicWrite;
import org.apache.pekko.persistence.journal.leveldb.LeveldbJournal;
import org.iq80.leveldb.CompressionType;
import org.iq80.leveldb.DBIterator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.Function1;
import scala.Option;
import scala.collection.immutable.Seq;
import scala.concurrent.Future;
import scala.runtime.BoxedUnit;
import scala.util.Try;

/**
 * Pekko's journal on LevelDB, with three additions. It does not write on a full disk ({@link
 * JournalGuard}). It reopens its database after a failed write, because LevelDB would append to a
 * half-written record, and no start could read what follows. And it closes its database after the
 * last read: other threads read it, also while the node stops, and native code crashes the process
 * if a database is used after it closes. The configuration names this class.
 */
// The journal is deprecated for clusters that share it. Each node has its own.
@SuppressWarnings("deprecation")
public final class LevelJournal extends LeveldbJournal {

  private static final Logger LOG = LoggerFactory.getLogger(LevelJournal.class);

  private final ReentrantReadWriteLock lock = new ReentrantReadWriteLock();
  private final JournalGuard guard;
  private final Reopening reopening;
  private volatile boolean isOpen;
  private boolean isClosed;

  public LevelJournal(Config config) {
    super(config);
    // After a downgrade, the Java port may open the journal. It cannot read compressed tables.
    leveldbOptions().compressionType(CompressionType.NONE);
    Path folder = Path.of(config.getString("dir"));
    guard = new JournalGuard(JournalRoom.of(folder));
    reopening = new Reopening(folder, EngineKind.LEVELDB_JNI, lock.writeLock());
  }

  @Override
  public void preStart() {
    guard.open(super::preStart);
    isOpen = true;
  }

  @Override
  public Future<Seq<Try<BoxedUnit>>> asyncWriteMessages(Seq<AtomicWrite> messages) {
    return guarded(() -> super.asyncWriteMessages(messages));
  }

  @Override
  public Future<BoxedUnit> asyncDeleteMessagesTo(String actor, long number) {
    return guarded(() -> super.asyncDeleteMessagesTo(actor, number));
  }

  /** This journal completes a write before it returns the future. */
  private <T> Future<T> guarded(Supplier<Future<T>> write) {
    Optional<StorageFailedException> refusal = guard.refusal();
    if (refusal.isPresent()) return Futures.failed(refusal.get());
    reopenIfDue();
    try {
      reopening.requireNoFailure();
    } catch (StorageFailedException e) {
      return Futures.failed(e);
    }
    Future<T> result = write.get();
    Option<Try<T>> outcome = result.value();
    if (outcome.isDefined() && outcome.get().isFailure()) {
      reopening.onFailed(outcome.get().failed().get());
      reopenIfDue();
    } else {
      guard.onWritten();
    }
    return result;
  }

  private void reopenIfDue() {
    if (!reopening.isDue() || guard.refusal().isPresent()) return;
    try {
      reopening.attempt(
          () -> {
            if (isClosed) throw new StorageClosedException(leveldbDir().toString());
            closeDatabase();
          },
          this::preStart);
    } catch (RuntimeException e) {
      LOG.warn("Cannot reopen the journal. The node tries again: {}", e.toString());
    }
  }

  /** An actor writes nothing until it has read its events, so reads must open the database too. */
  private <R> R reading(Supplier<R> read) {
    // The opening reads the database itself.
    if (lock.isWriteLockedByCurrentThread()) return read.get();
    if (!isOpen) reopenIfDue();
    lock.readLock().lock();
    try {
      if (isClosed) throw new StorageClosedException(leveldbDir().toString());
      if (!isOpen) reopening.requireNoFailure();
      return read.get();
    } finally {
      lock.readLock().unlock();
    }
  }

  @Override
  public <R> R withIterator(Function1<DBIterator, R> read) {
    return reading(() -> super.withIterator(read));
  }

  @Override
  public long readHighestSequenceNr(int actor) {
    return reading(() -> super.readHighestSequenceNr(actor));
  }

  private void closeDatabase() {
    if (!isOpen) return;
    isOpen = false;
    super.postStop();
  }

  @Override
  public void postStop() {
    lock.writeLock().lock();
    try {
      isClosed = true;
      closeDatabase();
    } finally {
      lock.writeLock().unlock();
    }
  }
}
