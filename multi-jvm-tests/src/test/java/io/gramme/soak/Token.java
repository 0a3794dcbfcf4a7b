package io.gramme.soak;

import io.gramme.soak.history.Span;
import java.util.Optional;

/**
 * The token of a response.
 *
 * @param origin the span of the request that returned it, which names that request in the history
 */
record Token(String text, Span origin) {

  /** The token in a response; empty if it has none. */
  static Optional<Token> in(Response response, Span span) {
    return response.header("X-Gramme-Token").map(text -> new Token(text, span));
  }
}
