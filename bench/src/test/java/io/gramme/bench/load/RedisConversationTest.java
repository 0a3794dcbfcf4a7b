package io.gramme.bench.load;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.gramme.bench.load.Conversation.Progress;
import io.gramme.bench.load.Request.Kind;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("tools")
class RedisConversationTest {

  @Test
  void writesValueAndWaitsForReplica() {
    ByteBuffer[] parts = conversation("wait=1").begin(new Request(Kind.WRITE, 42));
    assertThat(Stream.of(parts).map(US_ASCII::decode).collect(Collectors.joining()))
        .isEqualTo(
            "*3 $3 SET $11 bench-3:k42 $3 tea *3 $4 WAIT $1 1 $4 1000 ".replace(" ", "\r\n"));
  }

  @Test
  void acceptsOnlyTheStoredValue() {
    assertThat(errorOf("", Kind.READ, "$3\r\na\nb\r\n")).isEmpty();
    assertThat(errorOf("", Kind.READ_ABSENT, "$-1\r\n")).isEmpty();
    assertThat(errorOf("", Kind.READ, "$2\r\nab\r\n")).isPresent();
    assertThat(errorOf("", Kind.READ, "$-1\r\n")).isPresent();
  }

  @Test
  void reportsErrorsAndWritesWithoutReplica() {
    assertThat(errorOf("", Kind.WRITE, "+OK\r\n")).isEmpty();
    assertThat(errorOf("", Kind.WRITE, "-TRYAGAIN\r\n")).contains("TRYAGAIN");
    assertThat(errorOf("wait=1", Kind.WRITE, "+OK\r\n:2\r\n")).isEmpty();
    assertThat(errorOf("wait=1", Kind.WRITE, "+OK\r\n:0\r\n")).contains("no replica");
  }

  @Test
  void rejectsQueryOfHttp() {
    assertThatIllegalArgumentException().isThrownBy(() -> conversation("dw=1"));
  }

  /** The reply arrives byte by byte, and is whole only after the last. */
  private static Optional<String> errorOf(String writeQuery, Kind kind, String reply) {
    Conversation conversation = conversation(writeQuery);
    conversation.begin(new Request(kind, 0));
    byte[] bytes = reply.getBytes(US_ASCII);
    for (int i = 0; i < bytes.length; i++)
      assertThat(conversation.read(ByteBuffer.wrap(bytes, i, 1)))
          .isEqualTo(i == bytes.length - 1 ? Progress.WHOLE : Progress.MORE);
    return conversation.error();
  }

  private static Conversation conversation(String writeQuery) {
    Scenario scenario =
        Scenarios.read(Path.of("scenarios.conf"))
            .with(Map.of("value-bytes", "3", "write-query", '"' + writeQuery + '"'))
            .one("redis-set");
    return new RedisConversation(scenario, Bodies.always("tea".getBytes(US_ASCII)));
  }
}
