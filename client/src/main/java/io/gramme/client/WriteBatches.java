package io.gramme.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import org.apache.hc.core5.http.HttpStatus;

/**
 * One call of {@code putAll} or {@code deleteAll}. A key that fails in its batch continues as a
 * single request with the identity of the batch, so the rules for retries are the same.
 */
final class WriteBatches {

  /** A batch ends with the write that reaches this size. */
  private static final int MAX_CHARACTERS = 1 << 20;

  private final Batches<?> batches;
  private final Queue<BatchedWrite> waiting;
  private final Map<Name, GrammeException> failures = new LinkedHashMap<>();
  private final long retryNanos;

  /**
   * The time of requests that have failed. Without a limit, each key could take a whole timeout.
   */
  private long failedNanos;

  private int done;

  WriteBatches(Batches<?> batches, List<BatchedWrite> writes) {
    this.batches = batches;
    this.waiting = new ArrayDeque<>(writes);
    this.retryNanos = batches.requests().timeouts().operation().toNanos();
  }

  /**
   * @return the number of keys that are written or deleted
   * @throws IncompleteBatchException if a key has failed
   */
  int run() {
    int keys = waiting.size();
    while (!waiting.isEmpty() && mayContinue()) sendNext();
    if (failures.isEmpty() && waiting.isEmpty()) return done;
    var unsent = new UnavailableException("not sent, after the failures of other keys", false);
    for (BatchedWrite write : waiting) failures.put(write.key(), unsent);
    throw new IncompleteBatchException(failures, keys);
  }

  private void sendNext() {
    List<BatchedWrite> writes = new ArrayList<>();
    List<String> items = new ArrayList<>();
    long characters = 0;
    while (!waiting.isEmpty()
        && writes.size() < Batches.MAX_KEYS
        && characters < MAX_CHARACTERS
        && mayContinue()) {
      BatchedWrite write = waiting.remove();
      Optional<String> json = batches.hasTokens() ? Optional.empty() : write.json();
      if (json.isEmpty()) {
        attempt(
            List.of(write), () -> end(write, batches.bucket().send(write.key(), write.single())));
        continue;
      }
      writes.add(write);
      items.add(json.get());
      characters += json.get().length();
    }
    if (!writes.isEmpty()) attempt(writes, () -> send(writes, items));
  }

  private void send(List<BatchedWrite> writes, List<String> items) {
    boolean isRepeatable = writes.stream().allMatch(it -> it.single().isRepeatable());
    RequestExecutor.Sent sent =
        batches.requests().sendWrites(batches.request("write", items, isRepeatable));
    boolean isRepeated = sent.response().isRepeated();
    if (isRepeated && sent.response().status() != HttpStatus.SC_OK)
      throw new UnavailableException(
          "a node has rejected the repeat of a batch: " + sent.response().text(), true);
    JsonNode results = Batches.results(sent.response(), writes.size());
    for (int i = 0; i < writes.size(); i++) {
      BatchedWrite write = writes.get(i);
      var first =
          new RequestExecutor.Sent(
              BatchedWrite.response(results.get(i), isRepeated), sent.identity());
      if (i > 0 && !isRepeated && !Batches.isBegun(results.get(i))) waiting.add(write);
      else attempt(List.of(write), () -> end(write, lastResponse(write, first)));
    }
  }

  private void end(BatchedWrite write, Response response) {
    if (write.check(response)) done++;
  }

  private Response lastResponse(BatchedWrite write, RequestExecutor.Sent first) {
    Response response = first.response();
    boolean hasLost = WriteIdentity.winningMicros(response).isPresent();
    if (response.status() < HttpStatus.SC_SERVER_ERROR && !hasLost) return response;
    if (!mayContinue())
      throw new UnavailableException(
          response.text(), response.isRepeated() || !response.isRefusal());
    return batches
        .requests()
        .resume(batches.bucket().name().at(write.key()), write.single(), first);
  }

  private void attempt(List<BatchedWrite> writes, Runnable request) {
    long begun = System.nanoTime();
    try {
      request.run();
    } catch (GrammeException e) {
      for (BatchedWrite write : writes) failures.put(write.key(), e);
      failedNanos += System.nanoTime() - begun;
    }
  }

  private boolean mayContinue() {
    return failedNanos < retryNanos;
  }
}
