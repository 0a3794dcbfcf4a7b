package io.gramme.storage.commit;

import io.gramme.storage.files.StorageFailedException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Syncs the logs of a database at an interval while they have unsynced writes, and so bounds what a
 * loss of power takes. It syncs the files beside the engine, in a thread of its own. It holds no
 * lock that a write needs, so no write waits for it, however slow the disk is.
 *
 * <p>After a failed sync it lets a write fail. The node then records the loss and recovers as after
 * any failed write.
 */
public final class LogSync implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(LogSync.class);

  /** The logs of the database. */
  @FunctionalInterface
  public interface Logs {
    /** Returns when the disk has all that was written before the call. */
    void sync() throws IOException;
  }

  private final GroupCommit writer;
  private final Logs logs;
  private final Consumer<StorageFailedException> failWrites;
  private final CountDownLatch closed = new CountDownLatch(1);
  private long coveredBatches;
  private boolean isFailing;
  private volatile boolean hasFailed;

  /**
   * @param failWrites makes the engine fail writes until it has recovered
   */
  public LogSync(GroupCommit writer, Logs logs, Consumer<StorageFailedException> failWrites) {
    this.failWrites = failWrites;
    this.writer = writer;
    this.logs = logs;
  }

  /** Starts the thread, which pauses for the interval after each sync. Zero starts none. */
  public void start(Duration interval) {
    if (interval.isZero()) return;
    Thread thread = new Thread(() -> run(interval), "log-sync");
    thread.setDaemon(true);
    thread.start();
  }

  private void run(Duration interval) {
    try {
      while (!closed.await(interval.toNanos(), TimeUnit.NANOSECONDS)) step();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Counts the batches before the sync, so that one during the sync causes another. A synced batch
   * does not cover earlier ones, because LevelDB syncs only its newest log.
   */
  void step() {
    WriterStats.Totals totals = writer.stats().totals();
    long unsyncedBatches = totals.batches() - totals.syncedBatches();
    if (unsyncedBatches == coveredBatches) return;
    try {
      logs.sync();
      coveredBatches = unsyncedBatches;
      if (isFailing) LOG.info("The log of the database syncs again");
      isFailing = false;
    } catch (IOException | UncheckedIOException e) {
      hasFailed = true;
      failWrites.accept(new StorageFailedException("syncing the log: " + e, e));
      writer.syncAll(WriteWatch.UNHEARD);
      if (!isFailing && closed.getCount() > 0)
        LOG.error(
            "Cannot sync the log of the database, so this node can lose its recent writes. Check"
                + " its disk: {}",
            e.toString());
      isFailing = true;
    }
  }

  /**
   * Whether a sync has failed. The kernel may then have dropped the writes, and reports that only
   * once, so no later sync proves that the log is complete.
   */
  public boolean hasFailed() {
    return hasFailed;
  }

  /** Does not wait for a sync, because the disk may hang. */
  @Override
  public void close() {
    closed.countDown();
  }
}
