package io.gramme.node;

import com.typesafe.config.Config;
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
import org.iq80.leveldb.DBIterator;
import scala.Function1;
import scala.Option;
import scala.collection.immutable.Seq;
import scala.concurrent.Future;
import scala.runtime.BoxedUnit;
import scala.util.Try;

/**
 * Pekko's journal on LevelDB, with two additions. It does not write on a full disk ({@link
 * JournalGuard}). And it closes its database after the last read: other threads read it, also while
 * the node stops, and native code crashes the process if a database is used after it closes. The
 * configuration names this class.
 */
// The journal is deprecated for clusters that share it. Each node has its own.
@SuppressWarnings("deprecation")
public final class LevelJournal extends LeveldbJournal {

  private final ReentrantReadWriteLock lock = new ReentrantReadWriteLock();
  private final JournalGuard guard;
  private boolean isClosed;

  public LevelJournal(Config config) {
    super(config);
    guard = new JournalGuard(JournalRoom.of(Path.of(config.getString("dir"))));
  }

  @Override
  public void preStart() {
    guard.open(super::preStart);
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
    Future<T> result = write.get();
    Option<Try<T>> outcome = result.value();
    if (outcome.isDefined() && outcome.get().isFailure())
      guard.onFailed(outcome.get().failed().get());
    else guard.onWritten();
    return result;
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
