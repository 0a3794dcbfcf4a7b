package io.gramme.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Bodies and connections on the wire, with responses that are sent before the body has arrived. */
class FramingTest {

  private static final String HOST = "Host: localhost\r\n";
  private static final int LIMIT = 1024 * 1024;

  @AutoClose private static RunningServer server;

  @BeforeAll
  static void start() {
    server = RunningServer.with("gramme.http.bytes-in-flight-limit = 3000 KiB");
  }

  private static String put(String key, String headers) {
    return "PUT /buckets/f/keys/"
        + key
        + " HTTP/1.1\r\n"
        + HOST
        + "Content-Type: text/plain\r\n"
        + headers
        + "\r\n";
  }

  @Test
  void keepsConnectionOpenAfterErrorResponses() {
    try (RawConnection connection = server.connect()) {
      String body = "x".repeat(100_000);
      for (int i = 0; i < 3; i++) {
        for (String path :
            List.of("/nosuch", "/buckets/f/keys/k?w=bad", "/types/no/buckets/b/keys/k", "/ping")) {
          RawResponse early =
              connection.send("PUT " + path + " HTTP/1.1\nContent-Type: text/plain\n\n" + body);
          assertThat(early.status()).isBetween(400, 405);
        }
        assertThat(
                connection
                    .send("PUT /buckets/f/keys/k HTTP/1.1\nContent-Type: a/b\n\n" + body)
                    .status())
            .isEqualTo(204);
        assertThat(connection.send("GET /buckets/f/keys/k HTTP/1.1").body()).isEqualTo(body);
      }
    }
  }

  @Test
  void returns413WhenBodyExceedsLimitByOneByte() {
    RawResponse atLimit =
        server.send("PUT /buckets/f/keys/most HTTP/1.1\nContent-Type: a/b\n\n" + "x".repeat(LIMIT));
    assertThat(atLimit.status()).isEqualTo(204);
    RawResponse aboveLimit =
        server.send(
            "PUT /buckets/f/keys/more HTTP/1.1\nContent-Type: a/b\n\n" + "x".repeat(LIMIT + 1));
    assertThat(aboveLimit.status()).isEqualTo(413);
    assertThat(aboveLimit.body()).isEqualTo("a value has at most 1048576 bytes\n");
    assertThat(server.send("GET /buckets/f/keys/more HTTP/1.1").status()).isEqualTo(404);
  }

  @Test
  void limitsBodyOfBatchToEightMebibytes() {
    String body = "{\"get\":[\"k\"]}";
    String atLimit =
        "POST /buckets/f/batch HTTP/1.1\nContent-Type: application/json\n\n"
            + body
            + " ".repeat((8 << 20) - body.length());
    assertThat(server.send(atLimit).status()).isEqualTo(200);
    assertThat(server.send(atLimit + " ").status()).isEqualTo(413);
  }

  @Test
  void returns413AfterClientHasSentTooLargeBody() {
    try (RawConnection connection = server.connect()) {
      RawResponse response =
          connection.send(
              "PUT /buckets/f/keys/far HTTP/1.1\nContent-Type: a/b\n\n" + "x".repeat(20 * LIMIT));
      assertThat(response.status()).isEqualTo(413);
      assertThat(connection.send("GET /ping HTTP/1.1").status()).isEqualTo(200);
    }
  }

  @Test
  void returns413InsteadOfContinueForTooLargeBody() {
    try (RawConnection connection = server.connect()) {
      connection.write(
          put("ask", "Expect: 100-continue\r\nContent-Length: " + 50 * LIMIT + "\r\n"));
      assertThat(connection.read(false).status()).isEqualTo(413);
      assertThat(connection.isAtEnd()).isTrue();
    }
  }

  @Test
  void returnsContinueWhenClientExpectsIt() {
    try (RawConnection connection = server.connect()) {
      connection.write(put("go", "Expect: 100-continue\r\nContent-Length: 2\r\n"));
      assertThat(connection.read(false).status()).isEqualTo(100);
      connection.write("hi");
      assertThat(connection.read(false).status()).isEqualTo(204);
    }
  }

  @Test
  void sendsNoContinueToHttp10() {
    String request =
        "PUT /buckets/f/keys/old HTTP/1.0\nExpect: 100-continue\nContent-Type: a/b\n\n";
    assertThat(server.send(request + "x".repeat(LIMIT)).status()).isEqualTo(204);
  }

  @Test
  void storesChunkedBody() {
    try (RawConnection connection = server.connect()) {
      connection.write(put("chunked", "Transfer-Encoding: chunked\r\n"));
      connection.write("5\r\nhello\r\n6\r\n world\r\n0\r\n\r\n");
      assertThat(connection.read(false).status()).isEqualTo(204);
      assertThat(connection.send("GET /buckets/f/keys/chunked HTTP/1.1").body())
          .isEqualTo("hello world");
    }
  }

  @Test
  void returns413ForChunkedBodyAboveLimit() {
    try (RawConnection connection = server.connect()) {
      connection.write(put("chunks", "Transfer-Encoding: chunked\r\n"));
      String chunk = "10000\r\n" + "x".repeat(0x10000) + "\r\n";
      for (int i = 0; i < 17; i++) connection.write(chunk);
      connection.write("0\r\n\r\n");
      assertThat(connection.read(false).status()).isEqualTo(413);
    }
  }

  @Test
  void keepsConnectionOpenAfterTooLargeChunkedBody() {
    try (RawConnection connection = server.connect()) {
      connection.write(put("many-chunks", "Transfer-Encoding: chunked\r\n"));
      String chunk = "100000\r\n" + "x".repeat(0x100000) + "\r\n";
      for (int i = 0; i < 20; i++) connection.write(chunk);
      connection.write("0\r\n\r\n");
      assertThat(connection.read(false).status()).isEqualTo(413);
      assertThat(connection.send("GET /ping HTTP/1.1").status()).isEqualTo(200);
    }
  }

  @Test
  void returns400ForMalformedChunk() {
    try (RawConnection connection = server.connect()) {
      connection.write(
          put("broken", "Transfer-Encoding: chunked\r\n") + "zz\r\nhello\r\n0\r\n\r\n");
      assertThat(connection.read(false).status()).isEqualTo(400);
    }
  }

  @Test
  void returns408WhenBodyDoesNotArrive() {
    try (RunningServer strict = RunningServer.with("gramme.http.body-timeout = 700ms");
        RawConnection connection = strict.connect()) {
      connection.write(put("slow", "Content-Length: 10\r\n") + "only");
      assertThat(connection.read(false).status()).isEqualTo(408);
    }
  }

  @Test
  void returns503WhenBodiesInFlightExceedBudget() {
    try (RawConnection first = server.connect();
        RawConnection second = server.connect()) {
      startUpload(first, "first");
      RawResponse refused = large("other");
      assertThat(refused.status()).isEqualTo(503);
      assertThat(refused.header("Retry-After")).isEqualTo("1");
      first.write("x".repeat(LIMIT));
      assertThat(first.read(false).status()).isEqualTo(204);
      second.write(put("second", "Content-Length: " + LIMIT + "\r\n") + "x".repeat(LIMIT));
      assertThat(second.read(false).status()).isEqualTo(204);
    }
  }

  /** Starts an upload. The server reserves its budget before it sends "100 Continue". */
  private static void startUpload(RawConnection connection, String key) {
    connection.write(put(key, "Expect: 100-continue\r\nContent-Length: " + LIMIT + "\r\n"));
    assertThat(connection.read(false).status()).isEqualTo(100);
  }

  @Test
  void releasesBudgetWhenClientDisconnectsInsideBody() {
    try (RawConnection disconnecting = server.connect()) {
      startUpload(disconnecting, "gone");
      disconnecting.write("begun");
      assertThat(large("other").status()).isEqualTo(503);
    }
    Awaitility.await().until(() -> large("after").status() == 204);
  }

  /** The budget holds fewer than two such responses. */
  @Test
  void reservesNoBudgetForHeadRequest() {
    Awaitility.await().until(() -> large("head").status() == 204);
    for (int i = 0; i < 5; i++) {
      try (RawConnection connection = server.connect()) {
        connection.write("HEAD /buckets/f/keys/head HTTP/1.1\r\n" + HOST + "\r\n");
        RawResponse head = connection.read(true);
        assertThat(head.status()).isEqualTo(200);
        assertThat(head.header("Content-Length")).isEqualTo(String.valueOf(LIMIT));
      }
    }
    for (int i = 0; i < 5; i++) {
      // The server releases the budget of a response shortly after the client has received it.
      RawResponse response =
          Awaitility.await()
              .until(
                  () -> server.send("GET /buckets/f/keys/head HTTP/1.1"),
                  read -> read.status() == 200);
      assertThat(response.body()).hasSize(LIMIT);
    }
  }

  private static RawResponse large(String key) {
    return server.send(
        "PUT /buckets/f/keys/" + key + " HTTP/1.1\nContent-Type: a/b\n\n" + "x".repeat(LIMIT));
  }

  @Test
  void respondsToPipelinedRequestsInOrder() {
    server.send("PUT /buckets/f/keys/row HTTP/1.1\nContent-Type: a/b\n\nrow");
    try (RawConnection connection = server.connect()) {
      connection.write(
          "GET /ping HTTP/1.1\r\n"
              + HOST
              + "\r\nGET /buckets/f/keys/row HTTP/1.1\r\n"
              + HOST
              + "\r\n");
      assertThat(connection.read(false).body()).isEqualTo("OK");
      assertThat(connection.read(false).body()).isEqualTo("row");
    }
  }

  @Test
  void closesConnectionWhenClientRequestsIt() {
    try (RawConnection connection = server.connect()) {
      assertThat(connection.send("GET /ping HTTP/1.1\nConnection: close").status()).isEqualTo(200);
      assertThat(connection.isAtEnd()).isTrue();
    }
    try (RawConnection connection = server.connect()) {
      connection.write("GET /ping HTTP/1.0\r\n\r\n");
      assertThat(connection.read(false).body()).isEqualTo("OK");
      assertThat(connection.isAtEnd()).isTrue();
    }
  }

  @Test
  void storesEmptyValueForPutWithoutBody() {
    try (RawConnection connection = server.connect()) {
      connection.write(put("bare", ""));
      assertThat(connection.read(false).status()).isEqualTo(204);
      assertThat(connection.send("GET /buckets/f/keys/bare HTTP/1.1").body()).isEmpty();
    }
  }
}
