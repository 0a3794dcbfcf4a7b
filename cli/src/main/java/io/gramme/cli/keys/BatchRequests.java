package io.gramme.cli.keys;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gramme.cli.session.FailoverSession;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.session.ObjectPath;
import io.gramme.cli.session.ObjectRequest;
import io.gramme.cli.session.ObjectResponse;
import io.gramme.cli.session.RawPage;
import io.gramme.cli.session.StoppedException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Sends batches that are safe to repeat: reads, and deletes with contexts.
 *
 * @param parameters those of the command, each after {@code ?} or {@code &}; they include {@code
 *     encoded=true}
 */
record BatchRequests(FailoverSession ring, ObjectPath bucket, String parameters) {

  /** So many keys of the greatest length fit into a body, percent-encoded. */
  static final int MAX_KEYS = 500;

  /**
   * Returns the results of the first items, at least one.
   *
   * @param kind {@code get} or {@code write}
   * @throws StoppedException if the batch fails as a whole
   */
  List<ObjectNode> send(String kind, List<? extends JsonNode> items) {
    List<? extends JsonNode> sent = items.subList(0, Math.min(items.size(), MAX_KEYS));
    ObjectNode body = NodeSession.document();
    body.putArray(kind).addAll(sent);
    ObjectResponse response =
        ring.send(
            ObjectRequest.of(
                    "POST",
                    bucket.batchPath()
                        + parameters
                        + "&timeout="
                        + FailoverSession.TIMEOUT.toMillis())
                .with("Content-Type", "application/json")
                .with(body.toString().getBytes(StandardCharsets.UTF_8)));
    List<ObjectNode> results =
        RawPage.parse(response.text(), "results")
            .map(RawPage::items)
            .filter(all -> all.size() == sent.size())
            .orElseThrow(() ->
                StoppedException.of("A batch for " + bucket + " has failed", response.refusal()));
    long begun = results.stream().takeWhile(it -> it.path("begun").asBoolean(true)).count();
    return results.subList(0, Math.max(1, (int) begun));
  }
}
