package io.gramme.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReloadedSettingsTest {

  private static final String LONG = "x".repeat(300);

  @TempDir static Path directory;

  private static WholeNode node;

  @BeforeAll
  static void start() throws Exception {
    node =
        WholeNode.start(
            directory.resolve("data"),
            "gramme.backup.dir = \"" + directory.resolve("backups") + "\"");
  }

  @AfterAll
  static void stop() throws Exception {
    node.stop();
  }

  private static HttpResponse<String> reload(String settings) throws Exception {
    node.rewrite(settings);
    return node.post("/admin/reload", "{}");
  }

  private static void awaitBody(String path, String text) {
    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(() -> assertThat(node.get(path).body()).contains(text));
  }

  private static int put() throws Exception {
    return node.put("/buckets/b/keys/k?w=1", "v", "X-Riak-Meta-Note", LONG).statusCode();
  }

  @Test
  void changesRateOfBackgroundWork() throws Exception {
    for (int rate : List.of(3, 4)) {
      String slices = "-slices-per-second = " + rate;
      assertThat(reload("gramme.admission { min" + slices + ", max" + slices + " }").body())
          .contains("gramme.admission.max-slices-per-second");
      awaitBody("/admin/anti-entropy", "\"slices_per_second\":" + rate + ",");
    }
  }

  @Test
  void changesRateOfRunningBackup() throws Exception {
    assertThat(reload("gramme.backup.bytes-per-second = 1").statusCode()).isEqualTo(200);
    assertThat(node.post("/admin/backups", "{}").statusCode()).isEqualTo(200);
    awaitBody("/admin/backups", "bytes_total");
    assertThat(node.get("/admin/backups").body()).contains("\"state\":\"running\"");
    assertThat(reload("").body()).contains("gramme.backup.bytes-per-second");
    awaitBody("/admin/backups", "\"state\":\"done\"");
  }

  @Test
  void appliesNewLimitToTheNextRequest() throws Exception {
    assertThat(put()).isEqualTo(204);
    HttpResponse<String> changed =
        reload("gramme { http.max-metadata-bytes = 200, requests.in-flight-limit = 0x1 }");
    assertThat(changed.statusCode()).as("an invalid file changes nothing").isEqualTo(409);
    assertThat(changed.body()).contains("gramme.requests.in-flight-limit");
    assertThat(put()).isEqualTo(204);
    changed = reload("gramme.http.max-metadata-bytes = 200, gramme.http.body-timeout = 7s");
    assertThat(changed.body())
        .contains(
            "\"applied\":[\"gramme.http.max-metadata-bytes\"]",
            "\"after_restart\":[\"gramme.http.body-timeout\"]");
    assertThat(put()).isEqualTo(431);
    assertThat(reload("").statusCode()).isEqualTo(200);
    assertThat(put()).isEqualTo(204);
  }
}
