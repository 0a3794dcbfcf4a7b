package io.gramme.client;

import java.util.Map;
import org.apache.hc.core5.http.HttpStatus;

/**
 * The reasons of errors by which the client decides. A node names them in the header {@code
 * X-Gramme-Reason}.
 */
enum Reason {
  NOT_FOUND,
  UNKNOWN_ROUTE,
  PERMISSION_DENIED,
  TOO_MANY_SIBLINGS,
  NEEDS_UPGRADE,
  CHANGED,
  OVERLOADED,
  DISK_ERROR,
  NOT_READY,
  TOKEN_UNSATISFIED,
  NOT_REPEATED,
  WRONG_RECIPIENT,
  OTHER;

  static final String HEADER = "x-gramme-reason";

  /** The reason of a response; {@link #OTHER} for a success. */
  static Reason of(Response response) {
    if (response.status() < HttpStatus.SC_CLIENT_ERROR) return OTHER;
    return response
        .header(HEADER)
        .map(Reason::named)
        .orElseGet(() -> ofReleased(response.status(), response.text()));
  }

  private static Reason named(String name) {
    for (Reason each : values()) if (each.name().equalsIgnoreCase(name)) return each;
    return OTHER;
  }

  /** Versions up to 0.3.0 send only a sentence. */
  private static Reason ofReleased(int status, String sentence) {
    return switch (status) {
      case HttpStatus.SC_FORBIDDEN ->
          sentence.contains("Permission denied") ? PERMISSION_DENIED : OTHER;
      case HttpStatus.SC_NOT_FOUND ->
          Map.of("not found", NOT_FOUND, "no such resource", UNKNOWN_ROUTE)
              .getOrDefault(sentence, OTHER);
      case HttpStatus.SC_CONFLICT ->
          sentence.contains("the key contains another datatype") ? OTHER : TOO_MANY_SIBLINGS;
      case HttpStatus.SC_PRECONDITION_FAILED ->
          sentence.contains("does not hold") ? CHANGED : OTHER;
      case HttpStatus.SC_SERVICE_UNAVAILABLE -> ofReleasedRefusal(sentence);
      default -> OTHER;
    };
  }

  private static Reason ofReleasedRefusal(String sentence) {
    if (sentence.startsWith("overloaded: ")) return OVERLOADED;
    if (sentence.startsWith("disk error: ")) return DISK_ERROR;
    if (sentence.startsWith("token unsatisfied: ")) return TOKEN_UNSATISFIED;
    if (sentence.startsWith("not repeated: ")) return NOT_REPEATED;
    // After this one, another node may have performed the request.
    if (sentence.startsWith("not ready: no node that may coordinate")) return OTHER;
    return sentence.startsWith("not ready: ") ? NOT_READY : OTHER;
  }
}
