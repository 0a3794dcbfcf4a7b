package io.gramme.soak;

import io.gramme.soak.history.Condition;
import io.gramme.soak.history.Entry;
import io.gramme.soak.history.Exchange;
import io.gramme.soak.history.HistoryFile;
import io.gramme.soak.history.Key;
import io.gramme.soak.history.Outcome;
import io.gramme.soak.history.Proposal;
import io.gramme.soak.history.Span;
import io.gramme.soak.history.Version;
import java.net.http.HttpRequest;
import java.util.Optional;

/**
 * A client of one node for consistent keys. It sends each request once, and appends it to the
 * history.
 */
record ConsistentClient(Nodes nodes, int node, HistoryFile history) {

  /** Longer than a phase of a round, and so short that no request delays the end of a round. */
  static final int TIMEOUT_MILLIS = 5_000;

  /** Reads a key; empty if the read fails. */
  Optional<ConsistentReading> read(Key key) throws InterruptedException {
    long beginMicros = history.nowMicros();
    Response response = nodes.send(request(key, TIMEOUT_MILLIS));
    Span span = history.since(beginMicros);
    Optional<ConsistentReading> reading = ConsistentReading.of(response);
    Exchange exchange =
        response.exchange(node, span, reading.isPresent() ? Outcome.SUCCEEDED : response.failure());
    Version version = reading.orElse(ConsistentReading.NONE).version();
    history.append(new Entry.ConsistentRead(key, exchange, version));
    return reading;
  }

  /**
   * Writes a key, and returns the entry of the history.
   *
   * @param context the context of the read on which the condition is based
   */
  Entry.ConsistentWrite write(Key key, Proposal proposal, String context, int timeoutMillis)
      throws InterruptedException {
    HttpRequest.Builder request = request(key, timeoutMillis);
    addCondition(request, proposal.condition(), context);
    if (proposal.leaseSeconds() > 0)
      request.header("X-Gramme-Expires-In", Integer.toString(proposal.leaseSeconds()));
    if (proposal.hasValue()) Nodes.withJson(request, "PUT", '"' + proposal.value() + '"');
    else request.DELETE();
    long beginMicros = history.nowMicros();
    Response response = nodes.send(request);
    Span span = history.since(beginMicros);
    boolean isStored = response.isSuccess() && proposal.hasValue();
    long revision = isStored ? ConsistentReading.revisionIn(response).orElse(0L) : 0;
    Outcome outcome = isStored && revision == 0 ? Outcome.INVALID : outcome(proposal, response);
    var write =
        new Entry.ConsistentWrite(key, response.exchange(node, span, outcome), proposal, revision);
    history.append(write);
    return write;
  }

  private HttpRequest.Builder request(Key key, int timeoutMillis) {
    String bucket = Buckets.path(key.kind(), key.replicas());
    return nodes.request(node, bucket + "/keys/" + key.name() + "?timeout=" + timeoutMillis);
  }

  private static void addCondition(
      HttpRequest.Builder request, Condition condition, String context) {
    switch (condition.header()) {
      case NONE -> {}
      case CONTEXT -> request.header(Reading.CONTEXT_HEADER, context);
      case TAG -> {
        if (condition.revision() == 0) request.header("If-None-Match", "*");
        else request.header("If-Match", "\"" + condition.revision() + "\"");
      }
    }
  }

  private static Outcome outcome(Proposal proposal, Response response) {
    if (response.isSuccess()) return Outcome.SUCCEEDED;
    if (response.status() == 412) return Outcome.CONFLICT;
    if (response.status() == 404 && !proposal.hasValue()) return Outcome.NOT_FOUND;
    if (response.status() == 503 && response.asksForRetry()) return Outcome.REJECTED;
    return response.failure();
  }
}
