package io.gramme.service.data;

import io.gramme.core.model.Key;
import io.gramme.request.coordination.ReadOptions;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.Refusal;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;

/**
 * Runs one read at a time for each key and its options. All calls that arrive during a read share
 * the next one, so no result is older than its call. Thread-safe.
 */
final class SharedReads {

  private record Read(Key key, ReadOptions options) {}

  private final BiFunction<Key, ReadOptions, CompletionStage<ReadOutcome>> reader;

  /** The reads in flight, each with the result of its successor if a call waits for one. */
  private final Map<Read, Optional<CompletableFuture<ReadOutcome>>> running = new HashMap<>();

  SharedReads(BiFunction<Key, ReadOptions, CompletionStage<ReadOutcome>> reader) {
    this.reader = reader;
  }

  CompletionStage<ReadOutcome> read(Key key, ReadOptions options) {
    Read read = new Read(key, options);
    CompletableFuture<ReadOutcome> result = new CompletableFuture<>();
    synchronized (this) {
      if (running.containsKey(read)) {
        CompletableFuture<ReadOutcome> next = running.get(read).orElse(result);
        running.put(read, Optional.of(next));
        return next;
      }
      running.put(read, Optional.empty());
    }
    start(read, result);
    return result;
  }

  private void start(Read read, CompletableFuture<ReadOutcome> result) {
    CompletableFuture.completedStage(read)
        .thenCompose(it -> reader.apply(it.key(), it.options()))
        .whenComplete((outcome, failure) -> {
          // A failure may have taken the whole timeout, so the waiting calls share it.
          boolean hasFailed =
              outcome instanceof ReadOutcome.Refused refused
                  && !(refused.why() instanceof Refusal.Overloaded);
          Optional<CompletableFuture<ReadOutcome>> next = takeNext(read, !hasFailed);
          if (hasFailed) next.ifPresent(it -> it.complete(outcome));
          else next.ifPresent(it -> start(read, it));
          if (failure == null) result.complete(outcome);
          else result.completeExceptionally(failure);
        });
  }

  private synchronized Optional<CompletableFuture<ReadOutcome>> takeNext(Read read, boolean runs) {
    Optional<CompletableFuture<ReadOutcome>> next = running.remove(read);
    if (runs && next.isPresent()) running.put(read, Optional.empty());
    return next;
  }
}
