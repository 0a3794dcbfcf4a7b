package io.gramme.http;

import io.gramme.api.SharedByPorts;
import io.gramme.api.keys.KeyRules;
import io.gramme.api.keys.RefusalText;
import io.gramme.api.limits.ByteBudget;
import io.gramme.api.limits.MemoryBudget;
import io.gramme.api.limits.RequestsInFlight;
import io.gramme.api.waiting.WaitingRequests;
import io.gramme.core.model.Blob;
import io.gramme.http.access.RequestAudit;
import io.gramme.http.access.RequestCheck;
import io.gramme.http.access.WaitingClient;
import io.gramme.http.admin.RingKeyResource;
import io.gramme.http.batch.BatchResource;
import io.gramme.http.connection.Responder;
import io.gramme.http.exchange.DeferredResponse;
import io.gramme.http.exchange.Request;
import io.gramme.http.exchange.Response;
import io.gramme.http.exchange.Status;
import io.gramme.http.route.Router;
import io.gramme.http.route.Trait;
import io.gramme.platform.stats.FailedRequests;
import io.gramme.platform.stats.FailedRequests.Cause;
import io.gramme.service.backup.RecordBatch;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.RequestEntity;
import org.apache.pekko.http.javadsl.model.headers.Connection;
import org.apache.pekko.http.scaladsl.model.EntityStreamSizeException;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.SystemMaterializer;
import org.apache.pekko.stream.javadsl.Sink;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Translates between the HTTP library and the {@link Router}. It checks each head before it reads
 * the body, and decides how much of the body it reads. Thread-safe.
 */
final class RequestHandler implements Responder {

  private static final Logger LOG = LoggerFactory.getLogger(RequestHandler.class);

  private final Router router;
  private final RequestCheck access;
  private final RequestAudit audit;
  private final HttpSettings settings;
  private final MemoryBudget memory;
  private final ResponseWriter responses;
  private final Materializer materializer;
  private final RequestsInFlight inFlight;
  private final WaitingRequests waiting;
  private final LongAdder rejectedConnections;
  private final BooleanSupplier isLeaving;

  RequestHandler(
      Router router,
      SharedByPorts shared,
      HttpSettings settings,
      ResponseWriter responses,
      BooleanSupplier isLeaving,
      ActorSystem<?> system) {
    this.router = router;
    this.access = new RequestCheck(shared.access());
    this.audit = new RequestAudit(shared.audit());
    this.settings = settings;
    this.memory = shared.memory();
    this.responses = responses;
    this.materializer = SystemMaterializer.get(system).materializer();
    this.inFlight = shared.inFlight();
    this.waiting = shared.waiting();
    this.rejectedConnections = new LongAdder();
    this.isLeaving = isLeaving;
  }

  private RequestHandler(Router router, RequestHandler other) {
    this.router = router;
    this.access = other.access;
    this.audit = other.audit;
    this.settings = other.settings;
    this.memory = other.memory;
    this.responses = other.responses;
    this.materializer = other.materializer;
    this.inFlight = other.inFlight;
    this.waiting = other.waiting;
    this.rejectedConnections = other.rejectedConnections;
    this.isLeaving = other.isLeaving;
  }

  /** This handler for another port. The ports share the limits and the count of requests. */
  RequestHandler with(Router other) {
    return new RequestHandler(other, this);
  }

  @Override
  public CompletionStage<HttpResponse> respond(Request request) {
    return counted(
        request,
        () -> {
          Optional<Response> refusal = misdirected(request);
          if (refusal.isPresent()) return rejectWhole(request, refusal.get());
          return access.isOff() ? respondTo(request) : respondIfAllowed(request);
        });
  }

  @Override
  public CompletionStage<HttpResponse> respond(Request head, RequestEntity body) {
    return counted(
        head,
        () -> {
          Optional<Response> refusal = misdirected(head);
          if (refusal.isPresent()) return rejectAfterBody(head, body, refusal.get());
          return access.isOff() ? respondToStream(head, body) : respondIfAllowed(head, body);
        });
  }

  private Optional<Response> misdirected(Request head) {
    Optional<Response> refusal = router.refusal(head);
    if (refusal.isPresent()) audit.misdirected(head, refusal.get());
    return refusal;
  }

  private CompletionStage<HttpResponse> respondIfAllowed(Request request) {
    return access
        .check(request)
        .thenCompose(checked ->
            checked.refusal().isPresent()
                ? rejectWhole(request, checked.refusal().get())
                : respondTo(checked.request()))
        .exceptionally(failure -> failed(request, failure));
  }

  /** Checks the head. Nothing reads the body of a rejected request into memory. */
  private CompletionStage<HttpResponse> respondIfAllowed(Request head, RequestEntity body) {
    return access
        .check(head)
        .thenCompose(checked ->
            checked.refusal().isPresent()
                ? rejectAfterBody(head, body, checked.refusal().get())
                : respondToStream(checked.request(), body))
        .exceptionally(failure -> closing(failed(head, failure)));
  }

  @Override
  public boolean isHealthCheck(Request head) {
    return Trait.HEALTH_CHECK.appliesTo(head);
  }

  @Override
  public boolean isLeaving() {
    return isLeaving.getAsBoolean();
  }

  @Override
  public HttpResponse reject(Response response) {
    if (response.status() == Status.UNAVAILABLE) rejectedConnections.increment();
    return closing(responses.small(response));
  }

  private CompletionStage<HttpResponse> counted(
      Request head, Supplier<CompletionStage<HttpResponse>> request) {
    inFlight.begin();
    CompletionStage<HttpResponse> response = begun(head, request);
    response.whenComplete((done, failure) ->
        inFlight.end(failure != null || done.status().intValue() == Status.INTERNAL_ERROR));
    return inFlight.isEnding() ? response.thenApply(RequestHandler::closing) : response;
  }

  private CompletionStage<HttpResponse> begun(
      Request head, Supplier<CompletionStage<HttpResponse>> request) {
    try {
      return request.get();
    } catch (RuntimeException failure) {
      return done(closing(failed(head, failure)));
    }
  }

  /** Includes the rejected connections among the failures of the node. */
  void reportTo(FailedRequests failed) {
    failed.include(Cause.OVERLOAD, rejectedConnections::sum);
  }

  private CompletionStage<HttpResponse> respondToStream(Request head, RequestEntity entity) {
    int maxBytes = maxBodyBytes(head);
    long expected = entity.getContentLengthOption().orElse(0);
    if (expected > maxBytes) return rejectAfterBody(head, entity, tooLarge(head));
    ByteBudget.Reservation reservation = memory.requests().open(head.client()::requester);
    return reservation.resize(expected)
        ? readBody(head, entity, reservation)
        : rejectAfterBody(head, entity, overloaded(reservation));
  }

  private CompletionStage<HttpResponse> readBody(
      Request head, RequestEntity entity, ByteBudget.Reservation reservation) {
    int maxBytes = maxBodyBytes(head);
    return entity
        .withSizeLimit(settings.maxDrainedBytes())
        .getDataBytes()
        .completionTimeout(settings.bodyTimeout())
        .runFold(
            PartialBody.EMPTY,
            (body, piece) -> body.plus(piece, maxBytes, reservation),
            materializer)
        .handle((body, failure) -> {
          if (failure == null && body.status() == PartialBody.Status.ACCEPTED)
            return respondTo(head.with(Blob.wrap(body.bytes().toArrayUnsafe())), reservation);
          reservation.release();
          if (failure != null)
            return done(closing(responses.small(unreadable(head, failure).adaptedTo(head))));
          boolean isTooLarge = body.status() == PartialBody.Status.TOO_LARGE;
          return done(
              responses.small(
                  (isTooLarge ? tooLarge(head) : overloaded(reservation)).adaptedTo(head)));
        })
        .thenCompose(Function.identity());
  }

  /** Responds to a request whose body occupies a reservation until the response exists. */
  private CompletionStage<HttpResponse> respondTo(
      Request request, ByteBudget.Reservation reservation) {
    CompletionStage<HttpResponse> response =
        reservation.resize(BodyMemory.of(request).bytes())
            ? respondTo(request)
            : done(responses.small(overloaded(reservation).adaptedTo(request)));
    response.whenComplete((done, failure) -> reservation.release());
    return response;
  }

  private int maxBodyBytes(Request head) {
    if (BatchResource.serves(head.route())) return BatchResource.MAX_BODY_BYTES;
    if (Trait.ENROLMENT.appliesTo(head)) return RingKeyResource.MAX_ENROLMENT_BYTES;
    int importBytes = Trait.IMPORT.appliesTo(head) ? RecordBatch.ACCEPTED_BYTES : 0;
    return Math.max(settings.limits().maxValueBytes(), importBytes);
  }

  private static Response overloaded(ByteBudget.Reservation reservation) {
    return Response.overloaded(reservation.refusal());
  }

  private Response tooLarge(Request head) {
    if (Trait.ENROLMENT.appliesTo(head)) return RingKeyResource.tooLarge();
    if (BatchResource.serves(head.route()))
      return Response.text(413, "a batch has at most " + BatchResource.MAX_BODY_BYTES + " bytes\n");
    return Response.text(413, KeyRules.valueTooLarge(settings.limits()) + "\n");
  }

  private Response unreadable(Request head, Throwable failure) {
    Throwable cause = failure.getCause() == null ? failure : failure.getCause();
    if (cause instanceof EntityStreamSizeException) return tooLarge(head);
    if (cause instanceof TimeoutException)
      return Response.text(
          408, "the body did not arrive within " + settings.bodyTimeout().toMillis() + " ms\n");
    return Response.text(400, "the body is incomplete, or its chunks are malformed or too large\n");
  }

  private CompletionStage<HttpResponse> rejectWhole(Request request, Response response) {
    request.client().rejected();
    return done(responses.response(request, response));
  }

  /**
   * Rejects a request. The server first reads the body, because a client that does not read while
   * it sends would otherwise find a closed connection instead of the reason. A client that awaits
   * "100 Continue", or announces more than {@code max-drained-bytes}, gets the response
   * immediately, and its connection closes.
   */
  private CompletionStage<HttpResponse> rejectAfterBody(
      Request head, RequestEntity entity, Response response) {
    head.client().rejected();
    HttpResponse rejection = responses.small(response.adaptedTo(head));
    boolean isTooLargeToRead =
        entity.getContentLengthOption().orElse(0) > settings.maxDrainedBytes();
    if (isTooLargeToRead || head.header("Expect").isPresent()) return done(closing(rejection));
    return entity
        .withSizeLimit(settings.maxDrainedBytes())
        .getDataBytes()
        .completionTimeout(settings.bodyTimeout())
        .runWith(Sink.ignore(), materializer)
        .handle((read, failure) -> failure == null ? rejection : closing(rejection));
  }

  private CompletionStage<HttpResponse> respondTo(Request request) {
    try {
      return complete(request, router.deferred(request));
    } catch (RuntimeException failure) {
      return done(failed(request, failure));
    }
  }

  private CompletionStage<HttpResponse> complete(Request request, DeferredResponse deferred) {
    if (deferred instanceof DeferredResponse.Now now)
      return done(responses.response(request, now.response()));
    if (deferred instanceof DeferredResponse.Chunked chunked)
      return done(responses.streamed(request, chunked));
    if (deferred instanceof DeferredResponse.LaterAny later) return laterAny(request, later);
    if (deferred instanceof DeferredResponse.Waiting wait) return afterWait(request, wait);
    return later(request, (DeferredResponse.Later<?>) deferred);
  }

  private CompletionStage<HttpResponse> afterWait(Request request, DeferredResponse.Waiting wait) {
    var last = waiting.await(wait.attempts(), wait.time(), new WaitingClient(request, access));
    return complete(request, DeferredResponse.later(request.client().untimed(last), Supplier::get));
  }

  private <T> CompletionStage<HttpResponse> later(
      Request request, DeferredResponse.Later<T> deferred) {
    return deferred
        .stage()
        .handle((outcome, failure) -> {
          if (failure != null) return failed(request, failure);
          try {
            return responses.response(request, deferred.then().apply(outcome));
          } catch (RuntimeException unexpected) {
            return failed(request, unexpected);
          }
        });
  }

  private CompletionStage<HttpResponse> laterAny(Request request, DeferredResponse.LaterAny later) {
    return later
        .stage()
        .handle((deferred, failure) ->
            failure == null ? complete(request, deferred) : done(failed(request, failure)))
        .thenCompose(Function.identity());
  }

  private HttpResponse failed(Request request, Throwable failure) {
    LOG.error(
        "Request failed: {} with {} path segments. The client received status 500.",
        request.method(),
        request.target().segments().size(),
        failure);
    return responses.small(
        Response.text(500, RefusalText.INTERNAL_ERROR + "\n").adaptedTo(request));
  }

  private static HttpResponse closing(HttpResponse response) {
    return response.addHeader(Connection.create("close"));
  }

  private static CompletionStage<HttpResponse> done(HttpResponse response) {
    return CompletableFuture.completedFuture(response);
  }
}
