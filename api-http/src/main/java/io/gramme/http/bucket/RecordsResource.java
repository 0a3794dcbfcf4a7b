package io.gramme.http.bucket;

import io.gramme.api.limits.Limits;
import io.gramme.causality.Siblings;
import io.gramme.codec.MalformedBytesException;
import io.gramme.coordination.ReadOptions;
import io.gramme.coordination.ReadOutcome;
import io.gramme.http.exchange.BucketPath;
import io.gramme.http.exchange.DeferredResponse;
import io.gramme.http.exchange.Request;
import io.gramme.http.exchange.Response;
import io.gramme.http.object.RefusalResponse;
import io.gramme.model.Blob;
import io.gramme.model.Key;
import io.gramme.quorum.Quorum;
import io.gramme.service.backup.RecordPage;
import io.gramme.service.data.KeyValue;
import io.gramme.service.status.Admin;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Reads many keys of a bucket with one request, for import and export. A quorum of primaries
 * confirms each, so an absent key is no consequence of a failure. Thread-safe.
 */
public final class RecordsResource {

  private static final int READS_IN_FLIGHT = 16;

  /** A page ends with the record that reaches this size. */
  private static final long PAGE_BYTES = 1 << 20;

  private final KeyValue store;
  private final Admin admin;
  private final Limits limits;
  private final ReadOptions options;

  public RecordsResource(KeyValue store, Admin admin, Limits limits) {
    this.store = store.unmeasured();
    this.admin = admin;
    this.limits = limits;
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
      return DeferredResponse.later(reading.next(), response -> response);
    } catch (MalformedBytesException malformed) {
      return DeferredResponse.now(
          Response.text(400, "names is no list of keys: " + malformed.getMessage() + "\n"));
    }
  }

  /** The reads of one request. Each step begins when the one before it has ended. */
  private final class Reading {

    private final List<Key> keys;
    private final long nowMillis = store.nowMillis();
    private final List<Siblings> records = new ArrayList<>();
    private long bytes;

    Reading(List<Key> keys) {
      this.keys = keys;
    }

    CompletionStage<Response> next() {
      if (records.size() == keys.size() || bytes >= PAGE_BYTES)
        return CompletableFuture.completedStage(page());
      List<CompletableFuture<ReadOutcome>> reads =
          keys.subList(records.size(), keys.size()).stream()
              .limit(READS_IN_FLIGHT)
              .map(key -> store.getState(key, options).toCompletableFuture())
              .toList();
      return CompletableFuture.allOf(reads.toArray(CompletableFuture[]::new))
          .thenCompose(done -> onRead(reads.stream().map(CompletableFuture::join).toList()));
    }

    private CompletionStage<Response> onRead(List<ReadOutcome> outcomes) {
      for (ReadOutcome outcome : outcomes) {
        if (bytes >= PAGE_BYTES) break;
        if (outcome instanceof ReadOutcome.Refused refused)
          return CompletableFuture.completedStage(new RefusalResponse(refused.why()).response());
        Siblings siblings =
            outcome instanceof ReadOutcome.Found found ? found.siblings() : Siblings.NONE;
        records.add(siblings);
        bytes += siblings.maxEncodedBytes();
      }
      return next();
    }

    private Response page() {
      String ring = admin.self().ringRoot().orElse("");
      RecordPage page =
          new RecordPage(
              ring, nowMillis, limits.maxValueBytes(), limits.maxMetadataBytes(), records);
      return new Response(200, "application/octet-stream", List.of(), Blob.wrap(page.toBytes()));
    }
  }
}
