package io.gramme.api.metrics;

import java.util.Locale;

/** The outcomes of requests, as values of the label {@code outcome}. */
public enum RequestOutcome {
  /** Success, also with siblings or an unchanged value. */
  DONE,
  /** Not found. */
  ABSENT,
  /** A failed condition, or too many siblings. */
  CONFLICT,
  /** Any other fault of the request. */
  REFUSED,
  /** Overload, a timeout, or too few replicas. */
  UNAVAILABLE,
  /** Any other fault of the node. */
  FAILED;

  private final String label = name().toLowerCase(Locale.ROOT);

  String label() {
    return label;
  }
}
