package io.gramme.soak;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;

/**
 * The ring changes of an operator. Each step looks at the state before it repeats a request.
 *
 * @param seed a member that stays in the ring
 */
record RingAdmin(Nodes nodes, int seed) {

  /** Introduces a member with an empty disk to its ring. */
  void rejoin(int node) throws InterruptedException {
    Deadline.await(
        Nodes.id(node) + " did not return to the ring",
        () -> epoch(node) > 0 ? Optional.empty() : requestJoin(node).obstacle());
  }

  /** Commits the join of a node with an empty disk. */
  void join(int node) throws InterruptedException {
    Deadline.await(
        "the join of " + Nodes.id(node) + " was not staged",
        () -> isStaged() ? Optional.empty() : Optional.of(requestJoin(node).toString()));
    commit();
  }

  /** Commits the leave of a member. */
  void leave(int node) throws InterruptedException {
    String change = "{\"change\":\"leave\",\"node\":\"" + Nodes.id(node) + "\"}";
    Deadline.await(
        "the leave of " + Nodes.id(node) + " was not staged",
        () ->
            isStaged()
                ? Optional.empty()
                : Optional.of(nodes.post(seed, "/admin/ring/changes", change).toString()));
    commit();
  }

  private void commit() throws InterruptedException {
    Deadline.await("the plan was not committed", this::commitPlan);
  }

  private Optional<String> commitPlan() throws InterruptedException {
    Response changes = nodes.get(seed, "/admin/ring/changes");
    if (changes.isSuccess() && changes.json().path("changes").isEmpty()) return Optional.empty();
    JsonNode plan = nodes.get(seed, "/admin/plan").json();
    String body = "{\"plan\":\"" + plan.path("plan").asText() + "\",\"force\":false}";
    return nodes.post(seed, "/admin/ring/commit", body).obstacle();
  }

  private Response requestJoin(int node) throws InterruptedException {
    return nodes.post(node, "/admin/ring/join", "{\"seed\":\"" + nodes.address(seed) + "\"}");
  }

  private boolean isStaged() throws InterruptedException {
    return !nodes.get(seed, "/admin/ring/changes").json().path("changes").isEmpty();
  }

  private long epoch(int node) throws InterruptedException {
    return nodes.get(node, "/internal/self").json().path("ring_epoch").asLong();
  }
}
