package io.gramme.cli.backup;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.session.NodeUnreachableException;
import io.gramme.cli.terminal.ProgressBar;
import io.gramme.cli.terminal.ProgressMeter;
import io.gramme.documents.BackupState;
import io.gramme.documents.Documents;
import io.gramme.documents.InvalidDocumentException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.apache.hc.core5.http.HttpStatus;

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

  MemberBackup(String id, NodeSession session) {
    this(id, session, STALL_LIMIT);
  }

  /** Reads a document with a short timeout. */
  NodeResponse read(String path) throws NodeUnreachableException {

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
   * @param run the start of the command, if it backs up all members
   * @return the final state of a complete backup, or the failure
   */
  NodeResponse run(int keep, Optional<Instant> run, ProgressMeter meter) {
    ObjectNode options = NodeSession.document();
    if (keep != 0) options.put("keep", keep);
    run.ifPresent(start -> options.put("run", start.toString()));
    try {
      NodeResponse started = session.post(PATH, options);
      if (!started.isDone()) return started;
      NodeResponse state = awaitEnd(meter);
      return state.isDone() ? result(state) : state;
    } catch (NodeUnreachableException e) {
      return NodeResponse.failed(e);
    } catch (InvalidDocumentException e) {
      return failure(e.getMessage());
    }
  }

  /** Deletes the old backups, if the one with this name is still complete. */
  NodeResponse prune(String latest, int keep) {
    try {
      return session.post(
          PATH + "/prune", NodeSession.document("backup", latest).put("keep", keep));
    } catch (NodeUnreachableException e) {
      return NodeResponse.failed(e);
    }
  }

  private NodeResponse awaitEnd(ProgressMeter meter) throws NodeUnreachableException {
    long bytes = -1;
    long progressNanos = System.nanoTime();
    while (true) {
      NodeResponse response = session.get(PATH);
      if (!response.isDone()) return response;
      BackupState state = stateIn(response);
      if (state.state() != BackupState.State.RUNNING) return response;
      long now = state.progress().bytes().orElse(0L);
      if (now != bytes) progressNanos = System.nanoTime();
      else if (System.nanoTime() - progressNanos > stallLimit.toNanos()) return response;
      bytes = now;
      meter.show(
          session.node(), bytes, state.progress().bytesTotal().orElse(0L), ProgressBar.BYTES);
      LockSupport.parkNanos(POLL_INTERVAL.toNanos());
    }
  }

  /** Reads a successful response of {@link #PATH}. */
  static BackupState stateIn(NodeResponse response) {
    return Documents.read(response.tree(), BackupState.class);
  }

  private NodeResponse result(NodeResponse response) {
    BackupState state = stateIn(response);
    String folder = state.folder();
    return switch (state.state()) {
      case DONE ->
          isOwn(folder)
              ? response
              : failure("another node has this address. It wrote to " + folder);
      case RUNNING ->
          failure(
              "the backup has made no progress for %d minutes. Check the disk of %s"
                  .formatted(stallLimit.toMinutes(), folder));
      case NONE -> failure("the node has restarted during the backup");
      case FAILED -> failure(state.error().orElse("the backup failed without a reason"));
    };
  }

  /** The folder of a node has its id as the name. */
  private boolean isOwn(String folder) {
    return id.isEmpty() || folder.replace('\\', '/').endsWith("/" + id);
  }

  private static NodeResponse failure(String reason) {
    return NodeResponse.text(HttpStatus.SC_CONFLICT, reason);
  }

  /** The name of the node in errors. */
  @Override
  public String toString() {
    return id.isEmpty() ? session.node() : (session.node() + " (" + id + ")").strip();
  }
}
