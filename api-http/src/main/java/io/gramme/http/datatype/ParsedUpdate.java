package io.gramme.http.datatype;

import io.gramme.core.causality.Context;
import io.gramme.core.codec.MalformedBytesException;
import io.gramme.core.datatypes.Operation;
import io.gramme.core.model.DataType;
import io.gramme.http.exchange.Json;
import io.gramme.http.exchange.Request;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The body of an update.
 *
 * @param seen what the client has read; empty if the body has no context
 */
record ParsedUpdate(Operation operation, Optional<Context> seen) {

  private static final String CONTEXT = "context";

  /**
   * Parses a body.
   *
   * @throws IllegalArgumentException if it is invalid; the message is a text for the client
   */
  static ParsedUpdate of(Request request, DataType type, int precision) {
    Object json = Json.parseOperation(request.body());
    Optional<Context> seen = Optional.empty();
    if (json instanceof Map<?, ?> object && object.containsKey(CONTEXT)) {
      Map<Object, Object> operations = new HashMap<>(object);
      seen = context(operations.remove(CONTEXT));
      json = operations;
    }
    return new ParsedUpdate(new OperationParser(precision).parse(type, json), seen);
  }

  /** Clients that have not read the key send null. */
  private static Optional<Context> context(Object json) {
    if (json == null) return Optional.empty();
    if (!(json instanceof String text))
      throw new IllegalArgumentException("the context is the text that a read returned");
    try {
      return Optional.of(Context.decode(text));
    } catch (MalformedBytesException e) {
      throw new IllegalArgumentException(
          "the context is invalid: " + e.getMessage() + "; read the key again", e);
    }
  }
}
