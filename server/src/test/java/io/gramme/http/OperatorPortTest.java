package io.gramme.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.process.WholeNode;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A node with separate ports for clients and operators. */
class OperatorPortTest {

  private static final List<String> FOR_CLIENTS =
      List.of(
          "/",
          "/ping",
          "/openapi.json",
          "/health/live",
          "/health/ready",
          "/health/settled",
          "/health/may-stop",
          "/buckets?buckets=true",
          "/buckets/b/props",
          "/buckets/b/keys/k",
          "/riak/b/k",
          "/types",
          "/types/default/props",
          "/types/default/buckets/b/keys/k",
          "/admin/ring",
          "/admin/ring/",
          "/internal/self");

  /** Also for clients, but this node has no certificate. */
  private static final List<String> WITH_CERTIFICATE =
      List.of("/admin/security/ca", "/internal/enrol");

  @AutoClose private static RunningServer server;
  private static int port;

  @BeforeAll
  static void start() throws Exception {
    port = WholeNode.freePort();
    server = RunningServer.with("gramme.operators.port = " + port);
    server.send("PUT /buckets/b/keys/k HTTP/1.1\nContent-Type: text/plain\n\nhello");
  }

  private static RawResponse sendToOperators(String request) {
    return sendTo(port, request);
  }

  private static RawResponse sendTo(int anyPort, String request) {
    try (RawConnection connection = new RawConnection(anyPort)) {
      return connection.send(request);
    }
  }

  static Stream<String> forClients() {
    return FOR_CLIENTS.stream();
  }

  @ParameterizedTest
  @MethodSource("forClients")
  void servesClientRoutesOnBothPorts(String path) {
    assertThat(server.send("GET " + path + " HTTP/1.1").status()).isEqualTo(200);
    assertThat(server.send("HEAD " + path + " HTTP/1.1").status()).isEqualTo(200);
    assertThat(sendToOperators("GET " + path + " HTTP/1.1").status()).isEqualTo(200);
  }

  /** Uses the table of routes, so that it covers new routes. */
  @Test
  void servesOtherRoutesOnlyOnOperatorPort() {
    for (String path : server.paths()) {
      if (FOR_CLIENTS.contains(path) || WITH_CERTIFICATE.contains(path)) continue;
      for (String method : List.of("GET", "POST", "PUT", "DELETE")) {
        RawResponse response = server.send(method + " " + path + " HTTP/1.1\n\n");
        assertThat(response.status()).as(method + " " + path).isEqualTo(404);
        assertThat(response.body()).contains("gramme.operators.port");
        assertThat(sendToOperators(method + " " + path + " HTTP/1.1\n\n").body())
            .as(method + " " + path)
            .doesNotContain("gramme.operators.port");
      }
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "POST /admin/ring",
        "PUT /internal/self",
        "GET /admin",
        "GET /admin/ring/changes",
        "GET //admin/members",
        "GET /%61dmin/members",
        "GET /ui",
        "GET /nosuch"
      })
  void returns404OnClientPortForOperatorRequests(String request) {
    assertThat(server.send(request + " HTTP/1.1\n\n").status()).isEqualTo(404);
  }

  @Test
  void returnsOperatorPortOnBothPorts() {
    String field = "\"operator_port\":" + port;
    assertThat(server.send("GET /internal/self HTTP/1.1").body()).contains(field);
    assertThat(sendToOperators("GET /internal/self HTTP/1.1").body()).contains(field);
  }

  @Test
  void rejectsPagesOfOtherSitesOnOperatorPort() {
    assertThat(sendToOperators("GET /admin/members HTTP/1.1\nHost: evil.example").status())
        .isEqualTo(421);
    assertThat(
            sendToOperators("DELETE /admin/ring/changes HTTP/1.1\nOrigin: http://evil.example")
                .status())
        .isEqualTo(403);
  }

  /** Clients use the network address of the node; operators use only its loopback address. */
  @Test
  void rejectsUnknownNamesOnLoopbackOperatorPort() throws Exception {
    int free = WholeNode.freePort();
    String settings = "gramme.http.host = \"0.0.0.0\"\ngramme.operators.host = \"127.0.0.1\"\n";
    try (RunningServer open = RunningServer.with(settings + "gramme.operators.port = " + free)) {
      String request = "GET /ping HTTP/1.1\nHost: balancer.example";
      assertThat(open.send(request).status()).isEqualTo(200);
      assertThat(sendTo(free, request).status()).isEqualTo(421);
    }
  }
}
