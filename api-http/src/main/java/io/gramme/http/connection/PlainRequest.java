package io.gramme.http.connection;

import io.gramme.http.parser.Head;
import java.nio.charset.StandardCharsets;
import org.apache.pekko.util.ByteString;

/**
 * The bytes that the HTTP library receives instead of the client's bytes. The library uses them to
 * find bodies and to format responses. Its parser never reads client input.
 */
final class PlainRequest {

  private static final ByteString DEFAULT = bytes("GET / HTTP/1.1\r\nHost: a\r\n\r\n");
  private static final ByteString LAST =
      bytes("GET / HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n");
  private static final ByteString LAST_CHUNK = bytes("0\r\n\r\n");
  private static final ByteString INVALID_CHUNK = bytes("malformed\r\n");
  private static final ByteString LINE_END = bytes("\r\n");

  private PlainRequest() {}

  /** Whether a response to the request has the default form: with a body, and no last one. */
  private static boolean isDefault(Head head) {
    return head.protocol() == Head.Protocol.HTTP_1_1
        && head.keepsAlive()
        && !head.request().method().equals("HEAD");
  }

  /** A request without a body, or with a small body that the library does not read. */
  static ByteString whole(Head head) {
    if (isDefault(head)) return DEFAULT;
    String method = head.request().method().equals("HEAD") ? "HEAD" : "GET";
    return bytes(start(method, head) + "\r\n");
  }

  /** The head of a request whose body follows. */
  static ByteString begun(Head head) {
    String length =
        head.isChunked()
            ? "Transfer-Encoding: chunked\r\n"
            : "Content-Length: " + head.bodyBytes() + "\r\n";
    String expectation = head.awaitsContinue() ? "Expect: 100-continue\r\n" : "";
    return bytes(start("POST", head) + length + expectation + "\r\n");
  }

  private static String start(String method, Head head) {
    boolean isOld = head.protocol() == Head.Protocol.HTTP_1_0;
    return method
        + (isOld ? " / HTTP/1.0" : " / HTTP/1.1")
        + "\r\nHost: a\r\nConnection: "
        + (head.keepsAlive() ? "keep-alive" : "close")
        + "\r\n";
  }

  /** A request after which the connection closes. */
  static ByteString last() {
    return LAST;
  }

  /** A part of a body. */
  static ByteString part(Head head, ByteString bytes) {
    if (!head.isChunked()) return bytes;
    return bytes(Integer.toHexString(bytes.size()) + "\r\n").concat(bytes).concat(LINE_END);
  }

  /** The end of a chunked body. */
  static ByteString lastChunk() {
    return LAST_CHUNK;
  }

  /** An invalid chunk, which fails the body. */
  static ByteString malformedChunk() {
    return INVALID_CHUNK;
  }

  private static ByteString bytes(String text) {
    return ByteString.fromArrayUnsafe(text.getBytes(StandardCharsets.US_ASCII));
  }
}
