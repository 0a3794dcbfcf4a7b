package io.gramme.cli.backup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gramme.cli.session.AdminFields;
import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.session.NodeUnreachableException;
import io.gramme.cli.terminal.ProgressBar;
import io.gramme.cli.terminal.ProgressMeter;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/**
 * The requests that back up one node. Each failure is a response, and each wait has a limit.
 *
 * @param id the id of the member; empty if any node at the address is meant
 * @param stallLimit the time without progress after which the command stops waiting
 */
record MemberBackup(String id, NodeSession session, Duration stallLimit) {

  static final String PATH = "/admin/backups";

  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
  private static final Duration STALL_LIMIT = Duration.ofMinutes(10);
  private static final int CONFLICT = 409;

  MemberBackup(String id, NodeSession session) {
    this(id, session, STALL_LIMIT);
  }

  /**
   * @param member an entry of {@code /admin/members}
   * @param first the node that has listed it
   */
  static MemberBackup of(JsonNode member, NodeSession first) {
    String address = first.briefWith(member).node();
    return new MemberBackup(member.path("id").asText(), new NodeSession(first.client(), address));
  }

  /** Reads a document with a short timeout. */
  NodeResponse read(String path) throws NodeUnreachableException {
    if (session.node().isEmpty()) throw new NodeUnreachableException("its address is unknown");
    return session.brief().get(path);
  }

  /** Like {@link #read}, with the status 503 if the node does not respond. */
  NodeResponse ask(String path) {
    try {
      return read(path);
    } catch (NodeUnreachableException e) {
      return NodeResponse.failed(e);
    }
  }

  /**
   * Starts a backup, and waits for its end.
   *
   * @param keep the number of backups that stay; 0 for all
   * @return the final state of a complete backup, or the failure
   */
  NodeResponse run(int keep, ProgressMeter meter) {
    ObjectNode options = NodeSession.document();
    if (keep != 0) options.put("keep", keep);
    try {
      NodeResponse started = session.post(PATH, options);
      if (!started.isDone()) return started;
      NodeResponse state = awaitEnd(meter);
      return state.isDone() ? result(state) : state;
    } catch (NodeUnreachableException e) {
      return NodeResponse.failed(e);
    }
  }

  private NodeResponse awaitEnd(ProgressMeter meter) throws NodeUnreachableException {
    long bytes = -1;
    long progressNanos = System.nanoTime();
    while (true) {
      NodeResponse state = session.get(PATH);
      JsonNode tree = state.tree();
      if (!state.isDone() || !tree.path("state").asText().equals("running")) return state;
      if (tree.path("bytes").asLong() != bytes) progressNanos = System.nanoTime();
      else if (System.nanoTime() - progressNanos > stallLimit.toNanos()) return state;
      bytes = tree.path("bytes").asLong();
      long total = AdminFields.read(tree, "bytes_total").asLong();
      meter.show(session.node(), bytes, total, ProgressBar.BYTES);
      LockSupport.parkNanos(POLL_INTERVAL.toNanos());
    }
  }

  private NodeResponse result(NodeResponse state) {
    JsonNode tree = state.tree();
    String folder = tree.path("folder").asText();
    return switch (tree.path("state").asText()) {
      case "done" ->
          isOwn(folder) ? state : failure("another node has this address. It wrote to " + folder);
      case "running" ->
          failure(
              "the backup has made no progress for %d minutes. Check the disk of %s"
                  .formatted(stallLimit.toMinutes(), folder));
      case "none" -> failure("the node has restarted during the backup");
      default -> failure(tree.path("error").asText("the backup failed without a reason"));
    };
  }

  /** The folder of a node has its id as the name. */
  private boolean isOwn(String folder) {
    return id.isEmpty() || folder.replace('\\', '/').endsWith("/" + id);
  }

  private static NodeResponse failure(String reason) {
    return NodeResponse.text(CONFLICT, reason);
  }

  /** The name of the node in errors. */
  @Override
  public String toString() {
    return id.isEmpty() ? session.node() : (session.node() + " (" + id + ")").strip();
  }
}
