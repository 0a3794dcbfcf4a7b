package io.gramme.http.parser;

import io.gramme.http.exchange.Header;
import io.gramme.http.exchange.Request;
import io.gramme.http.parser.Head.Protocol;
import java.util.Locale;
import java.util.Optional;

/**
 * The headers that determine where a request ends and whether another follows. An ambiguous request
 * is rejected, because a proxy could read it differently (request smuggling).
 */
final class Framing {

  private static final int MAX_DIGITS = 18;

  private Optional<String> host = Optional.empty();
  private Optional<String> length = Optional.empty();
  private boolean isChunked;
  private boolean closes;
  private boolean staysOpen;
  private boolean awaitsContinue;

  /** Adds a header, in the order of the request. */
  void add(Header header) throws RejectedException {
    switch (header.name().length()) {
      case 4 -> addHost(header);
      case 6 -> awaitsContinue |= is(header, "Expect") && hasText(header, "100-continue");
      case 10 -> addConnection(header);
      case 14 -> addLength(header);
      case 17 -> addEncoding(header);
      default -> {
        // No other header concerns the connection.
      }
    }
  }

  private static boolean is(Header header, String name) {
    return header.isNamed(name);
  }

  private static boolean hasText(Header header, String text) {
    return header.text().equalsIgnoreCase(text);
  }

  private void addHost(Header header) throws RejectedException {
    if (!is(header, "Host")) return;
    if (host.isPresent()) throw new RejectedException(400, "a request has one Host header");
    if (!isHost(header.text()))
      throw new RejectedException(400, "the Host header is not a host with or without a port");
    host = Optional.of(header.text());
  }

  private static boolean isHost(String text) {
    int colon = text.lastIndexOf(':');
    int hostEnd = colon > text.lastIndexOf(']') ? colon : text.length();
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (i > hostEnd ? c < '0' || c > '9' : c <= ' ' || c >= 0x7f || "/?#@\\<>\"".indexOf(c) >= 0)
        return false;
    }
    return true;
  }

  private void addConnection(Header header) {
    if (!is(header, "Connection")) return;
    for (String token : header.text().toLowerCase(Locale.ROOT).split(",")) {
      closes |= token.strip().equals("close");
      staysOpen |= token.strip().equals("keep-alive");
    }
  }

  private void addLength(Header header) throws RejectedException {
    if (!is(header, "Content-Length")) return;
    if (length.isPresent()) throw new RejectedException(400, "a request has one Content-Length");
    String text = header.text();
    if (text.isEmpty() || !hasOnlyDigits(text))
      throw new RejectedException(400, "Content-Length is not a number");
    if (text.length() > MAX_DIGITS) throw new RejectedException(413, "Content-Length is too large");
    length = Optional.of(text);
  }

  private void addEncoding(Header header) throws RejectedException {
    if (!is(header, "Transfer-Encoding")) return;
    if (isChunked || !hasText(header, "chunked"))
      throw new RejectedException(400, "the only Transfer-Encoding of a request is chunked, once");
    isChunked = true;
  }

  /** The value of the Host header. */
  Optional<String> host() {
    return host;
  }

  /** Rejects a request with contradictory headers. */
  void check(String method, Protocol protocol) throws RejectedException {
    if (isChunked && length.isPresent())
      throw new RejectedException(
          400, "a request has Content-Length or Transfer-Encoding, not both");
    if (isChunked && protocol == Protocol.HTTP_1_0)
      throw new RejectedException(400, "HTTP/1.0 has no Transfer-Encoding");
    if (host.isEmpty() && protocol == Protocol.HTTP_1_1)
      throw new RejectedException(400, "the request has no Host header");
    if (method.equals("HEAD") && bodyBytes() != 0)
      throw new RejectedException(400, "a HEAD request has no body");
  }

  private long bodyBytes() {
    return isChunked ? Head.CHUNKED : length.map(Long::parseLong).orElse(0L);
  }

  /** The head of a request that passed {@link #check}. */
  Head head(Request request, Protocol protocol) {
    boolean keepsAlive = !closes && (protocol == Protocol.HTTP_1_1 || staysOpen);
    long bodyBytes = bodyBytes();
    // HTTP/1.0 has no interim responses (RFC 9110, section 10.1.1).
    boolean isWaiting = awaitsContinue && bodyBytes != 0 && protocol == Protocol.HTTP_1_1;
    return new Head(request, protocol, keepsAlive, bodyBytes, isWaiting);
  }

  private static boolean hasOnlyDigits(String text) {
    for (int i = 0; i < text.length(); i++)
      if (text.charAt(i) < '0' || text.charAt(i) > '9') return false;
    return true;
  }
}
