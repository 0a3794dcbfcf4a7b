package io.gramme.http;

import static io.gramme.pb.PbConnection.NO_FIELDS;
import static io.gramme.pb.PbConnection.bytes;
import static io.gramme.pb.PbConnection.head;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gramme.api.waiting.WaitingRequests;
import io.gramme.cli.TestCertificates;
import io.gramme.cluster.access.AccessLevel;
import io.gramme.cluster.access.ClientLevel;
import io.gramme.cluster.access.GrantScope;
import io.gramme.cluster.access.NodeLevel;
import io.gramme.cluster.access.Permission;
import io.gramme.pb.PbConnection;
import io.gramme.pb.RunningPbServer;
import io.gramme.pb.wire.Content;
import io.gramme.pb.wire.GetRequest;
import io.gramme.pb.wire.GetResponse;
import io.gramme.pb.wire.PutRequest;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** One client fills a limit and is rejected. Another one is served. */
@Tag("cluster")
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs a second loopback address")
class RoomForOthersTest {

  private static final int MIB = 1 << 20;
  private static final String OTHER = "127.0.0.2";
  private static final String BUDGET = "gramme.http.bytes-in-flight-limit = 4 MiB\n";
  private static final String GET = "GET /buckets/b/keys/k HTTP/1.1";
  private static final String PUT = "PUT /buckets/b/keys/k HTTP/1.1\nContent-Type: text/plain";
  private static final String VALUE = "\n\n" + "x".repeat(20_000);
  private static final GetRequest GET_FRAME =
      GetRequest.newBuilder().setBucket(bytes("b")).setKey(bytes("k")).build();
  private static final PutRequest PUT_FRAME =
      PutRequest.newBuilder()
          .setBucket(bytes("b"))
          .setKey(bytes("k"))
          .setContent(Content.newBuilder().setValue(bytes(VALUE)))
          .build();

  private final List<AutoCloseable> connections = new ArrayList<>();
  @AutoClose private RunningPbServer server;

  @AfterEach
  void disconnect() throws Exception {
    for (AutoCloseable each : connections) each.close();
  }

  private <T extends AutoCloseable> T kept(T connection) {
    connections.add(connection);
    return connection;
  }

  private RawConnection http() {
    return kept(server.http.connect());
  }

  private RawConnection otherHttp() {
    return kept(server.http.connectFrom(OTHER));
  }

  private PbConnection otherPb() {
    return kept(server.connectFrom(OTHER));
  }

  @Test
  void servesReadsBesideSlowReaderWhoseBatchExceedsBudget() {
    server = RunningPbServer.with(BUDGET);
    String keys = String.join(",", Collections.nCopies(1_000, "\"k\""));
    String batch = "POST /buckets/b/batch HTTP/1.1\n\n{\"get\":[" + keys + "]}";
    http().send(PUT + VALUE);
    RawConnection slow = http();
    slow.begin(batch);
    assertThat(slow.read(true).status()).isEqualTo(200);

    assertThat(http().send(GET).status()).isEqualTo(503);
    assertThat(otherHttp().send(batch).body()).contains("\"status\":200", "\"begun\":false");
    assertThat(otherHttp().send(GET).status()).isEqualTo(200);
    otherPb().call(9, GET_FRAME, 10, GetResponse.parser());
  }

  @Test
  void servesWritesBesideSlowWriter() {
    server = RunningPbServer.with(BUDGET);
    kept(server.connect()).sendBytes(head(MIB + 1, 11));
    http().begin(PUT + "\nContent-Length: " + MIB + "\n\nx");
    await().until(() -> server.reservedBytes() == 2 * MIB);

    assertThat(http().send(PUT + VALUE).status()).isEqualTo(503);
    assertThat(otherHttp().send(PUT + VALUE).status()).isEqualTo(204);
    otherPb().call(11, PUT_FRAME, 12);
  }

  @Test
  void countsUsersAtOneAddressApartAndEachUserAtBothPorts() {
    TestCertificates certificates = TestCertificates.shared();
    server = RunningPbServer.with(BUDGET + certificates.ofNode("ann"));
    for (String user : List.of("shop", "blog"))
      server.http.access.add(user, GrantScope.ANY, Set.of(Permission.PUT));
    server.http.access.levels(NodeLevel.OFF, ClientLevel.REQUIRE, AccessLevel.ENFORCE);
    for (int i = 0; i < 2; i++) {
      PbConnection slow = kept(server.connect());
      slow.startTls(certificates.client());
      slow.login("shop", "pohs");
      slow.sendBytes(head(MIB + 1, 11));
    }
    await().until(() -> server.reservedBytes() == 2 * MIB);

    RawConnection https = kept(server.http.connect(certificates.client()));
    assertThat(https.send(PUT + authorization("shop:pohs") + VALUE).status()).isEqualTo(503);
    assertThat(https.send(PUT + authorization("blog:golb") + VALUE).status()).isEqualTo(204);
  }

  private static String authorization(String credentials) {
    byte[] bytes = credentials.getBytes(StandardCharsets.UTF_8);
    return "\nAuthorization: Basic " + Base64.getEncoder().encodeToString(bytes);
  }

  @Test
  void acceptsLargeHeadBesideLargeHeadsInFlight() {
    server = RunningPbServer.with("gramme.http.bytes-in-flight-limit = 400 KiB");
    String padding = ("\nX-Padding: " + "x".repeat(5_000)).repeat(4);
    String upload = PUT + padding + "\nTransfer-Encoding: chunked\nExpect: 100-continue";
    int status = 100;
    while (status == 100) status = http().send(upload).status();

    assertThat(status).isEqualTo(503);
    assertThat(otherHttp().send(GET + padding).status()).isEqualTo(404);
  }

  @Test
  void letsRequestWaitBesideAllWaitsOfOneClient() {
    server = RunningPbServer.with("");
    String watch = "GET /buckets/b/keys/k?wait=60000 HTTP/1.1";
    for (int i = 1; i < WaitingRequests.LIMIT; i++) http().begin(watch);
    beginWait(http(), watch, WaitingRequests.LIMIT);

    assertThat(http().send(watch).status()).isEqualTo(503);
    beginWait(otherHttp(), watch, WaitingRequests.LIMIT + 1);
  }

  private void beginWait(RawConnection connection, String request, int waiting) {
    connection.begin(request);
    await().until(() -> server.http.shared.waiting().count() == waiting);
  }

  @Test
  void acceptsConnectionsBesideAllConnectionsOfOneClient() {
    server = RunningPbServer.with("gramme.http.max-connections = 4\ngramme.pb.max-connections = 4");
    for (int i = 1; i <= 4; i++) {
      beginWait(http(), "GET /buckets/b/keys/k?wait=60000 HTTP/1.1", i);
      kept(server.connect()).ping();
    }

    assertThat(http().send(GET).status()).isEqualTo(503);
    assertThat(kept(server.connect()).error(1, NO_FIELDS)).isEqualTo("overload");
    assertThat(otherHttp().send(GET).status()).isEqualTo(404);
    otherPb().ping();
  }
}
