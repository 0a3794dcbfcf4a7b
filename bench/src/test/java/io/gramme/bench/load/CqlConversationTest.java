package io.gramme.bench.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.bench.load.Conversation.Progress;
import io.gramme.bench.load.Outcomes.Failure;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CqlConversationTest {

  private static final Request READ = new Request(Request.Kind.READ, 7);
  private static final String READ_ID = "aa".repeat(16);
  private static final String WRITE_ID = "bb".repeat(16);
  private static final String ROWS = "000000020000000400000001";

  private CqlConversation conversation;

  @BeforeEach
  void open() throws IOException {
    Scenario scenario =
        Scenarios.read(Path.of("scenarios.conf"))
            .with(Map.of("protocol", "cassandra", "value-bytes", "2"))
            .one("get-32");
    conversation = new CqlConversation(scenario, Bodies.always(new byte[] {1, 2}), false);
    assertThat(sent(READ)).startsWith("0400000001").endsWith("0005332e302e30");
    assertThat(receive("02", "")).isEqualTo(Progress.AGAIN);
    for (String id : new String[] {READ_ID, WRITE_ID}) {
      assertThat(sent(READ)).startsWith("0400000009");
      assertThat(receive("08", "000000040010" + id + "00")).isEqualTo(Progress.AGAIN);
    }
  }

  @Test
  void executesPreparedStatementsWithQuorum() {
    assertThat(sent(READ)).isEqualTo("040000000a0000001d0010" + READ_ID + "0004030001000000026b37");
    assertThat(sent(new Request(Request.Kind.WRITE, 7)))
        .isEqualTo("040000000a000000230010" + WRITE_ID + "0004030002000000026b37000000020102");
  }

  @Test
  void acceptsOnlyRowWithWholeValue() {
    sent(READ);
    assertThat(receive("08", ROWS + "00000001000000020102")).isEqualTo(Progress.WHOLE);
    assertThat(conversation.error()).isEmpty();
    sent(READ);
    receive("08", ROWS + "00000000");
    assertThat(conversation.error()).contains(Failure.WRONG_LENGTH.text());
    sent(READ);
    receive("00", "00001200");
    assertThat(conversation.error()).contains("error 1200");
  }

  @Test
  void opensEachNewConnection() {
    conversation.onOpened();
    assertThat(sent(READ)).startsWith("0400000001");
    assertThat(receive("00", "00000100")).isEqualTo(Progress.WHOLE);
    assertThat(conversation.closes()).isTrue();
  }

  private String sent(Request request) {
    StringBuilder hex = new StringBuilder();
    for (ByteBuffer part : conversation.begin(request))
      while (part.hasRemaining()) hex.append(HexFormat.of().toHexDigits(part.get()));
    return hex.toString();
  }

  /** Passes a frame byte by byte. */
  private Progress receive(String opcode, String body) {
    Progress progress = Progress.MORE;
    for (byte each :
        HexFormat.of().parseHex("84000000%s%08x%s".formatted(opcode, body.length() / 2, body))) {
      assertThat(progress).isEqualTo(Progress.MORE);
      progress = conversation.read(ByteBuffer.wrap(new byte[] {each}));
    }
    return progress;
  }
}
