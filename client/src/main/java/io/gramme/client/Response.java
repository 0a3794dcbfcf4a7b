package io.gramme.client;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpStatus;
import org.apache.hc.core5.http.MessageHeaders;

/**
 * The response of a node.
 *
 * @param status the HTTP status code
 * @param head contains the headers
 * @param body the whole body
 * @param isRepeated whether an earlier attempt may already have performed the request
 */
record Response(int status, MessageHeaders head, byte[] body, boolean isRepeated) {

  private static final int MAX_TEXT_CHARACTERS = 300;
  private static final int MAX_PAUSE_SECONDS = 60;

  /** The response to a first attempt. */
  Response(int status, MessageHeaders head, byte[] body) {
    this(status, head, body, false);
  }

  /** This response for a request that an earlier attempt may have performed. */
  Response repeated() {
    return new Response(status, head, body, true);
  }

  /** The value of the first header with a name, in any case. */
  Optional<String> header(String name) {
    Header first = head.getFirstHeader(name);
    return first == null ? Optional.empty() : Optional.of(first.getValue());
  }

  /** Whether the response is an error with this reason. */
  boolean has(Reason reason) {
    return Reason.of(this) == reason;
  }

  /** The context in the response; {@link Context#NONE} if there is none. */
  Context context() {
    Optional<String> encoded = header("x-riak-vclock");
    return encoded.isEmpty() ? Context.NONE : new Context(encoded.get());
  }

  /** Whether the key belongs to a consistent type. A node that rejects a request early omits it. */
  boolean isConsistent() {
    return head.containsHeader("x-gramme-consistent");
  }

  /**
   * Whether this read shows that the bucket keeps siblings. A node of 0.6.0 shows it only for a key
   * that has some.
   */
  boolean keepsSiblings() {
    return head.containsHeader("x-gramme-siblings") || status == HttpStatus.SC_MULTIPLE_CHOICES;
  }

  /** Whether the key fails a condition. A context with an impossible time has the same status. */
  boolean hasFailedCondition() {
    return has(Reason.CHANGED) || has(Reason.EXISTS);
  }

  /**
   * Whether a request for an ordinary bucket has not reached enough replicas. Only the text tells a
   * missing majority from a node that starts or stops.
   */
  boolean lacksReplicas() {
    if (status != HttpStatus.SC_SERVICE_UNAVAILABLE || isConsistent()) return false;
    return !isRefusal() || text().contains("no majority");
  }

  /** The revision of the value in a consistent type; 0 if the response has none. */
  long revision() {
    Optional<String> text = header("x-gramme-revision");
    if (text.isEmpty()) return 0;
    try {
      long revision = Long.parseLong(text.get());
      if (revision > 0) return revision;
    } catch (NumberFormatException e) {
      // The exception below names the header.
    }
    throw new MalformedAnswerException("X-Gramme-Revision is no positive number");
  }

  /**
   * Whether the node has rejected the repeat of an increment or of a consistent write, because it
   * could take effect beside an earlier attempt. Every node would do so.
   */
  boolean isRejectedRepeat() {
    return has(Reason.NOT_REPEATED);
  }

  /** Whether the path names nothing. An unknown bucket type has the same status. */
  boolean isNotFound() {
    return has(Reason.NOT_FOUND);
  }

  /** Whether the node could not perform the request, so that another attempt can succeed. */
  boolean isUnavailable() {
    if (isRejectedRepeat()) return false;
    return status >= HttpStatus.SC_SERVER_ERROR && status != HttpStatus.SC_NOT_IMPLEMENTED
        || status == HttpStatus.SC_REQUEST_TIMEOUT;
  }

  /** Whether the node did not perform the request, and a later attempt can succeed. */
  boolean isRefusal() {
    if (status != HttpStatus.SC_SERVICE_UNAVAILABLE) return false;
    if (isConsistent()) return head.containsHeader("retry-after");
    return isOverloaded() || has(Reason.NOT_READY);
  }

  /**
   * Whether a read has not found the client's own write. Nothing has changed, and the node works.
   */
  boolean missesOwnWrite() {
    return has(Reason.TOKEN_UNSATISFIED);
  }

  /** Whether the node has no capacity for the request, also because of a full or failing disk. */
  boolean isOverloaded() {
    return has(Reason.OVERLOADED) || has(Reason.DISK_ERROR);
  }

  /** Whether the node does not know the user, or the user has no permission. */
  boolean isDenied() {
    return status == HttpStatus.SC_UNAUTHORIZED || lacksPermission();
  }

  /** As in Riak, 403 also means that a request does not fit the datatype of its bucket type. */
  private boolean lacksPermission() {
    return has(Reason.PERMISSION_DENIED);
  }

  /** The pause that the node requests, up to one minute; zero if it requests none. */
  Duration retryAfter() {
    String seconds = header("retry-after").orElse("").trim();
    if (!seconds.matches("[0-9]{1,6}")) return Duration.ZERO;
    return Duration.ofSeconds(Math.min(Integer.parseInt(seconds), MAX_PAUSE_SECONDS));
  }

  /** The beginning of the body as text. */
  String text() {
    String text = new String(body, StandardCharsets.UTF_8).strip();
    return text.length() <= MAX_TEXT_CHARACTERS
        ? text
        : text.substring(0, MAX_TEXT_CHARACTERS) + "...";
  }

  /** The exception for a response that does not fit the operation. */
  GrammeException problem() {
    return switch (status) {
      case HttpStatus.SC_UNAUTHORIZED -> new InvalidCredentialsException(text());
      case HttpStatus.SC_FORBIDDEN ->
          lacksPermission() ? new MissingPermissionException(text()) : refused();
      case HttpStatus.SC_CONFLICT -> {
        if (has(Reason.NEEDS_UPGRADE)) yield new UnsupportedRequestException(text());
        yield has(Reason.TOO_MANY_SIBLINGS) ? new TooManySiblingsException(text()) : refused();
      }
      case HttpStatus.SC_PRECONDITION_FAILED ->
          isConsistent() ? new ConflictException("the key has changed since the read") : refused();
      case HttpStatus.SC_REQUEST_TOO_LONG, HttpStatus.SC_REQUEST_HEADER_FIELDS_TOO_LARGE ->
          new TooLargeException(text());
      case HttpStatus.SC_NOT_IMPLEMENTED -> new UnsupportedRequestException(text());
      default ->
          status >= HttpStatus.SC_REDIRECTION && status < HttpStatus.SC_SERVER_ERROR
              ? refused()
              : new MalformedAnswerException("unexpected status " + status);
    };
  }

  private RefusedRequestException refused() {
    return new RefusedRequestException(status, text());
  }
}
