package io.gramme.http.connection;

import io.gramme.http.parser.Head;
import io.gramme.http.parser.HeadLimits;
import io.gramme.http.parser.HeadReader;
import io.gramme.http.parser.Input;
import io.gramme.http.parser.RejectedException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.util.ByteString;

/**
 * The first bytes of a connection. They tell whether the connection begins with a health check.
 *
 * @param kind what the bytes are
 * @param head the health check; empty for the other kinds
 */
record FirstRequest(Kind kind, Optional<Head> head) {

  /** The kinds of first bytes. */
  enum Kind {
    /** The bytes may become a health check. */
    INCOMPLETE,
    /** The bytes are one complete health check. */
    HEALTH_CHECK,
    /** Everything else, for example another request, or a TLS handshake. */
    OTHER
  }

  /** The maximum size of a health check. */
  static final int MAX_BYTES = 4096;

  /** Thousands of connections without a stream can each hold this much. */
  private static final int MAX_INCOMPLETE_BYTES = 512;

  private static final List<String> STARTS =
      List.of("GET /ping", "GET /health/", "HEAD /ping", "HEAD /health/");
  private static final FirstRequest INCOMPLETE =
      new FirstRequest(Kind.INCOMPLETE, Optional.empty());
  private static final FirstRequest OTHER = new FirstRequest(Kind.OTHER, Optional.empty());

  static FirstRequest of(ByteString bytes, HeadLimits limits, Responder responder) {
    if (!canBeHealthCheck(bytes)) return OTHER;
    Input input = new Input();
    input.set(bytes);
    try {
      Optional<Head> head = new HeadReader(limits, any -> true).read(input);
      if (head.isEmpty()) return bytes.size() < MAX_INCOMPLETE_BYTES ? INCOMPLETE : OTHER;
      return input.isEmpty() && isHealthCheck(head.get(), responder)
          ? new FirstRequest(Kind.HEALTH_CHECK, head)
          : OTHER;
    } catch (RejectedException e) {
      // The stream reads the bytes again, and sends the response.
      return OTHER;
    }
  }

  private static boolean canBeHealthCheck(ByteString bytes) {
    int size = Math.min(bytes.size(), "HEAD /health/".length());
    String text = bytes.take(size).decodeString(StandardCharsets.ISO_8859_1);
    return STARTS.stream().anyMatch(start -> start.startsWith(text) || text.startsWith(start));
  }

  private static boolean isHealthCheck(Head head, Responder responder) {
    return head.protocol() == Head.Protocol.HTTP_1_1
        && !head.hasBody()
        && responder.isHealthCheck(head.request());
  }
}
