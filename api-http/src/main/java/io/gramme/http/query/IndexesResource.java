package io.gramme.http.query;

import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.core.index.FieldIndexes;
import io.gramme.core.index.IndexName;
import io.gramme.core.model.NodeId;
import io.gramme.http.exchange.BucketPath;
import io.gramme.http.exchange.DeferredResponse;
import io.gramme.http.exchange.Request;
import io.gramme.http.exchange.Response;
import io.gramme.service.query.IndexBuilds;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** The declared indexes of a bucket, with their builds: {@code GET .../indexes}. Thread-safe. */
public record IndexesResource(IndexBuilds builds) {

  /** Responds to a request for a bucket whose type exists. */
  public DeferredResponse deferred(Request request, BucketPath path, BucketProperties properties) {
    if (!request.isRead()) return DeferredResponse.now(Response.notAllowed(request, "HEAD, GET"));
    FieldIndexes declared = properties.indexes();
    List<CompletableFuture<Object>> all = new ArrayList<>();
    declared
        .fields()
        .forEach(
            (index, field) ->
                all.add(
                    builds
                        .of(path.toBucket(), index, declared)
                        .thenApply(progress -> shown(index, field.toString(), progress))
                        .toCompletableFuture()));
    return DeferredResponse.later(
        CompletableFuture.allOf(all.toArray(CompletableFuture[]::new)),
        done ->
            Response.json(
                200, Map.of("indexes", all.stream().map(CompletableFuture::join).toList())));
  }

  private static Object shown(IndexName index, String field, IndexBuilds.Progress progress) {
    Map<String, Object> shown = new LinkedHashMap<>();
    shown.put("name", index.bytes().text());
    shown.put("field", field);
    shown.put("built", progress.building().isEmpty());
    shown.put("building", progress.building().stream().map(NodeId::value).toList());
    shown.put("unreachable", progress.unreachable().stream().map(NodeId::value).toList());
    return shown;
  }
}
