package io.gramme.http.bucket;

import io.gramme.api.buckets.KeySearch;
import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.core.model.Bucket;
import io.gramme.documents.ErrorReason;
import io.gramme.documents.KeyPresence;
import io.gramme.documents.RestoreMark;
import io.gramme.http.exchange.BucketPath;
import io.gramme.http.exchange.DeferredResponse;
import io.gramme.http.exchange.Request;
import io.gramme.http.exchange.Response;
import io.gramme.http.exchange.Segment;
import io.gramme.http.object.RefusalResponse;
import io.gramme.service.data.Buckets;
import io.gramme.service.listing.Listing;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The types and buckets of a ring that receives a restore. An operator can import any record, and
 * here gives it its properties, without the permissions of clients. These routes therefore show no
 * names of keys, and change no type or bucket that has keys. Thread-safe.
 *
 * <p>Each request has {@code ?type=NAME}, and for a bucket also {@code &bucket=BASE64URL}.
 */
public final class RestoreResource {

  /** Shorter than the timeout of the command line. */
  private static final Duration SEARCH_TIMEOUT = Duration.ofSeconds(60);

  private static final Response NO_SUBJECT =
      Response.text(
          400,
          "the query needs type=NAME, and for a bucket also bucket=NAME in the URL form of"
              + " Base64\n");
  private static final Response HAS_KEYS =
      Response.text(
          409,
          "the ring stores keys there, so a restore does not change the properties; use the"
              + " command props\n");
  private static final Response UNCOVERED =
      Response.text(503, KeyPresence.UNKNOWN + "\n").with("Retry-After", "1");

  /** A type that exists, or one of its buckets. */
  private record Subject(String type, Optional<BucketPath> bucket, BucketProperties properties) {

    /** From a quorum, because one replica can have missed all keys. */
    Listing.Subject listed() {
      return bucket.isPresent()
          ? new Listing.Keys(bucket.get().toBucket(), true)
          : new Listing.BucketNames(type, true);
    }
  }

  private final Buckets buckets;
  private final PropertiesResource properties;
  private final TypesResource types;
  private final Listing listing;

  public RestoreResource(
      Buckets buckets, PropertiesResource properties, TypesResource types, Listing listing) {
    this.buckets = buckets;
    this.properties = properties;
    this.types = types;
    this.listing = listing;
  }

  /** {@code GET /admin/restore/properties}: the effective properties. */
  public DeferredResponse properties(Request request) {
    return with(
        request,
        subject ->
            properties.read(Response.json(200, Map.of("props", subject.properties().asMap()))));
  }

  /** {@code POST /admin/restore/properties}: creates a type. */
  public DeferredResponse createType(Request request) {
    String type = request.query().first("type").orElse("");
    return types.creationRefusal(type).orElseGet(() -> properties.restoreType(request, type));
  }

  /** {@code PUT /admin/restore/properties}: changes a type or bucket that has no keys. */
  public DeferredResponse change(Request request) {
    return with(
        request,
        subject ->
            afterSearch(
                subject,
                hasKeys -> hasKeys ? DeferredResponse.now(HAS_KEYS) : change(request, subject)));
  }

  private DeferredResponse change(Request request, Subject subject) {
    return subject.bucket().isPresent()
        ? properties.restore(request, subject.bucket().get(), subject.properties())
        : properties.restore(request, subject.type(), subject.properties());
  }

  /** {@code GET /admin/restore/mark}: how far a restore is. */
  public DeferredResponse mark(Request request) {
    return DeferredResponse.now(Response.document(buckets.restoreMark()));
  }

  /** {@code PUT /admin/restore/mark?from=MARK&to=MARK}: closes or opens the ring. */
  public DeferredResponse changeMark(Request request) {
    Optional<RestoreMark> from = request.query().first("from").flatMap(RestoreMark::parse);
    Optional<RestoreMark> to = request.query().first("to").flatMap(RestoreMark::parse);
    if (from.isEmpty() || to.isEmpty())
      return DeferredResponse.now(Response.text(400, "the query needs from=MARK and to=MARK\n"));
    return DeferredResponse.later(
        buckets.mark(from.get(), to.get()),
        marked ->
            switch (marked) {
              case DONE -> Response.document(to.get());
              case OTHER_MARK ->
                  Response.text(409, "another restore has begun or ended meanwhile\n");
              case UNCONFIRMED ->
                  Response.unavailable(
                      ErrorReason.NOT_READY,
                      "all members must run this version, respond, and have free disk space");
            });
  }

  /** {@code GET /admin/restore/keys}: whether the ring stores any. */
  public DeferredResponse keys(Request request) {
    return with(request, subject -> afterSearch(subject, RestoreResource::shown));
  }

  private static DeferredResponse shown(boolean hasKeys) {
    return DeferredResponse.now(Response.document(new KeyPresence(hasKeys)));
  }

  private DeferredResponse with(Request request, Function<Subject, DeferredResponse> action) {
    String type = request.query().first("type").orElse("");
    Optional<BucketPath> bucket =
        request
            .query()
            .base64("bucket")
            .map(name -> new BucketPath(BucketPath.Form.TYPED, type, new Segment(name)));
    if (!Bucket.isTypeName(type) || bucket.filter(path -> !path.hasValidName()).isPresent())
      return DeferredResponse.now(NO_SUBJECT);
    Optional<BucketProperties> current =
        bucket.isPresent() ? buckets.of(bucket.get().toBucket()) : buckets.ofType(type);
    return current
        .map(existing -> action.apply(new Subject(type, bucket, existing)))
        .orElseGet(() -> DeferredResponse.now(TypesResource.unknown(type)));
  }

  /** Calls the action only if it is certain whether the subject has keys. */
  private DeferredResponse afterSearch(
      Subject subject, Function<Boolean, DeferredResponse> action) {
    return new DeferredResponse.LaterAny(
        new KeySearch(listing, subject.listed())
            .run(SEARCH_TIMEOUT)
            .thenApply(outcome -> response(outcome, action)));
  }

  private static DeferredResponse response(
      Listing.Outcome outcome, Function<Boolean, DeferredResponse> action) {
    if (outcome instanceof Listing.Refused refused)
      return DeferredResponse.now(new RefusalResponse(refused.why()).response());
    Listing.Page page = (Listing.Page) outcome;
    if (!page.names().isEmpty()) return action.apply(true);
    return page.next().isWhole() ? action.apply(false) : DeferredResponse.now(UNCOVERED);
  }
}
