package io.gramme.api.metrics;

import io.gramme.http.exchange.Status;
import java.util.Locale;

/** The outcomes of requests, as values of the label {@code outcome}. */
enum RequestOutcome {
  /** Success, also with siblings (300) or an unchanged value (304). */
  DONE,
  /** Not found: 404. */
  ABSENT,
  /** A failed condition or too many siblings: 409, 412. */
  CONFLICT,
  /** Any other 4xx. */
  REFUSED,
  /** Temporarily unavailable: 503. */
  UNAVAILABLE,
  /** Any other 5xx. */
  FAILED;

  private final String label = name().toLowerCase(Locale.ROOT);

  static RequestOutcome of(int status) {
    return switch (status) {
      case Status.NOT_FOUND -> ABSENT;
      case Status.CONFLICT, Status.PRECONDITION_FAILED -> CONFLICT;
      case Status.UNAVAILABLE -> UNAVAILABLE;
      default ->
          Status.isServerError(status) ? FAILED : Status.isClientError(status) ? REFUSED : DONE;
    };
  }

  String label() {
    return label;
  }
}
