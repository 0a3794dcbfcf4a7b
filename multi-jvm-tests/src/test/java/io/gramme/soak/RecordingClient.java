package io.gramme.soak;

import io.gramme.soak.history.Change;
import io.gramme.soak.history.Content;
import io.gramme.soak.history.Entry;
import io.gramme.soak.history.HistoryFile;
import io.gramme.soak.history.Key;
import io.gramme.soak.history.KeyRange;
import io.gramme.soak.history.Outcome;
import io.gramme.soak.history.Span;
import java.util.Optional;

/**
 * A client of one node for ordinary keys. It sends each request once, and appends it to the
 * history.
 */
record RecordingClient(Nodes nodes, int node, HistoryFile history) {

  /** The result of a request, with the token of its response. */
  record Result<T>(T value, Optional<Token> token) {}

  /** Reads a key; empty if the read fails. */
  Optional<Reading> read(Key key) throws InterruptedException {
    long beginMicros = history.nowMicros();
    Response response = nodes.send(new KeyRequests(nodes, node, key).read());
    Span span = history.since(beginMicros);
    Optional<Reading> reading = Reading.of(key.kind(), response);
    Outcome outcome = reading.isPresent() ? Outcome.SUCCEEDED : response.failure();
    history.append(
        new Entry.Read(
            key, response.exchange(node, span, outcome), reading.orElse(Reading.NONE).content()));
    return reading;
  }

  /** Reads a key with a token; empty if the read fails. */
  Optional<Result<Reading>> readAfter(Key key, Token token) throws InterruptedException {
    long beginMicros = history.nowMicros();
    Response response = nodes.send(new KeyRequests(nodes, node, key).readAfter(token));
    Span span = history.since(beginMicros);
    Optional<Reading> reading = Reading.of(key.kind(), response);
    Outcome outcome = reading.isPresent() ? Outcome.SUCCEEDED : response.failure();
    Content content = reading.orElse(Reading.NONE).content();
    history.append(
        new Entry.TokenRead(key, response.exchange(node, span, outcome), content, token.origin()));
    return reading.map(it -> new Result<>(it, Token.in(response, span)));
  }

  Result<Outcome> write(Key key, Change change, String context, int timeoutMillis)
      throws InterruptedException {
    long beginMicros = history.nowMicros();
    Response response =
        nodes.send(new KeyRequests(nodes, node, key).write(change, context, timeoutMillis));
    Span span = history.since(beginMicros);
    Optional<Token> token = response.isSuccess() ? Token.in(response, span) : Optional.empty();
    boolean lacksToken = response.isSuccess() && key.quorum() == Key.Quorum.ONE && token.isEmpty();
    Outcome outcome = lacksToken ? Outcome.INVALID : outcome(change, response);
    history.append(new Entry.Write(key, response.exchange(node, span, outcome), change));
    return new Result<>(outcome, token);
  }

  /** Queries the entries of some keys, and returns the response for the last page. */
  Response query(KeyRange range) throws InterruptedException {
    return query(range, IndexPages.INDEX);
  }

  /** The same in an index, which can be one of the {@link Declarations}. */
  Response query(KeyRange range, String index) throws InterruptedException {
    long beginMicros = history.nowMicros();
    IndexPages.Result result = new IndexPages(nodes, node, range, index).fetch();
    Span span = history.since(beginMicros);
    // A node that has removed an index returns no results, and rightly so.
    if (!index.equals(IndexPages.INDEX)
        && !new Declarations(nodes, node, range).usable().contains(index)) return result.last();
    Outcome outcome = result.last().isSuccess() ? Outcome.SUCCEEDED : result.last().failure();
    history.append(
        new Entry.Query(range, result.last().exchange(node, span, outcome), result.matches()));
    return result.last();
  }

  static Outcome outcome(Change change, Response response) {
    if (response.isSuccess()) return Outcome.SUCCEEDED;
    // A client may repeat such an increment, so it must not count.
    if (change.action() == Change.Action.INCREMENT && response.asksForRetry())
      return Outcome.REJECTED;
    // The delete of a key that reads as absent returns 404.
    if (change.action() == Change.Action.DELETE && response.status() == 404) return Outcome.FAILED;
    return response.failure();
  }
}
