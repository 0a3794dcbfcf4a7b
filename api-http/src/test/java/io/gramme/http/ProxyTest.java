package io.gramme.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the example of a proxy in the manual, in an nginx that compresses all other sites. */
@Tag("ports")
class ProxyTest {

  private static final Path NGINX = Path.of("/usr/sbin/nginx");
  private static final String KEYS = "/buckets/b/keys/";
  private static final String PROXIED = "/gramme" + KEYS;
  private static final String TEXT = " HTTP/1.1\nContent-Type: text/plain\n";

  /** One process, with all its files in one folder. */
  private static final String FRAME =
      """
      daemon off;
      master_process off;
      user %s;
      pid nginx.pid;
      events {}
      http {
        access_log off;
        client_body_temp_path body;
        proxy_temp_path proxy;
        fastcgi_temp_path fastcgi;
        scgi_temp_path scgi;
        uwsgi_temp_path uwsgi;
        gzip on;
        gzip_types *;
        %s
      }
      """;

  @AutoClose private static RunningServer server;
  private static Process nginx;
  private static int port;

  @BeforeAll
  static void start(@TempDir Path folder) throws IOException {
    assertThat(NGINX).as("nginx, of Debian's package nginx-light").isExecutable();
    server = RunningServer.start();
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = free.getLocalPort();
    }
    Path conf = folder.resolve("nginx.conf");
    Files.writeString(conf, FRAME.formatted(System.getProperty("user.name"), example()));
    Path log = folder.resolve("log");
    nginx =
        new ProcessBuilder(NGINX.toString(), "-e", "stderr", "-p", folder + "/", "-c", "" + conf)
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    Awaitility.await()
        .ignoreException(UncheckedIOException.class)
        .until(() -> !nginx.isAlive() || send("GET /gramme/ping HTTP/1.1").status() == 200);
    assertThat(nginx.isAlive()).as(Files.readString(log)).isTrue();
  }

  @AfterAll
  static void stop() throws InterruptedException {
    if (nginx != null) nginx.destroyForcibly().waitFor();
  }

  /** The example with the addresses of this test. */
  private static String example() throws IOException {
    String manual = Files.readString(Path.of("../docs/operate/install.md"));
    return manual
        .split("```nginx\n", 2)[1]
        .split("```", 2)[0]
        .replaceAll("h[0-9]:8098", "127.0.0.1:" + server.port)
        .replace("listen 8080", "listen 127.0.0.1:" + port);
  }

  private static RawResponse send(String request) {
    try (RawConnection connection = new RawConnection(port)) {
      return connection.send(request);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"a%2Bb", "c+d", "e%2F%2Ff", "g%3Fh%23", "100%2525", "%FF%0A", "%2E%2E"})
  void keepsTheNameOfAKey(String key) {
    assertThat(send("PUT " + PROXIED + key + TEXT + "\n" + key).status()).isEqualTo(204);
    assertThat(server.send("GET " + KEYS + key + " HTTP/1.1").body()).isEqualTo(key);
  }

  @Test
  void forwardsParameters() {
    assertThat(send("PUT " + PROXIED + "k?returnbody=true" + TEXT + "\nx").body()).isEqualTo("x");
  }

  @ParameterizedTest
  @ValueSource(ints = {100, 5_000})
  void returnsATagThatMatchesInAWrite(int bytes) {
    String key = PROXIED + "tag-" + bytes;
    send("PUT " + key + TEXT + "\n" + "x".repeat(bytes));
    String tag = send("GET " + key + " HTTP/1.1\nAccept-Encoding: gzip").header("ETag");
    assertThat(send("PUT " + key + TEXT + "If-Match: " + tag + "\n\ny").status()).isEqualTo(204);
  }

  @Test
  void forwardsIndexesAndTheLargestKeysMetadataAndValues() {
    String key = PROXIED + "%2B".repeat(4_096);
    String note = "n".repeat(60_000);
    String value = "v".repeat(1 << 20);
    String headers = "X-Riak-Index-age_int: 7\nX-Riak-Meta-Note: " + note + "\n";
    assertThat(send("PUT " + key + TEXT + headers + "\n" + value).status()).isEqualTo(204);
    RawResponse read = send("GET " + key + " HTTP/1.1");
    assertThat(read.header("X-Riak-Index-age_int")).isEqualTo("7");
    assertThat(read.header("X-Riak-Meta-Note")).hasSameSizeAs(note);
    assertThat(read.body()).hasSameSizeAs(value);
  }

  @Test
  void returnsTheLocationOfAGeneratedKeyWithThePrefix() {
    String location = send("POST /gramme/buckets/b/keys" + TEXT + "\nnew").header("Location");
    assertThat(location).startsWith(PROXIED);
    assertThat(send("GET " + location + " HTTP/1.1").body()).isEqualTo("new");
  }

  @Test
  void acceptsWritesOfAPageOfTheProxy() {
    String site = "Host: localhost:8080\nOrigin: http://localhost:8080\n";
    assertThat(send("PUT " + PROXIED + "page" + TEXT + site + "\nx").status()).isEqualTo(204);
  }
}
