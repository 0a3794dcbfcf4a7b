package io.gramme.http.bucket;

import io.gramme.api.limits.Limits;
import io.gramme.buckets.BucketProperties;
import io.gramme.buckets.PropertyRules;
import io.gramme.buckets.PropertyRules.Problem;
import io.gramme.http.exchange.BucketPath;
import io.gramme.http.exchange.DeferredResponse;
import io.gramme.http.exchange.Json;
import io.gramme.http.exchange.Request;
import io.gramme.http.exchange.Response;
import io.gramme.model.DataType;
import io.gramme.model.Excerpt;
import io.gramme.service.data.Buckets;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** The properties of a bucket or a type: read, change, reset. Thread-safe. */
public final class PropertiesResource {

  private static final String METHODS = "HEAD, GET, PUT, DELETE";
  private static final String TYPE_METHODS = "HEAD, GET, PUT";
  private static final String NAME = "name";
  private static final int NEVER = 0;
  private static final String BAD_FORM =
      "bucket PUT must be a JSON object of the form:\n{\"props\":{...bucket properties...}}";

  private final Buckets buckets;
  private final Limits limits;

  public PropertiesResource(Buckets buckets, Limits limits) {
    this.buckets = buckets;
    this.limits = limits;
  }

  /**
   * Responds to a request for the properties of a bucket.
   *
   * @param path the path of a bucket whose type exists
   * @param properties the current properties of the bucket
   */
  public DeferredResponse deferred(Request request, BucketPath path, BucketProperties properties) {
    return switch (request.method()) {
      case "GET", "HEAD" -> DeferredResponse.now(shown(path, properties));
      case "PUT" -> change(request, path, properties);
      case "DELETE" ->
          DeferredResponse.later(buckets.reset(path.toBucket()), PropertiesResource::response);
      default -> DeferredResponse.now(Response.notAllowed(request, METHODS));
    };
  }

  /**
   * Responds to a request for the properties of a type.
   *
   * @param type the name of an existing type
   * @param properties the current properties of the type
   */
  public DeferredResponse ofType(Request request, String type, BucketProperties properties) {
    if (request.method().equals("PUT")) return changeType(request, type, properties);
    if (!request.isRead()) return DeferredResponse.now(Response.notAllowed(request, TYPE_METHODS));
    return DeferredResponse.now(Response.json(200, Map.of("props", properties.asMap())));
  }

  private DeferredResponse changeType(Request request, String type, BucketProperties properties) {
    return change(
        request,
        subject(type),
        any -> properties,
        change -> changed(buckets.changeType(type, change)));
  }

  /** Creates a type. Only this request can give it a convergent data type. */
  DeferredResponse createType(Request request, String type) {
    return change(
        request,
        subject(type),
        change ->
            BucketProperties.requestedDataType(change)
                .map(BucketProperties::newType)
                .orElse(BucketProperties.NEW_TYPE),
        change -> create(type, change));
  }

  private CompletionStage<Response> create(String type, Map<String, Object> change) {
    Optional<DataType> dataType = BucketProperties.requestedDataType(change);
    if (dataType.isEmpty()) return changed(buckets.createType(type, change));
    List<String> others = buckets.membersWithoutDataTypes();
    if (!others.isEmpty())
      return CompletableFuture.completedStage(
          Response.text(
              409,
              "these members have a version without datatypes, or an unknown one; upgrade or start"
                  + " them: "
                  + String.join(", ", others)
                  + "\n"));
    Map<String, Object> all = new HashMap<>(BucketProperties.ownOf(dataType.get()));
    all.putAll(change);
    return changed(buckets.createType(type, all));
  }

  private static String subject(String type) {
    return "the bucket type " + type;
  }

  /** The response with the properties of a bucket. Its name comes first. */
  public static Response shown(BucketPath path, BucketProperties properties) {
    return Response.json(200, document(path, properties));
  }

  /** The document with the properties of a bucket. */
  public static Map<String, Object> document(BucketPath path, BucketProperties properties) {
    Map<String, Object> named = new LinkedHashMap<>();
    named.put(NAME, path.bucket().text());
    properties.asMap().forEach(named::putIfAbsent);
    return Map.of("props", named);
  }

  /** Changes the properties that the request contains. */
  public DeferredResponse change(Request request, BucketPath path, BucketProperties properties) {
    return change(
        request,
        "the bucket " + path.type() + "/" + new Excerpt(path.bucket().text()),
        any -> properties,
        change -> changed(buckets.change(path.toBucket(), change)));
  }

  /**
   * Checks a change, then stores it.
   *
   * @param subject the bucket or type, for the log
   * @param current the properties before the change
   */
  private DeferredResponse change(
      Request request,
      String subject,
      Function<Map<String, Object>, BucketProperties> current,
      Function<Map<String, Object>, CompletionStage<Response>> store) {
    if (!request.isJson())
      return DeferredResponse.now(
          Response.text(415, "the Content-Type must be application/json\n"));
    if (request.body().size() > limits.maxPropertiesBytes())
      return DeferredResponse.now(
          Response.text(
              413, "properties have at most " + limits.maxPropertiesBytes() + " bytes\n"));
    Map<String, Object> document;
    try {
      document = Json.parseStrictly(request.body()).orElse(Map.of());
    } catch (IllegalArgumentException invalid) {
      return DeferredResponse.now(
          Response.text(400, BAD_FORM + "\n" + invalid.getMessage() + "\n"));
    }
    Optional<Map<String, Object>> change = properties(document);
    if (change.isEmpty()) return DeferredResponse.now(Response.text(400, BAD_FORM));
    BucketProperties before = current.apply(change.get());
    Optional<Response> refusal = refusal(change.get(), before);
    if (refusal.isPresent()) return DeferredResponse.now(refusal.get());
    PropertyWarnings warnings =
        PropertyWarnings.of(document.keySet(), change.get(), before.with(change.get()));
    return DeferredResponse.later(
        store.apply(change.get()), response -> warnings.reportIn(response, subject));
  }

  private Optional<Response> refusal(Map<String, Object> change, BucketProperties before) {
    List<Problem> problems = PropertyRules.problemsIn(change, before);
    return problems.isEmpty()
        ? excess(before, before.with(change))
        : Optional.of(new RefusedProperties(problems).response());
  }

  /**
   * 413 if all properties of a bucket together exceed a limit, because changes add up. A bucket
   * that already exceeds the limit accepts changes that make it smaller.
   */
  private Optional<Response> excess(BucketProperties before, BucketProperties after) {
    int number = after.asMap().size();
    if (number > limits.maxProperties() && number > before.asMap().size())
      return Optional.of(
          Response.text(413, "a bucket has at most " + limits.maxProperties() + " properties\n"));
    int bytes = bytes(after);
    if (bytes > limits.maxPropertiesBytes() && bytes > bytes(before))
      return Optional.of(
          Response.text(
              413,
              "all properties of a bucket have at most "
                  + limits.maxPropertiesBytes()
                  + " bytes together\n"));
    return Optional.empty();
  }

  private static int bytes(BucketProperties properties) {
    Map<String, Object> changed = properties.asMap();
    changed.entrySet().removeAll(BucketProperties.DEFAULT_TYPE.asMap().entrySet());
    return new Json(changed).bytes().size();
  }

  private static CompletionStage<Response> changed(CompletionStage<Buckets.Changed> outcome) {
    return outcome.thenApply(PropertiesResource::response);
  }

  private static Response response(Buckets.Changed outcome) {
    return switch (outcome) {
      case DONE -> Response.noContent(Response.JSON);
      case EXISTS -> Response.text(409, "the bucket type exists; nothing was changed\n");
      case TOO_MANY ->
          Response.text(
              413,
              "all buckets together have too many properties; reset those of some buckets first\n");
      case NOT_ENCODABLE -> Response.text(400, "the node cannot store these properties\n");
      case DISK_FULL -> Response.text(507, "the disk of this node is full; nothing was changed\n");
      case WRITE_FAILED, TIMED_OUT ->
          Response.text(503, "the change was not stored in time; try again\n")
              .with("Retry-After", "1");
    };
  }

  /**
   * The properties in a document, without the name of the bucket. If {@code expires_in} is null,
   * values never expire.
   */
  private Optional<Map<String, Object>> properties(Map<String, Object> document) {
    if (!(document.get("props") instanceof Map<?, ?> inner)) return Optional.empty();
    Map<String, Object> change = new HashMap<>();
    inner.forEach((name, value) -> change.put(String.valueOf(name), value));
    if (change.containsKey(BucketProperties.EXPIRES_IN))
      change.computeIfAbsent(BucketProperties.EXPIRES_IN, nothing -> NEVER);
    change.remove(NAME);
    return Optional.of(change);
  }
}
