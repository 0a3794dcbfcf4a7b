package io.gramme.bench.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.google.protobuf.ByteString;
import io.gramme.bench.load.Conversation.Progress;
import io.gramme.bench.load.Request.Kind;
import io.gramme.bench.pb.Frame;
import io.gramme.bench.pb.FrameParser;
import io.gramme.pb.wire.Content;
import io.gramme.pb.wire.ErrorResponse;
import io.gramme.pb.wire.GetResponse;
import io.gramme.pb.wire.PutRequest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("tools")
class FrameConversationTest {

  private final Conversation conversation = conversation("dw=1&return_head=true");

  @Test
  void writesValueWithFieldsOfQuery() throws IOException {
    ByteBuffer bytes = conversation.begin(new Request(Kind.WRITE, 42))[0];
    Frame frame = new FrameParser().read(bytes).orElseThrow();
    PutRequest put = PutRequest.parseFrom(frame.message());
    assertThat(frame.code()).isEqualTo(11);
    assertThat(put.getBucket().toStringUtf8()).isEqualTo("bench-1024");
    assertThat(put.getKey().toStringUtf8()).isEqualTo("k42");
    assertThat(put.getContent().getValue().size()).isEqualTo(1024);
    assertThat(put.getDw()).isOne();
    assertThat(put.getReturnHead()).isTrue();
  }

  @Test
  void rejectsQueryWithoutField() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> conversation("colour=1"))
        .withMessageContaining("colour=1");
  }

  @Test
  void acceptsOnlyTheStoredValue() {
    assertThat(errorOf(Kind.READ, values(1024))).isEmpty();
    assertThat(errorOf(Kind.READ_ABSENT, values())).isEmpty();
    assertThat(errorOf(Kind.READ, values())).contains("wrong length");
    assertThat(errorOf(Kind.READ, values(1023))).contains("wrong length");
    assertThat(errorOf(Kind.READ, values(1024, 1024))).contains("wrong length");
    assertThat(errorOf(Kind.READ_ABSENT, values(1024))).contains("wrong length");
  }

  @Test
  void namesErrorByItsText() {
    var error = ErrorResponse.newBuilder().setErrmsg(ByteString.copyFromUtf8("overload")).build();
    assertThat(errorOf(Kind.WRITE, new Frame(0, error.toByteString()))).contains("overload");
  }

  @Test
  void rejectsResponseToAnotherRequest() {
    conversation.begin(new Request(Kind.WRITE, 0));
    assertThat(conversation.read(ByteBuffer.wrap(values().bytes()))).isEqualTo(Progress.MALFORMED);
  }

  /** The response arrives byte by byte. */
  private Optional<String> errorOf(Kind kind, Frame response) {
    conversation.begin(new Request(kind, 0));
    byte[] bytes = response.bytes();
    for (int i = 0; i < bytes.length; i++)
      assertThat(conversation.read(ByteBuffer.wrap(bytes, i, 1)))
          .isEqualTo(i == bytes.length - 1 ? Progress.WHOLE : Progress.MORE);
    return conversation.error();
  }

  private static Frame values(int... lengths) {
    GetResponse.Builder response = GetResponse.newBuilder();
    for (int length : lengths)
      response.addContent(Content.newBuilder().setValue(ByteString.copyFrom(new byte[length])));
    return new Frame(10, response.build().toByteString());
  }

  private static Conversation conversation(String writeQuery) {
    Scenario scenario =
        Scenarios.read(Path.of("scenarios.conf"))
            .with(Map.of("write-query", "\"" + writeQuery + "\""))
            .named("mixed-8")
            .get(0);
    return new FrameConversation(scenario, scenario.bodies());
  }
}
