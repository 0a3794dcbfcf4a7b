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
    commit(false);
  }

  /** Commits the leave of a member. */
  void leave(int node) throws InterruptedException {
    stage("{\"change\":\"leave\",\"node\":\"" + Nodes.id(node) + "\"}");
    commit(false);
  }

  /**
   * Commits the replacement of a dead member. It needs force, because keys with {@code n_val} 1 are
   * lost.
   */
  void replace(int member, int successor) throws InterruptedException {
    stage(
        "{\"change\":\"replace\",\"node\":\"%s\",\"by\":\"%s\"}"
            .formatted(Nodes.id(member), nodes.address(successor)));
    commit(true);
  }

  private void stage(String change) throws InterruptedException {
    Deadline.await(
        change + " was not staged",
        () ->
            isStaged()
                ? Optional.empty()
                : Optional.of(nodes.post(seed, "/admin/ring/changes", change).toString()));
  }

  private void commit(boolean isForced) throws InterruptedException {
    Deadline.await("the plan was not committed", () -> commitPlan(isForced));
  }

  private Optional<String> commitPlan(boolean isForced) throws InterruptedException {
    Response changes = nodes.get(seed, "/admin/ring/changes");
    if (changes.isSuccess() && changes.json().path("changes").isEmpty()) return Optional.empty();
    JsonNode plan = nodes.get(seed, "/admin/plan").json();
    String body = "{\"plan\":\"" + plan.path("plan").asText() + "\",\"force\":" + isForced + "}";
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
