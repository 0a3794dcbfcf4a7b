package io.gramme.api.waiting;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The attempts of a waiting request. They follow each other, on any thread.
 *
 * @param <T> the response
 */
public interface Attempts<T> {

  /** The pause between attempts doubles up to this time, unless {@link #longestPause} differs. */
  Duration LONGEST_PAUSE = Duration.ofMillis(250);

  /**
   * The result of one attempt.
   *
   * @param isFinal whether the client receives it before the end of its wait
   */
  record Result<T>(T response, boolean isFinal) {}

  /** Makes an attempt, which ends within the timeout of the request. */
  CompletionStage<Result<T>> attempt();

  /**
   * Whether a check that costs less than an attempt finds no change. The next pause then follows at
   * once. The attempt at the end of the wait is always made.
   */
  default CompletionStage<Boolean> isUnchanged() {
    return CompletableFuture.completedStage(false);
  }

  /**
   * The limit of the next pause.
   *
   * @param waiting the number of requests that wait at this node
   */
  default Duration longestPause(int waiting) {
    return LONGEST_PAUSE;
  }

  /** Whether nearly every change has a sign. Then only a sign is a reason for short pauses. */
  default boolean hasSigns() {
    return false;
  }

  /**
   * Adds a listener for signs of a change, which end a pause.
   *
   * @return removes the listener
   */
  default Runnable listen(Runnable listener) {
    return () -> {};
  }
}
