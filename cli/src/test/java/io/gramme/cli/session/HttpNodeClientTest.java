package io.gramme.cli.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

class HttpNodeClientTest {

  private static final HttpNodeClient CLIENT = HttpNodeClient.withTimeout(Duration.ofSeconds(10));

  @Test
  void sendsAndReceivesJson() throws Exception {
    HttpServer node =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    node.createContext(
        "/admin/ring/join",
        exchange -> {
          byte[] sent = exchange.getRequestBody().readAllBytes();
          String type = exchange.getRequestHeaders().getFirst("Content-Type");
          String received =
              exchange.getRequestMethod() + " " + type + " " + new String(sent, "UTF-8");
          byte[] body =
              ("{\"received\":\"" + received.replace("\"", "'") + "\"}")
                  .getBytes(StandardCharsets.UTF_8);
          exchange.sendResponseHeaders(409, body.length);
          exchange.getResponseBody().write(body);
          exchange.close();
        });
    node.start();
    try {
      String address = "127.0.0.1:" + node.getAddress().getPort();
      NodeResponse response =
          CLIENT.send(address, "POST", "/admin/ring/join", NodeSession.document("seed", "h1:1"));
      assertThat(response.status()).isEqualTo(409);
      assertThat(response.tree().path("received").asText())
          .isEqualTo("POST application/json {'seed':'h1:1'}");
    } finally {
      node.stop(0);
    }
  }

  @Test
  void namesProtocolBuffersPortIfResponseIsNotHttp() throws Exception {
    byte[] errorFrame = {0, 0, 0, 7, 0, 0x0a, 2, 'n', 'o', 0x10, 0};
    try (ServerSocket port = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      FutureTask<byte[]> node =
          new FutureTask<>(() -> {
            try (Socket client = port.accept()) {
              client.getOutputStream().write(errorFrame);
              return client.getInputStream().readAllBytes();
            }
          });
      new Thread(node).start();
      NodeSession session = new NodeSession(CLIENT, "127.0.0.1:" + port.getLocalPort());
      assertThatThrownBy(() -> session.get("/admin/ring"))
          .isInstanceOf(NodeUnreachableException.class)
          .hasMessageContainingAll("Protocol Buffers port", "HTTP port");
    }
  }

  @Test
  void namesNodeThatDoesNotAnswer() throws IOException {
    // A bound socket that does not listen refuses connections, and no other test gets its port.
    try (Socket bound = new Socket()) {
      bound.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      String address = "127.0.0.1:" + bound.getLocalPort();
      assertThatThrownBy(() -> new NodeSession(CLIENT, address).get("/admin/ring"))
          .isInstanceOf(NodeUnreachableException.class)
          .hasMessageStartingWith("The node at " + address + " does not answer");
    }
  }
}
