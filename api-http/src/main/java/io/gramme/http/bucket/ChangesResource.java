package io.gramme.http.bucket;

import io.gramme.api.limits.Limits;
import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.http.exchange.BucketPath;
import io.gramme.http.exchange.DeferredResponse;
import io.gramme.http.exchange.Request;
import io.gramme.http.exchange.Response;
import io.gramme.http.metrics.MeasuredRequest;
import io.gramme.http.object.KeyDocument;
import io.gramme.http.object.Parameters;
import io.gramme.service.feed.Feeds;
import io.gramme.service.feed.Feeds.PageRequest;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The change feed of a bucket: {@code /types/T/buckets/B/changes}. Thread-safe.
 *
 * @param nowMillis the clock for the expiry of values
 */
public record ChangesResource(Feeds feeds, LongSupplier nowMillis, Limits limits) {

  private static final int DEFAULT_MAX = 100;

  /**
   * Responds to a request for a page, in a bucket whose type exists.
   *
   * @param measurements begins the measurement of an attempt
   */
  public DeferredResponse deferred(
      Request request,
      BucketPath path,
      BucketProperties properties,
      Supplier<MeasuredRequest> measurements) {
    if (!request.isRead()) return DeferredResponse.now(Response.notAllowed(request, "HEAD, GET"));
    Parameters parameters = new Parameters(request, properties.replicas(), limits);
    Optional<String> cursor = request.query().first("cursor");
    int max = parameters.number("max", 1, Feeds.MAX_KEYS, DEFAULT_MAX);
    Duration time = parameters.waitingTime();
    PageRequest first = new PageRequest(path.toBucket(), cursor, max, parameters.timeout());
    if (parameters.problem().isPresent())
      return DeferredResponse.now(measurements.get().endingWith(parameters.problem().get()));
    boolean isEncoded = request.query().has("encoded", "true");
    var responses = new FeedResponse(new KeyDocument(path, properties, isEncoded, nowMillis));
    // A consumer takes its first cursor before it lists the bucket, so that request never waits.
    return new DeferredResponse.Waiting(
        new PageAttempts(feeds, first, responses, measurements),
        cursor.isPresent() ? time : Duration.ZERO);
  }
}
