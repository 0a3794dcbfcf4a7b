package io.gramme.service.security;

import io.gramme.service.AdminResult;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Waits until the reports of the members show a change. They arrive with probes, unannounced. */
final class Polling {

  private static final Duration PAUSE = Duration.ofMillis(250);

  private Polling() {}

  /** The first success of {@code check}, or its last result within {@code maxWait}. */
  static CompletionStage<AdminResult> untilDone(
      Supplier<AdminResult> check, Duration maxWait, Executor executor) {
    AdminResult result = check.get();
    if (result instanceof AdminResult.Done || maxWait.compareTo(PAUSE) < 0)
      return CompletableFuture.completedStage(result);
    Executor later =
        CompletableFuture.delayedExecutor(PAUSE.toMillis(), TimeUnit.MILLISECONDS, executor);
    return CompletableFuture.completedFuture(maxWait.minus(PAUSE))
        .thenComposeAsync(left -> untilDone(check, left, executor), later);
  }
}
