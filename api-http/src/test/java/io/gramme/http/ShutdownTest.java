package io.gramme.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.gramme.core.model.Key;
import io.gramme.request.coordination.ReadOutcome;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ShutdownTest {

  @Test
  void completesRequestInFlightAndRejectsNewConnections() {
    RunningServer server = RunningServer.start();
    CompletableFuture<ReadOutcome> delayed = server.store.delayReads(Key.of("b", "held"));
    try (RawConnection connection = server.connect()) {
      connection.write("GET /buckets/b/keys/held HTTP/1.1\r\nHost: localhost\r\n\r\n");
      await().until(() -> server.store.wasRead(Key.of("b", "held")));
      server.system.terminate();
      await().atMost(Duration.ofSeconds(4)).until(() -> refusesConnections(server));
      delayed.complete(new ReadOutcome.NotFound());
      RawResponse response = connection.read(false);
      assertThat(response.status()).isEqualTo(404);
      assertThat(connection.isAtEnd()).isTrue();
    }
    server.close();
    assertThatThrownBy(server::connect).isInstanceOf(UncheckedIOException.class);
  }

  /** More first requests than the server starts streams at the same time. */
  @Test
  void respondsToFirstRequestsThatArriveBeforeTheEnd() {
    RunningServer server = RunningServer.start();
    List<RawConnection> connections = new ArrayList<>();
    for (int i = 0; i < 300; i++) connections.add(server.connect());
    for (RawConnection connection : connections)
      connection.write("GET /buckets/b/keys/k HTTP/1.1\r\nHost: localhost\r\n\r\n");
    server.system.terminate();
    for (RawConnection connection : connections) {
      assertThat(connection.read(false).status()).isEqualTo(404);
      connection.close();
    }
    server.close();
  }

  @Test
  void returnsReasonWhenNodeIsNotReady() {
    try (RunningServer server = RunningServer.start()) {
      server.admin.isMissing("no ring yet");
      RawResponse response = server.send("GET /health/ready HTTP/1.1");
      assertThat(response.status()).isEqualTo(503);
      assertThat(response.body())
          .isEqualTo("{\"status\":\"not ready\",\"reasons\":[\"no ring yet\"]}");
      assertThat(response.header("Retry-After")).isEqualTo("1");
    }
  }

  private static boolean refusesConnections(RunningServer server) {
    try {
      server.connect().close();
      return false;
    } catch (UncheckedIOException e) {
      return true;
    }
  }
}
