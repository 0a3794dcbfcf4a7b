package io.gramme.bench.load;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.bench.load.Conversation.Progress;
import io.gramme.bench.load.Outcomes.Failure;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Map;
import org.junit.jupiter.api.Test;

class EtcdConversationTest {

  private static final Request READ = new Request(Request.Kind.READ, 7);
  private static final Request UPDATE = new Request(Request.Kind.WRITE, 7);
  private static final String PING = "000008060000000000" + "00".repeat(8);
  private static final String TRAILERS = "00000101050000000188";

  /** One entry with the revision 9 and the value 0102. */
  private static final String ENTRY = "120618092a020102";

  private final EtcdConversation conversation =
      new EtcdConversation(
          Scenarios.read(Path.of("scenarios.conf"))
              .with(Map.of("protocol", "etcd", "consistent", "true", "value-bytes", "2"))
              .one("light-update"),
          Bodies.always(new byte[] {1, 2}));

  @Test
  void acceptsOnlyEntryWithWholeValue() {
    assertThat(sent(READ)).startsWith(hex("PRI * HTTP/2.0")).contains(hex("/Range"));
    assertThat(receive(PING + data(ENTRY) + TRAILERS)).isEqualTo(Progress.WHOLE);
    assertThat(conversation.error()).isEmpty();
    assertThat(sent(READ)).as("a window of 13 more bytes").startsWith("0000040800000000000000000d");
    receive(data("") + TRAILERS);
    assertThat(conversation.error()).contains(Failure.WRONG_LENGTH.text());
    sent(READ);
    receive(TRAILERS);
    assertThat(conversation.error()).contains("failed call");
  }

  @Test
  void updateReadsAndWritesUntilItsComparisonHolds() {
    for (String succeeded : new String[] {"", "1001"}) {
      assertThat(sent(UPDATE)).contains(hex("/Range"));
      assertThat(receive(data(ENTRY) + TRAILERS)).isEqualTo(Progress.AGAIN);
      assertThat(sent(UPDATE)).contains(hex("/Txn"), hex("k7") + "3009").endsWith("12020102");
      assertThat(receive(data(succeeded) + TRAILERS))
          .isEqualTo(succeeded.isEmpty() ? Progress.AGAIN : Progress.WHOLE);
    }
    assertThat(conversation.error()).isEmpty();
  }

  private static String data(String message) {
    int bytes = message.length() / 2;
    return "%06x00000000000100%08x%s".formatted(5 + bytes, bytes, message);
  }

  private static String hex(String text) {
    return HexFormat.of().formatHex(text.getBytes(US_ASCII));
  }

  private String sent(Request request) {
    ByteBuffer call = conversation.begin(request)[0];
    byte[] bytes = new byte[call.remaining()];
    call.get(bytes);
    return HexFormat.of().formatHex(bytes);
  }

  /** Passes frames byte by byte. */
  private Progress receive(String frames) {
    Progress progress = Progress.MORE;
    for (byte each : HexFormat.of().parseHex(frames)) {
      assertThat(progress).isEqualTo(Progress.MORE);
      progress = conversation.read(ByteBuffer.wrap(new byte[] {each}));
    }
    return progress;
  }
}
