package io.gramme.http.access;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.gramme.api.access.AuditLog;
import io.gramme.api.access.Caller;
import io.gramme.http.exchange.DeferredResponse;
import io.gramme.http.exchange.Request;
import io.gramme.http.exchange.Response;
import io.gramme.http.route.RouteTable;
import io.gramme.model.Blob;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class AuditLogTest {

  private static final DeferredResponse DONE = DeferredResponse.now(Response.text(200, "done"));

  private final List<String> lines = new ArrayList<>();
  private long now;
  private final AuditLog log = new AuditLog("ann", () -> now, lines::add);

  private void refuse(String path) {
    Request request = Senders.request("GET", path);
    log.refused(
        request,
        request.client().peer(),
        new Caller.Unknown(""),
        RouteTable.needs(request).orElseThrow(),
        401,
        true);
  }

  private JsonNode onlyLine() throws Exception {
    log.write();
    assertThat(lines).hasSize(1);
    return new ObjectMapper().readTree(lines.get(0));
  }

  @Test
  void writesEqualEntriesOnce() throws Exception {
    now = 1_000;
    refuse("/buckets/b/keys/one?r=1");
    now = 2_000;
    refuse("/buckets/b/keys/two");
    JsonNode line = onlyLine();
    assertThat(line.path("time").asText()).isEqualTo("1970-01-01T00:00:01Z");
    assertThat(line.path("times").asInt()).isEqualTo(2);
    assertThat(line.path("needs").asText()).isEqualTo("get");
    assertThat(line.path("on").asText()).isEqualTo("default/b");
    assertThat(lines.get(0)).doesNotContain("one").doesNotContain("two").doesNotContain("r=1");
    log.write();
    assertThat(lines).hasSize(1);
  }

  @Test
  void countsEntriesAboveTheLimitInOneLine() throws Exception {
    for (int i = 0; i < AuditLog.MAX_ENTRIES + 5; i++) refuse("/buckets/b" + i + "/keys/k");
    log.write();
    assertThat(lines).hasSize(AuditLog.MAX_ENTRIES + 1);
    String last = lines.get(AuditLog.MAX_ENTRIES);
    assertThat(new ObjectMapper().readTree(last).path("times").asInt()).isEqualTo(5);
  }

  @Test
  void escapesControlCharacters() throws Exception {
    refuse("/buckets/a%0A%22%1B%7F/keys/k");
    assertThat(lines.isEmpty()).isTrue();
    assertThat(onlyLine().path("on").asText()).startsWith("default/a");
    assertThat(lines.get(0).chars()).allMatch(c -> c >= ' ' && c < 0x7f);
  }

  @Test
  void showsChangesWithoutSecrets() throws Exception {
    Request request =
        Senders.request("POST", "/admin/users")
            .with(Blob.utf8("{\"name\": \"shop\", \"password\": \"hunter2\", \"x\": \"hunter2\"}"));
    log.changed(request, "/admin/users", DONE);
    JsonNode line = onlyLine();
    assertThat(line.path("path").asText()).isEqualTo("/admin/users");
    assertThat(line.path("change").asText()).isEqualTo("{\"name\":\"shop\"}");
    assertThat(line.path("outcome").asText()).isEqualTo("allowed");
    assertThat(lines.get(0)).doesNotContain("hunter2");
  }

  @Test
  void recordsAChangeWhenItsResponseIsComplete() throws Exception {
    Request request = Senders.request("PUT", "/buckets/b/props");
    DeferredResponse deferred =
        log.changed(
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
    log.changed(Senders.request("GET", "/admin/users"), "/admin/users", DONE);
    log.changed(Senders.request("OPTIONS", "/admin/users"), "/admin/users", DONE);
    log.changed(
        Senders.request("POST", "/admin/users"),
        "/admin/users",
        DeferredResponse.now(Response.text(409, "no")));
    log.write();
    assertThat(lines).isEmpty();
  }

  @Test
  void countsTheRefusalsOfTheLastHour() {
    now = Duration.ofDays(20_000).toMillis();
    refuse("/stats");
    now += Duration.ofMinutes(30).toMillis();
    refuse("/stats");
    assertThat(log.refusalsInLastHour()).isEqualTo(2);
    now += Duration.ofMinutes(31).toMillis();
    assertThat(log.refusalsInLastHour()).isEqualTo(1);
    now += Duration.ofDays(1).toMillis();
    assertThat(log.refusalsInLastHour()).isZero();
  }

  @Test
  void namesTheStartOfACompleteCount() {
    now = Duration.ofDays(20_000).toMillis() + 1;
    assertThat(log.countedSince()).isEmpty();
    log.evaluates(true);
    now += 5_000;
    log.evaluates(true);
    assertThat(log.countedSince()).contains(Instant.parse("2024-10-04T00:00:00Z"));
    log.evaluates(false);
    assertThat(log.countedSince()).isEmpty();
  }
}
