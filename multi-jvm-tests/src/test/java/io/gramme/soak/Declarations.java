package io.gramme.soak;

import io.gramme.soak.history.KeyRange;
import java.util.List;
import java.util.Map;

/**
 * The declared indexes of a bucket, at one node. An index begins on a field that no value has, then
 * changes to the whole value, and is then removed. No name returns, so a node that has an index
 * before and after a query had it during the query.
 */
record Declarations(Nodes nodes, int node, KeyRange bucket) {

  /** Adds an index, changes one, keeps one, and removes one. A failure leaves an earlier step. */
  void declare(long step) throws InterruptedException {
    String json =
        "{\"props\":{\"gramme_indexes\":{\"f%d_text\":\"\",\"f%d_text\":\"\",\"f%d_text\":\"/other\"}}}"
            .formatted(step, step + 1, step + 2);
    nodes.send(Nodes.withJson(nodes.request(node, path()), "PUT", json));
  }

  /** The indexes on the whole value; none if the node does not respond. */
  List<String> usable() throws InterruptedException {
    return nodes.get(node, path()).json().path("props").path("gramme_indexes").properties().stream()
        .filter(it -> it.getValue().asText().isEmpty())
        .map(Map.Entry::getKey)
        .sorted()
        .toList();
  }

  private String path() {
    return Buckets.path(bucket.kind(), bucket.replicas()) + "/props";
  }
}
