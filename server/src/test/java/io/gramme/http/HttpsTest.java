package io.gramme.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.gramme.cli.TestCertificates;
import io.gramme.core.model.Key;
import io.gramme.process.WholeNode;
import io.gramme.request.coordination.ReadOutcome;
import java.io.UncheckedIOException;
import java.security.cert.Certificate;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Requests over TLS, on the port that also accepts plain HTTP. */
@Tag("cluster")
class HttpsTest {

  private static final String HOST = "Host: localhost\r\n";
  private static final String PING = "GET /ping HTTP/1.1\r\n" + HOST + "\r\n";
  private static final String PUT = "PUT /buckets/b/keys/k HTTP/1.1\nContent-Type: a/b\n";
  private static final int PIPELINED = 2_000;

  /** The first byte of a TLS message with the reason for the end of a connection. */
  private static final int ALERT = 0x15;

  private static String certificate;
  private static SSLContext client;
  @AutoClose private static RunningServer server;

  @BeforeAll
  static void start() {
    TestCertificates certificates = TestCertificates.shared();
    certificate = certificates.ofNode("ann");
    client = certificates.client();
    server = RunningServer.with(certificate);
  }

  /** Other tests must not use it: a handshake on a busy machine can exceed this timeout. */
  private static RunningServer withShortTimeout() {
    return RunningServer.with(certificate + "gramme.http.header-timeout = 1s");
  }

  private static RawConnection connect(String version) {
    return RawConnection.encrypted(server.port, client, version);
  }

  @ParameterizedTest
  @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
  void storesAndReturnsLargeValue(String version) {
    String value = "0123456789abcdef".repeat(65_536);
    try (RawConnection connection = connect(version)) {
      for (int i = 0; i < 3; i++) {
        assertThat(connection.send(PUT + "\n" + value).status()).isEqualTo(204);
        assertThat(connection.send("GET /buckets/b/keys/k HTTP/1.1").body()).isEqualTo(value);
      }
    }
    assertThat(server.send("GET /buckets/b/keys/k HTTP/1.1").body()).isEqualTo(value);
  }

  /** The server then computes no signature. */
  @ParameterizedTest
  @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
  void resumesSessionOfClientThatReconnects(String version) {
    Certificate first;
    try (RawConnection connection = connect(version)) {
      assertThat(connection.send("GET /ping HTTP/1.1").status()).isEqualTo(200);
      first = connection.certificate();
    }
    try (RawConnection connection = connect(version)) {
      assertThat(connection.send("GET /ping HTTP/1.1").status()).isEqualTo(200);
      assertThat(connection.certificate()).isSameAs(first);
    }
  }

  @Test
  void rejectsOldVersionOfTls() {
    assertThatThrownBy(() -> connect("TLSv1.1")).isInstanceOf(UncheckedIOException.class);
  }

  @Test
  void respondsInOrderToPipelinedRequests() {
    try (RawConnection connection = server.connect(client)) {
      connection.write(PING.repeat(PIPELINED) + "GET /types HTTP/1.1\r\n" + HOST + "\r\n");
      for (int i = 0; i < PIPELINED; i++) assertThat(connection.read(false).body()).isEqualTo("OK");
      assertThat(connection.read(false).body()).contains("types");
    }
  }

  @Test
  void returnsContinueWhenClientExpectsIt() {
    try (RawConnection connection = server.connect(client)) {
      connection.write(
          (PUT + "Expect: 100-continue\nContent-Length: 2\n").replace("\n", "\r\n")
              + HOST
              + "\r\n");
      assertThat(connection.read(false).status()).isEqualTo(100);
      connection.write("hi");
      assertThat(connection.read(false).status()).isEqualTo(204);
    }
  }

  @Test
  void closesConnectionAfterRequestOfHttp10() {
    try (RawConnection connection = server.connect(client)) {
      connection.write("GET /ping HTTP/1.0\r\n\r\n");
      assertThat(connection.read(false).body()).isEqualTo("OK");
      assertThat(connection.isAtEnd()).isTrue();
    }
  }

  /** TLS 1.3 allows it. */
  @Test
  void respondsToClientThatHasClosedItsSide() {
    CompletableFuture<ReadOutcome> delayed = server.store.delayReads(Key.of("b", "half"));
    try (RawConnection connection = server.connect(client)) {
      connection.write("GET /buckets/b/keys/half HTTP/1.1\r\n" + HOST + "\r\n");
      await().until(() -> server.store.wasRead(Key.of("b", "half")));
      connection.finish();
      delayed.complete(new ReadOutcome.NotFound());
      assertThat(connection.read(false).status()).isEqualTo(404);
      assertThat(connection.isAtEnd()).isTrue();
    }
  }

  @Test
  void closesConnectionWhenHandshakeDoesNotEnd() {
    try (RunningServer strict = withShortTimeout();
        RawConnection connection = strict.connect()) {
      connection.write("\u0016\u0003\u0001");
      assertThat(connection.next()).isEqualTo(ALERT);
    }
  }

  @Test
  void rejectsMalformedHandshakeWithAlert() {
    try (RawConnection connection = server.connect()) {
      connection.write("\u0016\u0003\u0001\u0000\u0004abcd");
      assertThat(connection.next()).isEqualTo(ALERT);
    }
  }

  /** Each handshake costs the server more than the client. */
  @Test
  void closesConnectionAtSecondHandshake() {
    try (RawConnection connection = connect("TLSv1.2")) {
      assertThat(connection.send("GET /ping HTTP/1.1").status()).isEqualTo(200);
      assertThatThrownBy(
              () -> {
                connection.handshake();
                connection.send("GET /ping HTTP/1.1");
              })
          .isInstanceOf(UncheckedIOException.class);
    }
  }

  @Test
  void returns408WhenHeadDoesNotArrive() {
    try (RunningServer strict = withShortTimeout();
        RawConnection connection = strict.connect(client)) {
      connection.write("GET /ping HTTP/1.1\r\nHost: ");
      assertThat(connection.read(false).status()).isEqualTo(408);
      assertThat(connection.isAtEnd()).isTrue();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "https://localhost, 204",
    "https://localhost:443, 204",
    "https://localhost:8098, 403",
    "http://localhost, 403",
    "http://localhost:443, 403"
  })
  void acceptsWritesOnlyFromPagesOverHttps(String origin, int status) {
    try (RawConnection connection = server.connect(client)) {
      assertThat(connection.send(PUT + "Origin: " + origin + "\n\nv").status()).isEqualTo(status);
      assertThat(connection.send(PUT + "Referer: " + origin + "/page\n\nv").status())
          .isEqualTo(status);
    }
  }

  /** A link with a host or a scheme could be wrong behind a proxy. */
  @Test
  void returnsLinksWithoutHost() {
    try (RawConnection connection = server.connect(client)) {
      String create = "POST /buckets/b/keys HTTP/1.1\nContent-Type: a/b\n\nv";
      assertThat(connection.send(create).header("Location")).startsWith("/buckets/b/keys/");
      assertThat(connection.send("GET / HTTP/1.1").header("Link")).doesNotContain("://");
      assertThat(connection.send("GET https://localhost/ping HTTP/1.1").body()).isEqualTo("OK");
    }
  }

  @Test
  void servesOperatorPortOverHttps() throws Exception {
    int port = WholeNode.freePort();
    try (RunningServer other = RunningServer.with(certificate + "gramme.operators.port = " + port);
        RawConnection connection = RawConnection.encrypted(port, client)) {
      assertThat(connection.send("GET /admin/members HTTP/1.1").status()).isEqualTo(200);
      assertThat(other.send("GET /ping HTTP/1.1").status()).isEqualTo(200);
    }
  }

  @Test
  void completesRequestInFlightAtShutdown() {
    RunningServer ending = RunningServer.with(certificate);
    CompletableFuture<ReadOutcome> delayed = ending.store.delayReads(Key.of("b", "held"));
    try (RawConnection connection = ending.connect(client);
        RawConnection idle = ending.connect(client)) {
      connection.write("GET /buckets/b/keys/held HTTP/1.1\r\n" + HOST + "\r\n");
      await().until(() -> ending.store.wasRead(Key.of("b", "held")));
      ending.system.terminate();
      delayed.complete(new ReadOutcome.NotFound());
      assertThat(connection.read(false).status()).isEqualTo(404);
      assertThat(connection.isAtEnd()).isTrue();
      assertThat(idle.isAtEnd()).isTrue();
    }
    ending.close();
  }
}
