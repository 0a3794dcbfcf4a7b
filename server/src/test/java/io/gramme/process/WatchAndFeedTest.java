package io.gramme.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Key;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Watches and change feeds of all kinds of keys, on a whole node. */
@Tag("cluster")
class WatchAndFeedTest {

  private static final String KEYS = "/buckets/b/keys/";
  private static final String WAIT = "?wait=60000";
  private static final String KNOWN = "If-None-Match";
  private static final String WAITING = "gramme_http_requests_waiting";
  private static final HttpClient CLIENT = HttpClient.newHttpClient();

  @TempDir static Path directory;

  private static WholeNode node;

  @BeforeAll
  static void start() throws Exception {
    node = WholeNode.start(directory, "");
    node.post("/types/locks", "{\"props\":{\"gramme_consistent\":true}}");
    until(() -> node.get(KEYS + "none").statusCode() == 404);
  }

  @AfterAll
  static void stop() throws Exception {
    node.stop();
  }

  @Test
  void returnsValueThenChangeThenDelete() throws Exception {
    followsLifeOf(KEYS + "life");
  }

  @Test
  void followsConsistentKey() throws Exception {
    String key = "/types/locks/buckets/b/keys/life";
    until(() -> node.get(key).statusCode() == 404);
    followsLifeOf(key);
  }

  private static void followsLifeOf(String key) throws Exception {
    var created = after(() -> node.put(key, "milk"), "GET", key + WAIT);
    assertThat(created.body()).isEqualTo("milk");
    var changed = after(() -> node.put(key, "egg"), "GET", key + WAIT, KNOWN, tag(created));
    assertThat(changed.body()).isEqualTo("egg");
    assertThat(node.get(key + WAIT, KNOWN, tag(created)).body()).isEqualTo("egg");
    var deleted = after(() -> node.delete(key), "GET", key + WAIT, KNOWN, tag(changed));
    assertThat(deleted.statusCode()).isEqualTo(404);
  }

  @Test
  void returnsNotFoundAfterExpiry() throws Exception {
    var written = node.put(KEYS + "lease?returnbody=true", "x", "X-Gramme-Expires-In", "1");
    assertThat(node.get(KEYS + "lease" + WAIT, KNOWN, tag(written)).statusCode()).isEqualTo(404);
  }

  @Test
  void returnsNotModifiedAfterWaitAndCountsOneRead() throws Exception {
    String tag = tag(node.put(KEYS + "same?returnbody=true", "milk"));
    String timed = "gramme_request_seconds_count{operation=\"get\",type=\"default\"}";
    double before = metric(timed);
    long reads = coordinatedReads();
    long startNanos = System.nanoTime();
    assertThat(node.get(KEYS + "same?wait=300", KNOWN, tag).statusCode()).isEqualTo(304);
    assertThat(Duration.ofNanos(System.nanoTime() - startNanos).toMillis()).isGreaterThan(299);
    assertThat(metric(timed)).isEqualTo(before + 1);
    assertThat(coordinatedReads()).isEqualTo(reads + 1);
  }

  @Test
  void readsUnchangedLargeRecordOnlyAtBothEndsOfWait() throws Exception {
    String large = "x".repeat(100_000);
    String set = "/types/largesets/buckets/b/datatypes/k";
    node.post("/types/largesets", "{\"props\":{\"datatype\":\"set\"}}");
    node.post(set, "{\"add\":\"" + large + "\"}");
    node.put(KEYS + "large", large);

    for (String key : List.of(KEYS + "large", set)) {
      String tag = tag(node.get(key));
      // On a busy machine a check can time out, and a read follows.
      until(() -> {
        double before = metric("gramme_vnode_reads_total");
        assertThat(node.get(key + "?wait=1000", KNOWN, tag).statusCode()).isEqualTo(304);
        return metric("gramme_vnode_reads_total") == before + 2;
      });
    }
  }

  @Test
  @Timeout(50)
  void returnsChangeAndExpiryOfLargeValueBeforeEndOfWait() throws Exception {
    String key = KEYS + "large-lease";
    String large = "x".repeat(100_000);
    String first = tag(node.put(key + "?returnbody=true", large));
    assertThat(after(() -> node.put(key, "egg"), "GET", key + WAIT, KNOWN, first).body())
        .isEqualTo("egg");

    var lease = node.put(key + "?returnbody=true", large, "X-Gramme-Expires-In", "1");
    assertThat(node.get(key + WAIT, KNOWN, tag(lease)).statusCode()).isEqualTo(404);
  }

  @Test
  void returnsNewSiblings() throws Exception {
    String key = "/types/siblings/buckets/b/keys/k";
    node.put(key, "milk");
    var two = after(() -> node.put(key, "egg"), "GET", key + WAIT, KNOWN, tag(node.get(key)));
    var three = after(() -> node.put(key, "tea"), "GET", key + WAIT, KNOWN, tag(two));
    assertThat(three.statusCode()).isEqualTo(300);
    assertThat(three.body().lines().skip(1)).hasSize(3);
  }

  @Test
  void returnsEachUpdateOfDataType() throws Exception {
    node.post("/types/sets", "{\"props\":{\"datatype\":\"set\"}}");
    String set = "/types/sets/buckets/b/datatypes/k";
    var added = after(() -> node.post(set, "{\"add_all\":[\"a\",\"b\"]}"), "GET", set + WAIT);
    var removed =
        after(() -> node.post(set, "{\"remove\":\"a\"}"), "GET", set + WAIT, KNOWN, tag(added));
    assertThat(removed.body()).contains("[\"b\"]");
    String asValue = set.replace("datatypes", "keys");
    var deleted = after(() -> node.delete(asValue), "GET", asValue + WAIT, KNOWN, tag(removed));
    assertThat(deleted.statusCode()).isEqualTo(404);
  }

  @Test
  void returnsIncrementOfOldCounter() throws Exception {
    String props = "{\"props\":{\"allow_mult\":true}}";
    send("PUT", "/buckets/c/props", props, "Content-Type", "application/json").join();
    String counter = "/buckets/c/counters/k";
    node.post(counter, "1");
    for (String path : new String[] {counter, "/buckets/c/keys/k"}) {
      var before = node.get(path);
      var next = after(() -> node.post(counter, "1"), "GET", path + WAIT, KNOWN, tag(before));
      assertThat(Long.parseLong(next.body())).isEqualTo(Long.parseLong(before.body()) + 1);
    }
  }

  @Test
  void returnsHeadWithTokenOfChange() throws Exception {
    String key = KEYS + "head";
    var written = node.put(key + "?token=true&returnbody=true", "milk");
    String token = written.headers().firstValue("X-Gramme-Token").orElseThrow();
    String[] headers = {KNOWN, tag(written), "X-Gramme-After", token};
    var head = after(() -> node.put(key, "egg"), "HEAD", key + WAIT + "&token=true", headers);
    assertThat(head.statusCode()).isEqualTo(200);
    assertThat(head.headers().firstValue("Content-Length")).contains("3");
    assertThat(head.headers().firstValue("X-Gramme-Token").orElseThrow()).isNotEqualTo(token);
  }

  @Test
  void replicaReportsWritesAndVotesOfWatchedKey() throws Exception {
    for (String type : new String[] {"default", "locks"}) {
      String path = "/types/" + type + "/buckets/b/keys/signal";
      until(() -> node.get(path).statusCode() == 404);
      Key key = new Key(new Bucket(type, Blob.utf8("b")), Blob.utf8("signal"));
      AtomicInteger signals = new AtomicInteger();
      Runnable remove = node.keyValue().whenStored(key, signals::incrementAndGet);
      node.put(path + "2", "milk");
      assertThat(signals).hasValue(0);
      node.put(path, "milk");
      remove.run();
      assertThat(signals.getAndSet(0)).isPositive();
      node.put(path, "egg");
      assertThat(signals).hasValue(0);
      assertThat(node.keyValue().hasReplicaOf(key)).isTrue();
    }
  }

  @Test
  void replicaReportsWritesToFeedOfTheirBucket() throws Exception {
    AtomicInteger signs = new AtomicInteger();
    Runnable remove =
        node.feeds().whenChanged(Key.of("signs", "k").bucket(), signs::incrementAndGet);
    node.put("/buckets/no-signs/keys/k", "milk");
    assertThat(signs).hasValue(0);
    node.put("/buckets/signs/keys/k", "milk");
    remove.run();
    assertThat(signs).hasPositiveValue();
  }

  @Test
  void waitingPageHasSiblingsAsReadShowsThemAndThenDelete() throws Exception {
    String bucket = bucketWithFeed("carts", "\"allow_mult\":true");
    String key = bucket + "/keys/k";
    String feed = bucket + "/changes" + WAIT + "&cursor=";
    String now = firstCursor(bucket);
    JsonNode first = json(after(() -> node.put(key, "milk"), "GET", feed + now));
    assertThat(first.at("/changes/0/siblings/0/value").asText()).isEqualTo("milk");
    JsonNode second = json(after(() -> node.put(key, "egg"), "GET", feed + cursor(first)));
    JsonNode read = json(node.get(key, "Accept", "application/json"));
    assertThat(second.at("/changes/0/siblings")).isEqualTo(read.get("siblings")).hasSize(2);
    JsonNode deleted = json(after(() -> node.delete(key), "GET", feed + cursor(second)));
    assertThat(deleted.at("/changes/0").toString())
        .matches("\\{\"key\":\"k\",\"deleted\":true,\"context\":\".+\",\"siblings\":\\[]}");
    assertThat(deleted.get("complete").asBoolean()).isTrue();
    assertThat(node.get(KEYS.replace("keys/", "changes")).statusCode()).isEqualTo(409);
    assertThat(node.get(feed + now.substring(1)).statusCode()).isEqualTo(400);
  }

  @Test
  void pageHasValueOfDataTypeAndRevisionOfConsistentKey() throws Exception {
    String counts = bucketWithFeed("counts", "\"datatype\":\"counter\"");
    // A response to a write can overtake its entry in the log, so both pages wait.
    String ofCounts = counts + "/changes" + WAIT + "&cursor=" + firstCursor(counts);
    node.post(counts + "/datatypes/k", "{\"increment\":5}");
    assertThat(node.get(ofCounts).body()).contains("\"type\":\"counter\",\"value\":5}");
    String names = bucketWithFeed("names", "\"gramme_consistent\":true");
    String ofNames = names + "/changes" + WAIT + "&cursor=" + firstCursor(names);
    until(() -> node.get(names + "/keys/k").statusCode() == 404);
    var revision = node.put(names + "/keys/k", "ann").headers().firstValue("X-Gramme-Revision");
    assertThat(revision).contains(json(node.get(ofNames)).at("/changes/0/revision").asText());
  }

  /** The path of a bucket in a new type. */
  private static String bucketWithFeed(String type, String property) throws Exception {
    String props = "{\"props\":{\"gramme_changes\":true," + property + "}}";
    assertThat(node.post("/types/" + type, props).statusCode()).isEqualTo(204);
    return "/types/" + type + "/buckets/b";
  }

  /** The request for it ignores {@code wait}. */
  private static String firstCursor(String bucket) throws Exception {
    until(() -> node.get(bucket + "/changes").statusCode() == 200);
    return cursor(json(node.get(bucket + "/changes" + WAIT)));
  }

  private static String cursor(JsonNode page) {
    return page.get("cursor").asText();
  }

  private static JsonNode json(HttpResponse<String> response) throws Exception {
    return new ObjectMapper().readTree(response.body());
  }

  /** The response to a request that already waits when a change is made. */
  private static HttpResponse<String> after(
      Callable<HttpResponse<String>> change, String method, String path, String... headers)
      throws Exception {
    CompletableFuture<HttpResponse<String>> response = send(method, path, "", headers);
    until(() -> metric(WAITING) == 1);
    assertThat(change.call().statusCode()).isEqualTo(204);
    return response.join();
  }

  private static CompletableFuture<HttpResponse<String>> send(
      String method, String path, String body, String... headers) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create("http://" + node.address() + path))
            .method(method, BodyPublishers.ofString(body));
    if (headers.length > 0) request.headers(headers);
    return CLIENT.sendAsync(request.build(), BodyHandlers.ofString());
  }

  private static double metric(String series) throws Exception {
    return node.get("/metrics")
        .body()
        .lines()
        .filter(line -> line.startsWith(series + " "))
        .mapToDouble(line -> Double.parseDouble(line.substring(series.length())))
        .findFirst()
        .orElseThrow();
  }

  private static long coordinatedReads() throws Exception {
    String stats = node.get("/stats", "Accept", "application/json").body();
    return Long.parseLong(stats.replaceAll("(?s).*\"node_gets_total\":(\\d+).*", "$1"));
  }

  private static String tag(HttpResponse<String> response) {
    return response.headers().firstValue("ETag").orElseThrow();
  }

  private static void until(Callable<Boolean> condition) {
    await().pollInterval(Duration.ofMillis(20)).atMost(Duration.ofMinutes(1)).until(condition);
  }
}
