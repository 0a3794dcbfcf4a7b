package io.gramme.api.access;

import io.gramme.http.exchange.Request;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/**
 * The name and the secret or password in a header {@code Authorization: Basic} (RFC 7617).
 *
 * @param name of a user
 * @param secret everything after the first colon
 */
record Credentials(String name, String secret) {

  static final String HEADER = "Authorization";
  private static final String SCHEME = "Basic ";

  /** The credentials of a request; empty if it has none, several, or malformed ones. */
  static Optional<Credentials> of(Request head) {
    return bytesIn(head).flatMap(Credentials::text).flatMap(Credentials::parse);
  }

  /** Whether the credentials of a request have another encoding, as some HTTP libraries send. */
  static boolean isNotUtf8(Request head) {
    return bytesIn(head).filter(bytes -> text(bytes).isEmpty()).isPresent();
  }

  private static Optional<byte[]> bytesIn(Request head) {
    List<String> lines = head.headerLines(HEADER);
    if (lines.size() != 1 || !lines.get(0).regionMatches(true, 0, SCHEME, 0, SCHEME.length()))
      return Optional.empty();
    try {
      return Optional.of(
          Base64.getDecoder().decode(lines.get(0).substring(SCHEME.length()).strip()));
    } catch (IllegalArgumentException malformed) {
      return Optional.empty();
    }
  }

  /** With replaced bytes, different passwords would be the same. */
  private static Optional<String> text(byte[] bytes) {
    try {
      return Optional.of(
          StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString());
    } catch (CharacterCodingException malformed) {
      return Optional.empty();
    }
  }

  private static Optional<Credentials> parse(String text) {
    int colon = text.indexOf(':');
    return colon < 0
        ? Optional.empty()
        : Optional.of(new Credentials(text.substring(0, colon), text.substring(colon + 1)));
  }

  /** Keeps the secret out of logs. */
  @Override
  public String toString() {
    return "Credentials";
  }
}
