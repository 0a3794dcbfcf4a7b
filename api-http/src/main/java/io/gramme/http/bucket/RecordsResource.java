package io.gramme.http.bucket;

import io.gramme.api.limits.ByteBudget;
import io.gramme.api.limits.Limits;
import io.gramme.core.causality.Siblings;
import io.gramme.core.codec.MalformedBytesException;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Key;
import io.gramme.core.quorum.Quorum;
import io.gramme.http.exchange.BucketPath;
import io.gramme.http.exchange.DeferredResponse;
import io.gramme.http.exchange.Request;
import io.gramme.http.exchange.Response;
import io.gramme.http.object.RefusalResponse;
import io.gramme.request.coordination.ReadOptions;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.service.backup.RecordPage;
import io.gramme.service.data.KeyValue;
import io.gramme.service.status.Admin;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;

/**
 * Reads many keys of a bucket with one request, for import and export. A quorum of primaries
 * confirms each, so an absent key is no consequence of a failure. Thread-safe.
 */
public final class RecordsResource {

  private static final int READS_IN_FLIGHT = 16;

  private final KeyValue store;
  private final Admin admin;
  private final Limits limits;
  private final ByteBudget responses;
  private final ReadOptions options;

  /**
   * @param responses the memory budget for responses
   */
  public RecordsResource(KeyValue store, Admin admin, Limits limits, ByteBudget responses) {
    this.store = store.unmeasured();
    this.admin = admin;
    this.limits = limits;
    this.responses = responses;
    this.options =
        new ReadOptions(
            Quorum.QUORUM,
            Quorum.QUORUM,
            Quorum.of(0),
            ReadOptions.Flag.FALSE,
            ReadOptions.Flag.TRUE,
            limits.defaultTimeout());
  }

  /** {@code GET .../records?names=BASE64URL}: a {@link RecordPage}. */
  public DeferredResponse deferred(Request request, BucketPath path) {
    if (!request.isRead()) return DeferredResponse.now(Response.notAllowed(request, "HEAD, GET"));
    try {
      Blob names = request.query().base64("names").orElse(Blob.EMPTY);
      Reading reading = new Reading(RecordPage.requestedKeys(path.toBucket(), names));
      return DeferredResponse.later(reading.all(), response -> response);
    } catch (MalformedBytesException malformed) {
      return DeferredResponse.now(
          Response.text(400, "names is no list of keys: " + malformed.getMessage() + "\n"));
    }
  }

  /** The reads of one request. Each step begins when the one before it has ended. */
  private final class Reading {

    private final List<Key> keys;
    private final long nowMillis = store.nowMillis();
    private final FinishedReads finished = new FinishedReads(responses);

    Reading(List<Key> keys) {
      this.keys = keys;
    }

    /** The server makes its own reservation for the response. */
    CompletionStage<Response> all() {
      return CompletableFuture.completedStage(0)
          .thenCompose(this::from)
          .whenComplete((response, failure) -> finished.close());
    }

    private CompletionStage<Response> from(int first) {
      if (finished.isClosed())
        return CompletableFuture.completedStage(Response.overloaded(responses.refusal()));
      List<ReadOutcome> outcomes = finished.inOrder();
      for (ReadOutcome outcome : outcomes)
        if (outcome instanceof ReadOutcome.Refused refused)
          return CompletableFuture.completedStage(new RefusalResponse(refused.why()).response());
      if (first == keys.size() || finished.isFull())
        return CompletableFuture.completedStage(
            page(outcomes.stream().map(FinishedReads::siblings).toList()));
      int end = Math.min(keys.size(), first + READS_IN_FLIGHT);
      return CompletableFuture.allOf(
              IntStream.range(first, end).mapToObj(this::read).toArray(CompletableFuture[]::new))
          .thenCompose(done -> from(end));
    }

    /** The result has no reference to the record, so that a dropped one occupies no memory. */
    private CompletableFuture<Void> read(int place) {
      return store
          .getState(keys.get(place), options)
          .thenAccept(outcome -> finished.add(place, outcome))
          .toCompletableFuture();
    }

    private Response page(List<Siblings> records) {
      String ring = admin.self().ringRoot().orElse("");
      RecordPage page =
          new RecordPage(
              ring, nowMillis, limits.maxValueBytes(), limits.maxMetadataBytes(), records);
      return new Response(200, "application/octet-stream", List.of(), Blob.wrap(page.toBytes()));
    }
  }
}
