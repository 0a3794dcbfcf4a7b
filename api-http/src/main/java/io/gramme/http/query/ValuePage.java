package io.gramme.http.query;

import io.gramme.api.limits.ByteBudget;
import io.gramme.api.query.QueryPages;
import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.core.index.TermEntry;
import io.gramme.core.model.Key;
import io.gramme.core.quorum.Quorum;
import io.gramme.documents.ErrorReason;
import io.gramme.http.batch.KeyResults;
import io.gramme.http.batch.KeyWindows;
import io.gramme.http.batch.ResultList;
import io.gramme.http.exchange.Body;
import io.gramme.http.exchange.DeferredResponse;
import io.gramme.http.exchange.Request;
import io.gramme.http.exchange.Response;
import io.gramme.http.object.RefusalResponse;
import io.gramme.request.coordination.ReadOptions;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.Refusal;
import io.gramme.service.bulk.AgreedReads;
import io.gramme.service.bulk.BulkRecords;
import io.gramme.service.data.KeyValue;
import io.gramme.service.data.KeyWindow;
import io.gramme.service.query.Queries;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/**
 * One page of a query with the value of each result. It fails as a whole if a key is unreadable.
 *
 * @param reading requires as many primaries as the query, because the "not found" of a fallback
 *     would hide a result
 */
record ValuePage(
    KeyValue store,
    BulkRecords bulk,
    QueryPages pages,
    ReadOptions reading,
    ResultForm form,
    KeyResults results) {

  private static final long MAX_BYTES = 4 << 20;

  /**
   * @param json empty if the value no longer has the term, or the read has failed
   */
  private record Result(TermEntry entry, Body json, Optional<Refusal> failure)
      implements KeyWindow.Result {
    @Override
    public long bytes() {
      return json.size();
    }

    boolean isOmitted() {
      return bytes() == 0;
    }

    @Override
    public boolean isLast() {
      return failure.isPresent();
    }
  }

  /** The options of the reads for a query with this R. */
  static ReadOptions reading(Quorum r, BucketProperties bucket, Duration timeout) {
    Quorum primaries =
        Collections.max(
            List.of(r.or(bucket.quorum("r")), bucket.quorum("pr"), Quorum.ONE),
            Comparator.comparingInt(it -> it.among(bucket.replicas())));
    return new ReadOptions(
        primaries, primaries, Quorum.of(0), ReadOptions.Flag.FALSE, ReadOptions.Flag.TRUE, timeout);
  }

  /**
   * @param mayContinue whether entries can follow these
   */
  DeferredResponse deferred(
      Request request, KeyWindows windows, List<TermEntry> entries, boolean mayContinue) {
    List<Key> keys = entries.stream().map(this::keyOf).toList();
    return new DeferredResponse.LaterAny(
        bulk.readFor(keys, reading)
            .thenApply(known ->
                windows.run(
                    known.heldBytesFor(keys),
                    request,
                    new KeyWindow.Bounds(entries.size(), MAX_BYTES, pages.timeLeft()),
                    // The commas between the results, and a continuation.
                    entries.size() + (long) ByteBudget.LARGE_BYTES,
                    (place, timeout) -> read(entries.get(place), timeout, known),
                    first -> checked(first, mayContinue || first.size() < entries.size()))));
  }

  private Key keyOf(TermEntry entry) {
    return new Key(form.query().query().bucket(), entry.key());
  }

  /**
   * If a quorum lacks the term, the replica that has it must be asked too, or no read repairs them.
   */
  private CompletionStage<Result> read(TermEntry entry, Duration timeout, AgreedReads known) {
    long startNanos = System.nanoTime();
    return read(entry, reading.within(timeout).ofBatch(), known)
        .thenCompose(first -> {
          Duration left = timeout.minusNanos(System.nanoTime() - startNanos);
          return first.isOmitted() && !first.isLast() && left.toMillis() > 0
              ? read(entry, reading.within(left), AgreedReads.NONE)
              : CompletableFuture.completedStage(first);
        });
  }

  private CompletionStage<Result> read(TermEntry entry, ReadOptions options, AgreedReads known) {
    return known.get(keyOf(entry), options, store).thenApply(read -> result(entry, read));
  }

  private Result result(TermEntry entry, ReadOutcome read) {
    if (!(read instanceof ReadOutcome.Found || read instanceof ReadOutcome.NotFound))
      return new Result(entry, Body.EMPTY, Optional.of(((ReadOutcome.Refused) read).why()));
    boolean hasTerm =
        read instanceof ReadOutcome.Found found
            && form.query()
                .query()
                .entriesOf(entry.key(), found.siblings(), store.nowMillis())
                .contains(entry);
    if (!hasTerm) return new Result(entry, Body.EMPTY, Optional.empty());
    Map<String, Object> result = results.keys().begin(entry.key());
    result.put("term", form.termOf(entry));
    return new Result(entry, results.ofRead(result, read), Optional.empty());
  }

  /**
   * A read counts the outdated value of a replica that a query excludes, for example after a
   * restore. Only a second query therefore shows that a key has lost its term.
   */
  private CompletionStage<Response> checked(Queue<Result> first, boolean mayContinue) {
    Optional<Refusal> failure = first.stream().flatMap(it -> it.failure().stream()).findFirst();
    if (failure.isPresent())
      return CompletableFuture.completedStage(new RefusalResponse(failure.get()).responseToRead());
    if (first.stream().noneMatch(Result::isOmitted))
      return CompletableFuture.completedStage(response(first, mayContinue, entry -> false));
    return pages
        .firstAgain(first.size())
        .thenApply(again -> response(first, mayContinue, entry -> excludes(again, entry)));
  }

  private boolean excludes(Queries.Outcome outcome, TermEntry entry) {
    if (!(outcome instanceof Queries.Page page)) return false;
    int found =
        Collections.binarySearch(page.entries(), entry, form.query().query().range().order());
    boolean isBeyond = -found - 1 == page.entries().size();
    return found < 0 && (page.isEnd() || !isBeyond);
  }

  /**
   * Ends before a result on which the index and the read disagree. That read repairs its replicas.
   */
  private Response response(Queue<Result> first, boolean mayContinue, Predicate<TermEntry> isGone) {
    ResultList list = new ResultList();
    Optional<TermEntry> last = Optional.empty();
    while (!first.isEmpty() && (!first.peek().isOmitted() || isGone.test(first.peek().entry()))) {
      Result result = first.remove();
      if (!result.isOmitted()) list.add(result.json());
      last = Optional.of(result.entry());
    }
    boolean isCut = !first.isEmpty();
    if (isCut && last.isEmpty())
      return Response.unavailable(
          ErrorReason.NO_QUORUM, "the index and the value of the next result disagree; try again");
    return list.end(last.filter(it -> mayContinue || isCut).map(form.query()::continuationAfter));
  }
}
