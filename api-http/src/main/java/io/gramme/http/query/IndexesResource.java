package io.gramme.http.query;

import com.google.common.base.Ascii;
import com.google.common.base.Utf8;
import io.gramme.api.buckets.PropertyChanges;
import io.gramme.api.buckets.PropertyOutcome;
import io.gramme.api.text.UnknownPart;
import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.cluster.catalog.CatalogKeeper;
import io.gramme.core.index.IndexName;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.NodeId;
import io.gramme.documents.ErrorReason;
import io.gramme.http.bucket.ChangeResponse;
import io.gramme.http.exchange.BucketPath;
import io.gramme.http.exchange.DeferredResponse;
import io.gramme.http.exchange.Json;
import io.gramme.http.exchange.Request;
import io.gramme.http.exchange.Response;
import io.gramme.http.exchange.Route;
import io.gramme.http.exchange.Warnings;
import io.gramme.service.query.IndexBuilds;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The declared indexes of a bucket, with their builds: {@code .../indexes} and {@code
 * .../indexes/NAME}. Thread-safe.
 */
public record IndexesResource(IndexBuilds builds, PropertyChanges changes) {

  private static final String BAD_FORM =
      "the body must be a JSON object such as {\"field\":\"/city\"}\n";

  /**
   * Responds to a request for all indexes of a bucket whose type exists. A node that may have
   * missed a declaration warns or, with {@code quorum=true}, rejects the request.
   */
  public DeferredResponse deferred(Request request, BucketPath path, BucketProperties properties) {
    if (!request.isRead()) return DeferredResponse.now(Response.notAllowed(request, "HEAD, GET"));
    boolean isBehind = changes.buckets().isBehind();
    if (request.query().has("quorum", "true") && isBehind) return DeferredResponse.now(behind());
    Warnings warnings = new Warnings(isBehind ? List.of(CatalogKeeper.CUT_OFF) : List.of());
    List<CompletableFuture<Object>> all =
        properties.indexes().fields().keySet().stream()
            .map(index -> state(path.toBucket(), index, properties))
            .toList();
    return DeferredResponse.later(
        CompletableFuture.allOf(all.toArray(CompletableFuture[]::new)),
        done ->
            warnings.addedTo(
                Response.json(
                    200, Map.of("indexes", all.stream().map(CompletableFuture::join).toList()))));
  }

  /** Responds to a request for one index. */
  public DeferredResponse deferred(
      Request request, Route.OfDeclaration route, BucketProperties properties) {
    Bucket bucket = route.bucket().toBucket();
    String name = Ascii.toLowerCase(route.index().text());
    if (!Utf8.isWellFormed(route.index().bytes().bytes()))
      return refusal(400, "the name of a declared index is UTF-8\n");
    if (request.method().equals("PUT")) return declare(request, bucket, name, properties);
    if (!request.isRead() && !request.method().equals("DELETE"))
      return DeferredResponse.now(Response.notAllowed(request, "HEAD, GET, PUT, DELETE"));
    if (!properties.indexes().toProperty().containsKey(name)) return DeferredResponse.now(absent());
    return request.isRead()
        ? DeferredResponse.later(
            state(bucket, IndexName.of(name), properties), it -> Response.json(200, it))
        : response(changes.removeIndex(bucket, properties, name));
  }

  /** A node that may have missed the declaration cannot confirm that there is none. */
  private Response absent() {
    return changes.buckets().isBehind() ? behind() : Response.notFound();
  }

  private static Response behind() {
    return Response.unavailable(ErrorReason.NOT_READY, "not ready: " + CatalogKeeper.CUT_OFF);
  }

  private DeferredResponse declare(
      Request request, Bucket bucket, String name, BucketProperties properties) {
    if (!request.isJson()) return refusal(415, "the Content-Type must be application/json\n");
    if (request.body().size() > changes.limits().maxPropertiesBytes())
      return refusal(413, BAD_FORM);
    Map<String, Object> document;
    try {
      document = Json.parseStrictly(request.body()).orElse(Map.of());
    } catch (IllegalArgumentException invalid) {
      return refusal(400, BAD_FORM + invalid.getMessage() + "\n");
    }
    Optional<UnknownPart> unknown = UnknownPart.fieldIn(document.keySet(), List.of("field"));
    if (unknown.isPresent()) return refusal(400, BAD_FORM + unknown.get().sentence() + "\n");
    return document.get("field") instanceof String field
        ? response(changes.declare(bucket, properties, name, field))
        : refusal(400, BAD_FORM);
  }

  private static DeferredResponse response(CompletionStage<PropertyOutcome> outcome) {
    return DeferredResponse.later(outcome, it -> new ChangeResponse(it).response());
  }

  private static DeferredResponse refusal(int status, String text) {
    return DeferredResponse.now(Response.text(status, text));
  }

  private CompletableFuture<Object> state(
      Bucket bucket, IndexName index, BucketProperties properties) {
    String field = properties.indexes().fields().get(index).toString();
    return builds
        .of(bucket, index, properties)
        .thenApply(progress -> shown(index, field, progress))
        .toCompletableFuture();
  }

  private static Object shown(IndexName index, String field, IndexBuilds.Progress progress) {
    Map<String, Object> shown = new LinkedHashMap<>();
    shown.put("name", index.bytes().text());
    shown.put("field", field);
    shown.put("built", progress.isBuilt());
    shown.put("building", progress.building().stream().map(NodeId::value).toList());
    shown.put("unreachable", progress.unreachable().stream().map(NodeId::value).toList());
    return shown;
  }
}
