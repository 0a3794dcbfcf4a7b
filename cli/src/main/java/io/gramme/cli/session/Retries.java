package io.gramme.cli.session;

import io.gramme.cli.terminal.Console;
import java.time.Duration;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Repeats a request whose failure can be temporary.
 *
 * @param attempts at least 1
 * @param pause the first pause; each later one is longer by this time
 */
public record Retries(int attempts, Duration pause) {

  /** Waits for 19 seconds in all, in which a ring notices that a member has failed. */
  public static final Retries LONG = new Retries(20, Duration.ofMillis(100));

  /** Returns the first result that is not temporary, or the last one. */
  public <T> T of(Console console, Supplier<T> request, Predicate<T> isTemporary) {
    T result = request.get();
    for (int attempt = 1; attempt < attempts && isTemporary.test(result); attempt++) {
      console.pause(pauseAfter(attempt));
      if (Thread.currentThread().isInterrupted()) break;
      result = request.get();
    }
    return result;
  }

  /** The pause after an attempt, counted from 1. It grows no further after the last one. */
  public Duration pauseAfter(int attempt) {
    return pause.multipliedBy(Math.min(attempt, attempts));
  }
}
