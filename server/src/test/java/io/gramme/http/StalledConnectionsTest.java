package io.gramme.http;

import static io.gramme.pb.PbConnection.NO_FIELDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gramme.api.limits.ConnectionBudget;
import io.gramme.cli.TestCertificates;
import io.gramme.cluster.access.AccessLevel;
import io.gramme.cluster.access.ClientLevel;
import io.gramme.cluster.access.GrantScope;
import io.gramme.cluster.access.NodeLevel;
import io.gramme.pb.PbConnection;
import io.gramme.pb.RunningPbServer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Connections of both ports that stop in a handshake, before a login, or inside a frame. */
@Tag("cluster")
class StalledConnectionsTest {

  private static final String SETTINGS =
      """
      gramme.http {
        plain-from = ["127.0.0.0/8"], bytes-in-flight-limit = 2 MiB
        header-timeout = 10m, body-timeout = 10m
      }
      """;

  private static TestCertificates certificates;
  private static String certificate;

  private final List<AutoCloseable> open = new ArrayList<>();
  private RunningPbServer server;

  @BeforeAll
  static void createCertificates() {
    certificates = TestCertificates.shared();
    certificate = certificates.ofNode("ann");
  }

  @AfterEach
  void stop() throws Exception {
    closeConnections();
    server.close();
  }

  @Test
  void closesOnlyConnectionWithoutLoginAfterTheLevelRises() {
    start("gramme.http.header-timeout = 300ms");
    PbConnection user = pb();
    user.login("shop", "pohs");
    PbConnection nameless = pb();
    nameless.ping();

    enforce();

    assertThat(nameless.isClosed()).isTrue();
    user.ping();
  }

  @Test
  void oldestConnectionWithoutLoginGivesWay() {
    start("gramme.pb.max-connections = 3");
    enforce();
    PbConnection certified = pb();
    certified.startTls(certificates.client(certificates.ofUser("shop")));
    certified.ping();
    PbConnection oldest = pb();
    oldest.error(1, NO_FIELDS);
    PbConnection later = pb();

    pb().login("shop", "pohs");

    assertThat(oldest.isClosed()).isTrue();
    later.login("shop", "pohs");
    assertThat(pb().receive().error()).isEqualTo("overload");
    certified.ping();
  }

  @Test
  void handshakeGivesWayAlsoWithoutUsers() {
    start("gramme.pb.max-connections = 1");
    PbConnection stalled = pb();
    stalled.call(255, NO_FIELDS, 255);

    pb().ping();

    assertThat(stalled.isClosed()).isTrue();
  }

  @Test
  void oldestConnectionClosesAtTheMemoryLimitOfBothPorts() throws Exception {
    start("");
    ConnectionBudget budget = server.http.shared.memory().connections();
    PbConnection idle = pb();
    idle.ping();
    PbConnection inFrame = pb();
    inFrame.sendBytes(PbConnection.head(16_000, 11));
    until(() -> budget.taken() > 0);

    for (int i = 0; i < 100; i++) http().write("\u0016\u0003\u0001");

    assertThat(inFrame.isClosed()).isTrue();
    assertThat(budget.taken()).isLessThanOrEqualTo(1 << 20);
    idle.startTls(certificates.client());
    idle.ping();
    closeConnections();
    until(() -> budget.taken() == 0);
  }

  @Test
  void requestWithoutLoginLeavesItsPlaceWhileItsBodyIsMissing() {
    start("gramme.http.max-connections = 1");
    enforce();
    http()
        .write(
            "PUT /buckets/b/keys/k HTTP/1.1\r\nHost: localhost\r\nContent-Length: 500000\r\n\r\n");
    until(() -> server.http.shared.inFlight().count() == 1);

    until(() -> http().send("GET /buckets/b/keys/k HTTP/1.1").status() == 401);
  }

  private void start(String settings) {
    server = RunningPbServer.with(certificate + SETTINGS + settings);
    server.http.access.add("shop", GrantScope.ANY, Set.of());
  }

  private void enforce() {
    server.http.access.levels(NodeLevel.OFF, ClientLevel.REQUIRE, AccessLevel.ENFORCE);
  }

  private PbConnection pb() {
    return kept(server.connect());
  }

  private RawConnection http() {
    return kept(server.http.connect());
  }

  private <T extends AutoCloseable> T kept(T connection) {
    open.add(connection);
    return connection;
  }

  private void closeConnections() throws Exception {
    for (AutoCloseable each : open) each.close();
    open.clear();
  }

  private static void until(Callable<Boolean> condition) {
    await().atMost(Duration.ofSeconds(30)).until(condition);
  }
}
