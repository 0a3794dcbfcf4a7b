package io.gramme.bench.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.bench.load.Conversation.Progress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("tools")
class AnswerParserTest {

  private final AnswerParser parser = new AnswerParser();

  @Test
  void returnsLengthOfBody() {
    assertThat(read("HTTP/1.1 200 OK\r\nContent-Length: 5\r\n\r\nhello")).isEqualTo(Progress.WHOLE);
    assertThat(parser.status()).isEqualTo(200);
    assertThat(parser.length()).isEqualTo(5);
    assertThat(parser.closes()).isFalse();
  }

  @Test
  void ignoresCaseOfHeaderNames() {
    assertThat(read("HTTP/1.1 404 Not Found\r\ncontent-LENGTH:3\r\n\r\nno\n"))
        .isEqualTo(Progress.WHOLE);
    assertThat(parser.status()).isEqualTo(404);
  }

  @Test
  void responseWithStatus204HasNoBody() {
    assertThat(read("HTTP/1.1 204 No Content\r\nServer: x\r\n\r\n")).isEqualTo(Progress.WHOLE);
    assertThat(parser.status()).isEqualTo(204);
  }

  @Test
  void acceptsLongHeader() {
    String clock = "X-Riak-Vclock: " + "content-length: 9".repeat(40) + "\r\n";
    assertThat(read("HTTP/1.1 200 OK\r\n" + clock + "Content-Length: 1\r\n\r\na"))
        .isEqualTo(Progress.WHOLE);
  }

  @Test
  void detectsConnectionClose() {
    read("HTTP/1.1 503 Busy\r\nConnection: close\r\nContent-Length: 0\r\n\r\n");
    assertThat(parser.closes()).isTrue();
  }

  @Test
  void nextResetsParser() {
    read("HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: 2\r\n\r\nab");
    parser.next();
    assertThat(read("HTTP/1.1 204 No Content\r\n\r\n")).isEqualTo(Progress.WHOLE);
    assertThat(parser.length()).isZero();
    assertThat(parser.closes()).isFalse();
  }

  @Test
  void reportsInvalidResponse() {
    assertThat(read("hello\r\n")).isEqualTo(Progress.MALFORMED);
    parser.next();
    assertThat(read("HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n"))
        .isEqualTo(Progress.MALFORMED);
    parser.next();
    assertThat(read("HTTP/1.1 200 OK\r\nContent-Length: -1\r\n")).isEqualTo(Progress.MALFORMED);
    parser.next();
    assertThat(read("HTTP/1.1 2x0 OK\r\n")).isEqualTo(Progress.MALFORMED);
  }

  private Progress read(String text) {
    return parser.read(ByteBuffer.wrap(text.getBytes(StandardCharsets.US_ASCII)));
  }
}
