package io.gramme.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.platform.stats.Delays;
import io.gramme.platform.stats.SlowRequest;
import io.gramme.platform.stats.Wait;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Requests that wait for their socket appear among the slow requests. */
class SlowClientTest {

  private static final Duration PAUSE = Duration.ofMillis(100);
  private static final String PATH = "/buckets/b/keys/k HTTP/1.1\r\nHost: localhost\r\n";

  @AutoClose private final RunningServer server = RunningServer.start();

  /** The client pauses in the head, in a small body, and in a large body. */
  @ParameterizedTest
  @CsvSource({"10, 20", "10, 5", "500000, 5"})
  void recordsClientThatSendsSlowly(int bodyBytes, int lateBytes) {
    String request = put(bodyBytes);
    int cut = request.length() - lateBytes;
    try (RawConnection connection = server.connect()) {
      repeatUntilRecorded(
          () -> {
            connection.write(request.substring(0, cut));
            pause();
            connection.write(request.substring(cut));
            assertThat(connection.read(false).status()).isEqualTo(204);
          },
          "receive");
    }
    assertThat(recorded(server, "receive")).noneMatch(SlowRequest::isRefused);
  }

  /** Twenty responses exceed the buffers of both sockets. */
  @Test
  void recordsClientThatReceivesSlowly() {
    try (RawConnection connection = server.connect()) {
      connection.write(put(1 << 20));
      assertThat(connection.read(false).status()).isEqualTo(204);
      repeatUntilRecorded(
          () -> {
            connection.write(("GET " + PATH + "\r\n").repeat(20));
            pause();
            for (int i = 0; i < 20; i++) assertThat(connection.read(false).status()).isEqualTo(200);
          },
          "send");
    }
    assertThat(recorded(server, "send")).noneMatch(SlowRequest::isRefused);
  }

  @Test
  void recordsIncompleteRequestAsRefused() {
    try (RunningServer strict = RunningServer.with("gramme.http.header-timeout = 1s");
        RawConnection connection = strict.connect()) {
      connection.write("PUT " + PATH);
      assertThat(connection.read(false).status()).isEqualTo(408);
      Awaitility.await().until(() -> !recorded(strict, "receive").isEmpty());
      assertThat(recorded(strict, "receive")).singleElement().matches(SlowRequest::isRefused);
    }
  }

  @Test
  void ignoresPauseBetweenRequests() {
    try (RawConnection connection = server.connect()) {
      // The third response shows that the second request has ended.
      for (int i = 0; i < 3; i++) {
        connection.write(put(10));
        assertThat(connection.read(false).status()).isEqualTo(204);
        pause();
      }
    }
    assertThat(server.admin.slowRequests().latest()).isEmpty();
  }

  /** A busy server can miss a pause of the client. */
  private void repeatUntilRecorded(Runnable client, String operation) {
    Awaitility.await()
        .pollInSameThread()
        .atMost(Duration.ofSeconds(30))
        .until(() -> {
          client.run();
          return !recorded(server, operation).isEmpty();
        });
    assertThat(recorded(server, operation).get(0).waits(new Delays().causes()))
        .containsOnlyKeys(Wait.SOCKET);
  }

  private static List<SlowRequest> recorded(RunningServer server, String operation) {
    return server.admin.slowRequests().latest().stream()
        .filter(request -> request.operation().equals(operation))
        .toList();
  }

  private static String put(int bodyBytes) {
    return "PUT %sContent-Type: text/plain\r\nContent-Length: %d\r\n\r\n%s"
        .formatted(PATH, bodyBytes, "x".repeat(bodyBytes));
  }

  /** The pause is the input of these tests. */
  private static void pause() {
    Awaitility.await().pollDelay(PAUSE).until(() -> true);
  }
}
