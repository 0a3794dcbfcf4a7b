package io.gramme.pb;

import static io.gramme.pb.PbConnection.NO_FIELDS;
import static io.gramme.pb.PbConnection.bytes;
import static io.gramme.pb.PbConnection.head;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.gramme.cli.TestCertificates;
import io.gramme.core.model.Key;
import io.gramme.http.RawResponse;
import io.gramme.http.RunningServer;
import io.gramme.pb.wire.Content;
import io.gramme.pb.wire.GetRequest;
import io.gramme.pb.wire.GetResponse;
import io.gramme.pb.wire.Link;
import io.gramme.pb.wire.PutRequest;
import io.gramme.request.coordination.ReadOutcome;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Memory, time and order of the requests for data at the Protocol Buffers port. */
@Tag("cluster")
class PbLimitsTest {

  private static final int MIB = 1 << 20;
  private static final String SMALL_BUDGET = "gramme.http.bytes-in-flight-limit = 3 MiB\n";

  @AutoClose private static final RunningPbServer SERVER = RunningPbServer.with(SMALL_BUDGET);

  private static GetRequest get(String key) {
    return GetRequest.newBuilder().setBucket(bytes("b")).setKey(bytes(key)).build();
  }

  private static PutRequest put(String key, Content.Builder content) {
    return PutRequest.newBuilder()
        .setBucket(bytes("b"))
        .setKey(bytes(key))
        .setContent(content)
        .build();
  }

  private static PutRequest put(String key, int size) {
    byte[] value = new byte[size];
    new Random(size).nextBytes(value);
    return put(key, Content.newBuilder().setValue(ByteString.copyFrom(value)));
  }

  /** Starts a read that ends when the test completes the result. */
  private static CompletableFuture<ReadOutcome> hold(
      RunningPbServer server, PbConnection pb, String key) {
    CompletableFuture<ReadOutcome> outcome = server.http.store.delayReads(Key.of("b", key));
    pb.send(9, get(key));
    await().until(() -> server.http.store.wasRead(Key.of("b", key)));
    return outcome;
  }

  @Test
  void startsNoRequestBeforeTheEarlierOneHasEnded() {
    try (PbConnection pb = SERVER.connect();
        PbConnection other = SERVER.connect()) {
      CompletableFuture<ReadOutcome> held = hold(SERVER, pb, "first");
      pb.send(9, get("second"));
      for (int i = 0; i < 100; i++) other.ping();
      assertThat(SERVER.http.store.wasRead(Key.of("b", "second"))).isFalse();
      held.complete(new ReadOutcome.NotFound());
      assertThat(pb.receive().code()).isEqualTo(10);
      assertThat(pb.receive().code()).isEqualTo(10);
    }
  }

  @Test
  void reservesTheBudgetOfBothPortsBeforeTheBytesArrive() {
    try (PbConnection pb = SERVER.connect()) {
      try (PbConnection slow = SERVER.connect()) {
        slow.sendBytes(head(MIB + 1, 11));
        await().until(() -> SERVER.reservedBytes() == MIB);
        assertThat(pb.error(11, put("k", MIB))).isEqualTo("overload");
        String overHttp = "PUT /buckets/b/keys/k HTTP/1.1\nContent-Type: a/b\n\n";
        assertThat(SERVER.http.send(overHttp + "x".repeat(MIB)).status()).isEqualTo(503);
        pb.call(11, put("k", 100), 12);
      }
      await().until(() -> SERVER.reservedBytes() == 0);
      pb.call(11, put("k", MIB), 12);
    }
  }

  @Test
  void reservesMemoryForTheNumberOfFields() {
    Content.Builder links =
        Content.newBuilder().addAllLinks(Collections.nCopies(8_000, Link.getDefaultInstance()));
    try (PbConnection pb = SERVER.connect();
        PbConnection slow = SERVER.connect()) {
      slow.sendBytes(head(MIB + 1, 11));
      await().until(() -> SERVER.reservedBytes() == MIB);
      assertThat(pb.error(11, put("k", links))).isEqualTo("overload");
    }
    await().until(() -> SERVER.reservedBytes() == 0);
  }

  @Test
  void dropsOversizedValueAndKeepsConnection() {
    try (PbConnection pb = SERVER.connect()) {
      assertThat(pb.error(11, put("k", 2 * MIB))).contains("exceeds the limit of 1130496 bytes");
      pb.ping();
    }
  }

  @Test
  void closesClientThatNeverReadsAndFreesItsMemory() {
    try (RunningPbServer server =
            RunningPbServer.with(SMALL_BUDGET + "gramme.http.body-timeout = 2s");
        PbConnection pb = server.connect();
        PbConnection deaf = server.connect()) {
      pb.call(11, put("large", MIB), 12);
      deaf.ping();
      for (int i = 0; i < 200; i++) deaf.send(9, get("large"));
      await().until(() -> server.metrics().contains("\ngramme_protobuf_connections 1.0\n"));
      await().until(() -> server.reservedBytes() == 0);
      assertThat(pb.call(9, get("large"), 10, GetResponse.parser()).getContentCount()).isOne();
    }
  }

  @Test
  void returnsOverloadInPlaceOfResponseAboveTheBudget() {
    try (PbConnection pb = SERVER.connect()) {
      pb.call(11, put("large", MIB), 12);
      var others = RunningServer.occupy(SERVER.http.shared.memory().responses(), MIB);
      assertThat(pb.error(9, get("large"))).isEqualTo("overload");
      others.release();
      pb.ping();
    }
  }

  @Test
  void saysAtBothPortsThatWriteIsStoredIfItsResponseIsAboveTheBudget() {
    try (PbConnection pb = SERVER.connect()) {
      var others = RunningServer.occupy(SERVER.http.shared.memory().responses(), MIB);
      String overPb = pb.error(11, put("returned", MIB).toBuilder().setReturnBody(true).build());
      String head = "PUT /buckets/b/keys/returned?returnbody=true HTTP/1.1\nContent-Type: a/b\n\n";
      RawResponse overHttp = SERVER.http.send(head + "x".repeat(MIB));
      others.release();
      assertThat(List.of(overPb, overHttp.body()))
          .allMatch(it -> it.startsWith("the change is stored"));
      assertThat(overHttp.status()).isEqualTo(503);
      assertThat(overHttp.find("Retry-After")).isEmpty();
    }
  }

  @Test
  void carriesLargeValuesThroughTls() {
    TestCertificates certificates = TestCertificates.shared();
    try (RunningPbServer server = RunningPbServer.with(certificates.ofNode("ann"));
        PbConnection pb = server.connect()) {
      pb.startTls(certificates.client());
      PutRequest large = put("large", MIB);
      pb.call(11, large, 12);
      assertThat(pb.call(9, get("large"), 10, GetResponse.parser()).getContent(0).getValue())
          .isEqualTo(large.getContent().getValue());
    }
  }

  @Test
  void countsRequestsAndInternalErrorsInTheSeriesOfHttp() {
    try (RunningPbServer server = RunningPbServer.with("");
        PbConnection pb = server.connect()) {
      server.http.send("GET /buckets/b/keys/absent HTTP/1.1");
      pb.call(9, get("absent"), 10);
      pb.error(9, get("absent").toBuilder().setType(bytes("invented")).build());
      assertThat(pb.error(9, get("bug"))).startsWith("internal error");
      assertThat(server.metrics())
          .contains(
              "gramme_requests_total{operation=\"get\",outcome=\"absent\",type=\"default\"} 2.0",
              "\ngramme_http_internal_errors_total 1.0\n",
              "\ngramme_http_requests_in_flight 0.0\n")
          .doesNotContain("invented");
    }
  }

  @Test
  void finishesRequestsAtShutdownAndThenCloses() {
    try (RunningPbServer server = RunningPbServer.with("gramme.http.shutdown-timeout = 2s");
        PbConnection ending = server.connect();
        PbConnection endless = server.connect()) {
      CompletableFuture<ReadOutcome> held = hold(server, ending, "ending");
      hold(server, endless, "endless");
      try (PbConnection idle = server.connect()) {
        idle.call(1, NO_FIELDS, 2);
        server.http.system.terminate();
        assertThat(idle.isClosed()).isTrue();
      }
      held.complete(new ReadOutcome.NotFound());
      assertThat(ending.receive().code()).isEqualTo(10);
      assertThat(ending.isClosed()).isTrue();
      assertThat(endless.receive().error()).isEqualTo("timeout");
      assertThat(endless.isClosed()).isTrue();
    }
  }

  @Test
  void keepsBusyConnectionThroughRestartOfTheActorSystem() {
    RunningPbServer server = RunningPbServer.with("");
    try (PbConnection pb = server.connect()) {
      CompletableFuture<ReadOutcome> held = hold(server, pb, "held");
      server.http.beginRestart();
      await().until(() -> server.http.shared.inFlight().isEnding());
      held.complete(new ReadOutcome.NotFound());
      assertThat(pb.receive().code()).isEqualTo(10);
      try (RunningPbServer next = server.next()) {
        pb.call(9, get("later"), 10);
        assertThat(next.http.store.wasRead(Key.of("b", "later"))).isTrue();
      }
    }
  }
}
