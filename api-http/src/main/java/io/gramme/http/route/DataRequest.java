package io.gramme.http.route;

import io.gramme.api.buckets.PropertyChanges;
import io.gramme.api.keys.KeyRules;
import io.gramme.api.metrics.Operation;
import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Key;
import io.gramme.http.bucket.PropertiesResource;
import io.gramme.http.bucket.TypesResource;
import io.gramme.http.datatype.DataTypeResource;
import io.gramme.http.exchange.BucketPath;
import io.gramme.http.exchange.DeferredResponse;
import io.gramme.http.exchange.Request;
import io.gramme.http.exchange.Response;
import io.gramme.http.exchange.Route;
import io.gramme.http.exchange.Segment;
import io.gramme.http.metrics.MeasuredRequest;
import io.gramme.http.object.Parameters;
import io.gramme.http.object.TokenHeaders;
import io.gramme.http.query.IndexesResource;
import io.gramme.service.data.KeyValue;
import io.gramme.service.listing.Listing;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** A request for types, buckets or keys, on the way to its resource. */
record DataRequest(Request request, Resources to, AuditedRequests audited) {

  private static final String OLD_BUCKET_METHODS = "HEAD, GET, POST, PUT";

  DeferredResponse deferred() {
    Route route = request.route();
    if (route instanceof Route.OfKey key) return in(key.bucket(), props -> ofKey(key, props));
    if (route instanceof Route.OfBucket part)
      return in(part.bucket(), props -> ofBucket(part, props));
    if (route instanceof Route.OfIndex index)
      return in(index.bucket(), props -> query(index, props));
    if (route instanceof Route.OfDeclaration one)
      return in(
          one.bucket(),
          props -> properties(one.bucket(), () -> indexes().deferred(request, one, props)));
    if (route instanceof Route.OfType type) return ofType(type);
    return route instanceof Route.Types ? to.types().names(request) : notFound();
  }

  /** Continues with the properties of a bucket, if its name is valid and its type exists. */
  private DeferredResponse in(BucketPath path, Function<BucketProperties, DeferredResponse> then) {
    if (!Bucket.isTypeName(path.type())) return unknownType(path.type());
    if (path.bucket().isEmpty()) return notFound();
    Optional<String> problem = KeyRules.bucketProblem(path.bucket().bytes());
    if (problem.isPresent()) return DeferredResponse.now(Response.text(400, problem.get() + "\n"));
    return to.services()
        .buckets()
        .of(path.toBucket())
        .map(then)
        .orElseGet(() -> unknownType(path.type()));
  }

  private DeferredResponse ofKey(Route.OfKey route, BucketProperties props) {
    BucketPath path = route.bucket();
    if (route.key().isEmpty()) return notFound();
    if (request.isRead() && request.query().bytes(Parameters.WAIT).isPresent() && isValid(route))
      return watch(route, props);
    return measuredByMethod(path, () -> ofKey(route, props, to.keys()));
  }

  private DeferredResponse ofKey(Route.OfKey route, BucketProperties props, KeyResources keys) {
    return TokenHeaders.areIn(request) && isValid(route)
        ? withTokens(Optional.of(keyOf(route)), props, keys, on -> content(route, props, on))
        : content(route, props, keys);
  }

  private DeferredResponse watch(Route.OfKey route, BucketProperties props) {
    Parameters parameters = new Parameters(request, props.replicas(), to.keys().limits());
    Duration time = parameters.waitingTime();
    Supplier<MeasuredRequest> measurements =
        () -> measurement(Operation.GET, route.bucket().type());
    if (parameters.problem().isPresent())
      return DeferredResponse.now(measurements.get().endingWith(parameters.problem().get()));
    Function<KeyValue, DeferredResponse> read = store -> ofKey(route, props, to.keys().on(store));
    return new DeferredResponse.Waiting(
        new Watch(request, keyOf(route), to.keys().store(), read, measurements), time);
  }

  /** The resource rejects an invalid key. */
  private static boolean isValid(Route.OfKey route) {
    return KeyRules.keyProblem(route.key().bytes()).isEmpty();
  }

  private static Key keyOf(Route.OfKey route) {
    return new Key(route.bucket().toBucket(), route.key().bytes());
  }

  private DeferredResponse ofNewKey(
      BucketProperties props, Function<KeyResources, DeferredResponse> resource) {
    return TokenHeaders.areIn(request)
        ? withTokens(Optional.empty(), props, to.keys(), resource)
        : resource.apply(to.keys());
  }

  private DeferredResponse withTokens(
      Optional<Key> key,
      BucketProperties props,
      KeyResources keys,
      Function<KeyResources, DeferredResponse> resource) {
    return new TokenHeaders(request, props)
        .serve(key, keys.store(), store -> resource.apply(keys.on(store)));
  }

  private DeferredResponse content(Route.OfKey route, BucketProperties props, KeyResources keys) {
    BucketPath path = route.bucket();
    return switch (route.content()) {
      case VALUE -> value(path, props, route.key(), keys);
      case DATA_TYPE -> keys.dataTypes().deferred(request, path, props, route.key());
      case OLD_COUNTER -> keys.counters().deferred(request, path, props, route.key());
    };
  }

  /** A bucket with a data type accepts operations in place of values. */
  private DeferredResponse value(
      BucketPath path, BucketProperties props, Segment key, KeyResources keys) {
    if (request.method().equals("PATCH")) return keys.patches().deferred(request, path, props, key);
    if (props.dataType().isEmpty()) return keys.objects().deferred(request, path, props, key);
    return switch (request.method()) {
      case "GET", "HEAD" -> keys.dataTypes().readAsObject(request, path, props, key);
      case "PUT", "POST" -> valuesRefused(props);
      default -> keys.objects().deferred(request, path, props, key);
    };
  }

  private DeferredResponse ofBucket(Route.OfBucket route, BucketProperties props) {
    BucketPath path = route.bucket();
    return switch (route.part()) {
      case ITSELF -> oldBucket(path, props);
      case PROPERTIES -> properties(path, () -> to.properties().deferred(request, path, props));
      case KEYS -> request.method().equals("POST") ? create(path, props) : keys(path, Map.of());
      case BATCH ->
          to.batches()
              .deferred(
                  request, path, props, single -> new DataRequest(single, to, audited).deferred());
      case INDEXES -> indexes().deferred(request, path, props);
      case PERMISSIONS -> DeferredResponse.now(DataPermissions.shown(request, path));
      case RECORDS -> to.records().deferred(request, path);
      case RANGES -> audited.changed(request, "ranges", to.ranges().deferred(request, path));
      case CHANGES ->
          to.feeds()
              .deferred(request, path, props, () -> measurement(Operation.CHANGES, path.type()));
      case DATATYPES ->
          measuredByMethod(
              path, () -> ofNewKey(props, keys -> keys.dataTypes().create(request, path, props)));
    };
  }

  private IndexesResource indexes() {
    return new IndexesResource(
        to.services().indexBuilds(),
        new PropertyChanges(
            to.services().buckets(),
            to.services().listing(),
            to.services().bulk(),
            to.keys().limits()));
  }

  private DeferredResponse oldBucket(BucketPath path, BucketProperties props) {
    return switch (request.method()) {
      case "GET", "HEAD" ->
          request.query().has("props", "false")
              ? keys(path, Map.of())
              : keys(path, PropertiesResource.document(path, props));
      case "PUT" -> properties(path, () -> to.properties().change(request, path, props));
      case "POST" -> create(path, props);
      default -> DeferredResponse.now(Response.notAllowed(request, OLD_BUCKET_METHODS));
    };
  }

  private DeferredResponse create(BucketPath path, BucketProperties props) {
    return props.dataType().isPresent()
        ? valuesRefused(props)
        : measured(
            Operation.PUT,
            path.type(),
            () -> ofNewKey(props, keys -> keys.objects().create(request, path, props)));
  }

  private DeferredResponse keys(BucketPath path, Map<String, Object> fields) {
    return measured(
        Operation.LIST,
        path.type(),
        () ->
            to.listing()
                .deferred(
                    request,
                    new Listing.Keys(path.toBucket(), request.query().has("quorum", "true")),
                    fields));
  }

  private DeferredResponse query(Route.OfIndex route, BucketProperties props) {
    return measured(
        Operation.INDEX, route.bucket().type(), () -> to.queries().deferred(request, route, props));
  }

  private DeferredResponse properties(BucketPath path, Supplier<DeferredResponse> response) {
    return measured(Operation.PROPERTIES, path.type(), () -> logged(response.get()));
  }

  private DeferredResponse ofType(Route.OfType route) {
    return switch (route.part()) {
      case ITSELF -> logged(to.types().one(request, route.type()));
      case PROPERTIES -> logged(to.types().properties(request, route.type()));
      case BUCKETS -> listed(route.type(), () -> buckets(route.type()));
      case SMALL_BUCKETS ->
          listed(route.type(), () -> to.listing().smallBuckets(request, route.type()));
    };
  }

  private DeferredResponse listed(String type, Supplier<DeferredResponse> list) {
    if (!Bucket.isTypeName(type) || to.services().buckets().ofType(type).isEmpty())
      return unknownType(type);
    return measured(Operation.LIST, type, list);
  }

  private DeferredResponse buckets(String type) {
    boolean needsQuorum = request.query().has("quorum", "true");
    return to.listing().deferred(request, new Listing.BucketNames(type, needsQuorum), Map.of());
  }

  private DeferredResponse logged(DeferredResponse deferred) {
    return audited.changed(request, "", deferred);
  }

  /** OPTIONS does not read a key, so it is not measured. */
  private DeferredResponse measuredByMethod(BucketPath path, Supplier<DeferredResponse> response) {
    return request.method().equals("OPTIONS")
        ? response.get()
        : measured(MeasuredRequest.operationOf(request.method()), path.type(), response);
  }

  private DeferredResponse measured(
      Operation operation, String type, Supplier<DeferredResponse> response) {
    return measurement(operation, type).endingWith(response.get());
  }

  private MeasuredRequest measurement(Operation operation, String type) {
    return MeasuredRequest.begin(to.services().metrics().requests(), operation, type);
  }

  private static DeferredResponse valuesRefused(BucketProperties props) {
    return DeferredResponse.now(DataTypeResource.valuesRefused(props.dataType().orElseThrow()));
  }

  private static DeferredResponse notFound() {
    return DeferredResponse.now(Response.noSuchResource());
  }

  private static DeferredResponse unknownType(String type) {
    return DeferredResponse.now(TypesResource.unknown(type));
  }
}
