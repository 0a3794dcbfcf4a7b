package io.gramme.client;

import java.io.IOException;
import java.time.Duration;

/** The result of an attempt. */
sealed interface Outcome {

  /** A response that the operation can use. It may be a refusal. */
  record Answered(Response response) implements Outcome {}

  /**
   * No usable response.
   *
   * @param reason a description for the exception
   * @param retryAfter the pause that the node requests; zero if it requests none
   */
  record Failed(RetryState.Failure failure, String reason, Duration retryAfter) implements Outcome {

    /** Whether the node has certainly not performed the request. */
    boolean isUndone() {
      return failure == RetryState.Failure.NOT_SENT || failure == RetryState.Failure.REFUSED;
    }
  }

  /** An error that no other attempt can correct. */
  record Broken(RuntimeException cause) implements Outcome {}

  /**
   * The outcome of a response.
   *
   * @param node its text names the sender in the reason of a failure
   */
  static Outcome of(Object node, Response response) {
    if (!response.isUnavailable()) return new Answered(response);
    String reason = node + " responded " + response.status() + " " + response.text();
    boolean isUndone =
        (response.isRefusal() || response.missesOwnWrite()) && !response.isRepeated();
    return new Failed(
        isUndone ? RetryState.Failure.REFUSED : RetryState.Failure.UNAVAILABLE,
        reason,
        response.retryAfter());
  }

  /** The outcome of an exception of {@link Transport#send}. */
  static Outcome of(Endpoint node, IOException failure) {
    boolean isNotSent = failure instanceof Transport.NotSentException;
    String reason = node + ": " + (isNotSent ? failure.getCause() : failure);
    return new Failed(
        isNotSent ? RetryState.Failure.NOT_SENT : RetryState.Failure.LOST, reason, Duration.ZERO);
  }
}
