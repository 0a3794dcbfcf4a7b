package io.gramme.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cli.TestCertificates;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Encrypted connections above the limit. The node must still respond to health checks. */
@Tag("security")
class ManyHttpsConnectionsTest {

  private static final String CHECK = "GET /health/live HTTP/1.1";

  /** A number above the limit, the reserve, and the connections that are closing. */
  private static final int CONNECTION_COUNT = 300;

  private static final int CLIENTS = 8;

  private static SSLContext client;
  @AutoClose private static RunningServer server;

  private final List<RawConnection> open = new ArrayList<>();

  @BeforeAll
  static void start() {
    TestCertificates certificates = TestCertificates.shared();
    client = certificates.client();
    server = RunningServer.with(certificates.ofNode("ann") + "gramme.http.max-connections = 4");
  }

  @AfterEach
  void closeAll() {
    open.forEach(RawConnection::close);
  }

  private RawConnection connect() {
    open.add(server.connect(client));
    return open.get(open.size() - 1);
  }

  private void isHealthy() {
    assertThat(server.send(CHECK).status()).isEqualTo(200);
    assertThat(connect().send(CHECK).status()).isEqualTo(200);
  }

  @Test
  void closesTheConnectionThatHasBeenIdleForTheLongest() {
    RawConnection first = connect();
    assertThat(first.send(CHECK).status()).isEqualTo(200);
    for (int i = 0; i < CONNECTION_COUNT; i++) connect();
    assertThat(first.isAtEnd()).isTrue();
    isHealthy();
  }

  /** Each new client waits only for the handshakes before its own. */
  @Test
  void completesHandshakeWhileOthersConnectWithoutPause() throws Exception {
    AtomicBoolean isEnding = new AtomicBoolean();
    ExecutorService others = Executors.newFixedThreadPool(CLIENTS);
    try {
      for (int i = 0; i < CLIENTS; i++)
        others.execute(() -> {
          while (!isEnding.get()) server.connect(client).close();
        });
      for (int i = 0; i < CLIENTS; i++) isHealthy();
    } finally {
      isEnding.set(true);
      others.shutdown();
      assertThat(others.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
    }
  }

  @Test
  void respondsToHealthCheckWhileHandshakesAreIncomplete() {
    for (int i = 0; i < CONNECTION_COUNT; i++) {
      open.add(server.connect());
      open.get(i).write("\u0016\u0003\u0001");
    }
    isHealthy();
  }
}
