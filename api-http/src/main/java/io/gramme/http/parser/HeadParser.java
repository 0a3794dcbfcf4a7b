package io.gramme.http.parser;

import io.gramme.core.model.Blob;
import io.gramme.http.exchange.Header;
import io.gramme.http.exchange.Request;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Set;

/**
 * Parses one complete request head (RFC 9112). Where the RFC allows several readings, the request
 * is rejected. Otherwise a client could hide a second request from a proxy (request smuggling).
 */
final class HeadParser {

  /** The response text if the first line is not a request line. */
  static final String NO_REQUEST = "the request does not begin with METHOD /path HTTP/1.1";

  private static final Set<String> METHODS =
      Set.of("GET", "HEAD", "PUT", "POST", "DELETE", "OPTIONS", "PATCH", "TRACE");
  private static final BitSet TOKEN_BYTES = tokenBytes();
  private static final String VERSION = "HTTP/1.";
  private static final int USUAL_HEADERS = 8;

  private final byte[] bytes;
  private final int end;
  private final HeadLimits limits;
  private final List<Header> headers = new ArrayList<>(USUAL_HEADERS);
  private final Framing framing = new Framing();
  private int at;

  private HeadParser(byte[] bytes, int from, int end, HeadLimits limits) {
    this.bytes = bytes;
    this.at = from;
    this.end = end;
    this.limits = limits;
  }

  /**
   * Parses the bytes from {@code from} to before {@code end}.
   *
   * @param end the index after the blank line that ends the head
   */
  static Head parse(byte[] bytes, int from, int end, HeadLimits limits) throws RejectedException {
    return new HeadParser(bytes, from, end, limits).head();
  }

  /** Whether a method or a header name may contain this byte. */
  static boolean isTokenByte(byte b) {
    return b > 0 && TOKEN_BYTES.get(b);
  }

  private static BitSet tokenBytes() {
    BitSet bytes = new BitSet(1 << Byte.SIZE - 1);
    bytes.set('a', 'z' + 1);
    bytes.set('A', 'Z' + 1);
    bytes.set('0', '9' + 1);
    "!#$%&'*+-.^_`|~".chars().forEach(bytes::set);
    return bytes;
  }

  private Head head() throws RejectedException {
    String method = method();
    RequestLineTarget target = RequestLineTarget.parse(untilSpace(limits.targetBytes()));
    Head.Protocol protocol = protocol();
    while (!isBlankLine()) header();
    framing.check(method, protocol);
    target.checkHost(framing.host());
    // The host of the target replaces the header (RFC 9112, section 3.2.2).
    if (framing.host().isEmpty())
      target.authority().ifPresent(host -> headers.add(new Header("Host", host)));
    Request request = new Request(method, target.parsed(), headers, Blob.EMPTY);
    return framing.head(request, protocol);
  }

  private String method() throws RejectedException {
    int from = at;
    while (isTokenByte(bytes[at])) at++;
    if (at == from || bytes[at] != ' ') throw new RejectedException(400, NO_REQUEST);
    String method = text(from, at++);
    if (method.equals("CONNECT"))
      throw new RejectedException(400, "CONNECT is not supported: this server is no proxy");
    if (!METHODS.contains(method))
      throw new RejectedException(501, "the request's method is not supported");
    return method;
  }

  private String untilSpace(int limit) throws RejectedException {
    int from = at;
    while (bytes[at] > ' ' && bytes[at] < 0x7f) at++;
    if (at - from > limit)
      throw new RejectedException(414, "a request target has at most " + limit + " bytes");
    if (at == from || bytes[at] != ' ')
      throw new RejectedException(
          400, "a request target consists of visible ASCII characters; encode others as %XX");
    return text(from, at++);
  }

  private Head.Protocol protocol() throws RejectedException {
    int from = at;
    int lineEnd = lineEnd();
    String version = text(from, lineEnd);
    if (version.equals("HTTP/1.1")) return Head.Protocol.HTTP_1_1;
    if (version.equals("HTTP/1.0")) return Head.Protocol.HTTP_1_0;
    if (version.startsWith("HTTP/") && version.length() == VERSION.length() + 1)
      throw new RejectedException(505, "this server speaks HTTP/1.1 and HTTP/1.0");
    throw new RejectedException(400, "the request line does not end with HTTP/1.1");
  }

  /** Moves to the next line. Returns the end of the current line without its line break. */
  private int lineEnd() {
    while (bytes[at] != '\n') at++;
    int lineEnd = bytes[at - 1] == '\r' ? at - 1 : at;
    at++;
    return lineEnd;
  }

  private boolean isBlankLine() {
    return bytes[at] == '\n' || bytes[at] == '\r' && at + 2 == end;
  }

  private void header() throws RejectedException {
    if (headers.size() == limits.headers())
      throw new RejectedException(431, "a request has at most " + limits.headers() + " headers");
    int from = at;
    while (isTokenByte(bytes[at])) at++;
    if (at == from || bytes[at] != ':')
      throw new RejectedException(400, "a header line does not begin with a name and a colon");
    if (at - from > limits.nameBytes())
      throw new RejectedException(
          431, "a header's name has at most " + limits.nameBytes() + " bytes");
    String name = text(from, at++);
    int valueFrom = at;
    int valueEnd = lineEnd();
    while (valueFrom < valueEnd && isBlank(bytes[valueFrom])) valueFrom++;
    while (valueFrom < valueEnd && isBlank(bytes[valueEnd - 1])) valueEnd--;
    checkValue(valueFrom, valueEnd);
    Header header = Header.of(name, bytes, valueFrom, valueEnd);
    headers.add(header);
    framing.add(header);
  }

  private void checkValue(int from, int to) throws RejectedException {
    if (to - from > limits.valueBytes())
      throw new RejectedException(
          431, "a header's value has at most " + limits.valueBytes() + " bytes");
    for (int i = from; i < to; i++) {
      byte b = bytes[i];
      if (b >= 0 && b < ' ' && b != '\t' || b == 0x7f)
        throw new RejectedException(400, "a header's value contains a control character");
    }
  }

  private static boolean isBlank(byte b) {
    return b == ' ' || b == '\t';
  }

  private String text(int from, int to) {
    return new String(bytes, from, to - from, StandardCharsets.ISO_8859_1);
  }
}
