package io.gramme.service.backup.run;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gramme.documents.BackupState;
import io.gramme.documents.Documents;
import io.gramme.documents.InvalidDocumentException;
import io.gramme.service.backup.run.NodeLink.Response;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * The requests that back up one node. Each failure is a response, and each wait has a limit.
 *
 * @param id the id of the member; empty if any node at the address is meant
 * @param stallLimit the time without progress after which the caller stops waiting
 */
public record MemberBackup(String id, NodeLink link, Duration stallLimit) {

  static final String PATH = "/admin/backups";

  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
  private static final Duration STALL_LIMIT = Duration.ofMinutes(10);

  public MemberBackup(String id, NodeLink link) {
    this(id, link, STALL_LIMIT);
  }

  /**
   * Starts a backup, and waits for its end.
   *
   * @param keep the number of backups that stay; 0 for all
   * @param run the start of the run, if it backs up all members
   * @return the final state of a complete backup, or the failure
   */
  public Response run(int keep, Optional<Instant> run, Consumer<BackupState.Progress> listener) {
    ObjectNode options = JsonNodeFactory.instance.objectNode();
    if (keep != 0) options.put("keep", keep);
    run.ifPresent(start -> options.put("run", start.toString()));
    try {
      Response started = link.post(PATH, options);
      if (!started.isDone()) return started;
      Response state = awaitEnd(listener);
      return state.isDone() ? result(state) : state;
    } catch (InvalidDocumentException e) {
      return Response.failed(e.getMessage());
    }
  }

  /** Deletes the old backups, if the one with this name is still complete. */
  Response prune(String latest, int keep) {
    return link.post(
        PATH + "/prune",
        JsonNodeFactory.instance.objectNode().put("backup", latest).put("keep", keep));
  }

  private Response awaitEnd(Consumer<BackupState.Progress> listener) {
    long bytes = -1;
    long progressNanos = System.nanoTime();
    while (true) {
      Response response = link.get(PATH);
      if (!response.isDone()) return response;
      BackupState state = stateIn(response);
      if (state.state() != BackupState.State.RUNNING) return response;
      long now = state.progress().bytes().orElse(0L);
      if (now != bytes) progressNanos = System.nanoTime();
      else if (System.nanoTime() - progressNanos > stallLimit.toNanos()) return response;
      bytes = now;
      listener.accept(state.progress());
      LockSupport.parkNanos(POLL_INTERVAL.toNanos());
    }
  }

  /** Reads a successful response of {@link #PATH}. */
  static BackupState stateIn(Response response) {
    return Documents.read(response.tree(), BackupState.class);
  }

  private Response result(Response response) {
    BackupState state = stateIn(response);
    String folder = state.folder();
    return switch (state.state()) {
      case DONE ->
          isOwn(folder)
              ? response
              : Response.failed("another node has this address. It wrote to " + folder);
      case RUNNING ->
          Response.failed(
              "the backup has made no progress for %d minutes. Check the disk of %s"
                  .formatted(stallLimit.toMinutes(), folder));
      case NONE -> Response.failed("the node has restarted during the backup");
      case FAILED -> Response.failed(state.error().orElse("the backup failed without a reason"));
    };
  }

  /** The folder of a node has its id as the name. */
  private boolean isOwn(String folder) {
    return id.isEmpty() || folder.replace('\\', '/').endsWith("/" + id);
  }

  /** The name of the node in errors. */
  @Override
  public String toString() {
    return id.isEmpty() ? link.address() : (link.address() + " (" + id + ")").strip();
  }
}
