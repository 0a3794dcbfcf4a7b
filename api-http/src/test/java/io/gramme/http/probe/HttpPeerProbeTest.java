package io.gramme.http.probe;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.gramme.core.model.NodeId;
import io.gramme.documents.NodeSelf;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class HttpPeerProbeTest {

  private static Optional<NodeSelf> probe(String hostPort) throws Exception {
    return probe(hostPort, Duration.ofMinutes(1));
  }

  private static Optional<NodeSelf> probe(String hostPort, Duration timeout) throws Exception {
    try (HttpPeerProbe probe = new HttpPeerProbe(timeout, Map.of(), Optional.empty())) {
      return probe
          .probe(hostPort, new NodeId("ann"))
          .toCompletableFuture()
          .get(30, TimeUnit.SECONDS);
    }
  }

  private static Optional<NodeSelf> probePeerThatReturns(int status, String body) throws Exception {
    HttpServer peer =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    peer.createContext(
        "/internal/self",
        exchange -> {
          byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
          exchange.sendResponseHeaders(status, bytes.length);
          try (var out = exchange.getResponseBody()) {
            out.write(bytes);
          } catch (IOException leftEarly) {
            assertThat(bytes.length).isGreaterThan(64 * 1024);
          }
        });
    peer.start();
    try {
      return probe("127.0.0.1:" + peer.getAddress().getPort());
    } finally {
      peer.stop(0);
    }
  }

  @Test
  void returnsDocumentOfPeer() throws Exception {
    assertThat(probePeerThatReturns(200, "{\"id\":\"ann\",\"incarnation\":7}"))
        .map(NodeSelf::id)
        .contains("ann");
  }

  @Test
  void returnsNothingForInvalidResponse() throws Exception {
    assertThat(probePeerThatReturns(200, "[1,2]")).isEmpty();
    assertThat(probePeerThatReturns(200, "not json")).isEmpty();
    assertThat(probePeerThatReturns(200, "{\"id\":7}")).isEmpty();
    assertThat(probePeerThatReturns(503, "{\"id\":\"ann\"}")).isEmpty();
    assertThat(probePeerThatReturns(200, "{\"id\":\"" + "x".repeat(70_000) + "\"}")).isEmpty();
  }

  @Test
  void returnsNothingWhenPeerDoesNotRespondInTime() throws Exception {
    try (ServerSocket socket = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
      assertThat(probe("127.0.0.1:" + socket.getLocalPort(), Duration.ofMillis(500))).isEmpty();
    }
  }

  @Test
  void returnsNothingWhenNoNodeListens() throws Exception {
    // A bound socket that does not listen refuses connections, and no other test gets its port.
    try (Socket bound = new Socket()) {
      bound.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      assertThat(probe("127.0.0.1:" + bound.getLocalPort())).isEmpty();
    }
    assertThat(probe("not a host")).isEmpty();
    assertThat(probe("")).isEmpty();
  }
}
