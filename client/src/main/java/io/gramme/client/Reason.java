package io.gramme.client;

import org.apache.hc.core5.http.HttpStatus;

/**
 * The reasons of errors by which the client decides. A node names them in the header {@code
 * X-Gramme-Reason}.
 */
enum Reason {
  NOT_FOUND,
  PERMISSION_DENIED,
  TOO_MANY_SIBLINGS,
  NEEDS_UPGRADE,
  EXISTS,
  CHANGED,
  OVERLOADED,
  DISK_ERROR,
  NOT_READY,
  TOKEN_UNSATISFIED,
  NOT_REPEATED,
  WRONG_RECIPIENT,
  OTHER;

  static final String HEADER = "x-gramme-reason";

  /** The reason of a response; {@link #OTHER} if it names none. */
  static Reason of(Response response) {
    if (response.status() < HttpStatus.SC_CLIENT_ERROR) return OTHER;
    return response.header(HEADER).map(Reason::named).orElse(OTHER);
  }

  private static Reason named(String name) {
    for (Reason each : values()) if (each.name().equalsIgnoreCase(name)) return each;
    return OTHER;
  }
}
