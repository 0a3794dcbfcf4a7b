package io.gramme.storage.engine;

import java.io.IOException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.iq80.leveldb.DB;

/**
 * The native LevelDB thread that writes the tables of all databases in a process. This class lowers
 * its priority, so that requests go first.
 *
 * <p>The library starts the thread when it has work, and gives it no name. On Linux a native thread
 * inherits the name of the thread that starts it. Therefore a Java thread with a known name opens
 * the first database and gives the library some work.
 */
final class CompactionThread {

  static final String NAME = "leveldb-tables";

  private static volatile boolean isStarted;

  /** Opens a database. */
  @FunctionalInterface
  interface Opening {
    DB open() throws IOException;
  }

  private CompactionThread() {}

  /**
   * Opens a database. The first call also lowers the priority of the compaction thread, and looks
   * up the {@link NativeFields}.
   *
   * @throws IOException if the opening throws it
   */
  static DB open(Opening opening) throws IOException {
    return isStarted ? opening.open() : openFirst(opening);
  }

  static synchronized DB openFirst(Opening opening) throws IOException {
    FutureTask<DB> task =
        new FutureTask<>(() -> {
          DB database = opening.open();
          NativeFields.lookUp(database);
          ensureStarted(database);
          NativeThreads.lowerPriority(NAME);
          return database;
        });
    new Thread(task, NAME).start();
    DB database = resultOf(task);
    isStarted = true;
    return database;
  }

  /**
   * Two threads have the name if opening the database has started the native one. Otherwise this
   * pauses and resumes compactions, which starts it.
   */
  private static void ensureStarted(DB database) throws InterruptedException {
    if (NativeThreads.named(NAME).size() != 1) return;
    database.suspendCompactions();
    database.resumeCompactions();
  }

  /**
   * Waits for the result even if interrupted, because an unused open database would stay locked.
   */
  private static DB resultOf(FutureTask<DB> task) throws IOException {
    boolean isInterrupted = false;
    try {
      while (true) {
        try {
          return task.get();
        } catch (InterruptedException e) {
          isInterrupted = true;
        }
      }
    } catch (ExecutionException e) {
      if (e.getCause() instanceof RuntimeException unchecked) throw unchecked;
      if (e.getCause() instanceof Error error) throw error;
      throw new IOException(e.getCause().getMessage(), e.getCause());
    } finally {
      if (isInterrupted) Thread.currentThread().interrupt();
    }
  }
}
