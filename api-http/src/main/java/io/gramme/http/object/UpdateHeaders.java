package io.gramme.http.object;

import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.core.causality.Version;
import io.gramme.core.model.Expiry;
import io.gramme.core.model.Lifetime;
import io.gramme.core.model.Value;
import io.gramme.http.exchange.Request;
import io.gramme.http.exchange.Response;
import io.gramme.request.coordination.ReadOutcome;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * What a read tells a client that changes the value and writes it back. Such a client may lack the
 * permission for the properties of the bucket.
 */
record UpdateHeaders(BucketProperties properties) {

  /** The write needs no condition, because a concurrent one stays as a sibling. */
  static final String SIBLINGS = "X-Gramme-Siblings";

  /**
   * The expiry in milliseconds since 1970, which a write can send back. The remaining seconds are
   * rounded up, so a value with frequent updates would never expire by them.
   */
  static final String KEEP_EXPIRY = "X-Gramme-Keep-Expiry";

  /** In a bucket with a TTL, each write starts that TTL again, so there is no expiry to keep. */
  Response addedTo(Response response, ReadOutcome read) {
    Response marked = properties.keepsSiblings() ? response.with(SIBLINGS, "true") : response;
    if (!(read instanceof ReadOutcome.Found found) || properties.lifetime().seconds() > 0)
      return marked;
    long lastMillis = 0;
    for (Version version : found.siblings().versions()) {
      if (!(version.payload() instanceof Value value)) continue;
      if (!(value.expiry() instanceof Expiry.At at)) return marked;
      lastMillis = Math.max(lastMillis, at.millis());
    }
    return lastMillis == 0 ? marked : marked.with(KEEP_EXPIRY, Long.toString(lastMillis));
  }

  /**
   * The expiry that a write sends back: {@link Expiry#NEVER} if it has none, and empty if the
   * header is invalid. A time that has passed becomes the present, so that no value ends before its
   * write.
   */
  static Optional<Expiry> keptExpiry(Request request, long nowMillis) {
    if (request.header(KEEP_EXPIRY).isEmpty()) return Optional.of(Expiry.NEVER);
    List<String> lines = request.headerLines(KEEP_EXPIRY);
    if (lines.size() > 1 || !lines.get(0).matches("[1-9][0-9]{0,14}")) return Optional.empty();
    long millis = Long.parseLong(lines.get(0));
    return millis - nowMillis > TimeUnit.SECONDS.toMillis(Lifetime.MAX_SECONDS)
        ? Optional.empty()
        : Optional.of(new Expiry.At(Math.max(millis, nowMillis + 1)));
  }
}
