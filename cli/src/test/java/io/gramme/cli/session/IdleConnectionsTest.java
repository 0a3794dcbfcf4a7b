package io.gramme.cli.session;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class IdleConnectionsTest {

  private static final String RECORDS = "/buckets/b/records?names=AA";
  private static final int REQUESTS = 10;

  private final NodeClient client = HttpNodeClient.withTimeout(Duration.ofSeconds(30));
  private final Set<Integer> clientPorts = ConcurrentHashMap.newKeySet();
  private HttpServer server;

  @BeforeEach
  void start() throws IOException {
    listenAt(0);
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  @Test
  void requestsForRecordsShareConnections() throws Exception {
    for (int i = 0; i < REQUESTS; i++) get(RECORDS);
    assertThat(clientPorts).hasSizeLessThan(REQUESTS);
  }

  @Test
  void otherRequestsHaveTheirOwnConnections() throws Exception {
    for (int i = 0; i < REQUESTS; i++) get("/buckets/b/keys/k");
    assertThat(clientPorts).hasSize(REQUESTS);
  }

  @Test
  void replacesAConnectionThatTheNodeHasClosed() throws Exception {
    get(RECORDS);
    server.stop(0);
    listenAt(server.getAddress().getPort());
    get(RECORDS);
    assertThat(clientPorts).hasSize(2);
  }

  private void get(String path) throws NodeUnreachableException {
    String node = "127.0.0.1:" + server.getAddress().getPort();
    assertThat(client.exchange(node, ObjectRequest.of("GET", path)).isDone()).isTrue();
  }

  private void listenAt(int port) throws IOException {
    server = HttpServer.create(new InetSocketAddress("127.0.0.1", port), 0);
    server.createContext(
        "/",
        exchange -> {
          clientPorts.add(exchange.getRemoteAddress().getPort());
          exchange.sendResponseHeaders(204, -1);
          exchange.close();
        });
    server.start();
  }
}
