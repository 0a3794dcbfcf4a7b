package io.gramme.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.NodeId;
import io.gramme.http.metrics.Exposition;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeMetricsTest {

  @TempDir static Path directory;

  private static WholeNode node;

  @BeforeAll
  static void start() throws Exception {
    node = WholeNode.start(directory, "");
  }

  @AfterAll
  static void stop() throws Exception {
    node.stop();
  }

  @Test
  void countsRequests() throws Exception {
    Exposition before = shown();
    double puts = before.families().containsKey("gramme_requests_total") ? puts(before) : 0;
    assertThat(put("/types/siblings/buckets/b/keys/k?w=1", "milk")).isEqualTo(204);
    assertThat(put("/types/siblings/buckets/b/keys/k?w=1", "egg")).isEqualTo(204);
    assertThat(node.get("/types/siblings/buckets/b/keys/k?r=1").statusCode()).isEqualTo(300);
    assertThat(node.get("/buckets/b/keys/nothing?r=1").statusCode()).isEqualTo(404);
    assertThat(node.get("/buckets/b/keys/k?r=nonsense").statusCode()).isEqualTo(400);
    Exposition after = shown();
    assertThat(puts(after)).isEqualTo(puts + 2);
    assertThat(requests(after, "get", "done", "siblings")).isEqualTo(1);
    assertThat(requests(after, "get", "absent", "default")).isEqualTo(1);
    assertThat(requests(after, "get", "refused", "default")).isEqualTo(1);
    assertThat(after.value("gramme_read_siblings_bucket{le=\"1.0\"}")).isZero();
    assertThat(after.value("gramme_read_siblings_bucket{le=\"2.0\"}")).isEqualTo(1);
    assertThat(after.value("gramme_vnode_writes_total"))
        .isEqualTo(before.value("gramme_vnode_writes_total") + 2);
    assertThat(after.value("gramme_ready")).isEqualTo(1);
    assertThat(after.value("gramme_partitions_owned")).isEqualTo(8);
    assertThat(after.value("gramme_storage_bytes{store=\"records\"}")).isPositive();
    assertThat(after.value("gramme_storage_free_bytes")).isPositive();
    assertThat(after.value("gramme_http_requests_in_flight")).isEqualTo(1);
    assertThat(after.value("gramme_scrape_omissions_total")).isZero();
  }

  @Test
  void countsEachOperation() throws Exception {
    assertThat(put("/types/siblings/buckets/c/keys/k?w=1", "milk")).isEqualTo(204);
    assertThat(node.get("/types/siblings/buckets/c/props").statusCode()).isEqualTo(200);
    assertThat(node.get("/types/siblings/buckets/c/keys?keys=true").statusCode()).isEqualTo(200);
    assertThat(node.get("/types/siblings/buckets/c/keys?keys=stream").statusCode()).isEqualTo(200);
    assertThat(node.get("/types/siblings/buckets?buckets=true").statusCode()).isEqualTo(200);
    assertThat(node.delete("/types/siblings/buckets/c/keys/k?rw=1").statusCode()).isEqualTo(204);
    Exposition after = shown();
    assertThat(requests(after, "properties", "done", "siblings")).isEqualTo(1);
    assertThat(requests(after, "list", "done", "siblings")).isEqualTo(3);
    assertThat(requests(after, "delete", "done", "siblings")).isEqualTo(1);
  }

  @Test
  void omitsAnUnknownBucketType() throws Exception {
    assertThat(node.get("/types/ghosts/buckets/c/keys/k").statusCode()).isEqualTo(404);
    assertThat(node.get("/metrics").body()).doesNotContain("ghosts");
  }

  @Test
  void countsDiscardedData() throws Exception {
    String discards = "gramme_data_discarded_total{reason=\"last_write_discards\"}";
    double before = shown().value(discards);
    assertThat(put("/buckets/b/keys/blind?w=1", "milk")).isEqualTo(204);
    assertThat(put("/buckets/b/keys/blind?w=1", "egg")).isEqualTo(204);
    assertThat(shown().value(discards)).isEqualTo(before + 1);
  }

  @Test
  void returnsTheClockSkewAfterAProbe() throws Exception {
    node.ringProbe()
        .probe(node.address(), new NodeId("bob"), any -> true)
        .toCompletableFuture()
        .get(60, TimeUnit.SECONDS);
    Exposition shown = shown();
    double skew = shown.value("gramme_clock_skew_seconds{peer=\"ann\"}");
    double error = shown.value("gramme_clock_uncertainty_seconds{peer=\"ann\"}");
    // Both clocks are the same one. The sample has a precision of one millisecond.
    assertThat(Math.abs(skew)).isLessThanOrEqualTo(error + 0.002);
  }

  @Test
  void returnsTextFormat004AndRejectsWrites() throws Exception {
    HttpResponse<String> response = node.get("/metrics");
    assertThat(response.headers().firstValue("Content-Type"))
        .hasValue("text/plain; version=0.0.4; charset=utf-8");
    assertThat(put("/metrics", "x")).isEqualTo(405);
  }

  private static double puts(Exposition shown) {
    return shown.families().get("gramme_requests_total").samples().entrySet().stream()
        .filter(each -> each.getKey().contains("operation=\"put\""))
        .filter(each -> each.getKey().contains("type=\"siblings\""))
        .mapToDouble(Map.Entry::getValue)
        .sum();
  }

  private static double requests(Exposition shown, String operation, String outcome, String type) {
    return shown.value(
        "gramme_requests_total{operation=\"%s\",outcome=\"%s\",type=\"%s\"}"
            .formatted(operation, outcome, type));
  }

  private static Exposition shown() throws Exception {
    HttpResponse<String> response = node.get("/metrics");
    assertThat(response.statusCode()).isEqualTo(200);
    return Exposition.read(response.body());
  }

  private static int put(String path, String text) throws Exception {
    return node.put(path, text).statusCode();
  }
}
