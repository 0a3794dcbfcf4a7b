package io.gramme.api.metrics;

import java.util.Locale;

/** The operations of clients, as values of the label {@code operation}. */
public enum Operation {
  /** Reads a key. */
  GET,
  /** Writes a key that the client or the server has chosen. */
  PUT,
  /** Renews, patches or increments a value. */
  PATCH,
  /** Deletes a key. */
  DELETE,
  /** Lists keys or buckets. */
  LIST,
  /** Queries an index. */
  INDEX,
  /** Reads a page of a change feed. */
  CHANGES,
  /** Reads or changes the properties of a bucket. */
  PROPERTIES;

  private final String label = name().toLowerCase(Locale.ROOT);

  String label() {
    return label;
  }
}
