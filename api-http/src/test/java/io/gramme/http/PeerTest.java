package io.gramme.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.gramme.cli.TestCertificates;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.HexFormat;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSession;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the server knows about the sender of a request. */
@Tag("security")
class PeerTest {

  private static final String GET = "GET / HTTP/1.1";
  private static final String SHOP = "127.0.0.1 encrypted gramme:user:shop";

  /** The node reads changed files within ten seconds. */
  private static final Duration RELOAD = Duration.ofSeconds(30);

  @TempDir private static Path folder;

  private static TestCertificates certificates;
  private static String certificate;
  @AutoClose private static PeerServer server;

  @BeforeAll
  static void start() {
    certificates = TestCertificates.create(folder.resolve("ca"));
    certificate = certificates.ofNode("ann");
    server = PeerServer.start(certificate);
  }

  private static String peer(SSLContext client, String version) {
    try (RawConnection connection = RawConnection.encrypted(server.port, client, version)) {
      return connection.send(GET).body();
    }
  }

  @Test
  void namesAddressOfPlainConnection() {
    try (RawConnection connection = server.connect()) {
      assertThat(connection.send(GET).body()).isEqualTo("127.0.0.1 plain");
    }
  }

  @Test
  void namesSenderOfLargeBody() {
    try (RawConnection connection = server.connect(certificates.client())) {
      String request = "PUT / HTTP/1.1\n\n" + "x".repeat(100_000);
      assertThat(connection.send(request).body()).isEqualTo("127.0.0.1 encrypted");
    }
  }

  /** The second connection resumes the session of the first. */
  @ParameterizedTest
  @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
  void namesUserInCertificate(String version) {
    SSLContext shop = certificates.client(certificates.ofUser("shop"));
    assertThat(peer(shop, version)).isEqualTo(SHOP);
    assertThat(peer(shop, version)).isEqualTo(SHOP);
  }

  /** The session of this client cannot be changed. */
  @Test
  void namesNodeInSessionOfHttpClient() throws Exception {
    HttpClient http = HttpClient.newBuilder().sslContext(certificates.client()).build();
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("https://localhost:" + server.port)).build();
    SSLSession session =
        http.send(request, HttpResponse.BodyHandlers.discarding()).sslSession().orElseThrow();
    assertThat(server.certificates.orElseThrow().identity(session)).contains("gramme:node:ann");
  }

  @Test
  void rejectsCertificateOfOtherAuthority() {
    TestCertificates others = TestCertificates.create(folder.resolve("other"));
    SSLContext client = certificates.client(others.ofUser("shop"));
    assertThatThrownBy(() -> peer(client, "TLSv1.3")).isInstanceOf(UncheckedIOException.class);
    assertThat(peer(certificates.client(), "TLSv1.3")).isEqualTo("127.0.0.1 encrypted");
  }

  @Test
  void removesIdentityFromOpenConnectionWhenCertificateIsRevoked() throws Exception {
    Path user = certificates.ofUser("former");
    try (RawConnection connection = server.connect(certificates.client(user))) {
      assertThat(connection.send(GET).body()).endsWith("gramme:user:former");
      byte[] encoded =
          CertificateFactory.getInstance("X.509")
              .generateCertificate(Files.newInputStream(user.resolve("user.pem")))
              .getEncoded();
      byte[] fingerprint = MessageDigest.getInstance("SHA-256").digest(encoded);
      Files.writeString(
          folder.resolve("ca/nodes/ann/revoked"), HexFormat.of().formatHex(fingerprint));
      await().atMost(RELOAD).until(() -> connection.send(GET).body().equals("127.0.0.1 encrypted"));
    }
  }

  @ParameterizedTest
  @CsvSource({"127.0.0.0/8, encrypted, 0", "10.0.0.0/8, plain, 2"})
  void countsPlainRequestsExceptFromNetworkOfProxy(String network, String security, int count) {
    try (PeerServer other = PeerServer.start("gramme.http.plain-from = [\"" + network + "\"]");
        RawConnection connection = other.connect()) {
      for (int i = 0; i < 2; i++)
        assertThat(connection.send(GET).body()).isEqualTo("127.0.0.1 " + security);
      connection.send("GET /ping HTTP/1.1");
      assertThat(other.plainRequests().count()).isEqualTo(count);
    }
  }
}
