package io.gramme.storage.engine;

import io.gramme.storage.files.StorageFailedException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Empties the write cache of the disk in small parts, while an engine writes tables. Otherwise the
 * sync at the end of a table empties it at once, and reads from that disk wait meanwhile. No
 * guarantee of durability depends on this class.
 */
final class TrickleSync implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(TrickleSync.class);

  /** A compaction writes about two mebibytes in this time. */
  static final Duration BUSY_PAUSE = Duration.ofMillis(25);

  static final Duration IDLE_PAUSE = Duration.ofSeconds(1);

  /**
   * What the engine does.
   *
   * @param writes a number that changes with each write
   */
  record Activity(long writes, boolean isWritingTables) {}

  /** The disk of the engine. */
  @FunctionalInterface
  interface Disk {
    /** Empties the write cache, and returns the time that this has taken. */
    Duration sync() throws IOException;
  }

  private final Supplier<Activity> engine;
  private final Disk disk;
  private final Thread thread = new Thread(this::run, "trickle-sync");
  private long seenWrites;
  private volatile boolean isClosed;

  TrickleSync(Supplier<Activity> engine, Disk disk) {
    this.engine = engine;
    this.disk = disk;
  }

  /**
   * The disk of a file that never changes. The sync of any file empties the cache, but that of a
   * table could receive an error in place of the engine.
   */
  static Disk diskOf(Path file) {
    return () -> {
      long startNanos = System.nanoTime();
      try (FileChannel channel = FileChannel.open(file)) {
        channel.force(false);
      }
      return Duration.ofNanos(System.nanoTime() - startNanos);
    };
  }

  void start() {
    thread.setDaemon(true);
    thread.start();
  }

  private void run() {
    while (!isClosed) LockSupport.parkNanos(step().toNanos());
  }

  /**
   * Syncs if the engine writes tables. A slow disk spends less than half of its time on that.
   *
   * @return the pause before the next step
   */
  Duration step() {
    try {
      Activity now = engine.get();
      boolean mayBeginTable = now.writes() != seenWrites;
      seenWrites = now.writes();
      if (now.isWritingTables()) return BUSY_PAUSE.plus(disk.sync());
      return mayBeginTable ? BUSY_PAUSE : IDLE_PAUSE;
    } catch (IOException | StorageFailedException | StorageClosedException e) {
      // The engine reports a failed disk with its own writes.
      LOG.debug("The write cache of the disk was not emptied", e);
      return IDLE_PAUSE;
    }
  }

  /** Does not wait for the thread, because the disk may hang. */
  @Override
  public void close() {
    isClosed = true;
    LockSupport.unpark(thread);
  }
}
