package io.gramme.soak;

import java.time.Duration;
import java.util.Optional;

/** The time at which a run stops waiting. */
record Deadline(long nanos) {

  /** Enough for a ring whose background work runs at its lowest rate on a busy machine. */
  static final Duration TIMEOUT = Duration.ofMinutes(4);

  static final long POLL_MILLIS = 500;

  /** A step that is repeated until it succeeds. */
  @FunctionalInterface
  interface Attempt {

    /** Returns what prevents the success; empty after it. */
    Optional<String> obstacle() throws InterruptedException;
  }

  static Deadline after(Duration duration) {
    return new Deadline(System.nanoTime() + duration.toNanos());
  }

  /**
   * Repeats an attempt until it succeeds.
   *
   * @param failure the words for a failure, before the last obstacle
   * @throws RunFailedException after {@link #TIMEOUT}
   */
  static void await(String failure, Attempt attempt) throws InterruptedException {
    Deadline deadline = after(TIMEOUT);
    for (var obstacle = attempt.obstacle(); obstacle.isPresent(); obstacle = attempt.obstacle()) {
      if (deadline.hasPassed())
        throw new RunFailedException(
            failure + " within " + TIMEOUT.toSeconds() + " s: " + obstacle.get());
      Thread.sleep(POLL_MILLIS);
    }
  }

  boolean hasPassed() {
    return System.nanoTime() - nanos >= 0;
  }
}
