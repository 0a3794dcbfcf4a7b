package io.gramme.http.datatype;

import io.gramme.api.limits.Limits;
import io.gramme.api.text.Tag;
import io.gramme.buckets.BucketProperties;
import io.gramme.causality.Context;
import io.gramme.coordination.ReadOptions;
import io.gramme.coordination.ReadOutcome;
import io.gramme.coordination.WriteOptions;
import io.gramme.coordination.WriteOutcome;
import io.gramme.datatypes.Operation;
import io.gramme.http.exchange.BucketPath;
import io.gramme.http.exchange.DeferredResponse;
import io.gramme.http.exchange.Request;
import io.gramme.http.exchange.Response;
import io.gramme.http.exchange.Segment;
import io.gramme.http.object.Parameters;
import io.gramme.http.object.RefusalResponse;
import io.gramme.http.object.WriteHeader;
import io.gramme.model.DataType;
import io.gramme.model.Key;
import io.gramme.service.data.KeyValue;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Keys with a convergent data type: {@code /types/T/buckets/B/datatypes} and {@code
 * .../datatypes/K}. Thread-safe.
 */
public final class DataTypeResource {

  private static final String METHODS = "HEAD, GET, POST";
  private static final String CONTEXT = "X-Riak-Vclock";
  private static final List<String> UNSUPPORTED_HEADERS =
      List.of(
          "X-Gramme-Expires-In",
          "If-Match",
          "If-None-Match",
          "If-Modified-Since",
          "If-Unmodified-Since",
          "X-Riak-If-Not-Modified");

  private final KeyValue store;
  private final Limits limits;

  public DataTypeResource(KeyValue store, Limits limits) {
    this.store = store;
    this.limits = limits;
  }

  /** Responds to a request for a key, in a bucket whose type exists. */
  public DeferredResponse deferred(
      Request request, BucketPath path, BucketProperties properties, Segment name) {
    if (properties.dataType().isEmpty()) return now(withoutDataType());
    DataType type = properties.dataType().get();
    Optional<Response> problem = keyProblem(name);
    if (problem.isPresent()) return now(problem.get());
    Key key = new Key(path.toBucket(), name.bytes());
    return switch (request.method()) {
      case "GET", "HEAD" -> read(request, key, type, properties, false);
      case "POST" -> update(request, path, key, type, properties, Optional.empty());
      default -> now(Response.notAllowed(request, METHODS));
    };
  }

  /** Updates a new key with a random name. */
  public DeferredResponse create(Request request, BucketPath path, BucketProperties properties) {
    if (properties.dataType().isEmpty()) return now(withoutDataType());
    if (request.isRead()) return now(Response.noSuchResource());
    if (!request.method().equals("POST")) return now(Response.notAllowed(request, METHODS));
    Optional<Response> problem = WriteHeader.problemWithoutKey(request);
    if (problem.isPresent()) return now(problem.get());
    String name = Tag.random().text();
    Key key = new Key(path.toBucket(), Segment.decode(name).bytes());
    return update(
        request, path, key, properties.dataType().get(), properties, Optional.of(path.of(name)));
  }

  /** Reads a key by the path of ordinary values. The context is also a header. */
  public DeferredResponse readAsObject(
      Request request, BucketPath path, BucketProperties properties, Segment name) {
    Optional<Response> problem = keyProblem(name);
    if (problem.isPresent()) return now(problem.get());
    Key key = new Key(path.toBucket(), name.bytes());
    return read(request, key, properties.dataType().orElseThrow(), properties, true);
  }

  /** 403 for a value that is sent to a bucket with a convergent data type. */
  public static Response valuesRefused(DataType type) {
    return Response.text(
        403,
        "buckets of this type contain a "
            + type.text()
            + " per key: send operations to /types/T/buckets/B/datatypes/K\n");
  }

  private static Response withoutDataType() {
    return Response.text(403, "the bucket type has no datatype; create one with this property\n");
  }

  private static Optional<Response> keyProblem(Segment name) {
    return name.bytes().size() <= Key.MAX_NAME_BYTES
        ? Optional.empty()
        : Optional.of(Response.text(400, "a key has at most " + Key.MAX_NAME_BYTES + " bytes\n"));
  }

  private DeferredResponse read(
      Request request,
      Key key,
      DataType type,
      BucketProperties properties,
      boolean hasContextHeader) {
    Parameters parameters = new Parameters(request, properties.replicas(), limits);
    ReadOptions options = parameters.reading();
    boolean hasContext = parameters.isSet("include_context", true);
    if (parameters.problem().isPresent()) return now(parameters.problem().get());
    DataTypeDocument document = new DataTypeDocument(type, hasContext);
    return DeferredResponse.later(
        store.get(key, options),
        outcome -> {
          if (outcome instanceof ReadOutcome.Refused refused)
            return new RefusalResponse(refused.why()).responseToRead();
          if (!(outcome instanceof ReadOutcome.Found found)) return document.notFound();
          Response shown = document.found(found.siblings(), found.context());
          return hasContextHeader ? shown.with(CONTEXT, found.context().encoded()) : shown;
        });
  }

  /**
   * Updates a key.
   *
   * @param location path of a new key; empty if the client has chosen the key
   */
  private DeferredResponse update(
      Request request,
      BucketPath path,
      Key key,
      DataType type,
      BucketProperties properties,
      Optional<String> location) {
    Parameters parameters = new Parameters(request, properties.replicas(), limits);
    ReadOptions reading = parameters.reading();
    WriteOptions writing = parameters.writing();
    boolean hasContext = parameters.isSet("include_context", true);
    boolean returnsValue = parameters.isSet("returnbody", false);
    if (parameters.problem().isPresent()) return now(parameters.problem().get());
    Optional<Response> headerProblem = headerProblem(request);
    if (headerProblem.isPresent()) return now(headerProblem.get());
    ParsedUpdate update;
    try {
      update = ParsedUpdate.of(request, type, properties.precision());
    } catch (IllegalArgumentException e) {
      return now(Response.text(400, e.getMessage() + "\n"));
    }
    DataTypeDocument document = new DataTypeDocument(type, hasContext);
    return DeferredResponse.later(
        send(key, update, reading, writing, location.isPresent())
            .thenCompose(
                outcome ->
                    outcome instanceof WriteOutcome.Written written && returnsValue
                        ? value(key, written, reading, document)
                        : CompletableFuture.completedStage(response(outcome, update.operation()))),
        response -> location.isEmpty() ? response : created(response, location.get()));
  }

  /** A remove without a context concerns what the server reads before it. */
  private CompletionStage<WriteOutcome> send(
      Key key, ParsedUpdate update, ReadOptions reading, WriteOptions writing, boolean isNew) {
    Operation operation = update.operation();
    return update.seen().isEmpty() && operation.isRemoving() && !isNew
        ? store.update(key, reading, operation, writing)
        : store.update(key, update.seen().orElse(Context.NONE), operation, writing);
  }

  /**
   * The value after an update: what a quorum returns, merged with what the coordinating replica has
   * written. That replica alone may be stale.
   */
  private CompletionStage<Response> value(
      Key key, WriteOutcome.Written written, ReadOptions reading, DataTypeDocument document) {
    return store
        .get(key, reading)
        .thenApply(
            outcome -> {
              if (!(outcome instanceof ReadOutcome.Found found))
                return Response.noContent(Response.JSON);
              var siblings = found.siblings().merge(written.siblings());
              return document.found(
                  siblings, new Context(siblings.context(), found.context().fastest()));
            });
  }

  private static Response response(WriteOutcome outcome, Operation operation) {
    if (!(outcome instanceof WriteOutcome.Refused refused))
      return Response.noContent(Response.JSON);
    RefusalResponse refusal = new RefusalResponse(refused.why());
    return operation.isRepeatable() ? refusal.response() : refusal.responseToIncrement();
  }

  private static Response created(Response response, String location) {
    return response.isProblem() ? response : response.withStatus(201).with("Location", location);
  }

  private static Optional<Response> headerProblem(Request request) {
    if (!request.isJson())
      return Optional.of(Response.text(415, "the Content-Type must be application/json\n"));
    return UNSUPPORTED_HEADERS.stream()
        .filter(name -> request.header(name).isPresent())
        .findFirst()
        .map(name -> Response.text(400, "updates of a datatype do not support " + name + "\n"));
  }

  private static DeferredResponse now(Response response) {
    return DeferredResponse.now(response);
  }
}
