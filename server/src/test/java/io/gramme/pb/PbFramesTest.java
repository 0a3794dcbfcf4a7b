package io.gramme.pb;

import static io.gramme.pb.PbConnection.NO_FIELDS;
import static io.gramme.pb.PbConnection.bytes;
import static io.gramme.pb.PbConnection.frame;
import static io.gramme.pb.PbConnection.head;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.gramme.pb.wire.ClientId;
import io.gramme.pb.wire.ServerInfo;
import java.io.ByteArrayOutputStream;
import java.util.Random;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Valid, oversized, cut, slow and random frames at the Protocol Buffers port. */
class PbFramesTest {

  /** With this limit, only the fixed one keeps the body of an HTTP request from being frames. */
  @AutoClose
  private static final RunningPbServer SERVER =
      RunningPbServer.with("gramme.http.max-drained-bytes = 8 GiB");

  @AutoClose
  private static final RunningPbServer STRICT =
      RunningPbServer.with(
          "gramme.http { header-timeout = 300ms, body-timeout = 400ms, max-drained-bytes = 2 MiB }");

  @AutoClose private final PbConnection pb = SERVER.connect();

  private static ClientId id(String text) {
    return ClientId.newBuilder().setClientId(bytes(text)).build();
  }

  private static ByteString clientId(PbConnection of) {
    return of.call(3, NO_FIELDS, 4, ClientId.parser()).getClientId();
  }

  @Test
  void namesNodeAndVersionOfRiak() {
    ServerInfo info = pb.call(7, NO_FIELDS, 8, ServerInfo.parser());
    assertThat(info.getNode()).isEqualTo(bytes("ann"));
    assertThat(info.getServerVersion()).isEqualTo(bytes("3.2.1"));
  }

  @Test
  void storesClientIdForItsConnection() {
    pb.call(5, id("shop"), 6);
    assertThat(clientId(pb)).isEqualTo(bytes("shop"));
    try (PbConnection other = SERVER.connect()) {
      assertThat(clientId(other).toByteArray()).containsExactly(0, 0, 0, 0);
    }
  }

  @Test
  void respondsInOrderToPipelinedFramesOfClientThatHasClosedItsSide() {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    for (int i = 0; i < 1_000; i++) {
      all.writeBytes(frame(5, id("id" + i).toByteArray()));
      all.writeBytes(head(1, 3));
    }
    pb.sendBytes(all.toByteArray());
    pb.endOutput();
    for (int i = 0; i < 1_000; i++) {
      assertThat(pb.receive().code()).isEqualTo(6);
      assertThat(pb.receive().as(ClientId.parser())).isEqualTo(id("id" + i));
    }
    assertThat(pb.isClosed()).isTrue();
  }

  @Test
  void keepsConnectionAfterUnknownInvalidAndOversizedFrames() {
    pb.sendBytes(frame(23, new byte[3 << 20]));
    assertThat(pb.receive().error()).isEqualTo("Unknown message code: 23");
    pb.sendBytes(frame(5, new byte[] {0x0a, 0x05, 'x'}));
    assertThat(pb.receive().error()).startsWith("Message decoding error: ");
    assertThat(pb.error(5, id("x".repeat(5_000)))).contains("exceeds the limit of 4096 bytes");
    assertThat(pb.error(255, NO_FIELDS)).isEqualTo("Security not enabled; STARTTLS not allowed.");
    pb.ping();
  }

  @Test
  void closesAfterLengthZero() {
    pb.sendBytes(new byte[4]);
    assertThat(pb.receive().error()).contains("length 0");
    assertThat(pb.isClosed()).isTrue();
  }

  @Test
  void closesAfterFrameAboveTheDrainedBytes() {
    try (PbConnection strict = STRICT.connect()) {
      strict.sendBytes(head((2 << 20) + 1, 11));
      assertThat(strict.receive().error()).contains("gramme.http.max-value-bytes");
      assertThat(strict.isClosed()).isTrue();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"POST / HTTP/1.1\r\n", "GET / HTTP/1.1\r\n", "!!!! /", "\026\003\001\0\1"})
  void closesConnectionOfBrowser(String start) {
    pb.sendBytes(start.getBytes(US_ASCII));
    assertThat(pb.receive().error()).contains("neither HTTP nor TLS");
    assertThat(pb.isClosed()).isTrue();
  }

  @Test
  void closesAfterCutFrame() {
    pb.sendBytes(head(100, 5));
    pb.endOutput();
    assertThat(pb.isClosed()).isTrue();
  }

  @Test
  void closesSlowFramesButNoIdleConnection() {
    try (PbConnection idle = STRICT.connect();
        PbConnection inHead = STRICT.connect();
        PbConnection inMessage = STRICT.connect();
        PbConnection inDropped = STRICT.connect()) {
      idle.ping();
      inHead.sendBytes(new byte[2]);
      inMessage.sendBytes(head(100, 5));
      inDropped.sendBytes(head(100, 23));
      assertThat(inHead.receive().error()).isEqualTo("the frame did not arrive within 300 ms");
      assertThat(inMessage.receive().error()).isEqualTo("the frame did not arrive within 400 ms");
      assertThat(inDropped.receive().error()).isEqualTo("the frame did not arrive within 400 ms");
      assertThat(inMessage.isClosed()).isTrue();
      idle.ping();
    }
  }

  @Test
  void respondsOnceToEachRandomFrame() {
    Random random = new Random(1);
    for (int i = 0; i < 3_000; i++) {
      byte[] body = new byte[random.nextInt(random.nextBoolean() ? 8 : 400)];
      random.nextBytes(body);
      pb.sendBytes(frame(random.nextInt(256), body));
      pb.receive();
    }
    pb.call(5, id("last"), 6);
    assertThat(SERVER.http.shared.inFlight().internalErrors()).isZero();
    assertThat(SERVER.reservedBytes()).isZero();
  }

  @Test
  void rejectsConnectionsAboveTheLimitUntilOneCloses() {
    try (RunningPbServer small = RunningPbServer.with("gramme.pb.max-connections = 1")) {
      try (PbConnection first = small.connect();
          PbConnection second = small.connect()) {
        assertThat(second.receive().error()).isEqualTo("overload");
        assertThat(second.isClosed()).isTrue();
        first.ping();
        assertThat(small.metrics()).contains("\ngramme_protobuf_connections 1.0\n");
      }
      await().until(() -> small.metrics().contains("\ngramme_protobuf_connections 0.0\n"));
      try (PbConnection third = small.connect()) {
        third.ping();
      }
    }
  }
}
