package io.gramme.http.bucket;

import io.gramme.api.limits.ByteBudget;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Key;
import io.gramme.http.exchange.BucketPath;
import io.gramme.http.exchange.DeferredResponse;
import io.gramme.http.exchange.Request;
import io.gramme.http.exchange.Response;
import io.gramme.http.object.RefusalResponse;
import io.gramme.request.coordination.Refusal;
import io.gramme.service.bulk.BulkRecords;
import io.gramme.service.bulk.Range;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Reads and deletes the ranges of a bucket, for export and {@code empty}. Thread-safe.
 *
 * @param responses the memory for responses
 */
public record RangesResource(BulkRecords bulk, ByteBudget responses) {

  /**
   * {@code GET .../ranges?partition=3&after=NAME}: a {@link Range}. {@code DELETE} deletes its
   * values, and returns the rest of it. A read with {@code confirm=true} brings its deletes to
   * their quorum, and returns the other names.
   */
  public DeferredResponse deferred(Request request, BucketPath path) {
    boolean isDelete = request.method().equals("DELETE");
    if (!request.isRead() && !isDelete)
      return DeferredResponse.now(Response.notAllowed(request, "HEAD, GET, DELETE"));
    Optional<String> partition =
        request.query().first("partition").filter(text -> text.matches("[0-9]{1,5}"));
    Blob after = request.query().bytes("after").orElse(Blob.EMPTY);
    if (partition.isEmpty() || after.size() > Key.MAX_NAME_BYTES)
      return DeferredResponse.now(
          Response.text(400, "partition must be a number, and after the name of a key\n"));
    var start = new BulkRecords.Start(path.toBucket(), Integer.parseInt(partition.get()), after);
    if (!isDelete && request.query().has("confirm", "true"))
      return DeferredResponse.later(
          holding(request, () -> bulk.confirmDeletes(start)),
          it -> it.map(RangesResource::of).orElseGet(RangesResource::unconfirmed));
    return isDelete
        ? DeferredResponse.later(
            holding(request, () -> bulk.delete(start)), it -> orNone(it.map(RangesResource::of)))
        : DeferredResponse.later(bulk.read(start), it -> orNone(it.map(RangesResource::of)));
  }

  /** The range stays in memory while each of its batches waits for admission control. */
  private <T> CompletionStage<Optional<T>> holding(
      Request request, Supplier<CompletionStage<Optional<T>>> work) {
    ByteBudget.Reservation memory = responses.open(request.client()::requester);
    if (!memory.resize(Range.MEMORY_BYTES))
      return CompletableFuture.completedStage(Optional.empty());
    return CompletableFuture.completedStage(work)
        .thenCompose(Supplier::get)
        .whenComplete((done, failure) -> memory.release());
  }

  private static Response of(Range range) {
    return new Response(200, "application/octet-stream", List.of(), Blob.wrap(range.toBytes()));
  }

  private static Response of(BulkRecords.Deleted deleted) {
    return of(deleted.rest())
        .with("X-Gramme-Deleted", Integer.toString(deleted.keys()))
        .with("X-Gramme-Certain", Boolean.toString(deleted.isCertain()));
  }

  /** The answer to a command that cannot do without a confirmation. */
  static Response unconfirmed() {
    return new RefusalResponse(new Refusal.NotReady("too few primaries have confirmed the records"))
        .response();
  }

  private static Response orNone(Optional<Response> response) {
    return response.orElseGet(
        () -> Response.text(409, "this range is not available now: list the keys instead\n"));
  }
}
