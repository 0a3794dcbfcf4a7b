package io.gramme.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Pipelined requests, and request heads that are too large or incomplete. */
class PipeliningTest {

  private static final String PING = "GET /ping HTTP/1.1\r\nHost: localhost\r\n\r\n";
  private static final String LARGE = "x".repeat(100_000);
  private static final int HEAD_LIMIT = 256 << 10;

  @AutoClose private static RunningServer server;

  @BeforeAll
  static void start() {
    server = RunningServer.start();
  }

  @Test
  void respondsInOrderTo5000PipelinedRequests() {
    try (RawConnection connection = server.connect()) {
      connection.write(PING.repeat(5_000) + "GET /types HTTP/1.1\r\nHost: localhost\r\n\r\n");
      for (int i = 0; i < 5_000; i++) assertThat(connection.read(false).body()).isEqualTo("OK");
      assertThat(connection.read(false).body()).contains("types");
    }
  }

  /** The acceptor responds to health checks itself, until the connection has a stream. */
  @Test
  void sendsSameHealthChecksWithAndWithoutStream() {
    List<String> requests =
        List.of(
            "GET /ping HTTP/1.1",
            "HEAD /ping HTTP/1.1",
            "GET /health/live HTTP/1.1",
            "HEAD /health/ready HTTP/1.1");
    try (RawConnection connection = server.connect()) {
      List<RawResponse> before = requests.stream().map(connection::send).toList();
      assertThat(connection.send("GET /types HTTP/1.1").status()).isEqualTo(200);
      List<RawResponse> after = requests.stream().map(connection::send).toList();
      assertThat(after.stream().map(PipeliningTest::withoutDate))
          .containsExactlyElementsOf(before.stream().map(PipeliningTest::withoutDate).toList());
    }
  }

  @Test
  void respondsInOrderToPipelinedRequestsForSmallAndLargeValues() {
    store("large", LARGE);
    String large = "GET /buckets/b/keys/large HTTP/1.1\r\nHost: localhost\r\n\r\n";
    try (RawConnection connection = server.connect()) {
      connection.write((PING + large + large + PING).repeat(20));
      for (int i = 0; i < 20; i++) {
        assertThat(connection.read(false).body()).isEqualTo("OK");
        assertThat(connection.read(false).body()).isEqualTo(LARGE);
        assertThat(connection.read(false).body()).isEqualTo(LARGE);
        assertThat(connection.read(false).body()).isEqualTo("OK");
      }
    }
  }

  private static void store(String key, String value) {
    server.send("PUT /buckets/b/keys/" + key + " HTTP/1.1\nContent-Type: text/plain\n\n" + value);
  }

  /** The order of header lines has no meaning. */
  private static RawResponse withoutDate(RawResponse response) {
    List<String> lines =
        response.headerLines().stream().filter(it -> !it.startsWith("Date: ")).sorted().toList();
    return new RawResponse(response.status(), lines, response.body());
  }

  @Test
  void announcesEndOfConnectionWhenItDropsPipelinedRequests() {
    String padded =
        "GET /types HTTP/1.1\r\nHost: localhost\r\nX: " + "x".repeat(1_000) + "\r\n\r\n";
    try (RunningServer small = RunningServer.with("gramme.http.bytes-in-flight-limit = 2 KiB");
        RawConnection connection = small.connect()) {
      // Only an idle stream reads so many requests at once.
      connection.send("GET /types HTTP/1.1");
      connection.write(padded.repeat(60));
      RawResponse response;
      do {
        response = connection.read(false);
        assertThat(response.status()).isEqualTo(200);
      } while (response.find("Connection").isEmpty());
      assertThat(response.header("Connection")).isEqualTo("close");
      assertThat(connection.isAtEnd()).isTrue();
    }
  }

  @Test
  void respondsToEarlierRequestsBeforeRejection() {
    try (RawConnection connection = server.connect()) {
      connection.write(PING + PING + "nonsense\r\n\r\n" + PING);
      assertThat(connection.read(false).status()).isEqualTo(200);
      assertThat(connection.read(false).status()).isEqualTo(200);
      assertThat(connection.read(false).status()).isEqualTo(400);
      assertThat(connection.isAtEnd()).isTrue();
    }
  }

  @Test
  void returns431AfterClientHasSentTooLargeHead() {
    try (RawConnection connection = server.connect()) {
      connection.write("GET /ping HTTP/1.1\r\nHost: localhost\r\n");
      String header = ": " + "f".repeat(60_000) + "\r\n";
      for (int i = 0; i < 200; i++) connection.write("X-" + i + header);
      connection.write("\r\n");
      RawResponse response = connection.read(false);
      assertThat(response.status()).isEqualTo(431);
      assertThat(response.body()).contains(String.valueOf(HEAD_LIMIT));
      assertThat(response.header("Connection")).isEqualTo("close");
      assertThat(connection.isAtEnd()).isTrue();
    }
  }

  @Test
  void returns431WhenHeadExceedsLimitByOneByte() {
    String start = "GET /ping HTTP/1.1\r\nHost: localhost\r\n";
    String headers = ("X: " + "f".repeat(50_000) + "\r\n").repeat(5);
    int rest = HEAD_LIMIT - start.length() - headers.length() - "Y: \r\n\r\n".length();
    for (int more = 0; more < 2; more++) {
      try (RawConnection connection = server.connect()) {
        connection.write(start + headers + "Y: " + "f".repeat(rest + more) + "\r\n\r\n");
        assertThat(connection.read(false).status()).isEqualTo(more == 0 ? 200 : 431);
      }
    }
  }

  @Test
  void returns408WhenHeadDoesNotArrive() {
    try (RunningServer strict = RunningServer.with("gramme.http.header-timeout = 1s");
        RawConnection connection = strict.connect()) {
      connection.write("GET /ping HTTP/1.1\r\nHost: ");
      assertThat(connection.read(false).status()).isEqualTo(408);
      assertThat(connection.isAtEnd()).isTrue();
    }
  }
}
