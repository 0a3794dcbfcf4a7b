package io.gramme.bench.load;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** A bucket with a change feed. Each request goes to the next node. Thread-safe. */
final class FeedBucket {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int MAX_ATTEMPTS = 40;
  private static final long PAUSE_MILLIS = 250;

  /** The keys of a page, and the cursor that follows it. */
  record Page(List<String> keys, String cursor, boolean isComplete) {}

  private final List<LoadedNode> nodes;
  private final String path;
  private final AtomicInteger requests = new AtomicInteger();

  /**
   * Names a bucket.
   *
   * @param path its HTTP path
   */
  FeedBucket(List<LoadedNode> nodes, String path) {
    this.nodes = nodes;
    this.path = path;
  }

  /**
   * Turns the feed on, and returns a cursor for "now". A new ring rejects the first step until it
   * knows the versions of all members, and the second until all of them log the bucket.
   */
  String begin() throws IOException, InterruptedException {
    byte[] property = "{\"props\":{\"gramme_changes\":true}}".getBytes(StandardCharsets.US_ASCII);
    for (int attempt = 1; ; attempt++) {
      try {
        put("/props", "application/json", property);
        return page("").cursor();
      } catch (IOException e) {
        if (attempt == MAX_ATTEMPTS) throw e;
        Thread.sleep(PAUSE_MILLIS);
      }
    }
  }

  Page page(String cursor, int maxKeys, int waitMillis) throws IOException {
    String encoded = URLEncoder.encode(cursor, StandardCharsets.UTF_8);
    return page("?cursor=" + encoded + "&max=" + maxKeys + "&wait=" + waitMillis);
  }

  void write(String key, byte[] value) throws IOException {
    put("/keys/" + key, "application/octet-stream", value);
  }

  private Page page(String query) throws IOException {
    JsonNode page = JSON.readTree(body(open("/changes" + query), 200));
    List<String> keys = new ArrayList<>();
    for (JsonNode change : page.path("changes")) keys.add(change.path("key").asText());
    return new Page(keys, page.path("cursor").asText(), page.path("complete").asBoolean());
  }

  private void put(String resource, String type, byte[] body) throws IOException {
    HttpURLConnection http = open(resource);
    http.setRequestMethod("PUT");
    http.setDoOutput(true);
    http.setRequestProperty("Content-Type", type);
    try (OutputStream out = http.getOutputStream()) {
      out.write(body);
    }
    body(http, 204);
  }

  private HttpURLConnection open(String resource) throws IOException {
    HttpURLConnection http =
        nodes.get(requests.getAndIncrement() % nodes.size()).open(path + resource);
    http.setRequestProperty("Accept", "application/json");
    return http;
  }

  private static byte[] body(HttpURLConnection http, int expectedStatus) throws IOException {
    int status = http.getResponseCode();
    try (InputStream in = status < 400 ? http.getInputStream() : http.getErrorStream()) {
      byte[] body = in == null ? new byte[0] : in.readAllBytes();
      if (status == expectedStatus) return body;
      String text = new String(body, StandardCharsets.UTF_8).strip();
      throw new IOException(http.getURL().getPath() + " returns " + status + " " + text);
    }
  }
}
