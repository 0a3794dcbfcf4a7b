package io.gramme.pb;

import static io.gramme.cluster.access.Permission.DELETE;
import static io.gramme.cluster.access.Permission.GET;
import static io.gramme.cluster.access.Permission.GET_BUCKET;
import static io.gramme.cluster.access.Permission.GET_BUCKET_TYPE;
import static io.gramme.cluster.access.Permission.GET_PREFLIST;
import static io.gramme.cluster.access.Permission.INDEX;
import static io.gramme.cluster.access.Permission.LIST_BUCKETS;
import static io.gramme.cluster.access.Permission.LIST_KEYS;
import static io.gramme.cluster.access.Permission.PUT;
import static io.gramme.cluster.access.Permission.SET_BUCKET;
import static io.gramme.cluster.access.Permission.SET_BUCKET_TYPE;
import static io.gramme.pb.PbConnection.NO_FIELDS;
import static io.gramme.pb.PbConnection.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.gramme.cli.TestCertificates;
import io.gramme.cluster.access.AccessLevel;
import io.gramme.cluster.access.ClientLevel;
import io.gramme.cluster.access.GrantScope;
import io.gramme.cluster.access.NodeLevel;
import io.gramme.cluster.access.Permission;
import io.gramme.http.AuditLines;
import io.gramme.pb.wire.BucketRequest;
import io.gramme.pb.wire.DeleteRequest;
import io.gramme.pb.wire.GetCounterRequest;
import io.gramme.pb.wire.GetDataTypeRequest;
import io.gramme.pb.wire.GetRequest;
import io.gramme.pb.wire.GetTypeRequest;
import io.gramme.pb.wire.IndexRequest;
import io.gramme.pb.wire.ListBucketsRequest;
import io.gramme.pb.wire.ListKeysRequest;
import io.gramme.pb.wire.PreflistRequest;
import io.gramme.pb.wire.PutRequest;
import io.gramme.pb.wire.SetBucketRequest;
import io.gramme.pb.wire.SetTypeRequest;
import io.gramme.pb.wire.UpdateCounterRequest;
import io.gramme.pb.wire.UpdateDataTypeRequest;
import io.gramme.service.security.Access;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each of the 256 message codes needs what this table states, and a new code needs a row here. */
@Tag("cluster")
class PbPermissionsTest {

  private static final String TYPE = "type: 'siblings' ";
  private static final String BUCKET = TYPE + "bucket: 'b' ";
  private static final String KEY = BUCKET + "key: 'k' ";
  private static final String COUNTER = "bucket: 'b' key: 'k' ";
  private static final String VALUE = KEY + "content { value: 'v' } ";
  private static final String INCREMENT = KEY + "op { counter {} } ";
  private static final Set<Permission> ALL = EnumSet.allOf(Permission.class);

  /** The codes that every user may send. */
  private static final Set<Integer> OF_CONNECTION = Set.of(1, 3, 5, 7);

  /** The codes that come before a user. */
  private static final Set<Integer> OF_LOGIN = Set.of(253, 255);

  private record Case(int code, Message message, String scope, Set<Permission> needs) {}

  private static final List<Case> CASES =
      List.of(
          onBucket(9, GetRequest.class, KEY, GET),
          onBucket(11, PutRequest.class, VALUE, PUT),
          onBucket(11, PutRequest.class, VALUE + "return_body: true", PUT, GET),
          onBucket(11, PutRequest.class, VALUE + "return_head: true", PUT, GET),
          onBucket(11, PutRequest.class, KEY + "content { value: '' deleted: true }", DELETE),
          onBucket(13, DeleteRequest.class, KEY, DELETE),
          on("siblings", 15, ListBucketsRequest.class, TYPE, LIST_BUCKETS),
          onBucket(17, ListKeysRequest.class, BUCKET, LIST_KEYS),
          onBucket(19, BucketRequest.class, BUCKET, GET_BUCKET),
          onBucket(21, SetBucketRequest.class, BUCKET + "props { r: 1 }", SET_BUCKET),
          onBucket(25, IndexRequest.class, KEY + "index: 'name_bin'", INDEX),
          onBucket(29, BucketRequest.class, BUCKET, SET_BUCKET),
          on("siblings", 31, GetTypeRequest.class, TYPE, GET_BUCKET_TYPE),
          on("siblings", 32, SetTypeRequest.class, TYPE + "props { r: 1 }", SET_BUCKET_TYPE),
          onBucket(33, PreflistRequest.class, KEY, GET_PREFLIST),
          on("default/b", 50, UpdateCounterRequest.class, COUNTER + "amount: 1", PUT),
          on("default/b", 50, UpdateCounterRequest.class, COUNTER + "returnvalue: true", PUT, GET),
          on("default/b", 52, GetCounterRequest.class, COUNTER, GET),
          onBucket(80, GetDataTypeRequest.class, KEY, GET),
          onBucket(82, UpdateDataTypeRequest.class, INCREMENT, PUT),
          onBucket(82, UpdateDataTypeRequest.class, INCREMENT + "return_body: true", PUT, GET));

  private static SSLContext client;
  @AutoClose private static RunningPbServer server;

  private static Case onBucket(
      int code, Class<? extends Message> type, String text, Permission... needs) {
    return on("siblings/b", code, type, text, needs);
  }

  private static Case on(
      String scope, int code, Class<? extends Message> type, String text, Permission... needs) {
    try {
      return new Case(code, TextFormat.parse(text, type), scope, Set.of(needs));
    } catch (TextFormat.ParseException e) {
      throw new IllegalArgumentException(text, e);
    }
  }

  @BeforeAll
  static void start() {
    TestCertificates certificates = TestCertificates.shared();
    client = certificates.client();
    server = RunningPbServer.with(certificates.ofNode("ann"));
  }

  @BeforeEach
  void enforce() {
    server.http.admin.isMissing();
    server.http.access.status(Access.Status.KNOWN);
    server.http.access.levels(NodeLevel.OFF, ClientLevel.REQUIRE, AccessLevel.ENFORCE);
    grant("any", ALL);
  }

  private static void grant(String scope, Set<Permission> permissions) {
    server.http.access.add("shop", GrantScope.parse(scope).orElseThrow(), permissions);
  }

  private static PbConnection loggedIn() {
    PbConnection pb = server.connect();
    pb.startTls(client);
    pb.login("shop", "pohs");
    return pb;
  }

  /** Checks the error of every code but two, without fields, and of every case. */
  private static void assertAllFail(PbConnection pb, String error) {
    for (int code = 0; code < 256; code++)
      if (!OF_LOGIN.contains(code))
        assertThat(pb.error(code, NO_FIELDS)).as("code %d", code).isEqualTo(error);
    for (Case each : CASES)
      assertThat(pb.error(each.code(), each.message())).as("%s", each).isEqualTo(error);
  }

  @Test
  void rejectsEveryCodeWithoutTlsAndWithoutLogin() {
    try (PbConnection pb = server.connect()) {
      assertAllFail(pb, "Security is enabled, please STARTTLS first");
      pb.startTls(client);
      assertAllFail(pb, "Security is enabled, please authenticate first");
    }
  }

  @Test
  void rejectsEveryCodeAtClosedNode() {
    try (PbConnection pb = loggedIn()) {
      server.http.access.status(Access.Status.UNKNOWN);
      assertAllFail(pb, "overload");
    }
  }

  @Test
  void servesNoDataAtIncompleteNode() {
    server.http.admin.isMissing("no ring yet");
    try (PbConnection pb = loggedIn()) {
      for (Case each : CASES)
        assertThat(pb.error(each.code(), each.message())).as("%s", each).isEqualTo("overload");
    }
  }

  @Test
  void namesEveryOtherCodeAsUnknown() {
    try (PbConnection pb = loggedIn()) {
      IntStream.range(0, 256)
          .filter(code -> !OF_CONNECTION.contains(code) && !OF_LOGIN.contains(code))
          .filter(code -> CASES.stream().noneMatch(each -> each.code() == code))
          .forEach(code ->
              assertThat(pb.error(code, NO_FIELDS)).isEqualTo("Unknown message code: " + code));
    }
  }

  @Test
  void rejectsEachRequestWithEveryPermissionButOneThatItNeeds() {
    try (PbConnection pb = loggedIn()) {
      for (Case each : CASES) {
        for (Permission missing : each.needs()) {
          grant("any", EnumSet.complementOf(EnumSet.of(missing)));
          assertThat(pb.error(each.code(), each.message()))
              .as("%s", each)
              .isEqualTo(
                  "Permission denied: User 'shop' does not have '%s' on %s",
                  missing.riakName(), each.scope());
        }
        grant(each.scope() + "2", ALL);
        assertThat(pb.error(each.code(), each.message())).startsWith("Permission denied");
      }
    }
  }

  @Test
  void acceptsEachRequestWithOnlyThePermissionsThatItNeeds() {
    for (Case each : CASES) {
      grant(each.scope(), each.needs());
      // A list has several frames, so each case has a connection.
      try (PbConnection pb = loggedIn()) {
        pb.send(each.code(), each.message());
        PbConnection.Received first = pb.receive();
        if (first.code() == 0)
          assertThat(first.error())
              .as("%s", each)
              .doesNotContain("Permission", "Security", "Unknown message", "internal");
      }
    }
    grant("any", Set.of());
    try (PbConnection pb = loggedIn()) {
      for (int code : OF_CONNECTION) {
        pb.send(code, NO_FIELDS);
        assertThat(pb.receive().code()).isEqualTo(code + 1);
      }
    }
  }

  @Test
  void reservesNoMemoryWithoutLogin() {
    try (PbConnection pb = server.connect()) {
      pb.startTls(client);
      long refusals = server.http.shared.audit().refusalsInLastHour();
      pb.sendBytes(PbConnection.head(500_001, 11));
      await().until(() -> server.http.shared.audit().refusalsInLastHour() > refusals);
      assertThat(server.reservedBytes()).isZero();
      pb.sendBytes(new byte[500_000]);
      assertThat(pb.receive().error()).isEqualTo("Security is enabled, please authenticate first");
    }
  }

  @Test
  void writesChangesOfPropertiesAndRefusalsToTheAuditLog() {
    List<String> lines =
        audited(pb -> {
          for (Case each : CASES)
            if (Set.of(9, 21, 29, 32).contains(each.code())) {
              pb.send(each.code(), each.message());
              pb.receive();
            }
          grant("any", Set.of());
          pb.error(9, GetRequest.newBuilder().setBucket(bytes("b")).setKey(bytes("ssn")).build());
        });
    assertThat(lines).hasSize(4).allMatch(line -> line.contains("\"user\":\"shop\""));
    assertThat(lines.subList(0, 3))
        .allMatch(line -> line.contains("\"needs\":\"set_bucket") && line.contains("\"allowed\""));
    assertThat(lines.get(3))
        .contains("\"method\":\"pb get\"", "\"on\":\"default/b\"", "\"refused\"")
        .doesNotContain("ssn");
  }

  private static List<String> audited(Consumer<PbConnection> requests) {
    return AuditLines.during(
        server.http.shared.audit(),
        () -> {
          try (PbConnection pb = loggedIn()) {
            requests.accept(pb);
          }
        });
  }
}
