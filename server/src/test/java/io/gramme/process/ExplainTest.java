package io.gramme.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gramme.core.model.Blob;
import io.gramme.http.exchange.Json;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExplainTest {

  private static final String KEYS = "/types/siblings/buckets/b/keys/";

  @TempDir static Path directory;

  private static WholeNode node;

  @BeforeAll
  static void start() throws Exception {
    node =
        WholeNode.start(
            directory,
            "gramme { expiry { scan-every = 1s, margin = 1ms }"
                + ", tombstones { grace = 1ms, reap-delay = 1ms, scan-every = 1s } }");
  }

  @AfterAll
  static void stop() throws Exception {
    node.stop();
  }

  @Test
  void explainsAWriteAndAReadInAHeader() throws Exception {
    List<String> write = events(put("k", "X-Gramme-Explain", "true"));
    assertThat(write).contains("chose", "plans", "asked", "created", "responded");
    HttpResponse<String> read = node.get(KEYS + "k", "X-Gramme-Explain", "true");
    assertThat(read.statusCode()).isEqualTo(200);
    assertThat(read.body()).isEqualTo("milk");
    assertThat(events(read)).contains("coordinates", "plans", "asked", "answered");
  }

  @Test
  void omitsTheExplanationByDefault() throws Exception {
    put("plain");
    for (String no : List.of("false", "yes")) {
      HttpResponse<String> read = node.get(KEYS + "plain", "X-Gramme-Explain", no);
      assertThat(read.headers().firstValue("X-Gramme-Explain")).isEmpty();
    }
    assertThat(node.get(KEYS + "plain?explain=false").body()).isEqualTo("milk");
  }

  @Test
  void returnsTheExplanationInPlaceOfTheValue() throws Exception {
    put("doc");
    Map<String, Object> found = document(node.get(KEYS + "doc?explain=true"));
    assertThat(found).containsEntry("status", 200);
    assertThat(names(found)).contains("responded");
    assertThat(document(node.get(KEYS + "absent?explain=true"))).containsEntry("status", 404);
  }

  @Test
  void explainsTheReadOfACondition() throws Exception {
    HttpResponse<String> refused =
        put("cond", "X-Gramme-Explain", "true", "If-Match", "\"nothing\"");
    assertThat(refused.statusCode()).isEqualTo(412);
    assertThat(events(refused)).contains("answered").doesNotContain("created");
  }

  @Test
  void deletesAndReapsAnExpiredValue() throws Exception {
    put("fading", "X-Gramme-Expires-In", "1");
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> node.get(KEYS + "fading").statusCode() == 404);
    assertThat(put("slow", "X-Gramme-Expires-In", "x").statusCode()).isEqualTo(400);
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> node.get(KEYS + "fading").headers().firstValue("X-Riak-Deleted").isEmpty());
    assertThat(node.get("/stats").body()).contains("\"gramme_versions_expired\":1");
  }

  private static HttpResponse<String> put(String key, String... headers) throws Exception {
    return node.put(KEYS + key, "milk", headers);
  }

  private static List<String> events(HttpResponse<String> response) {
    String text = response.headers().firstValue("X-Gramme-Explain").orElseThrow();
    return names(Json.object(Blob.utf8(text)).orElseThrow());
  }

  private static List<String> names(Map<String, Object> document) {
    return ((List<?>) document.get("events"))
        .stream().map(event -> String.valueOf(((Map<?, ?>) event).get("type"))).toList();
  }

  private static Map<String, Object> document(HttpResponse<String> response) {
    assertThat(response.headers().firstValue("Content-Type")).contains("application/json");
    return Json.object(Blob.utf8(response.body())).orElseThrow();
  }
}
