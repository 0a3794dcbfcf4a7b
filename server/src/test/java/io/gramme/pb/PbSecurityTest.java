package io.gramme.pb;

import static io.gramme.pb.PbConnection.NO_FIELDS;
import static io.gramme.pb.PbConnection.bytes;
import static io.gramme.pb.PbConnection.head;
import static io.gramme.pb.PbConnection.loginRequest;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.gramme.cli.TestCertificates;
import io.gramme.cluster.access.AccessLevel;
import io.gramme.cluster.access.ClientLevel;
import io.gramme.cluster.access.GrantScope;
import io.gramme.cluster.access.NodeLevel;
import io.gramme.core.model.Network;
import io.gramme.http.RunningServer;
import io.gramme.pb.wire.ClientId;
import io.gramme.service.security.Access;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** TLS, logins and levels at the Protocol Buffers port. The secret of shop is pohs. */
@Tag("cluster")
class PbSecurityTest {

  private static final String START_TLS_FIRST = "Security is enabled, please STARTTLS first";
  private static final String LOG_IN_FIRST = "Security is enabled, please authenticate first";
  private static final String FAILED = "Authentication failed";

  private static TestCertificates certificates;
  private static String certificate;
  private static SSLContext client;
  @AutoClose private static RunningPbServer server;

  @AutoClose private PbConnection pb;

  @BeforeAll
  static void start() {
    certificates = TestCertificates.shared();
    certificate = certificates.ofNode("ann");
    client = certificates.client();
    server = RunningPbServer.with(certificate);
  }

  @BeforeEach
  void connect() {
    server.http.access.status(Access.Status.KNOWN);
    server.http.access.add("shop", GrantScope.ANY, Set.of());
    levels(server, ClientLevel.REQUIRE, AccessLevel.ENFORCE);
    pb = server.connect();
  }

  private static void levels(RunningPbServer of, ClientLevel clients, AccessLevel access) {
    of.http.access.levels(NodeLevel.OFF, clients, access);
  }

  private static long plainRequests(RunningPbServer of) {
    return of.http.shared.plain().report(System.nanoTime()).count();
  }

  @ParameterizedTest
  @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
  void servesAfterTlsAndLogin(String version) {
    assertThat(pb.error(1, NO_FIELDS)).isEqualTo(START_TLS_FIRST);
    assertThat(pb.error(253, loginRequest("shop", "pohs"))).isEqualTo(START_TLS_FIRST);
    pb.startTls(client, version);
    assertThat(pb.error(1, NO_FIELDS)).isEqualTo(LOG_IN_FIRST);
    pb.login("shop", "pohs");
    pb.ping();
    assertThat(pb.error(255, NO_FIELDS)).isEqualTo("the connection is already encrypted");
  }

  @Test
  void closesIfBytesFollowStartTls() {
    pb.sendBytes(ByteBuffer.allocate(10).put(head(1, 255)).put(head(1, 1)).array());
    assertThat(pb.isClosed()).isTrue();
  }

  @Test
  void closesAfterThirdFailedLogin() {
    pb.startTls(client);
    assertThat(pb.error(253, loginRequest("shop", "wrong"))).isEqualTo(FAILED);
    pb.login("shop", "pohs");
    assertThat(pb.error(253, loginRequest("nobody", "ydobon"))).isEqualTo(FAILED);
    assertThat(pb.error(1, NO_FIELDS)).isEqualTo(LOG_IN_FIRST);
    assertThat(pb.error(253, NO_FIELDS)).isEqualTo(FAILED);
    assertThat(pb.isClosed()).isTrue();
  }

  @Test
  void checksUserAgainAtEachRequest() {
    pb.startTls(client);
    pb.login("shop", "pohs");
    Network elsewhere = Network.parse("10.1.0.0/16").orElseThrow();
    server.http.access.add("shop", GrantScope.ANY, Set.of(), elsewhere);
    assertThat(pb.error(1, NO_FIELDS)).isEqualTo(LOG_IN_FIRST);
  }

  @ParameterizedTest
  @ValueSource(strings = {"OFF", "WATCH"})
  void keepsOnlyRightLoginsWhenLevelRises(AccessLevel before) {
    levels(server, ClientLevel.REQUIRE, before);
    long refusals = server.http.shared.audit().refusalsInLastHour();
    try (PbConnection wrong = server.connect()) {
      pb.startTls(client);
      wrong.startTls(client);
      pb.login("shop", "pohs");
      wrong.login("shop", "wrong");
      wrong.ping();
      assertThat(server.http.shared.audit().refusalsInLastHour() - refusals)
          .isEqualTo(before == AccessLevel.WATCH ? 2 : 0);

      levels(server, ClientLevel.REQUIRE, AccessLevel.ENFORCE);
      pb.ping();
      assertThat(wrong.error(1, NO_FIELDS)).isEqualTo(LOG_IN_FIRST);
    }
  }

  @Test
  void dropsPlainLoginAtStartTlsAndCountsPlainRequests() {
    levels(server, ClientLevel.ACCEPT, AccessLevel.OFF);
    long before = plainRequests(server);
    pb.login("shop", "pohs");
    pb.ping();
    pb.startTls(client);
    pb.ping();
    assertThat(plainRequests(server) - before).isEqualTo(2);
    levels(server, ClientLevel.REQUIRE, AccessLevel.ENFORCE);
    assertThat(pb.error(1, NO_FIELDS)).isEqualTo(LOG_IN_FIRST);
  }

  @Test
  void acceptsCertificateOfUserOnlyUnderItsName() {
    server.http.access.add("ops", GrantScope.ANY, Set.of());
    pb.startTls(certificates.client(certificates.ofUser("shop")));
    pb.login("shop", "");
    pb.ping();
    assertThat(pb.error(253, loginRequest("ops", "spo"))).isEqualTo(FAILED);
  }

  @Test
  void rejectsCertificateOfAnotherCa(@TempDir Path other) {
    Path stranger = TestCertificates.create(other).ofUser("shop");
    assertThatThrownBy(() -> pb.startTls(certificates.client(stranger), "TLSv1.2"))
        .isInstanceOf(UncheckedIOException.class);
  }

  @Test
  void servesNothingWhileNodeLacksItsLevels() {
    levels(server, ClientLevel.ACCEPT, AccessLevel.OFF);
    server.http.access.status(Access.Status.UNKNOWN);
    assertThat(pb.error(1, NO_FIELDS)).isEqualTo("overload");
    assertThat(pb.error(253, loginRequest("shop", "pohs"))).isEqualTo("overload");
  }

  @Test
  void trustsProxyAndEndsSlowHandshake() {
    String settings = "gramme.http { plain-from = [\"127.0.0.0/8\"], header-timeout = 300ms }";
    try (RunningPbServer proxied = RunningPbServer.with(certificate + settings);
        PbConnection plain = proxied.connect()) {
      levels(proxied, ClientLevel.REQUIRE, AccessLevel.OFF);
      plain.ping();
      assertThat(plainRequests(proxied)).isZero();
      plain.call(255, NO_FIELDS, 255);
      assertThat(plain.isClosed()).isTrue();
    }
  }

  @Test
  void keepsConnectionsWithTheirStateThroughRestartsOfTheActorSystem() {
    RunningPbServer current = RunningPbServer.with(certificate);
    ClientId id = ClientId.newBuilder().setClientId(bytes("id")).build();
    try (PbConnection kept = current.connect()) {
      kept.startTls(client);
      kept.login("shop", "pohs");
      kept.call(5, id, 6);
      for (int restarts = 0; restarts < 2; restarts++) {
        RunningServer ending = current.http;
        ending.beginRestart();
        await().until(() -> ending.system.getWhenTerminated().toCompletableFuture().isDone());
        try (PbConnection opened = current.connect()) {
          for (PbConnection each : List.of(kept, opened)) each.send(1, NO_FIELDS);
          current = current.next();
          for (PbConnection each : List.of(kept, opened))
            assertThat(each.receive().code()).isEqualTo(2);
        }
        current.http.access.add("shop", GrantScope.ANY, Set.of());
        levels(current, ClientLevel.REQUIRE, AccessLevel.ENFORCE);
        assertThat(kept.call(3, NO_FIELDS, 4, ClientId.parser())).isEqualTo(id);
      }
      current.close();
      assertThat(kept.isClosed()).isTrue();
      assertThatThrownBy(current::connect).isInstanceOf(UncheckedIOException.class);
    } finally {
      current.close();
    }
  }
}
