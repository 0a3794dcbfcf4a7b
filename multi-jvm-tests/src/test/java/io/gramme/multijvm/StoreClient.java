package io.gramme.multijvm;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/**
 * A client of one node. It does not retry, and throws {@link UncheckedIOException} if the node does
 * not respond.
 *
 * @param host the host of the node's HTTP port
 * @param port the HTTP port
 * @param user the user that sends the requests, over https; empty for plain requests
 */
record StoreClient(String host, int port, Optional<User> user) {

  /**
   * A user.
   *
   * @param http a client that trusts the certificates of the nodes
   * @param authorization the header with the secret
   */
  record User(HttpClient http, String authorization) {}

  private static final HttpClient HTTP = http().build();
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final int UNAVAILABLE = 503;
  private static final String SIBLINGS_TOO = "multipart/mixed, */*;q=0.5";
  private static final ObjectMapper JSON = new ObjectMapper();

  /** A client that sends plain requests. */
  StoreClient(String host, int port) {
    this(host, port, Optional.empty());
  }

  /** A client of a node on this machine. */
  StoreClient(int port) {
    this("127.0.0.1", port);
  }

  /** With a pool of threads, each request would pass through several of them. */
  private static HttpClient.Builder http() {
    return HttpClient.newBuilder()
        .version(HttpClient.Version.HTTP_1_1)
        .executor(Runnable::run)
        .connectTimeout(Duration.ofSeconds(5));
  }

  /** The same node over https, as a user. */
  StoreClient as(String name, String secret, SSLContext trusted) {
    byte[] both = (name + ":" + secret).getBytes(StandardCharsets.UTF_8);
    String authorization = "Basic " + Base64.getEncoder().encodeToString(both);
    return new StoreClient(
        host, port, Optional.of(new User(http().sslContext(trusted).build(), authorization)));
  }

  /** The HTTP address of the node. */
  String address() {
    return host + ":" + port;
  }

  /** Stores a text without a context. */
  NodeResponse put(ObjectPath path, String value) {
    return send(text(path).PUT(BodyPublishers.ofString(value)));
  }

  /** Stores a text that replaces the versions in a context. */
  NodeResponse put(ObjectPath path, String value, String context) {
    return send(text(path).header("X-Riak-Vclock", context).PUT(BodyPublishers.ofString(value)));
  }

  /** Stores a text that expires. */
  NodeResponse putExpiring(ObjectPath path, String value, int seconds) {
    return send(
        text(path)
            .header("X-Gramme-Expires-In", Integer.toString(seconds))
            .PUT(BodyPublishers.ofString(value)));
  }

  /** Reads a value or all siblings. */
  NodeResponse get(ObjectPath path) {
    return send(request(path.path()).header("Accept", SIBLINGS_TOO).GET());
  }

  /**
   * Repeats a request while it is rejected for lack of replicas. On a busy machine, a node can seem
   * unreachable for a moment. All other responses are final.
   */
  static NodeResponse retrying(Supplier<NodeResponse> request) {
    return Waiting.that("enough replicas respond")
        .until(request::get, response -> response.status() != UNAVAILABLE);
  }

  /** Deletes the versions in a context. */
  NodeResponse delete(ObjectPath path, String context) {
    return send(request(path.path()).header("X-Riak-Vclock", context).DELETE());
  }

  /** Changes properties of a bucket of the type {@code default}. */
  NodeResponse putProperties(String bucket, String json) {
    return putJson("/buckets/" + bucket + "/props", "{\"props\":" + json + "}");
  }

  /** Sends a PUT request with a JSON document. */
  NodeResponse putJson(String path, String json) {
    return send(
        request(path)
            .header("Content-Type", "application/json")
            .PUT(BodyPublishers.ofString(json)));
  }

  /** The properties of a bucket of the type {@code default}. */
  Map<?, ?> properties(String bucket) {
    return (Map<?, ?>) object("/buckets/" + bucket + "/props").get("props");
  }

  /** Reads a JSON object. */
  Map<String, Object> object(String path) {
    return read(path, new TypeReference<Map<String, Object>>() {});
  }

  /** Reads a JSON list of objects. */
  List<Map<String, Object>> list(String path) {
    return read(path, new TypeReference<List<Map<String, Object>>>() {});
  }

  /** Sends a POST request with a JSON document. */
  NodeResponse post(String path, String json) {
    return send(
        request(path)
            .header("Content-Type", "application/json")
            .POST(BodyPublishers.ofString(json)));
  }

  /** Starts a request. */
  HttpRequest.Builder request(String path) {
    String scheme = user.isPresent() ? "https://" : "http://";
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(scheme + host + ":" + port + path)).timeout(TIMEOUT);
    user.ifPresent(each -> request.header("Authorization", each.authorization()));
    return request;
  }

  /** Sends a request. */
  NodeResponse send(HttpRequest.Builder request) {
    return send(request, BodyHandlers.ofByteArray());
  }

  NodeResponse send(HttpRequest.Builder request, BodyHandler<byte[]> body) {
    try {
      HttpClient http = user.map(User::http).orElse(HTTP);
      return NodeResponse.of(http.send(request.build(), body));
    } catch (IOException e) {
      throw new UncheckedIOException(host + ":" + port + ": " + e, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted", e);
    }
  }

  private HttpRequest.Builder text(ObjectPath path) {
    return request(path.path()).header("Content-Type", "text/plain");
  }

  private <T> T read(String path, TypeReference<T> form) {
    NodeResponse response = send(request(path).GET());
    try {
      return JSON.readValue(response.body(), form);
    } catch (IOException e) {
      throw new UncheckedIOException(path + " returned " + response, e);
    }
  }
}
