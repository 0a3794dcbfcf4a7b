package io.gramme.cli.copy.records;

import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.Retries;
import io.gramme.cli.terminal.Console;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Repeats the requests of a command while the ring is unavailable, and says once why the command
 * waits. Thread-safe.
 */
public final class RingRetries {

  /** For a command that handles each failure itself. */
  public static final RingRetries NONE =
      new RingRetries(Console.silent(), new Retries(1, Duration.ZERO));

  private final Console console;
  private final Retries retries;
  private final AtomicBoolean hasSaid = new AtomicBoolean();

  public RingRetries(Console console) {
    this(console, Retries.LONG);
  }

  private RingRetries(Console console, Retries retries) {
    this.console = console;
    this.retries = retries;
  }

  /**
   * Returns the first result that is not temporary, or the last one.
   *
   * @param response provides the reasons of a temporary result
   */
  public <T> T of(
      Supplier<T> request, Predicate<T> isTemporary, Function<T, NodeResponse> response) {
    return retries.of(
        console,
        request,
        result -> {
          if (!isTemporary.test(result)) return false;
          if (!hasSaid.getAndSet(true)) say(response.apply(result));
          return true;
        });
  }

  private void say(NodeResponse response) {
    console.endProgress();
    console.errorLine("Waiting for the ring: " + String.join("; ", response.reasons()));
    console.err().flush();
  }
}
