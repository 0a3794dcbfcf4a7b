package io.gramme.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gramme.cli.TestCertificates;
import io.gramme.core.model.Key;
import io.gramme.request.coordination.ReadOutcome;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The port and its connections stay open while the node restarts its actor system. */
@Tag("cluster")
class ActorRestartTest {
  private static final String GET = "GET /buckets/b/keys/k HTTP/1.1";
  private static final String REST = "\r\nHost: localhost\r\n\r\n";
  private static final String LARGE_PUT =
      "PUT /buckets/b/keys/large HTTP/1.1\r\nHost: localhost\r\nContent-Type: a/b\r\n"
          + "Content-Length: 200000\r\n\r\n"
          + "x".repeat(200_000);

  private static String certificate;
  private static SSLContext client;

  private RunningServer server;

  @BeforeAll
  static void createCertificates() {
    TestCertificates certificates = TestCertificates.shared();
    certificate = certificates.ofNode("ann");
    client = certificates.client();
  }

  @BeforeEach
  void start() {
    server = RunningServer.with(certificate + "gramme.http.shutdown-timeout = 4s");
  }

  @AfterEach
  void stop() {
    server.close();
  }

  @Test
  void servesOpenConnectionsAfterEachRestart() {
    try (RawConnection plain = server.connect();
        RawConnection encrypted = server.connect(client);
        RawConnection afterLargeBody = server.connect(client)) {
      afterLargeBody.write(LARGE_PUT);
      assertThat(afterLargeBody.read(false).status()).isEqualTo(204);
      for (int restarts = 0; restarts < 3; restarts++) {
        if (restarts > 0) {
          server.beginRestart();
          server = server.next();
        }
        for (RawConnection each : List.of(plain, encrypted, afterLargeBody))
          assertThat(each.send(GET).status()).as("after %d restarts", restarts).isEqualTo(404);
      }
    }
  }

  @Test
  void rejectsPlainRequestsAndDelaysEncryptedOnesWithoutActorSystem() {
    try (RawConnection plain = server.connect();
        RawConnection encrypted = server.connect(client)) {
      plain.send(GET);
      encrypted.send(GET);
      server.beginRestart();
      server.close();

      for (RawResponse response : List.of(plain.send(GET), server.send(GET))) {
        assertThat(response.status()).isEqualTo(503);
        assertThat(response.header("Retry-After")).isEqualTo("1");
      }
      assertThat(server.send("GET /health/live HTTP/1.1").status()).isEqualTo(200);
      encrypted.write(GET + REST);
      int port = server.port;
      CompletableFuture<RawResponse> waiting = CompletableFuture.supplyAsync(() -> get(port));

      server = server.next();
      assertThat(encrypted.read(false).status()).isEqualTo(404);
      assertThat(waiting.join().status()).isEqualTo(404);
    }
  }

  @Test
  void completesRequestsInFlightAndReturns503ForThoseThatTakeTooLong() {
    CompletableFuture<ReadOutcome> late = server.store.delayReads(Key.of("b", "late"));
    server.store.delayReads(Key.of("b", "never"));
    server.store.delayReads(Key.of("b", "never2"));
    try (RawConnection first = server.connect();
        RawConnection second = server.connect(client);
        RawConnection afterLargeBody = server.connect()) {
      afterLargeBody.write(LARGE_PUT);
      afterLargeBody.read(false);
      read(first, "late");
      read(second, "never");
      read(afterLargeBody, "never2");
      server.beginRestart();
      await().until(() -> server.send(GET).status() == 503);

      late.complete(new ReadOutcome.NotFound());
      assertThat(first.read(false).status()).isEqualTo(404);
      for (RawConnection each : List.of(second, afterLargeBody)) {
        RawResponse response = each.read(false);
        assertThat(response.status()).isEqualTo(503);
        assertThat(response.find("Retry-After")).as("the outcome is unknown").isEmpty();
      }
    }
    server = server.next();
  }

  private static RawResponse get(int port) {
    try (RawConnection connection = RawConnection.encrypted(port, client)) {
      return connection.send(GET);
    }
  }

  private void read(RawConnection connection, String key) {
    connection.write("GET /buckets/b/keys/" + key + " HTTP/1.1" + REST);
    await().until(() -> server.store.wasRead(Key.of("b", key)));
  }
}
