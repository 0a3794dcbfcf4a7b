package io.gramme.api.waiting;

import io.gramme.api.access.Requester;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * The client of a waiting request, as its port represents it.
 *
 * @param <T> the response
 */
public interface Waiter<T> {

  /** The causes for which a request ends before its time, and without a result. */
  enum Interruption {
    LIMIT("overloaded: " + WaitingRequests.LIMIT + " requests wait at this node; try again"),
    STOP("not ready: this node stops, and lets no request wait; use another node"),
    DISCONNECTED("the client has closed its side of the connection");

    private final String sentence;

    Interruption(String sentence) {
      this.sentence = sentence;
    }

    public String sentence() {
      return sentence;
    }
  }

  /** The client toward which the request counts. */
  Requester requester();

  /** Checks the permissions again. Empty if the client may still send the request. */
  CompletionStage<Optional<T>> refusal();

  /** Completes when the client has closed its connection. */
  CompletionStage<?> whenDisconnected();

  /** The response to an interrupted request. */
  T response(Interruption why);
}
