package io.gramme.api.buckets;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

/**
 * The page that a service reads for a client. It cancels that read when the client is gone. Any
 * thread can call {@link #end}.
 *
 * @param <O> the outcome of a read
 */
public final class PageInProgress<O> {

  private final O ofCancelled;
  private volatile CompletableFuture<O> page = new CompletableFuture<>();
  private volatile boolean isEnded;

  /**
   * @param ofCancelled the outcome of a read that {@link #end} has stopped
   */
  public PageInProgress(O ofCancelled) {
    this.ofCancelled = ofCancelled;
  }

  /** Makes a read the one in progress, and returns its outcome. */
  public CompletionStage<O> track(CompletionStage<O> read) {
    CompletableFuture<O> next = read.toCompletableFuture();
    page = next;
    if (isEnded) next.cancel(false);
    return next.handle(this::onRead);
  }

  /** Stops the read in progress, and all later ones. */
  public void end() {
    isEnded = true;
    page.cancel(false);
  }

  private O onRead(O outcome, Throwable failure) {
    if (failure == null) return outcome;
    if (isEnded) return ofCancelled;
    throw failure instanceof CompletionException wrapped
        ? wrapped
        : new CompletionException(failure);
  }
}
