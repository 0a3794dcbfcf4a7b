package io.gramme.cli.records;

import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.terminal.Console;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Repeats the requests of a command while the ring is unavailable, and says once why the command
 * waits. Thread-safe.
 */
public final class RingRetries {

  private final Console console;
  private final AtomicBoolean hasSaid = new AtomicBoolean();

  public RingRetries(Console console) {
    this.console = console;
  }

  /**
   * Returns the first result that is not temporary, or the last one.
   *
   * @param response provides the reasons of a temporary result
   */
  <T> T of(Supplier<T> request, Predicate<T> isTemporary, Function<T, NodeResponse> response) {
    return Retries.LONG.of(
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
