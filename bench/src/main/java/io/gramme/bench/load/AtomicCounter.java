package io.gramme.bench.load;

import io.gramme.bench.http.Node;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;

/**
 * A number in a key, as one node serves it. A key without a value counts as 0.
 *
 * @param path the path of the key
 */
record AtomicCounter(HttpClient http, Node node, String path) {

  /** The end of an attempt to add 1. */
  enum Attempt {
    ADDED,
    /** Another client was faster. */
    CONFLICT,
    /** The read failed, or the write changed nothing. */
    FAILED,
    /** The write may take effect. */
    UNKNOWN
  }

  /**
   * The result of a read.
   *
   * @param header the name of the condition that the key is unchanged
   * @param tag the value of that header
   */
  private record Count(long value, String header, String tag) {}

  long value() throws IOException, InterruptedException {
    return read().value();
  }

  /** Reads the number, and writes the next one if the key is unchanged. */
  Attempt add() throws InterruptedException {
    Count count;
    try {
      count = read();
    } catch (IOException e) {
      return Attempt.FAILED;
    }
    try {
      return attempt(write(count));
    } catch (IOException e) {
      return Attempt.UNKNOWN;
    }
  }

  private Count read() throws IOException, InterruptedException {
    HttpResponse<String> response = send(request());
    if (response.statusCode() == 404) return new Count(0, "If-None-Match", "*");
    if (response.statusCode() != 200)
      throw new IOException(node + " returns " + response.statusCode() + " " + response.body());
    String tag = response.headers().firstValue("ETag").orElseThrow();
    return new Count(Long.parseLong(response.body()), "If-Match", tag);
  }

  private HttpResponse<String> write(Count read) throws IOException, InterruptedException {
    return send(
        request()
            .header("Content-Type", "text/plain")
            .header(read.header(), read.tag())
            .PUT(BodyPublishers.ofString(Long.toString(read.value() + 1))));
  }

  private static Attempt attempt(HttpResponse<?> write) {
    if (write.statusCode() == 204) return Attempt.ADDED;
    if (write.statusCode() == 412) return Attempt.CONFLICT;
    return write.headers().firstValue("Retry-After").isPresent() ? Attempt.FAILED : Attempt.UNKNOWN;
  }

  private HttpRequest.Builder request() {
    return HttpRequest.newBuilder(URI.create("http://" + node + path))
        .timeout(ScenarioCommand.REQUEST_TIMEOUT);
  }

  private HttpResponse<String> send(HttpRequest.Builder request)
      throws IOException, InterruptedException {
    return http.send(request.build(), BodyHandlers.ofString());
  }
}
