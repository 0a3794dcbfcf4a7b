package io.gramme.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gramme.access.AccessLevel;
import io.gramme.access.ClientLevel;
import io.gramme.access.GrantScope;
import io.gramme.access.NodeLevel;
import io.gramme.access.Permission;
import io.gramme.api.waiting.WaitingRequests;
import io.gramme.coordination.Refusal;
import io.gramme.http.access.Senders;
import io.gramme.model.Key;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The ends of a waiting request. A connection gives up long before the minute of the request. */
class WaitingTest {

  private static final String WATCH = "GET /buckets/b/keys/none?wait=60000 HTTP/1.1";
  private static final String AS_SHOP = "\n" + String.join(": ", Senders.as("shop"));

  @AutoClose
  private static final RunningServer SERVER =
      RunningServer.with("gramme.http.plain-from = [\"127.0.0.0/8\"]");

  private final List<RawConnection> connections = new ArrayList<>();

  @AfterEach
  void reset() {
    connections.forEach(RawConnection::close);
    awaitWaiting(SERVER, 0);
    SERVER.access.levels(NodeLevel.OFF, ClientLevel.ACCEPT, AccessLevel.OFF);
  }

  @Test
  void endsWhenClientClosesConnection() {
    waiting(SERVER, WATCH).close();
    awaitWaiting(SERVER, 0);
    await().until(() -> SERVER.shared.inFlight().count() == 0);
  }

  /** The time for requests in flight is longer than a test may take. */
  @Test
  void doesNotDelayStop() {
    try (RunningServer stopping = RunningServer.with("gramme.http.shutdown-timeout = 10m")) {
      RawConnection connection = waiting(stopping, WATCH);
      stopping.system.terminate();
      RawResponse response = connection.read(false);
      connection.close();
      assertThat(response.status()).isEqualTo(503);
      assertThat(response.body()).startsWith("not ready: this node stops");
      assertThat(response.header("Retry-After")).isEqualTo("1");
    }
  }

  @Test
  void returnsForbiddenAfterGrantIsRevoked() {
    enforce(Permission.GET);
    RawConnection connection = waiting(SERVER, WATCH + AS_SHOP);
    enforce(Permission.PUT);
    assertThat(connection.read(false).status()).isEqualTo(403);
  }

  @Test
  void returnsUnauthorizedAfterUserIsRemoved() {
    enforce(Permission.GET);
    RawConnection connection = waiting(SERVER, WATCH + AS_SHOP);
    SERVER.access.remove("shop");
    assertThat(connection.read(false).status()).isEqualTo(401);
  }

  @Test
  void returnsUnauthorizedWhenEnforcementBeginsLater() {
    RawConnection connection = waiting(SERVER, WATCH);
    enforce(Permission.GET);
    assertThat(connection.read(false).status()).isEqualTo(401);
  }

  @Test
  void auditsOneEntryWithoutEnforcement() {
    SERVER.access.levels(NodeLevel.OFF, ClientLevel.ACCEPT, AccessLevel.WATCH);
    long before = SERVER.shared.audit().refusalsInLastHour();
    assertThat(SERVER.send("GET /buckets/b/keys/none?wait=150 HTTP/1.1").status()).isEqualTo(404);
    assertThat(SERVER.shared.audit().refusalsInLastHour()).isEqualTo(before + 1);
  }

  @Test
  void returnsRefusalOfLaterRead() {
    RawConnection connection = waiting(SERVER, WATCH.replace("none", "failing"));
    SERVER.store.refuse(Key.of("b", "failing"), new Refusal.TimedOut());
    assertThat(connection.read(false).status()).isEqualTo(503);
  }

  @Test
  void rejectsOnlyRequestsThatWouldWaitAboveLimit() {
    SERVER.send("PUT /buckets/b/keys/k HTTP/1.1\nContent-Type: text/plain\n\nmilk");
    for (int i = 0; i < WaitingRequests.LIMIT; i++) begin(SERVER, WATCH);
    awaitWaiting(SERVER, WaitingRequests.LIMIT);
    RawResponse rejected = SERVER.send(WATCH);
    assertThat(rejected.status()).isEqualTo(503);
    assertThat(rejected.header("Retry-After")).isEqualTo("1");
    assertThat(SERVER.send(WATCH.replace("none", "k")).body()).isEqualTo("milk");
  }

  @Test
  void rejectsInvalidTime() {
    for (String time : List.of("60001", "-1", "", "1s", "99999999999999999999"))
      assertThat(SERVER.send(WATCH.replace("60000", time)).body())
          .isEqualTo("wait query parameter must be an integer from 0 to 60000\n");
    assertThat(SERVER.send(WATCH.replace("60000", "0")).status()).isEqualTo(404);
    assertThat(SERVER.send(WATCH.replace("none", "k".repeat(5_000))).status()).isEqualTo(400);
  }

  private static void enforce(Permission ofShop) {
    SERVER.access.add("shop", GrantScope.ANY, Set.of(ofShop));
    SERVER.access.levels(NodeLevel.OFF, ClientLevel.REQUIRE, AccessLevel.ENFORCE);
  }

  private RawConnection waiting(RunningServer server, String request) {
    RawConnection connection = begin(server, request);
    awaitWaiting(server, 1);
    return connection;
  }

  private RawConnection begin(RunningServer server, String request) {
    RawConnection connection = server.connect();
    connections.add(connection);
    connection.begin(request);
    return connection;
  }

  private static void awaitWaiting(RunningServer server, int count) {
    await()
        .pollInterval(Duration.ofMillis(10))
        .atMost(Duration.ofSeconds(40))
        .until(() -> server.shared.waiting().count() == count);
  }
}
