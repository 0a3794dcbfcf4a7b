package io.gramme.drill;

import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/** Waits for conditions, and for work that runs in parallel. */
final class Waiting {

  /** Long enough for a machine that is busy with other worlds. */
  static final Duration PATIENCE = Duration.ofSeconds(60);

  private static final long FIRST_PAUSE_MILLIS = 30;
  private static final long LONGEST_PAUSE_MILLIS = 1000;

  private Waiting() {}

  static void until(Runnable check) {
    until(PATIENCE, check);
  }

  /** Repeats a check until it throws no fault. After the limit, it passes the fault on. */
  static void until(Duration limit, Runnable check) {
    long start = System.nanoTime();
    while (true) {
      try {
        check.run();
        return;
      } catch (Fault fault) {
        long millis = (System.nanoTime() - start) / 1_000_000;
        if (millis > limit.toMillis())
          throw new Fault("after %d s, %s", limit.toSeconds(), fault.getMessage());
        pause(Duration.ofMillis(Math.min(FIRST_PAUSE_MILLIS + millis / 10, LONGEST_PAUSE_MILLIS)));
      }
    }
  }

  static void pause(Duration time) {
    LockSupport.parkNanos(time.toNanos());
  }

  /** Performs an action for all items at once. All have ended when this returns or throws. */
  static <T> void together(Collection<T> items, Consumer<T> action) {
    var all =
        items.stream()
            .map(item -> CompletableFuture.runAsync(() -> action.accept(item), Waiting::inThread))
            .toArray(CompletableFuture<?>[]::new);
    try {
      CompletableFuture.allOf(all).join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }

  private static void inThread(Runnable task) {
    new Thread(task, "drill").start();
  }
}
