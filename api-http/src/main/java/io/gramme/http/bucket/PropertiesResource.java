package io.gramme.http.bucket;

import io.gramme.api.buckets.PropertyChange;
import io.gramme.api.buckets.PropertyChanges;
import io.gramme.api.buckets.PropertyOutcome;
import io.gramme.api.limits.Limits;
import io.gramme.api.text.UnknownPart;
import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.cluster.catalog.CatalogKeeper;
import io.gramme.core.model.Excerpt;
import io.gramme.http.exchange.BucketPath;
import io.gramme.http.exchange.DeferredResponse;
import io.gramme.http.exchange.Json;
import io.gramme.http.exchange.Request;
import io.gramme.http.exchange.Response;
import io.gramme.http.exchange.Warnings;
import io.gramme.service.bulk.BulkRecords;
import io.gramme.service.data.Buckets;
import io.gramme.service.listing.Listing;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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

  /** The fields of a document that a client has read. */
  private static final Set<String> FIELDS = Set.of("props", "keys");

  private final PropertyChanges changes;
  private final Limits limits;

  public PropertiesResource(Buckets buckets, Listing listing, BulkRecords bulk, Limits limits) {
    this.changes = new PropertyChanges(buckets, listing, bulk, limits);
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
      case "GET", "HEAD" -> read(shown(path, properties));
      case "PUT" -> change(request, path, properties);
      case "DELETE" -> response(changes.reset(path.toBucket(), isForced(request)));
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
    if (request.method().equals("PUT"))
      return change(request, change -> changes.changeType(type, properties, change));
    if (!request.isRead()) return DeferredResponse.now(Response.notAllowed(request, TYPE_METHODS));
    return read(Response.json(200, Map.of("props", properties.asMap())));
  }

  /** Adds the warning of a node that may have missed changes. */
  DeferredResponse read(Response properties) {
    List<String> warnings =
        changes.buckets().isBehind() ? List.of(CatalogKeeper.CUT_OFF) : List.of();
    return DeferredResponse.now(new Warnings(warnings).addedTo(properties));
  }

  DeferredResponse createType(Request request, String type) {
    return change(request, change -> changes.createType(type, change));
  }

  DeferredResponse restoreType(Request request, String type) {
    return change(request, change -> changes.restoreType(type, change.asCopy()));
  }

  DeferredResponse restore(Request request, String type, BucketProperties properties) {
    return change(request, change -> changes.changeType(type, properties, change.asCopy()));
  }

  DeferredResponse restore(Request request, BucketPath path, BucketProperties properties) {
    return change(request, change -> changes.change(path.toBucket(), properties, change.asCopy()));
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
    return change(request, change -> changes.change(path.toBucket(), properties, change));
  }

  /** Reads the change in a request, and passes it on. */
  private DeferredResponse change(
      Request request, Function<PropertyChange, CompletionStage<PropertyOutcome>> store) {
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
    if (change.isEmpty())
      return DeferredResponse.now(
          Response.text(
              400,
              BAD_FORM
                  + UnknownPart.fieldIn(document.keySet(), List.of("props"))
                      .filter(any ->
                          document.size() == 1
                              && document.values().iterator().next() instanceof Map)
                      .map(it -> "\n" + it.sentence() + "\n")
                      .orElse("")));
    for (String name : document.keySet())
      if (!FIELDS.contains(name))
        return DeferredResponse.now(
            Response.text(400, new Excerpt(name) + " has no effect: it stands outside of props\n"));
    return response(store.apply(new PropertyChange(change.get(), false, isForced(request))));
  }

  private static boolean isForced(Request request) {
    return request.query().has("force", "true");
  }

  private static DeferredResponse response(CompletionStage<PropertyOutcome> outcome) {
    return DeferredResponse.later(outcome, it -> new ChangeResponse(it).response());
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
