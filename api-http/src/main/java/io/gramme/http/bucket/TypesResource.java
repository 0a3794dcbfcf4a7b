package io.gramme.http.bucket;

import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.core.codec.PercentCode;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Excerpt;
import io.gramme.documents.ErrorReason;
import io.gramme.http.exchange.DeferredResponse;
import io.gramme.http.exchange.Request;
import io.gramme.http.exchange.Response;
import io.gramme.service.data.Buckets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Bucket types: create, read, list. Thread-safe. */
public final class TypesResource {

  private static final String METHODS = "HEAD, GET, POST";
  private static final String LIST_METHODS = "HEAD, GET";

  private final Buckets buckets;
  private final PropertiesResource properties;

  public TypesResource(Buckets buckets, PropertiesResource properties) {
    this.buckets = buckets;
    this.properties = properties;
  }

  /** {@code /types}: the names of all types. */
  public DeferredResponse names(Request request) {
    if (!request.isRead()) return DeferredResponse.now(Response.notAllowed(request, LIST_METHODS));
    return DeferredResponse.now(Response.json(200, Map.of("types", List.copyOf(buckets.types()))));
  }

  /**
   * {@code /admin/bucket-types}: all types with their properties, and with the buckets that have
   * their own.
   */
  public DeferredResponse all(Request request) {
    List<Map<String, Object>> types = new ArrayList<>();
    Map<String, List<Object>> byType = new HashMap<>();
    buckets.ownProperties().entrySet().stream()
        .sorted(Comparator.comparing(it -> it.getKey().name()))
        .forEach(it ->
            byType
                .computeIfAbsent(it.getKey().type(), first -> new ArrayList<>())
                .add(shown(it.getKey().name(), it.getValue())));
    for (String name : buckets.types()) {
      Map<String, Object> type = new LinkedHashMap<>();
      type.put("name", name);
      buckets.ofType(name).ifPresent(existing -> type.put("props", existing.asMap()));
      type.put("buckets", byType.getOrDefault(name, List.of()));
      types.add(type);
    }
    return properties.read(Response.json(200, Map.of("types", types)));
  }

  private static Object shown(Blob bucket, Map<String, Object> own) {
    return new TreeMap<>(
        Map.of(
            "name",
            bucket.text(),
            "encoded_name",
            PercentCode.encode(bucket),
            "props",
            new TreeMap<>(own)));
  }

  /** {@code /types/T}: creates a type with {@code {"props":{...}}}, or returns its properties. */
  public DeferredResponse one(Request request, String type) {
    Optional<BucketProperties> existing =
        Bucket.isTypeName(type) ? buckets.ofType(type) : Optional.empty();
    if (request.method().equals("POST"))
      return creationRefusal(type).orElseGet(() -> properties.createType(request, type));
    if (!request.isRead()) return DeferredResponse.now(Response.notAllowed(request, METHODS));
    return existing
        .map(all -> properties.ofType(request, type, all))
        .orElseGet(() -> DeferredResponse.now(unknown(type)));
  }

  /** {@code /types/T/props}. */
  public DeferredResponse properties(Request request, String type) {
    Optional<BucketProperties> existing =
        Bucket.isTypeName(type) ? buckets.ofType(type) : Optional.empty();
    return existing
        .map(all -> properties.ofType(request, type, all))
        .orElseGet(() -> DeferredResponse.now(unknown(type)));
  }

  /** The response if no type with this name can be created. */
  Optional<DeferredResponse> creationRefusal(String type) {
    if (!Bucket.isTypeName(type))
      return refusal(400, "the name of a bucket type has 1 to 64 letters, digits, dots, - and _");
    if (buckets.ofType(type).isPresent())
      return refusal(
          409, "the bucket type exists; PUT /types/" + type + "/props changes its properties");
    return Optional.empty();
  }

  private static Optional<DeferredResponse> refusal(int status, String sentence) {
    return Optional.of(DeferredResponse.now(Response.text(status, sentence + "\n")));
  }

  /** 404 for a type that does not exist. */
  public static Response unknown(String type) {
    return Response.text(404, "Unknown bucket type: " + new Excerpt(type))
        .because(ErrorReason.UNKNOWN_TYPE);
  }
}
