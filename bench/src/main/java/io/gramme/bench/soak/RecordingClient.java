package io.gramme.bench.soak;

import io.gramme.bench.soak.history.Change;
import io.gramme.bench.soak.history.Entry;
import io.gramme.bench.soak.history.Exchange;
import io.gramme.bench.soak.history.HistoryFile;
import io.gramme.bench.soak.history.Key;
import io.gramme.bench.soak.history.KeyRange;
import io.gramme.bench.soak.history.Outcome;
import io.gramme.bench.soak.history.Span;
import java.util.Optional;

/** A client of one node. It sends each request once, and appends it to the history. */
record RecordingClient(Nodes nodes, int node, HistoryFile history) {

  /** Reads a key; empty if the read fails. */
  Optional<Reading> read(Key key) throws InterruptedException {
    long beginMicros = history.nowMicros();
    Response response = nodes.send(new KeyRequests(nodes, node, key).read());
    Span span = history.since(beginMicros);
    Optional<Reading> reading = Reading.of(key.kind(), response);
    Outcome outcome = reading.isPresent() ? Outcome.SUCCEEDED : failure(response);
    history.append(
        new Entry.Read(
            key, exchange(span, outcome, response), reading.orElse(Reading.NONE).content()));
    return reading;
  }

  Outcome write(Key key, Change change, String context, int timeoutMillis)
      throws InterruptedException {
    long beginMicros = history.nowMicros();
    Response response =
        nodes.send(new KeyRequests(nodes, node, key).write(change, context, timeoutMillis));
    Span span = history.since(beginMicros);
    Outcome outcome = outcome(change, response);
    history.append(new Entry.Write(key, exchange(span, outcome, response), change));
    return outcome;
  }

  /** Queries the entries of some keys, and returns the response for the last page. */
  Response query(KeyRange range) throws InterruptedException {
    long beginMicros = history.nowMicros();
    IndexPages.Result result = new IndexPages(nodes, node, range).fetch();
    Span span = history.since(beginMicros);
    Outcome outcome = result.last().isSuccess() ? Outcome.SUCCEEDED : failure(result.last());
    history.append(
        new Entry.Query(range, exchange(span, outcome, result.last()), result.matches()));
    return result.last();
  }

  private static Outcome outcome(Change change, Response response) {
    if (response.isSuccess()) return Outcome.SUCCEEDED;
    // A client may repeat such an increment, so it must not count.
    if (change.action() == Change.Action.INCREMENT
        && response.headers().firstValue("Retry-After").isPresent()) return Outcome.REJECTED;
    // The delete of a key that reads as absent returns 404.
    if (change.action() == Change.Action.DELETE && response.status() == 404) return Outcome.FAILED;
    return failure(response);
  }

  private static Outcome failure(Response response) {
    return switch (response.status()) {
      case Response.NOT_CONNECTED -> Outcome.REJECTED;
      case Response.MISSING -> Outcome.UNKNOWN;
      case 408, 503 -> Outcome.FAILED;
      default -> Outcome.INVALID;
    };
  }

  private Exchange exchange(Span span, Outcome outcome, Response response) {
    String error = outcome == Outcome.SUCCEEDED ? "" : response.toString();
    return new Exchange(node, span, outcome, error);
  }
}
