package io.gramme.http.bucket;

import io.gramme.api.buckets.NamePages;
import io.gramme.api.limits.ByteBudget;
import io.gramme.api.limits.Limits;
import io.gramme.core.codec.BucketLine;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.http.exchange.DeferredResponse;
import io.gramme.http.exchange.Request;
import io.gramme.http.exchange.Response;
import io.gramme.http.exchange.Segment;
import io.gramme.http.object.Parameters;
import io.gramme.http.object.RefusalResponse;
import io.gramme.request.coordination.Refusal;
import io.gramme.service.listing.Listing;
import io.gramme.service.listing.Listing.Outcome;
import io.gramme.service.listing.Listing.Page;
import io.gramme.service.listing.Listing.Position;
import io.gramme.service.listing.Listing.Subject;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Lists of keys and of buckets: as one document, as a stream of documents, or page by page. Without
 * one of these parameters, the document has no names. Thread-safe.
 */
public final class ListingResource {

  private static final String METHODS = "GET, HEAD";
  private static final String KEY_METHODS = "GET, HEAD, POST";
  private static final int DEFAULT_PAGE = 1_000;

  private final Listing listing;
  private final Limits limits;
  private final ByteBudget responses;

  /**
   * @param responses the memory budget for responses
   */
  public ListingResource(Listing listing, Limits limits, ByteBudget responses) {
    this.listing = listing;
    this.limits = limits;
    this.responses = responses;
  }

  /**
   * Responds to a request for a list.
   *
   * @param subject the keys or buckets, whose type exists
   * @param fields additional fields of the document; a stream begins with a document of these
   *     fields
   */
  public DeferredResponse deferred(Request request, Subject subject, Map<String, Object> fields) {
    if (!request.isRead()) {
      boolean canStore = subject instanceof Listing.Keys;
      return DeferredResponse.now(Response.notAllowed(request, canStore ? KEY_METHODS : METHODS));
    }
    Parameters parameters = new Parameters(request, Integer.MAX_VALUE, limits);
    Duration timeout = parameters.timeout();
    if (parameters.problem().isPresent()) return DeferredResponse.now(parameters.problem().get());
    ListedNames form = new ListedNames(subject, request.query().has("encoded", "true"));
    boolean isPaged =
        request.query().first("max").isPresent()
            || request.query().first("continuation").isPresent();
    if (isPaged) return page(request, form, timeout);
    if (request.query().has(form.name(), "true"))
      return new WholeListResponse(
              NamePages.within(listing, subject, timeout),
              form,
              fields,
              limits.maxListingBytes(),
              responses.open(request.client()::requester))
          .deferred(request.client().whenDisconnected());
    if (request.query().has(form.name(), "stream")) return stream(request, form, fields, timeout);
    return DeferredResponse.now(Response.json(200, fields));
  }

  private DeferredResponse page(Request request, ListedNames form, Duration timeout) {
    Optional<Integer> max =
        request.query().first("max").map(ListingResource::max).orElse(defaultMax());
    if (max.isEmpty())
      return DeferredResponse.now(
          Response.text(400, "max query parameter must be 1 to " + Listing.MAX_NAMES + "\n"));
    Optional<Position> from =
        request
            .query()
            .first("continuation")
            .map(Position::parse)
            .orElse(Optional.of(Position.START));
    if (from.isEmpty())
      return DeferredResponse.now(
          Response.text(400, "continuation query parameter must be that of the page before\n"));
    return DeferredResponse.later(
        listing.page(form.subject(), from.get(), max.get(), timeout),
        outcome ->
            outcome instanceof Page page
                ? Response.json(200, form.page(page))
                : refusal((Listing.Refused) outcome));
  }

  /** {@code GET /types/T/small-buckets?from=BUCKET}: a {@link SmallBucketsPage}. */
  public DeferredResponse smallBuckets(Request request, String type) {
    if (!request.isRead()) return DeferredResponse.now(Response.notAllowed(request, METHODS));
    Blob from = request.query().bytes("from").orElse(Blob.EMPTY);
    if (from.size() == 0 || from.size() > Bucket.MAX_NAME_BYTES)
      return DeferredResponse.now(Response.text(400, "from must be the name of a bucket\n"));
    Position start = new Position(0, new BucketLine(from, BucketLine.Kind.START).toBytes(), true);
    return DeferredResponse.later(
        listing.page(
            new Listing.SmallBuckets(type), start, Listing.MAX_NAMES, limits.defaultTimeout()),
        outcome ->
            outcome instanceof Page page && page.next().isWhole()
                ? Response.json(200, new SmallBucketsPage(page).document())
                : Response.text(
                    409, "this list is not available now: query each bucket instead\n"));
  }

  private static Optional<Integer> defaultMax() {
    return Optional.of(DEFAULT_PAGE);
  }

  private static Optional<Integer> max(String text) {
    if (!text.matches("[0-9]{1,9}")) return Optional.empty();
    return Optional.of(Integer.parseInt(text)).filter(n -> n >= 1 && n <= Listing.MAX_NAMES);
  }

  /**
   * Reads the first page before it responds, so that a refusal can still have its status. A timeout
   * is a document of the stream, which clients of Riak expect.
   */
  private DeferredResponse stream(
      Request request, ListedNames form, Map<String, Object> fields, Duration timeout) {
    NamePages pages =
        request.query().first("timeout").isPresent()
            ? NamePages.within(listing, form.subject(), timeout)
            : NamePages.withoutDeadline(listing, form.subject(), timeout);
    NamePageStream stream = new NamePageStream(pages, form);
    if (request.method().equals("HEAD")) return new DeferredResponse.Chunked(Response.JSON, stream);
    CompletionStage<Outcome> first = pages.next(NamePages.STREAMED_NAMES);
    return new DeferredResponse.LaterAny(
        first.thenApply(outcome -> {
          if (outcome instanceof Listing.Refused refused
              && !(refused.why() instanceof Refusal.TimedOut))
            return DeferredResponse.now(refusal(refused));
          stream.begin(fields, outcome);
          request.client().whenDisconnected().thenRun(stream::end);
          return new DeferredResponse.Chunked(Response.JSON, stream);
        }));
  }

  private static Response refusal(Listing.Refused refused) {
    Refusal why = refused.why();
    return new RefusalResponse(why).response();
  }

  /** A name as it appears in a path. */
  static String encoded(Blob name) {
    return new Segment(name).encoded();
  }
}
