package io.gramme.http.access;

import io.gramme.api.access.AuditLog;
import io.gramme.api.access.Requirement;
import io.gramme.http.exchange.DeferredResponse;
import io.gramme.http.exchange.Json;
import io.gramme.http.exchange.Request;
import io.gramme.http.exchange.Response;
import io.gramme.http.exchange.Status;
import io.gramme.http.route.AuditedRequests;
import io.gramme.http.route.RouteTable;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** Adds HTTP requests to the {@link AuditLog}. Thread-safe. */
public record RequestAudit(AuditLog log) implements AuditedRequests {

  /** The routes whose query names the type and the bucket that they change. */
  private static final String RESTORE = "/admin/restore/";

  /** The fields of administrative requests that the log shows. */
  private static final Set<String> SHOWN =
      Set.of(
          "access",
          "by",
          "capacity",
          "change",
          "clients",
          "finish",
          "force",
          "from",
          "http",
          "keep",
          "members",
          "name",
          "node",
          "nodes",
          "on",
          "permissions",
          "plan",
          "seed",
          "user",
          "zone");

  /** Adds a request that was rejected because of its {@code Host} or {@code Origin}. */
  public void misdirected(Request head, Response refusal) {
    log.misdirected(new RequestHead(head).attempt(Requirement.NOTHING), refusal.status());
  }

  @Override
  public DeferredResponse changed(Request request, String path, DeferredResponse deferred) {
    if (!request.isChange()) return deferred;
    if (deferred instanceof DeferredResponse.Now now) {
      add(request, path, now.response().status());
      return deferred;
    }
    if (deferred instanceof DeferredResponse.LaterAny any)
      return new DeferredResponse.LaterAny(
          any.stage().thenApply(next -> changed(request, path, next)));
    return deferred instanceof DeferredResponse.Later<?> later
        ? later(request, path, later)
        : deferred;
  }

  private <T> DeferredResponse later(
      Request request, String path, DeferredResponse.Later<T> later) {
    return DeferredResponse.later(
        later.stage(),
        outcome -> {
          Response response = later.then().apply(outcome);
          add(request, path, response.status());
          return response;
        });
  }

  private void add(Request request, String path, int status) {
    // After 503, the change may have happened.
    if (Status.isClientError(status)) return;
    log.changed(
        new RequestHead(request).attempt(RouteTable.needs(request).orElse(Requirement.ANY_USER)),
        CheckedClient.callerOf(request.client()),
        path.isEmpty()
            ? AuditLog.Change.UNNAMED
            : new AuditLog.Change(path, content(request, path)),
        status);
  }

  private static String content(Request request, String path) {
    Map<String, Object> shown = new LinkedHashMap<>(Json.object(request.body()).orElse(Map.of()));
    shown.keySet().retainAll(SHOWN);
    if (path.startsWith(RESTORE)) {
      request.query().first("type").ifPresent(type -> shown.put("type", type));
      request.query().base64("bucket").ifPresent(bucket -> shown.put("bucket", bucket.text()));
    }
    return shown.isEmpty() ? "" : new Json(shown).bytes().text();
  }
}
