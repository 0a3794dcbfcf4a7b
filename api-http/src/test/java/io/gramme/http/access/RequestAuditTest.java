package io.gramme.http.access;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.gramme.api.access.AccessCheck;
import io.gramme.api.access.AuditLog;
import io.gramme.cluster.access.AccessLevel;
import io.gramme.cluster.access.ClientLevel;
import io.gramme.cluster.access.NodeLevel;
import io.gramme.core.model.Blob;
import io.gramme.http.exchange.DeferredResponse;
import io.gramme.http.exchange.Request;
import io.gramme.http.exchange.Response;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class RequestAuditTest {

  private static final DeferredResponse DONE = DeferredResponse.now(Response.text(200, "done"));

  private final List<String> lines = new ArrayList<>();
  private final AuditLog log = new AuditLog("ann", () -> 0, lines::add);
  private final RequestAudit audit = new RequestAudit(log);

  private JsonNode onlyLine() throws Exception {
    log.write();
    assertThat(lines).hasSize(1);
    return new ObjectMapper().readTree(lines.get(0));
  }

  @Test
  void showsNeitherKeyNorQueryOfARefusedRequest() throws Exception {
    FixedAccess access = new FixedAccess();
    access.levels(NodeLevel.OFF, ClientLevel.ACCEPT, AccessLevel.ENFORCE);
    RequestCheck check = new RequestCheck(new AccessCheck(access, access::nodes, id -> true, log));
    check.check(Senders.request("GET", "/buckets/b/keys/one?r=1"));
    check.check(Senders.request("GET", "/buckets/b/keys/two"));
    JsonNode line = onlyLine();
    assertThat(line.path("needs").asText()).isEqualTo("get");
    assertThat(line.path("on").asText()).isEqualTo("default/b");
    assertThat(lines.get(0)).doesNotContain("one").doesNotContain("two").doesNotContain("r=1");
  }

  @Test
  void showsChangesWithoutSecrets() throws Exception {
    Request request =
        Senders.request("POST", "/admin/users")
            .with(Blob.utf8("{\"name\": \"shop\", \"password\": \"hunter2\", \"x\": \"hunter2\"}"));
    audit.changed(request, "/admin/users", DONE);
    JsonNode line = onlyLine();
    assertThat(line.path("path").asText()).isEqualTo("/admin/users");
    assertThat(line.path("change").asText()).isEqualTo("{\"name\":\"shop\"}");
    assertThat(line.path("outcome").asText()).isEqualTo("allowed");
    assertThat(lines.get(0)).doesNotContain("hunter2");
  }

  @Test
  void showsTypeAndBucketThatRestoreChanges() throws Exception {
    String path = "/admin/restore/properties";
    audit.changed(Senders.request("PUT", path + "?type=shop&bucket=Y2FydHM"), path, DONE);
    assertThat(onlyLine().path("change").asText())
        .isEqualTo("{\"type\":\"shop\",\"bucket\":\"carts\"}");
  }

  @Test
  void recordsAChangeWhenItsResponseIsComplete() throws Exception {
    Request request = Senders.request("PUT", "/buckets/b/props");
    DeferredResponse deferred =
        audit.changed(
            request,
            "",
            DeferredResponse.later(
                CompletableFuture.completedStage("x"), it -> Response.text(503, it)));
    log.write();
    assertThat(lines).isEmpty();
    respond((DeferredResponse.Later<?>) deferred);
    assertThat(onlyLine().path("status").asInt()).isEqualTo(503);
  }

  private static <T> void respond(DeferredResponse.Later<T> later) {
    later.then().apply(later.stage().toCompletableFuture().join());
  }

  @Test
  void ignoresReadsAndRequestsThatChangedNothing() {
    audit.changed(Senders.request("GET", "/admin/users"), "/admin/users", DONE);
    audit.changed(Senders.request("OPTIONS", "/admin/users"), "/admin/users", DONE);
    audit.changed(
        Senders.request("POST", "/admin/users"),
        "/admin/users",
        DeferredResponse.now(Response.text(409, "no")));
    log.write();
    assertThat(lines).isEmpty();
  }
}
