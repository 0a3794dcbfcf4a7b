package io.gramme.cli.session;

import com.fasterxml.jackson.databind.JsonNode;
import io.gramme.cli.terminal.Console;
import io.gramme.cli.terminal.ProgressBar;
import io.gramme.cli.terminal.ProgressMeter;
import io.gramme.documents.ErrorReason;
import java.time.Duration;
import java.util.List;
import java.util.function.ToLongFunction;

/**
 * Repeats a command until the work that it shows is finished.
 *
 * @param remaining returns the remaining work; a negative number if the loop has no end
 * @param unit the unit of the work, in the plural
 */
public record WatchLoop(ToLongFunction<JsonNode> remaining, String unit) {

  private static final Duration PAUSE = Duration.ofSeconds(2);
  private static final int MAX_ATTEMPTS = 15;

  /** Returns a loop without an end. The operator interrupts it. */
  public static WatchLoop endless() {
    return new WatchLoop(tree -> -1, "");
  }

  /** Sends the requests of the command once. */
  public interface Query {
    NodeResponse send() throws NodeUnreachableException;
  }

  /**
   * Repeats a query until no work remains or the query fails. It prints only output that differs
   * from the last one.
   */
  public NodeResponse repeat(
      Query query, Action.Formatter formatter, Console console, boolean isJson)
      throws NodeUnreachableException {
    ProgressMeter meter = console.meter();
    long total = 0;
    List<String> printed = List.of();
    while (true) {
      NodeResponse response = sendWhenReady(query, console);
      if (!response.isDone() || Thread.currentThread().isInterrupted()) return response;
      List<String> lines =
          isJson ? List.of(response.tree().toString()) : formatter.lines(response.tree());
      if (!lines.equals(printed)) {
        meter.clear();
        if (!isJson) console.clear();
        lines.forEach(console::line);
      }
      printed = lines;
      long left = remaining().applyAsLong(response.tree());
      if (left == 0) {
        meter.end();
        return NodeResponse.printed();
      }
      total = Math.max(total, left);
      if (left > 0) meter.show("", new ProgressBar(total - left, total, unit));
      console.pause(PAUSE);
    }
  }

  /** A new member is not ready for some seconds after its commit. */
  private static NodeResponse sendWhenReady(Query query, Console console)
      throws NodeUnreachableException {
    for (int attempt = 1; ; attempt++) {
      NodeResponse response = query.send();
      boolean isEarly =
          response
              .tree()
              .path("nodes")
              .valueStream()
              .anyMatch(node -> node.path("reason").asText().equals(ErrorReason.NOT_READY.text()));
      if (!isEarly || attempt == MAX_ATTEMPTS || Thread.currentThread().isInterrupted())
        return response;
      console.pause(PAUSE);
    }
  }
}
