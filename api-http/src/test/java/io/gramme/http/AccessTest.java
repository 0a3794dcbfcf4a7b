package io.gramme.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.cluster.access.AccessLevel;
import io.gramme.cluster.access.ClientLevel;
import io.gramme.cluster.access.GrantScope;
import io.gramme.cluster.access.NodeLevel;
import io.gramme.cluster.access.Permission;
import io.gramme.http.access.Senders;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The access check of a running server. */
class AccessTest {

  private static final String PUT = "PUT /buckets/b/keys/k HTTP/1.1\nContent-Type: text/plain";
  private static final String LARGE = "x".repeat(100_000);

  @AutoClose private RunningServer server;

  private void start(String settings) {
    server = RunningServer.with(settings);
    server.access.add("shop", GrantScope.ANY, Set.of(Permission.PUT));
    server.access.levels(NodeLevel.REQUIRE, ClientLevel.REQUIRE, AccessLevel.ENFORCE);
  }

  /** A proxy on this machine terminates TLS. */
  private void startBehindProxy() {
    start("gramme.http.plain-from = [\"127.0.0.0/8\"]");
  }

  private static String as(String user) {
    return "\n" + String.join(": ", Senders.as(user));
  }

  @Test
  void rejectsPlainRequestsExceptHealthChecks() {
    start("");
    assertThat(server.send(PUT + as("shop") + "\n\nx").status()).isEqualTo(426);
    assertThat(server.send("GET /ping HTTP/1.1").status()).isEqualTo(200);
    assertThat(server.send("GET /health/live HTTP/1.1").status()).isEqualTo(200);
  }

  @Test
  void checksHostAndOriginFirst() {
    start("");
    assertThat(server.send("GET /stats HTTP/1.1\nHost: evil.example").status()).isEqualTo(421);
    assertThat(server.send(PUT + "\nOrigin: http://evil.example\n\n" + LARGE).status())
        .isEqualTo(403);
  }

  @Test
  void returnsTheStatusForEachCause() {
    startBehindProxy();
    assertThat(server.send(PUT + "\n\nx").header("WWW-Authenticate"))
        .isEqualTo("Basic realm=\"Riak\"");
    assertThat(server.send(PUT + as("nobody") + "\n\nx").status()).isEqualTo(401);
    assertThat(server.send(PUT + as("shop") + "\n\nx").status()).isEqualTo(204);
    assertThat(server.send("GET /buckets/b/keys/k HTTP/1.1" + as("shop")).status()).isEqualTo(403);
  }

  @Test
  void rejectsLargeBodiesAndKeepsTheConnection() {
    startBehindProxy();
    try (RawConnection connection = server.connect()) {
      assertThat(connection.send(PUT + "\n\n" + LARGE).status()).isEqualTo(401);
      assertThat(connection.send(PUT + as("shop") + "\n\n" + LARGE).status()).isEqualTo(204);
    }
  }

  @Test
  void rejectsBeforeTheClientSendsTheBody() {
    startBehindProxy();
    try (RawConnection connection = server.connect()) {
      connection.write(
          (PUT + "\nHost: localhost\nExpect: 100-continue\nContent-Length: 100000\n\n")
              .replace("\n", "\r\n"));
      assertThat(connection.read(false).status()).isEqualTo(401);
    }
  }

  /** The table of permissions has its own test. This one shows that no route bypasses the check. */
  @Test
  void checksEveryRouteOfTheRouter() {
    startBehindProxy();
    for (String path : server.paths())
      assertThat(server.send("GET " + path + " HTTP/1.1").status())
          .as(path)
          .isEqualTo(path.equals("/ping") || path.startsWith("/health/") ? 200 : 401);
  }

  /** Riak's Python client reads it before its first request, and else assumes version 1.0. */
  @Test
  void returnsOnlyVersionsInStatsToUserWithoutPermission() {
    startBehindProxy();
    String stats = "GET /stats HTTP/1.1\nAccept: application/json";
    assertThat(server.send(stats + as("shop")).body()).isEqualTo("{\"riak_kv_version\":\"3.2.1\"}");
    server.access.add("ops", GrantScope.ANY, Set.of(Permission.OBSERVE));
    assertThat(server.send(stats + as("ops")).body()).contains("nodename");
    server.access.levels(NodeLevel.OFF, ClientLevel.ACCEPT, AccessLevel.WATCH);
    assertThat(server.send(stats + as("shop")).body()).contains("nodename");
    assertThat(server.send(stats).body()).contains("nodename");
  }
}
