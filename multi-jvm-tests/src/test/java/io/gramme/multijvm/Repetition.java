package io.gramme.multijvm;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/** A thread that repeats a step until it is closed. */
final class Repetition implements AutoCloseable {

  private static final Duration RETRY_PAUSE = Duration.ofMillis(100);

  private final CompletableFuture<Void> ended;
  private volatile boolean isClosed;

  /**
   * Starts the thread.
   *
   * @param step returns the pause that follows it
   */
  Repetition(Supplier<Duration> step) {
    ended =
        CompletableFuture.runAsync(
            () -> {
              while (!isClosed) LockSupport.parkNanos(step.get().toNanos());
            },
            task -> new Thread(task, "repetition").start());
  }

  /** Lets a consumer read page after page. */
  static Repetition following(Mirror mirror) {
    return new Repetition(() -> mirror.read() ? Duration.ZERO : RETRY_PAUSE);
  }

  /** Waits for the step in progress, and throws the failure of any step. */
  @Override
  public void close() {
    isClosed = true;
    ended.join();
  }
}
