package io.gramme.http.bucket;

import io.gramme.api.limits.ByteBudget;
import io.gramme.api.limits.Limits;
import io.gramme.core.causality.Siblings;
import io.gramme.core.codec.MalformedBytesException;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Key;
import io.gramme.core.quorum.Quorum;
import io.gramme.http.batch.KeyWindows;
import io.gramme.http.exchange.BucketPath;
import io.gramme.http.exchange.DeferredResponse;
import io.gramme.http.exchange.Header;
import io.gramme.http.exchange.Request;
import io.gramme.http.exchange.Response;
import io.gramme.http.object.RefusalResponse;
import io.gramme.request.coordination.ReadOptions;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.request.coordination.Refusal;
import io.gramme.service.backup.RecordBatch;
import io.gramme.service.backup.RecordPage;
import io.gramme.service.bulk.BulkRecords;
import io.gramme.service.data.KeyValue;
import io.gramme.service.data.KeyWindow;
import io.gramme.service.status.Admin;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Reads many keys of a bucket with one request, for import and export. A quorum of primaries
 * confirms each, so an absent key is no consequence of a failure. Thread-safe.
 */
public final class RecordsResource {

  /** A page ends with the record that reaches this size. */
  private static final long PAGE_BYTES = 1 << 20;

  private final KeyValue store;
  private final BulkRecords bulk;
  private final Admin admin;
  private final Limits limits;
  private final KeyWindows windows;

  public RecordsResource(
      KeyValue store, BulkRecords bulk, Admin admin, Limits limits, KeyWindows windows) {
    this.store = store.unmeasured();
    this.bulk = bulk;
    this.admin = admin;
    this.limits = limits;
    this.windows = windows;
  }

  private ReadOptions optionsFor(Bucket bucket) {
    Quorum quorum = bulk.readQuorum(bucket);
    return new ReadOptions(
            quorum,
            quorum,
            Quorum.of(0),
            ReadOptions.Flag.FALSE,
            ReadOptions.Flag.TRUE,
            limits.defaultTimeout())
        .ofBatch();
  }

  /**
   * {@code GET .../records?names=BASE64URL}, or {@code POST} with the names as its body: a {@link
   * RecordPage}. With {@code confirm=true}, a write quorum has synced each of its records.
   */
  public DeferredResponse deferred(Request request, BucketPath path) {
    if (!request.isRead() && !request.method().equals("POST"))
      return DeferredResponse.now(Response.notAllowed(request, "HEAD, GET, POST"));
    try {
      Blob names =
          request.isRead() ? request.query().base64("names").orElse(Blob.EMPTY) : request.body();
      List<Key> requested = RecordPage.requestedKeys(path.toBucket(), names);
      List<Key> keys = requested.subList(0, Math.min(requested.size(), RecordBatch.MAX_ITEMS));
      ReadOptions options = optionsFor(path.toBucket());
      long nowMillis = store.nowMillis();
      if (keys.size() < BulkRecords.MIN_KEYS)
        return read(request, keys, options, Map.of(), nowMillis);
      return new DeferredResponse.LaterAny(
          (confirms(request) ? bulk.readConfirmed(keys) : bulk.read(keys))
              .thenApply(agreed -> read(request, keys, options, agreed, nowMillis)));
    } catch (MalformedBytesException malformed) {
      return DeferredResponse.now(
          Response.text(400, "names is no list of keys: " + malformed.getMessage() + "\n"));
    }
  }

  /** Reads the keys that are not known yet one by one. The known ones count meanwhile. */
  private DeferredResponse read(
      Request request,
      List<Key> keys,
      ReadOptions options,
      Map<Key, Siblings> known,
      long nowMillis) {
    boolean waits = known.size() < keys.size();
    return windows.run(
        waits ? known.values().stream().mapToLong(Siblings::maxEncodedBytes).sum() : 0,
        request,
        new KeyWindow.Bounds(keys.size(), PAGE_BYTES, options.timeout()),
        ByteBudget.LARGE_BYTES,
        (place, timeout) ->
            known.containsKey(keys.get(place))
                ? CompletableFuture.completedStage(
                    new Read(known.get(keys.get(place)), Optional.empty(), Optional.empty()))
                : store
                    .getState(keys.get(place), options.within(timeout))
                    .thenApply(it -> Read.of(keys.get(place), it)),
        reads ->
            confirms(request)
                ? confirmedPage(reads, nowMillis)
                : CompletableFuture.completedStage(page(reads, nowMillis)));
  }

  private static boolean confirms(Request request) {
    return request.query().has("confirm", "true");
  }

  private CompletionStage<Response> confirmedPage(Queue<Read> reads, long nowMillis) {
    return bulk.confirm(reads.stream().flatMap(it -> it.single().stream()).toList(), nowMillis)
        .thenApply(
            isConfirmed -> isConfirmed ? page(reads, nowMillis) : RangesResource.unconfirmed());
  }

  /**
   * @param single the versions of a key that had a read of its own, in a form that replicas may
   *     store
   */
  private record Read(
      Siblings siblings, Optional<RecordBatch.Item> single, Optional<Refusal> refusal)
      implements KeyWindow.Result {

    static Read of(Key key, ReadOutcome outcome) {
      if (outcome instanceof ReadOutcome.Found found)
        return new Read(
            found.withHidden(),
            Optional.of(new RecordBatch.Item(key, found.siblings())),
            Optional.empty());
      return new Read(
          Siblings.NONE,
          Optional.empty(),
          outcome instanceof ReadOutcome.NotFound
              ? Optional.empty()
              : Optional.of(((ReadOutcome.Refused) outcome).why()));
    }

    @Override
    public long bytes() {
      return siblings().maxEncodedBytes();
    }

    @Override
    public boolean isLast() {
      return refusal.isPresent();
    }
  }

  private Response page(Queue<Read> reads, long nowMillis) {
    for (Read read : reads)
      if (read.refusal().isPresent()) return new RefusalResponse(read.refusal().get()).response();
    List<Siblings> records = reads.stream().map(Read::siblings).toList();
    String ring = admin.self().ringRoot().orElse("");
    RecordPage page =
        new RecordPage(ring, nowMillis, limits.maxValueBytes(), limits.maxMetadataBytes(), records);
    List<Header> headers =
        limits.maxStateBytes().stream()
            .map(bytes -> new Header(RecordPage.STATE_BYTES_HEADER, bytes.toString()))
            .toList();
    return new Response(200, "application/octet-stream", headers, Blob.wrap(page.toBytes()));
  }
}
