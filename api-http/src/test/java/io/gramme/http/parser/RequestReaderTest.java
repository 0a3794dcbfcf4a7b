package io.gramme.http.parser;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.http.parser.ReadRequests.Read;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Valid requests (RFC 9112) and invalid bytes. In these tests, a line feed represents CR LF. */
class RequestReaderTest {

  private static final String GET = "GET / HTTP/1.1\nHost: a\n";
  private static final String PUT = "PUT / HTTP/1.1\nHost: a\n";
  private static final String CHUNKED = PUT + "Transfer-Encoding: chunked\n\n";

  private static List<Read> read(String text) {
    return ReadRequests.of(text.replace("\n", "\r\n"));
  }

  /** The methods of the requests, and the status codes of rejections. */
  private static List<String> methods(String text) {
    return read(text).stream().map(Read::method).toList();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        GET + "\n",
        "\n\n" + GET + "\n",
        "GET / HTTP/1.0\n\n",
        "GET http://a/b HTTP/1.1\nHost: a\n\n",
        "GET http://a HTTP/1.1\nHost: A\n\n",
        "GET /%c3%a9?%00 HTTP/1.1\nHost: a\n\n",
        "GET /\"<>\\^`{|}[] HTTP/1.1\nHost: a\n\n",
        "GET / HTTP/1.1\nHost:\n\n",
        "GET / HTTP/1.1\nhost: [::1]:80\n\n",
        "GET / HTTP/1.1\nHost: my_host:8098\n\n",
        GET + "Empty:\nTab: a\tb\nLatin-1: \u00e9\u0085\n\n",
        GET + "Content-Length: 0\n\n",
        GET + "Connection: Upgrade\nUpgrade: websocket\n\n",
      })
  void acceptsValidRequest(String text) {
    assertThat(methods(text)).containsExactly("GET");
  }

  @Test
  void acceptsHeadLinesWithoutCarriageReturn() {
    assertThat(ReadRequests.of("GET / HTTP/1.1\nHost: a\n\n")).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "\0",
        "hello\n\n",
        "GET\n\n",
        "GET /\n\n",
        "GET  / HTTP/1.1\n\n",
        "GET / HTTP/1.1 \n\n",
        "GET\t/ HTTP/1.1\n\n",
        "GET / http/1.1\n\n",
        "GET a HTTP/1.1\nHost: a\n\n",
        "GET /# HTTP/1.1\nHost: a\n\n",
        "GET /% HTTP/1.1\nHost: a\n\n",
        "GET /%4 HTTP/1.1\nHost: a\n\n",
        "GET /\u00e9 HTTP/1.1\nHost: a\n\n",
        "GET ftp://a/ HTTP/1.1\nHost: a\n\n",
        "GET http://b/ HTTP/1.1\nHost: a\n\n",
        "CONNECT a:80 HTTP/1.1\nHost: a\n\n",
        "GET / HTTP/1.1\n\n",
        "GET / HTTP/1.1\nHost: a b\n\n",
        "GET / HTTP/1.1\nHost: a/b\n\n",
        "GET / HTTP/1.1\nHost: a:b\n\n",
        GET + "Host: a\n\n",
        GET + "Name : a\n\n",
        GET + "Name\n\n",
        GET + ": a\n\n",
        GET + "N\u00e9: a\n\n",
        GET + "A: b\n c\n\n",
        GET + "A: b\rC: d\n\n",
        GET + "A: \0\n\n",
        GET + "A: \u007f\n\n"
      })
  void rejectsInvalidRequest(String text) {
    assertThat(methods(text + GET + "\n")).containsExactly("400");
  }

  /** A proxy could find other requests in these bytes than the server. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "Content-Length: 1\nContent-Length: 1\n",
        "Content-Length: 1\nContent-Length: 2\n",
        "Content-Length: 1, 1\n",
        "Content-Length: +1\n",
        "Content-Length: 0x1\n",
        "Content-Length: -1\n",
        "Content-Length:\n",
        "Content-Length: 1\nTransfer-Encoding: chunked\n",
        "Transfer-Encoding: chunked\nContent-Length: 1\n",
        "Transfer-Encoding: chunked\nTransfer-Encoding: chunked\n",
        "Transfer-Encoding: gzip, chunked\n",
        "Transfer-Encoding: \"chunked\"\n",
        "Transfer-Encoding: \u000bchunked\n",
        "Transfer-Encoding: xchunked\n",
        "Transfer-Encoding:\n",
        "Transfer-Encoding:\n chunked\n",
        "Transfer-Encoding : chunked\n"
      })
  void rejectsRequestWithAmbiguousEnd(String headers) {
    assertThat(methods(PUT + headers + "\n1\nx\n0\n\n" + GET + "\n")).containsExactly("400");
  }

  @Test
  void rejectsChunkedHttp10RequestAndHeadWithBody() {
    assertThat(methods("PUT / HTTP/1.0\nTransfer-Encoding: chunked\n\n0\n\n"))
        .containsExactly("400");
    assertThat(methods("HEAD / HTTP/1.1\nHost: a\nContent-Length: 1\n\nx")).containsExactly("400");
  }

  @Test
  void returnsStatusForExceededLimitOrUnsupportedFeature() {
    assertThat(methods("BREW / HTTP/1.1\nHost: a\n\n")).containsExactly("501");
    assertThat(methods("GET / HTTP/2.0\nHost: a\n\n")).containsExactly("505");
    assertThat(methods("GET /" + "a".repeat(40_000) + " HTTP/1.1\nHost: a\n\n"))
        .containsExactly("414");
    assertThat(methods(GET + "a:\n".repeat(1_024) + "\n")).containsExactly("431");
    assertThat(methods(GET + "a".repeat(300) + ":\n\n")).containsExactly("431");
    assertThat(methods(GET + "a: " + "b".repeat(70_000) + "\n\n")).containsExactly("431");
    assertThat(methods("\n".repeat(200_000))).containsExactly("431");
    assertThat(methods(PUT + "Content-Length: 9999999999999999999\n\n")).containsExactly("413");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "1\nx\n0\n\n",
        "1;a=b\nx\n0\n\n",
        "001 \nx\n0\nTrailer: a\n\n",
        "1 ; a ; b = \"c;\\\"\" ;d=e\nx\n0;f\nA:\nB:\t\u00e9\n\n"
      })
  void readsChunkedBody(String chunks) {
    assertThat(read(CHUNKED + chunks + GET + "\n")).extracting(Read::body).containsExactly("x", "");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"\n", "x\n", "-1\nx\n0\n\n", "1\nxy\n0\n\n", "ffffffffffffffffff\n", "1;\rx\n"})
  void rejectsMalformedChunks(String chunks) {
    assertThat(methods(CHUNKED + chunks + GET + "\n")).containsExactly("400");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "1 6",
        "1\tx",
        " 1",
        "1;",
        "1;=b",
        "1;a=",
        "1;a b",
        "1;a=b c",
        "1;a=\"b",
        "1;a=\"b\"c",
        "1;a=\"\0\""
      })
  void rejectsChunkSizeThatOtherTextFollows(String line) {
    assertThat(methods(CHUNKED + line + "\nx\n0\n\n" + GET + "\n")).containsExactly("400");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"text", "GET / HTTP/1.1", ": a", "A : b", "A: b\n c", "A: \0", "\u00e9: a"})
  void rejectsTrailerThatIsNoField(String line) {
    assertThat(methods(CHUNKED + "0\n" + line + "\n\n" + GET + "\n")).containsExactly("400");
  }

  @Test
  void rejectsChunkLinesWithoutCarriageReturn() {
    String head = CHUNKED.replace("\n", "\r\n");
    assertThat(ReadRequests.of(head + "1\nx\r\n0\r\n\r\n"))
        .extracting(Read::method)
        .contains("400");
    assertThat(ReadRequests.of(head + "1;a\nx\r\n0\r\n\r\n"))
        .extracting(Read::method)
        .contains("400");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "1;", "0\nA: "})
  void rejectsTooLongChunkLines(String start) {
    assertThat(methods(CHUNKED + start + "0".repeat(8_000))).containsExactly("400");
  }

  @Test
  void ignoresBytesAfterRequestThatClosesConnection() {
    assertThat(methods(GET + "Connection: x, Close\n\n" + GET + "\n")).containsExactly("GET");
    assertThat(methods("GET / HTTP/1.0\n\n" + GET + "\n")).containsExactly("GET");
    assertThat(methods("GET / HTTP/1.0\nConnection: keep-alive\n\n" + GET + "\n")).hasSize(2);
  }
}
