package io.gramme.http;

import io.gramme.api.keys.RefusalText;
import io.gramme.api.limits.ByteBudget;
import io.gramme.documents.ErrorReason;
import io.gramme.http.batch.BatchResource;
import io.gramme.http.exchange.DeferredResponse;
import io.gramme.http.exchange.Header;
import io.gramme.http.exchange.Request;
import io.gramme.http.exchange.Response;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.ResponseEntity;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/**
 * Creates the responses of the HTTP library, and reserves memory for large ones. Thread-safe.
 *
 * @param ring the {@code X-Gramme-Ring} header
 * @param date the {@code Date} header
 * @param budget the memory for responses
 * @param timeout the time in which a client must receive a piece of a large response
 */
record ResponseWriter(
    RingHeader ring,
    ResponseDate date,
    ByteBudget budget,
    Duration timeout,
    ActorSystem<?> system) {

  private static final HttpHeader NO_CACHE =
      new HeaderLine(new Header("Cache-Control", "no-cache"));

  /**
   * The response to a request, or 503 if the budget is used up. The response to HEAD has no body.
   */
  HttpResponse response(Request request, Response response) {
    return forCaches(request, withinBudget(request, response));
  }

  /**
   * Without the header, a cache may guess a lifetime, also for a 404, and then hides later writes
   * and deletes.
   */
  private static HttpResponse forCaches(Request request, HttpResponse response) {
    return request.isRead() && request.route().isData() ? response.addHeader(NO_CACHE) : response;
  }

  private HttpResponse withinBudget(Request request, Response response) {
    int size = response.body().size();
    if (request.method().equals("HEAD")) return head(response.adaptedTo(request));
    if (size <= ByteBudget.LARGE_BYTES) return small(response.adaptedTo(request));
    ByteBudget.Reservation reservation = budget.open(request.client()::requester);
    return reservation.resize(size)
        ? large(response.adaptedTo(request), reservation)
        : small(inPlaceOf(request, response, reservation.refusal()).adaptedTo(request));
  }

  private static Response inPlaceOf(Request request, Response tooLarge, String refusal) {
    if (BatchResource.serves(request.route()))
      return Response.text(
              503,
              "the node has no memory for the results of the batch; its writes may be stored\n")
          .because(ErrorReason.OUTCOME_UNKNOWN);
    return request.isChange() && !tooLarge.isProblem()
        ? Response.text(503, RefusalText.STORED_WITHOUT_RESPONSE + "\n")
        : Response.overloaded(refusal);
  }

  private HttpResponse head(Response response) {
    // The library has no streamed entity of length 0.
    if (response.body().size() == 0) return withZeroLength(small(response));
    return response(
        response,
        HttpEntities.create(
            ContentTypes.NO_CONTENT_TYPE, response.body().size(), Source.<ByteString>empty()));
  }

  /** In a response to HEAD, the library omits a length of 0. */
  private static HttpResponse withZeroLength(HttpResponse empty) {
    return empty.status().allowsEntity()
        ? empty.addHeader(new HeaderLine(new Header("Content-Length", "0")))
        : empty;
  }

  /** A response that needs no reservation. */
  HttpResponse small(Response response) {
    return response(
        response,
        HttpEntities.create(
            ContentTypes.NO_CONTENT_TYPE, ByteString.fromArrayUnsafe(response.body().bytes())));
  }

  /** Corrects the reservation first, because compression can shrink the body. */
  private HttpResponse large(Response response, ByteBudget.Reservation reservation) {
    reservation.resize(response.body().size());
    return response(
        response,
        HttpEntities.create(
            ContentTypes.NO_CONTENT_TYPE,
            response.body().size(),
            OutgoingBody.pieces(response.body(), reservation, timeout, system)));
  }

  private HttpResponse response(Response response, ResponseEntity entity) {
    List<HttpHeader> headers = new ArrayList<>(response.headers().size() + 3);
    headers.add(new HeaderLine(new Header("Content-Type", response.contentType())));
    for (Header header : response.withAnyReason().headers()) headers.add(new HeaderLine(header));
    headers.addAll(ring.current());
    headers.add(date.now());
    return HttpResponse.create()
        .withStatus(response.status())
        .withHeaders(headers)
        .withEntity(entity);
  }

  /**
   * A response in chunks. The library requests the next chunk when the socket accepts more bytes.
   */
  HttpResponse streamed(Request request, DeferredResponse.Chunked chunked) {
    List<HttpHeader> headers = new ArrayList<>(2);
    headers.add(new HeaderLine(new Header("Content-Type", chunked.contentType())));
    for (Header header : chunked.headers()) headers.add(new HeaderLine(header));
    headers.addAll(ring.current());
    return forCaches(
        request,
        HttpResponse.create()
            .withHeaders(headers)
            .withEntity(
                HttpEntities.createChunked(
                    ContentTypes.NO_CONTENT_TYPE, chunks(request, chunked.source()))));
  }

  private Source<ByteString, NotUsed> chunks(Request request, DeferredResponse.ChunkSource source) {
    ByteBudget.Reservation reservation = budget.open(request.client()::requester);
    return Source.unfoldAsync(
            false,
            isAtEnd ->
                isAtEnd
                    ? CompletableFuture.completedStage(Optional.<Pair<Boolean, ByteString>>empty())
                    : source
                        .next()
                        .thenApply(chunk -> Optional.of(chunk(source, chunk, reservation))))
        .watchTermination((nothing, end) -> {
          end.whenComplete((done, failure) -> {
            reservation.release();
            source.end();
          });
          return nothing;
        });
  }

  /**
   * Reserves memory for one chunk. The reservation holds until the library requests the next chunk.
   */
  private Pair<Boolean, ByteString> chunk(
      DeferredResponse.ChunkSource source,
      DeferredResponse.Chunk chunk,
      ByteBudget.Reservation reservation) {
    DeferredResponse.Chunk sent =
        reservation.resize(chunk.bytes().size()) ? chunk : source.overloaded();
    return Pair.create(sent.isLast(), ByteString.fromArrayUnsafe(sent.bytes().bytes()));
  }
}
