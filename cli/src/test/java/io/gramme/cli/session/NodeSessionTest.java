package io.gramme.cli.session;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class NodeSessionTest {

  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

  /** The port of a paused process accepts connections, and nothing reads from them. */
  @Test
  void doesNotWaitLongForPausedMember() throws IOException, NodeUnreachableException {
    HttpServer asked = HttpServer.create(new InetSocketAddress(LOOPBACK, 0), 0);
    try (ServerSocket paused = new ServerSocket(0, 1, LOOPBACK)) {
      byte[] members =
          "[{'id':'n1','self':true},{'id':'n2','reachable':false,'http':'127.0.0.1:%d'}]"
              .formatted(paused.getLocalPort())
              .replace('\'', '"')
              .getBytes(StandardCharsets.UTF_8);
      asked.createContext(
          "/",
          exchange -> {
            exchange.getResponseHeaders().add("Content-Type", "application/json");
            exchange.sendResponseHeaders(200, members.length);
            exchange.getResponseBody().write(members);
            exchange.close();
          });
      asked.start();
      NodeClient client = HttpNodeClient.withTimeout(Duration.ofSeconds(40));
      NodeSession session = new NodeSession(client, "127.0.0.1:" + asked.getAddress().getPort());
      long startNanos = System.nanoTime();
      JsonNode nodes = session.sendToAll("GET", "/admin/hints").tree().path("nodes");
      assertThat(Duration.ofNanos(System.nanoTime() - startNanos))
          .isLessThan(Duration.ofSeconds(20));
      assertThat(nodes.get(0).has("answer")).isTrue();
      assertThat(nodes.get(1).path("error").asText()).contains("does not answer");
    } finally {
      asked.stop(0);
    }
  }
}
