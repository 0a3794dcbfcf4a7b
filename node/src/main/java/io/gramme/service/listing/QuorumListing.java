package io.gramme.service.listing;

import io.gramme.core.index.Query;
import io.gramme.core.index.TermEntry;
import io.gramme.core.index.TermRange;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.quorum.Quorum;
import io.gramme.request.coordination.Refusal;
import io.gramme.service.NodeView;
import io.gramme.service.query.Queries;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Lists the keys that need a quorum by a query. If a partition has no quorum at the first page, the
 * list has the keys of single replicas, and is not complete.
 *
 * @param single serves all other lists
 */
public record QuorumListing(Listing single, Queries queries, NodeView view) implements Listing {

  /** The partition in the positions of a query. No ring has it. */
  private static final int ALL_PARTITIONS = Integer.MAX_VALUE;

  @Override
  public CompletionStage<Outcome> page(Subject subject, Position from, int max, Duration timeout) {
    if (!(subject instanceof Keys keys && isQuery(keys, from)))
      return single.page(subject, from, max, timeout);
    long startNanos = System.nanoTime();
    CompletableFuture<Outcome> page = new CompletableFuture<>();
    endingWith(page, queries.page(request(keys.bucket(), from, max, timeout)))
        .thenCompose(outcome ->
            outcome instanceof Queries.Insufficient && from.equals(Position.START)
                ? endingWith(
                    page,
                    single.page(
                        subject,
                        new Position(0, Blob.EMPTY, false),
                        max,
                        timeout.minusNanos(System.nanoTime() - startNanos)))
                : CompletableFuture.completedStage(listed(outcome)))
        .whenComplete((outcome, failure) -> {
          if (failure == null) page.complete(outcome);
          else page.completeExceptionally(failure);
        });
    return page;
  }

  private static boolean isQuery(Keys keys, Position from) {
    return from.equals(Position.START) ? keys.needsQuorum() : from.partition() == ALL_PARTITIONS;
  }

  private Queries.PageRequest request(Bucket bucket, Position from, int max, Duration timeout) {
    Quorum r =
        view.catalog()
            .flatMap(all -> all.of(bucket))
            .map(it -> it.atLeastQuorum(Quorum.DEFAULT))
            .orElse(Quorum.QUORUM);
    return new Queries.PageRequest(
        new Query(bucket, TermRange.ALL_KEYS),
        TermEntry.ofKey(from.after()),
        max,
        r,
        timeout,
        Queries.Turn.LATER);
  }

  /** A caller that cancels the page stops its work. */
  private static <T> CompletionStage<T> endingWith(
      CompletableFuture<?> page, CompletionStage<T> work) {
    page.whenComplete((outcome, cancelled) -> work.toCompletableFuture().cancel(false));
    return work;
  }

  private static Outcome listed(Queries.Outcome outcome) {
    if (outcome instanceof Queries.Refused refused) return new Refused(refused.why());
    if (outcome instanceof Queries.Insufficient few)
      return new Refused(new Refusal.NotReady(few.text()));
    Queries.Page page = (Queries.Page) outcome;
    List<Blob> names = page.entries().stream().map(TermEntry::key).toList();
    Blob last = names.isEmpty() ? Blob.EMPTY : names.get(names.size() - 1);
    return new Page(names, new Position(ALL_PARTITIONS, last, true), page.isEnd(), List.of());
  }
}
