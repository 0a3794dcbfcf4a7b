package io.gramme.bench.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/** The requests of an operator to one node, as far as measurements need them. */
public final class NodeConsole {

  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final Duration ENROLMENT_TIMEOUT = Duration.ofMinutes(4);
  private static final int MAX_ATTEMPTS = 40;
  private static final long PAUSE_MILLIS = 250;

  private final ObjectMapper json = new ObjectMapper();
  private final HttpClient http;
  private final String url;
  private final Optional<String> authorization;

  /** Creates the console of a node. */
  public NodeConsole(Node node) {
    this("http://" + node, HttpClient.newBuilder(), Optional.empty());
  }

  /**
   * Creates the console of a node that accepts only https and known users.
   *
   * @param tls trusts the certificate of the node
   * @param authorization the value of the header {@code Authorization}
   */
  public NodeConsole(Node node, SSLContext tls, String authorization) {
    this("https://" + node, HttpClient.newBuilder().sslContext(tls), Optional.of(authorization));
  }

  private NodeConsole(String url, HttpClient.Builder http, Optional<String> authorization) {
    this.url = url;
    this.http = http.version(HttpClient.Version.HTTP_1_1).build();
    this.authorization = authorization;
  }

  /** Begins a request to a path, which is encoded and starts with a slash. */
  private HttpRequest.Builder request(String path) {
    HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url + path)).timeout(TIMEOUT);
    authorization.ifPresent(value -> request.header("Authorization", value));
    return request;
  }

  /** Whether the node responds. */
  public boolean answers() throws InterruptedException {
    try {
      return answer(reading("/ping")).statusCode() == 200;
    } catch (OperationFailedException e) {
      return false;
    }
  }

  /** The id of the node in the ring. */
  public String name() throws OperationFailedException, InterruptedException {
    return document("/internal/self").path("id").asText();
  }

  /** The address of the node's Protocol Buffers port, on the host of this console. */
  public Node protocolBuffersPort() throws OperationFailedException, InterruptedException {
    int port = document("/internal/self").path("pb_port").asInt();
    if (port == 0)
      throw new OperationFailedException(url + " has no Protocol Buffers port (gramme.pb.port)");
    return new Node(URI.create(url).getHost(), port);
  }

  /** Simulates a network partition from exactly these nodes. Requires {@code gramme.dev.faults}. */
  public void cutOff(String... names) throws OperationFailedException, InterruptedException {
    HttpRequest cut =
        request("/internal/cut?peers=" + String.join(",", names))
            .PUT(BodyPublishers.noBody())
            .build();
    int status = answer(cut).statusCode();
    if (status != 204)
      throw new OperationFailedException(
          url + " rejects a simulated partition with " + status + "; is it a development cluster?");
  }

  /**
   * Creates a bucket type with a convergent data type, unless it exists. The node rejects this
   * until it knows the versions of all members.
   *
   * @param dataType for example {@code set}
   */
  public void createType(String name, String dataType)
      throws OperationFailedException, InterruptedException {
    create(name, "\"datatype\":\"" + dataType + "\"");
  }

  /** Creates a consistent type in the same way, and waits until all replicas of the ring vote. */
  public void createConsistentType(String name)
      throws OperationFailedException, InterruptedException {
    create(name, "\"gramme_consistent\":true");
    long endNanos = System.nanoTime() + ENROLMENT_TIMEOUT.toNanos();
    while (document("/admin/overview").at("/ring/missing_votes").asInt(-1) != 0) {
      if (System.nanoTime() - endNanos > 0)
        throw new OperationFailedException(
            "replicas do not vote; see scripts/gramme status --cluster");
      Thread.sleep(PAUSE_MILLIS);
    }
  }

  private void create(String name, String property)
      throws OperationFailedException, InterruptedException {
    HttpRequest create =
        request("/types/" + name)
            .header("Content-Type", "application/json")
            .POST(BodyPublishers.ofString("{\"props\":{" + property + "}}"))
            .build();
    for (int attempt = 1; ; attempt++) {
      HttpResponse<byte[]> answer = answer(create);
      String text = new String(answer.body(), StandardCharsets.UTF_8).strip();
      if (answer.statusCode() == 204
          || answer.statusCode() == 409
              && answer(request("/types/" + name).build()).statusCode() == 200) return;
      if (attempt == MAX_ATTEMPTS) throw new OperationFailedException(create.uri() + ": " + text);
      Thread.sleep(PAUSE_MILLIS);
    }
  }

  private JsonNode document(String path) throws OperationFailedException, InterruptedException {
    return parsed(answer(reading(path)));
  }

  private HttpRequest reading(String path) {
    return request(path).header("Accept", "application/json").build();
  }

  private HttpResponse<byte[]> answer(HttpRequest request)
      throws OperationFailedException, InterruptedException {
    try {
      return http.send(request, BodyHandlers.ofByteArray());
    } catch (IOException e) {
      throw new OperationFailedException(request.uri() + ": " + e);
    }
  }

  private JsonNode parsed(HttpResponse<byte[]> answer) throws OperationFailedException {
    try {
      if (answer.statusCode() == 200) return json.readTree(answer.body());
    } catch (IOException e) {
      throw new OperationFailedException(answer.uri() + ": " + e);
    }
    throw new OperationFailedException(
        answer.uri()
            + ": "
            + answer.statusCode()
            + " "
            + new String(answer.body(), StandardCharsets.UTF_8).strip());
  }
}
