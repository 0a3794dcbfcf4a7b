package io.gramme.api.limits;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;

/**
 * Counts requests without a response, so that the ports can wait for them at shutdown. Thread-safe.
 */
public final class RequestsInFlight {

  private final AtomicInteger count = new AtomicInteger();
  private final CompletableFuture<Void> finished = new CompletableFuture<>();
  private final LongAdder internalErrors = new LongAdder();
  private volatile boolean isEnding;

  /** Counts a request until {@link #end}. */
  public void begin() {
    count.incrementAndGet();
  }

  /** The number of requests without a response. */
  public int count() {
    return count.get();
  }

  /** The number of requests that ended with an internal error. */
  public long internalErrors() {
    return internalErrors.sum();
  }

  /**
   * Ends one request.
   *
   * @param isInternalError whether the response reports an internal error
   */
  public void end(boolean isInternalError) {
    if (isInternalError) internalErrors.increment();
    if (count.decrementAndGet() == 0 && isEnding) finished.complete(null);
  }

  /** Whether the node waits for its last requests. */
  public boolean isEnding() {
    return isEnding;
  }

  /**
   * Completes when all requests have ended. The ports accept no new connections before this call.
   */
  public CompletionStage<Void> whenFinished() {
    isEnding = true;
    if (count.get() == 0) finished.complete(null);
    return finished;
  }
}
