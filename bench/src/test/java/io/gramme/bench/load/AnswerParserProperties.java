package io.gramme.bench.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.bench.load.Conversation.Progress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;

@Tag("tools")
class AnswerParserProperties {

  @Property
  void resultDoesNotDependOnPieces(
      @ForAll @IntRange(max = 3000) int body, @ForAll @IntRange(min = 1, max = 200) int piece) {
    String text =
        "HTTP/1.1 200 OK\r\nX-Riak-Vclock: a85hYGBg\r\nContent-Length: " + body + "\r\n\r\n";
    byte[] bytes = (text + "v".repeat(body)).getBytes(StandardCharsets.US_ASCII);
    AnswerParser parser = new AnswerParser();
    Progress progress = Progress.MORE;
    for (int from = 0; from < bytes.length; from += piece) {
      assertThat(progress).isEqualTo(Progress.MORE);
      progress = parser.read(ByteBuffer.wrap(bytes, from, Math.min(piece, bytes.length - from)));
    }
    assertThat(progress).isEqualTo(Progress.WHOLE);
    assertThat(parser.status()).isEqualTo(200);
    assertThat(parser.length()).isEqualTo(body);
  }
}
