package io.gramme.soak;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gramme.soak.history.Change;
import io.gramme.soak.history.Content;
import io.gramme.soak.history.Entry;
import io.gramme.soak.history.Key;
import io.gramme.soak.history.Match;
import io.gramme.soak.history.Outcome;
import io.gramme.soak.history.Span;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * A client that writes and reads some keys of one bucket in batches. The history has each key as a
 * request of its own, because a batch promises nothing more.
 *
 * @param keys new keys with values and sloppy quorums
 */
record BatchSession(RecordingClient client, List<Key> keys, SplittableRandom random) {

  private record Sent(Span span, List<Response> results) {}

  void run(int writes) throws InterruptedException {
    Map<Key, Reading> latest = new HashMap<>();
    for (int number = 0; number < writes; number++) {
      write(number, latest);
      read(latest);
    }
  }

  private void write(int number, Map<Key, Reading> latest) throws InterruptedException {
    ObjectNode body = JsonNodeFactory.instance.objectNode();
    List<Change> changes = new ArrayList<>();
    for (Key key : keys) {
      Reading basis = latest.getOrDefault(key, Reading.NONE);
      List<String> seen = basis.content().values();
      String value = IndexPages.value(key, number);
      boolean isDelete = !seen.isEmpty() && random.nextInt(4) == 0;
      changes.add(isDelete ? Change.delete(seen) : Change.put(value, seen));
      ObjectNode write = body.withArrayProperty("write").addObject().put("key", key.name());
      if (!basis.context().isEmpty()) write.put("context", basis.context());
      if (isDelete) write.put("delete", true);
      else
        write
            .put("value_encoding", "json")
            .put("value", value)
            .putObject("indexes")
            .putArray(IndexPages.INDEX)
            .add(Match.of(key, value).term());
    }
    Sent sent = send(body);
    for (int i = 0; i < keys.size(); i++) {
      Response result = sent.results().get(i);
      Outcome outcome =
          result.json().has("begun")
              ? Outcome.REJECTED
              : RecordingClient.outcome(changes.get(i), result);
      client
          .history()
          .append(
              new Entry.Write(
                  keys.get(i),
                  result.exchange(client.node(), sent.span(), outcome),
                  changes.get(i)));
    }
  }

  private void read(Map<Key, Reading> latest) throws InterruptedException {
    ObjectNode body = JsonNodeFactory.instance.objectNode();
    for (Key key : keys) body.withArrayProperty("get").add(key.name());
    Sent sent = send(body);
    for (int i = 0; i < keys.size(); i++) {
      Key key = keys.get(i);
      Response result = sent.results().get(i);
      boolean isRead = List.of(200, 300, 404).contains(result.status());
      Content content = isRead ? Reading.ofChange(key.kind(), result.json()) : Content.NONE;
      if (isRead) latest.put(key, new Reading(content, result.json().path("context").asText()));
      client
          .history()
          .append(
              new Entry.Read(
                  key,
                  result.exchange(
                      client.node(), sent.span(), isRead ? Outcome.SUCCEEDED : result.failure()),
                  content));
    }
  }

  /** If the batch fails as a whole, each key has that response. */
  private Sent send(ObjectNode body) throws InterruptedException {
    long beginMicros = client.history().nowMicros();
    Response whole =
        client
            .nodes()
            .post(
                client.node(),
                Buckets.path(keys.get(0).kind(), keys.get(0).replicas()) + "/batch",
                body.toString());
    return new Sent(
        client.history().since(beginMicros),
        whole.isSuccess()
            ? whole
                .json()
                .path("results")
                .valueStream()
                .map(it -> new Response(it.path("status").asInt(), whole.headers(), it.toString()))
                .toList()
            : Collections.nCopies(keys.size(), whole));
  }
}
