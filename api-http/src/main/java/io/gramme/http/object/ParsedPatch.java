package io.gramme.http.object;

import io.gramme.api.limits.Limits;
import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.core.model.Attributes;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Lifetime;
import io.gramme.core.patch.JsonDocument;
import io.gramme.core.patch.Patch;
import io.gramme.http.exchange.Request;
import io.gramme.http.exchange.Response;
import java.util.Optional;

/** The result of parsing a request with the method PATCH. */
sealed interface ParsedPatch {

  String MERGE_PATCH = "application/merge-patch+json";
  String INCREMENT = "application/vnd.gramme.increment";

  /** A valid request. Its lifetimes include that of the bucket. */
  record Valid(Patch patch) implements ParsedPatch {}

  record Invalid(Response response) implements ParsedPatch {}

  /** The content type selects the patch. A request without a body is a renewal. */
  static ParsedPatch of(Request request, BucketProperties bucket, Limits limits) {
    Optional<Lifetime> given = ExpiresInHeader.lifetime(request);
    if (given.isEmpty())
      return new Invalid(Response.text(400, ParsedWrite.EXPIRES_IN + ParsedWrite.BAD_LIFETIME));
    if (request.headerLines("Content-Type").size() > 1)
      return invalid(400, "more than one Content-Type request header");
    if (request
        .header(Attributes.ENCODING)
        .filter(it -> !it.equalsIgnoreCase("identity"))
        .isPresent()) return invalid(415, "a patch has no Content-Encoding; send it plain");
    Lifetime lifetime = given.get().or(bucket.lifetime());
    if (request.hasMediaType(MERGE_PATCH)) return merge(request.body(), given.get(), limits);
    if (request.hasMediaType(INCREMENT))
      return Patch.Increment.parse(request.body())
          .<ParsedPatch>map(amount -> new Valid(new Patch.Increment(amount, lifetime)))
          .orElseGet(() -> invalid(400, "the body of an increment is a decimal 64-bit integer"));
    if (request.body().size() > 0)
      return new Invalid(
          Response.text(
                  415,
                  "the Content-Type of a patch is "
                      + MERGE_PATCH
                      + " or "
                      + INCREMENT
                      + "; a renewal has no body\n")
              .with("Accept-Patch", MERGE_PATCH + ", " + INCREMENT));
    return lifetime.seconds() > 0 ? new Valid(new Patch.Renewal(lifetime)) : withoutLifetime();
  }

  /** The largest value, patch and result of a merge patch. */
  static int maxMergeBytes(Limits limits) {
    return Math.min(limits.maxValueBytes(), Patch.Merge.MAX_BYTES);
  }

  private static ParsedPatch merge(Blob body, Lifetime given, Limits limits) {
    if (given.equals(Lifetime.ENDLESS)) return withoutLifetime();
    int maxBytes = maxMergeBytes(limits);
    if (body.size() > maxBytes)
      return invalid(413, "a merge patch has at most " + maxBytes + " bytes");
    if (JsonDocument.parse(body).isEmpty())
      return invalid(
          400,
          "the body of a merge patch is one JSON value in UTF-8, with distinct names and at most "
              + JsonDocument.MAX_DEPTH
              + " levels");
    return new Valid(
        new Patch.Merge(body, new Patch.Renewal(given.or(Lifetime.ENDLESS)), maxBytes));
  }

  private static Invalid withoutLifetime() {
    return invalid(
        400,
        "a renewal needs a TTL above 0, in "
            + ParsedWrite.EXPIRES_IN
            + " or in the property "
            + BucketProperties.EXPIRES_IN
            + "; a PUT removes an expiry");
  }

  private static Invalid invalid(int status, String sentence) {
    return new Invalid(Response.text(status, sentence + "\n"));
  }
}
