package io.gramme.api.buckets;

import io.gramme.core.model.Blob;
import io.gramme.service.listing.Listing;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** Finds out whether a bucket or a type has keys. */
public record KeySearch(Listing listing, Listing.Subject subject) {

  /** The first page that has a name, ends the listing or is refused. */
  public CompletionStage<Listing.Outcome> run(Duration timeout) {
    return run(1, timeout);
  }

  /** The same with the first {@code wanted} names in one page, or with all if there are fewer. */
  CompletionStage<Listing.Outcome> run(int wanted, Duration timeout) {
    return search(Listing.Position.START, List.of(), wanted, System.nanoTime() + timeout.toNanos());
  }

  private CompletionStage<Listing.Outcome> search(
      Listing.Position from, List<Blob> earlier, int wanted, long deadlineNanos) {
    Duration left = Duration.ofNanos(Math.max(1, deadlineNanos - System.nanoTime()));
    return listing
        .page(subject, from, wanted - earlier.size(), left)
        .thenCompose(outcome -> {
          if (!(outcome instanceof Listing.Page page))
            return CompletableFuture.completedStage(outcome);
          List<Blob> names = Stream.concat(earlier.stream(), page.names().stream()).toList();
          return names.size() < wanted && !page.isEnd()
              ? search(page.next(), names, wanted, deadlineNanos)
              : CompletableFuture.completedStage(
                  new Listing.Page(names, page.next(), page.isEnd(), page.uncovered()));
        });
  }
}
