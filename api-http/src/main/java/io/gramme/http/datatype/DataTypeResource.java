package io.gramme.http.datatype;

import io.gramme.api.datatypes.DataTypeKey;
import io.gramme.api.datatypes.DataTypeRead;
import io.gramme.api.datatypes.DataTypeRules;
import io.gramme.api.datatypes.RequestedUpdate;
import io.gramme.api.keys.KeyRules;
import io.gramme.api.limits.Limits;
import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.core.causality.Context;
import io.gramme.core.causality.Tag;
import io.gramme.core.model.Blob;
import io.gramme.core.model.DataType;
import io.gramme.core.model.Key;
import io.gramme.core.model.Lifetime;
import io.gramme.http.exchange.BucketPath;
import io.gramme.http.exchange.DeferredResponse;
import io.gramme.http.exchange.Request;
import io.gramme.http.exchange.Response;
import io.gramme.http.exchange.Segment;
import io.gramme.http.object.ExpiresInHeader;
import io.gramme.http.object.Parameters;
import io.gramme.http.object.StateTag;
import io.gramme.http.object.WriteHeader;
import io.gramme.request.coordination.ReadOptions;
import io.gramme.request.coordination.WriteOptions;
import io.gramme.service.data.KeyValue;
import java.util.Optional;

/**
 * Keys with a convergent data type: {@code /types/T/buckets/B/datatypes} and {@code
 * .../datatypes/K}. Thread-safe.
 */
public final class DataTypeResource {

  static final String METHODS = "HEAD, GET, POST";
  private static final String CONTEXT = "X-Riak-Vclock";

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
    Optional<Response> problem = keyProblem(name);
    if (problem.isPresent()) return now(problem.get());
    DataTypeKey key = key(path, name.bytes(), properties);
    return switch (request.method()) {
      case "GET", "HEAD" -> read(request, key, false);
      case "POST" -> update(request, key, Optional.empty());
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
    DataTypeKey key = key(path, Segment.decode(name).bytes(), properties);
    return update(request, key, Optional.of(path.of(name)));
  }

  /** Reads a key by the path of ordinary values. The context is also a header. */
  public DeferredResponse readAsObject(
      Request request, BucketPath path, BucketProperties properties, Segment name) {
    Optional<Response> problem = keyProblem(name);
    if (problem.isPresent()) return now(problem.get());
    return read(request, key(path, name.bytes(), properties), true);
  }

  /** 403 for a value that is sent to a bucket with a convergent data type. */
  public static Response valuesRefused(DataType type) {
    return Response.text(403, DataTypeRules.valuesRefused(type) + "\n");
  }

  private static Response withoutDataType() {
    return Response.text(403, DataTypeRules.WITHOUT_DATA_TYPE + "\n");
  }

  static Optional<Response> keyProblem(Segment name) {
    return KeyRules.keyProblem(name.bytes()).map(problem -> Response.text(400, problem + "\n"));
  }

  private DataTypeKey key(BucketPath path, Blob name, BucketProperties properties) {
    return new DataTypeKey(store, new Key(path.toBucket(), name), properties);
  }

  private DeferredResponse read(Request request, DataTypeKey key, boolean hasContextHeader) {
    Parameters parameters = new Parameters(request, key.properties().replicas(), limits);
    ReadOptions options = parameters.reading();
    var response = response(key, parameters);
    if (parameters.problem().isPresent()) return now(parameters.problem().get());
    return DeferredResponse.later(
        key.read(options),
        read -> {
          Response shown = response.of(read);
          return new StateTag(request, read)
              .applyTo(hasContextHeader ? withContext(shown, read) : shown);
        });
  }

  private DataTypeResponse response(DataTypeKey key, Parameters parameters) {
    return new DataTypeResponse(
        key.type(), parameters.isSet("include_context", true), store::nowMillis);
  }

  private static Response withContext(Response shown, DataTypeRead read) {
    if (read instanceof DataTypeRead.Found found)
      return shown.with(CONTEXT, found.context().encoded());
    return read instanceof DataTypeRead.Deleted deleted
        ? shown.with(CONTEXT, deleted.context().encoded())
        : shown;
  }

  /**
   * Updates a key.
   *
   * @param location path of a new key; empty if the client has chosen the key
   */
  private DeferredResponse update(Request request, DataTypeKey key, Optional<String> location) {
    Parameters parameters = new Parameters(request, key.properties().replicas(), limits);
    ReadOptions reading = parameters.reading();
    Optional<Lifetime> lifetime = ExpiresInHeader.lifetime(request);
    if (lifetime.isEmpty()) return now(ExpiresInHeader.invalid(request));
    WriteOptions writing = parameters.writing().lasting(lifetime.get());
    var response = response(key, parameters);
    boolean returnsValue = parameters.isSet("returnbody", false);
    Optional<Response> problem = parameters.problem().or(() -> headerProblem(request));
    if (problem.isPresent()) return now(problem.get());
    ParsedUpdate update;
    try {
      update = ParsedUpdate.of(request, key.type(), key.properties().precision());
    } catch (IllegalArgumentException e) {
      return now(Response.text(400, e.getMessage() + "\n"));
    }
    Optional<Context> seen = update.seen().or(() -> location.map(isNew -> Context.NONE));
    return DeferredResponse.later(
        key.update(new RequestedUpdate(update.operation(), seen, returnsValue, reading, writing)),
        outcome ->
            location.isEmpty()
                ? response.of(outcome)
                : created(response.of(outcome), location.get()));
  }

  private static Response created(Response response, String location) {
    return response.isProblem() ? response : response.withStatus(201).with("Location", location);
  }

  private static Optional<Response> headerProblem(Request request) {
    return request.isJson()
        ? Optional.empty()
        : Optional.of(Response.text(415, "the Content-Type must be application/json\n"));
  }

  private static DeferredResponse now(Response response) {
    return DeferredResponse.now(response);
  }
}
