package io.gramme.storage.engine;

import io.gramme.storage.files.StorageFailedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The failure after which a database accepts no writes, and the attempts to open it again. A
 * database stays open for reads while its disk rejects syncs, because it could not open there.
 * Thread-safe.
 */
public final class Reopening {

  private static final Logger LOG = LoggerFactory.getLogger(Reopening.class);
  private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final long LOCK_WAIT_MILLIS = 200;

  /** A step that closes or opens the database. */
  @FunctionalInterface
  public interface Step {
    void run() throws IOException;
  }

  private final Path directory;
  private final EngineKind kind;
  private final Lock exclusive;
  private volatile Optional<Throwable> failure = Optional.empty();
  private long nextAttemptNanos = System.nanoTime();

  /**
   * @param exclusive keeps all other calls away from the database
   */
  public Reopening(Path directory, EngineKind kind, Lock exclusive) {
    this.directory = directory;
    this.kind = kind;
    this.exclusive = exclusive;
  }

  public void onFailed(Throwable cause) {
    failure = Optional.of(cause);
  }

  /** Whether the database must open again before its next write. */
  public boolean isDue() {
    return failure.isPresent();
  }

  /**
   * Call it before each write.
   *
   * @throws StorageFailedException while {@link #isDue}
   */
  public void requireNoFailure() {
    Optional<Throwable> cause = failure;
    if (cause.isPresent())
      throw new StorageFailedException(
          directory + " has not reopened after a failure: " + cause.get().getMessage(),
          cause.get());
  }

  /**
   * Closes the database, cuts off a half-written record, and opens it. It does nothing unless that
   * is due. Reads wait meanwhile, and a scan can last long, so attempts are rare and wait briefly.
   *
   * @param close also accepts a database that an earlier attempt has closed
   * @throws StorageFailedException if the disk fails
   * @throws StoreDamagedException if the files are damaged
   */
  public synchronized void attempt(Step close, Step open) {
    if (!isDue() || System.nanoTime() - nextAttemptNanos < 0 || !Files.isWritable(directory))
      return;
    try {
      new LogFiles(directory).sync();
      if (exclusive.tryLock(LOCK_WAIT_MILLIS, TimeUnit.MILLISECONDS)) reopenAndUnlock(close, open);
    } catch (IOException e) {
      onFailed(e);
      throw new StorageFailedException("reopening " + directory + ": " + e, e);
    } catch (StorageFailedException e) {
      onFailed(e);
      throw e;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      nextAttemptNanos = System.nanoTime() + PAUSE_NANOS;
    }
  }

  private void reopenAndUnlock(Step close, Step open) throws IOException {
    try {
      close.run();
      Optional<FolderInspection.Damage> damage =
          new FolderInspection(directory, kind, false, false).damage();
      if (damage.isPresent())
        throw StoreDamagedException.inFile(directory + ": " + damage.get().what());
      open.run();
      failure = Optional.empty();
      LOG.info("Reopened {} after a failed write or sync", directory);
    } finally {
      exclusive.unlock();
    }
  }
}
