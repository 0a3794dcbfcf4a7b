package io.gramme.soak;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.gramme.soak.history.Exchange;
import io.gramme.soak.history.Outcome;
import io.gramme.soak.history.Span;
import java.net.http.HttpHeaders;
import java.util.Map;
import java.util.Optional;

/**
 * The response of a node, or its absence.
 *
 * @param status the HTTP status, {@link #NOT_CONNECTED} or {@link #MISSING}
 * @param body the body, or the reason for the absence
 */
record Response(int status, HttpHeaders headers, String body) {

  /** The status of a request that was not sent. */
  static final int NOT_CONNECTED = -1;

  /** The status of a request that was possibly sent. */
  static final int MISSING = 0;

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int SHOWN_CHARACTERS = 300;

  static Response absent(int status, Exception reason) {
    return new Response(status, HttpHeaders.of(Map.of(), (name, value) -> true), reason.toString());
  }

  boolean isSuccess() {
    return status == 200 || status == 204;
  }

  Optional<String> header(String name) {
    return headers.firstValue(name);
  }

  boolean asksForRetry() {
    return header("Retry-After").isPresent();
  }

  /** The outcome of a request for which this response is no result. */
  Outcome failure() {
    return switch (status) {
      case NOT_CONNECTED -> Outcome.REJECTED;
      case MISSING -> Outcome.UNKNOWN;
      case 408, 503 -> Outcome.FAILED;
      default -> Outcome.INVALID;
    };
  }

  /** The exchange that this response ends. */
  Exchange exchange(int node, Span span, Outcome outcome) {
    return new Exchange(node, span, outcome, outcome == Outcome.SUCCEEDED ? "" : toString());
  }

  /** The body without the quotes of a JSON string. */
  String text() {
    return json().isTextual() ? json().asText() : body;
  }

  /** This response as the obstacle of an attempt; empty for a success. */
  Optional<String> obstacle() {
    return isSuccess() ? Optional.empty() : Optional.of(toString());
  }

  /** The body as JSON; a missing node if it is something else. */
  JsonNode json() {
    try {
      return JSON.readTree(body);
    } catch (JsonProcessingException e) {
      return MissingNode.getInstance();
    }
  }

  @Override
  public String toString() {
    String text = body.substring(0, Math.min(body.length(), SHOWN_CHARACTERS)).strip();
    return status > MISSING ? status + " " + text : text;
  }
}
