package io.gramme.http.batch;

import io.gramme.api.limits.Limits;
import io.gramme.api.metrics.RequestMetrics;
import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.http.exchange.BucketPath;
import io.gramme.http.exchange.DeferredResponse;
import io.gramme.http.exchange.Request;
import io.gramme.http.exchange.Response;
import io.gramme.http.exchange.Route;
import io.gramme.http.object.KeyDocument;
import io.gramme.http.object.Parameters;
import io.gramme.request.coordination.ReadOptions;
import io.gramme.service.bulk.BulkRecords;
import io.gramme.service.data.KeyValue;
import java.util.function.Function;

/** Reads or writes many keys of a bucket: {@code POST /types/T/buckets/B/batch}. Thread-safe. */
public record BatchResource(
    KeyValue store, BulkRecords bulk, KeyWindows windows, RequestMetrics metrics, Limits limits) {

  public static final int MAX_BODY_BYTES = 8 << 20;

  /** Whether a path is that of a batch. */
  public static boolean serves(Route route) {
    return route instanceof Route.OfBucket bucket && bucket.part() == Route.OfBucket.Part.BATCH;
  }

  /**
   * Responds to a batch in a bucket whose type exists.
   *
   * @param single serves a write of one key, without a check of its permission
   */
  public DeferredResponse deferred(
      Request request,
      BucketPath path,
      BucketProperties properties,
      Function<Request, DeferredResponse> single) {
    if (!request.method().equals("POST"))
      return DeferredResponse.now(Response.notAllowed(request, "POST"));
    Parameters parameters = new Parameters(request, properties.replicas(), limits);
    ReadOptions reading = parameters.ofBatch(properties.isConsistent());
    var keys =
        new KeyDocument(path, properties, parameters.isSet("encoded", false), store::nowMillis);
    if (parameters.problem().isPresent()) return DeferredResponse.now(parameters.problem().get());
    try {
      return new Batch(this, request, keys, reading, single).deferred();
    } catch (InvalidBatchException e) {
      return DeferredResponse.now(
          Response.text(400, e.getMessage() + "; nothing was changed\n").because(e.reason()));
    }
  }
}
