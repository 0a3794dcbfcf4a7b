package io.gramme.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.Uninterruptibles;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Health checks on new connections. The server responds to them before it starts a stream. */
class HealthCheckTest {

  private static final String END = "\r\nHost: localhost\r\n\r\n";
  private static final String PING = "GET /ping HTTP/1.1" + END;

  /** More than there are threads for actors. */
  private static final int BLOCKING_TASKS = 256;

  private static RunningServer server;

  private final CountDownLatch released = new CountDownLatch(1);

  @BeforeAll
  static void start() {
    server = RunningServer.start();
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  @AfterEach
  void release() {
    released.countDown();
  }

  private void blockActors() throws InterruptedException {
    CountDownLatch blocked = new CountDownLatch(1);
    for (int i = 0; i < BLOCKING_TASKS; i++)
      server
          .system
          .executionContext()
          .execute(() -> {
            blocked.countDown();
            Uninterruptibles.awaitUninterruptibly(released);
          });
    blocked.await();
  }

  private static List<String> withoutDate(RawResponse response) {
    return response.headerLines().stream().filter(line -> !line.startsWith("Date:")).toList();
  }

  @Test
  void respondsWhileNoActorRuns() throws Exception {
    blockActors();
    for (String path : new String[] {"/ping", "/health/live", "/health/ready"})
      assertThat(server.send("GET " + path + " HTTP/1.1").status()).isEqualTo(200);
  }

  @Test
  void respondsAsTheStreamDoes() {
    RawResponse streamed;
    try (RawConnection connection = server.connect()) {
      connection.write("GET /buckets/b/keys/k HTTP/1.1" + END);
      connection.read(false);
      connection.write(PING);
      streamed = connection.read(false);
    }
    try (RawConnection connection = server.connect()) {
      connection.write(PING);
      RawResponse direct = connection.read(false);
      assertThat(direct.status()).isEqualTo(streamed.status());
      assertThat(direct.body()).isEqualTo(streamed.body());
      assertThat(withoutDate(direct)).containsExactlyInAnyOrderElementsOf(withoutDate(streamed));
      assertThat(direct.header("Date")).isNotEmpty();
    }
  }

  @Test
  void keepsConnectionForFurtherRequests() {
    try (RawConnection connection = server.connect()) {
      for (int i = 0; i < 3; i++) {
        connection.write(PING);
        assertThat(connection.read(false).status()).isEqualTo(200);
      }
      connection.write("HEAD /ping HTTP/1.1" + END);
      assertThat(connection.read(true).header("Content-Length")).isEqualTo("2");
      connection.write("GET /buckets/b/keys/k HTTP/1.1" + END);
      assertThat(connection.read(false).status()).isEqualTo(404);
      connection.write(PING);
      assertThat(connection.read(false).status()).isEqualTo(200);
    }
  }

  @Test
  void closesConnectionIfTheClientAsksForIt() {
    try (RawConnection connection = server.connect()) {
      connection.write("GET /ping HTTP/1.1\r\nConnection: close" + END);
      assertThat(connection.read(false).header("Connection")).isEqualTo("close");
      assertThat(connection.isAtEnd()).isTrue();
    }
  }

  @Test
  void respondsToPipelinedHealthChecks() {
    try (RawConnection connection = server.connect()) {
      connection.write(PING + "GET /health/live HTTP/1.1" + END + PING);
      for (int i = 0; i < 3; i++) assertThat(connection.read(false).status()).isEqualTo(200);
    }
  }

  @Test
  void respondsToHealthCheckInSeveralPackets() {
    try (RawConnection connection = server.connect()) {
      for (char each : PING.toCharArray()) connection.write(String.valueOf(each));
      assertThat(connection.read(false).status()).isEqualTo(200);
    }
  }
}
