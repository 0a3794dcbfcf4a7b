package io.gramme.api.buckets;

import io.gramme.service.listing.Listing;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Finds out whether a bucket or a type has keys. */
public record KeySearch(Listing listing, Listing.Subject subject) {

  /** The first page that has a name, ends the listing or is refused. */
  public CompletionStage<Listing.Outcome> run(Duration timeout) {
    return search(Listing.Position.START, System.nanoTime() + timeout.toNanos());
  }

  private CompletionStage<Listing.Outcome> search(Listing.Position from, long deadlineNanos) {
    Duration left = Duration.ofNanos(Math.max(1, deadlineNanos - System.nanoTime()));
    return listing
        .page(subject, from, 1, left)
        .thenCompose(
            outcome ->
                outcome instanceof Listing.Page page && page.names().isEmpty() && !page.isEnd()
                    ? search(page.next(), deadlineNanos)
                    : CompletableFuture.completedStage(outcome));
  }
}
