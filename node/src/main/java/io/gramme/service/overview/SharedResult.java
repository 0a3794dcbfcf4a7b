package io.gramme.service.overview;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The result of an operation that concurrent callers share. Callers that follow soon receive the
 * same result. Thread-safe.
 */
final class SharedResult<T> {

  private final Supplier<CompletionStage<T>> operation;
  private final Duration lifetime;
  private final LongSupplier nanos;
  private CompletableFuture<Timed<T>> last = new CompletableFuture<>();

  private record Timed<T>(T value, long nanos) {}

  /**
   * @param lifetime the time for which a result serves further callers
   * @param nanos a monotonic clock
   */
  SharedResult(Supplier<CompletionStage<T>> operation, Duration lifetime, LongSupplier nanos) {
    this.operation = operation;
    this.lifetime = lifetime;
    this.nanos = nanos;
    last.cancel(false);
  }

  synchronized CompletionStage<T> get() {
    if (last.isCompletedExceptionally() || last.isDone() && isOld(last.join()))
      last =
          operation
              .get()
              .thenApply(value -> new Timed<>(value, nanos.getAsLong()))
              .toCompletableFuture();
    return last.thenApply(Timed::value);
  }

  private boolean isOld(Timed<T> result) {
    return nanos.getAsLong() - result.nanos() >= lifetime.toNanos();
  }
}
