package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/** Sends the conditional writes of a consistent type to one node. */
record ConditionalClient(StoreClient node) {

  /** Creates a consistent type as soon as the ring allows that, unless the type exists. */
  static void createType(NodeProcess node, String name) {
    if (node.client().send(node.client().request("/types/" + name + "/props")).status() == 200)
      return;
    Waiting.that("the ring creates the consistent type " + name)
        .untilAsserted(() -> assertThat(requestType(node, name).status()).isEqualTo(204));
  }

  static NodeResponse requestType(NodeProcess node, String name) {
    return node.client().post("/types/" + name, "{\"props\":{\"gramme_consistent\":true}}");
  }

  /** Waits until all replicas vote, as a node reports it. */
  static void awaitVotes(NodeProcess node) {
    Waiting.that("all replicas vote")
        .until(() ->
            node.client().object("/admin/overview").get("ring") instanceof Map<?, ?> ring
                && ring.get("missing_votes").equals(0));
  }

  /** Repeats a write while the node states that nothing has changed and asks for a retry. */
  static NodeResponse untilDecided(Supplier<NodeResponse> write) {
    AtomicReference<NodeResponse> last = new AtomicReference<>(write.get());
    if (asksForRetry(last.get()))
      Waiting.that("a majority votes")
          .until(() -> last.updateAndGet(before -> write.get()), it -> !asksForRetry(it));
    return last.get();
  }

  static boolean asksForRetry(NodeResponse response) {
    return response.status() == 503 && !response.header("Retry-After").isEmpty();
  }

  static long revision(NodeResponse response) {
    return Long.parseLong(response.header("X-Gramme-Revision"));
  }

  NodeResponse create(ObjectPath path, String value) {
    return put(node.request(path.path()).header("If-None-Match", "*"), value);
  }

  NodeResponse replace(ObjectPath path, long revision, String value) {
    return put(ifMatch(path, revision), value);
  }

  NodeResponse delete(ObjectPath path, long revision) {
    return node.send(ifMatch(path, revision).DELETE());
  }

  private HttpRequest.Builder ifMatch(ObjectPath path, long revision) {
    return node.request(path.path()).header("If-Match", "\"" + revision + "\"");
  }

  private NodeResponse put(HttpRequest.Builder request, String value) {
    return node.send(
        request.header("Content-Type", "text/plain").PUT(BodyPublishers.ofString(value)));
  }
}
