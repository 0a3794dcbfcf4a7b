package io.gramme.cli.copy.records;

import com.google.common.collect.Lists;
import io.gramme.cli.session.NodeClient;
import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.NodeUnreachableException;
import io.gramme.cli.session.ObjectRequest;
import io.gramme.cli.session.StoppedException;
import io.gramme.documents.Documents;
import io.gramme.documents.ImportedRecords;
import io.gramme.documents.RestoreMark;
import io.gramme.service.backup.BatchTerms;
import io.gramme.service.backup.RecordBatch;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.SortedSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Supplier;
import org.apache.hc.core5.http.HttpStatus;

/**
 * Sends records to one start of one node. After another start, the address can belong to a ring
 * that lacks the earlier records. Thread-safe after {@link #begin}.
 */
public final class RecordSender {

  /** The result of a conditional batch. */
  public enum Sent {
    /** Each write has taken effect. */
    WRITTEN,
    /** The conditions of some writes have failed, and the others have taken effect. */
    CONFLICT,
    /** The batch is too large for the node. */
    TOO_LARGE
  }

  /** Sets the terms of each batch with records, and learns which have ended. Thread-safe. */
  public interface Guard {
    BatchTerms before(RecordBatch batch);

    /** The outcome of each write of the batch is known. */
    void onEnded(RecordBatch batch);
  }

  private final String node;
  private final NodeClient client;
  private final RingRetries retries;
  private final SortedSet<String> pendingRepair = new ConcurrentSkipListSet<>();

  /** Empty until the first response. */
  private volatile String start = "";

  private volatile List<String> directories = List.of();
  private volatile Optional<Guard> guard = Optional.empty();
  private volatile Optional<String> restore = Optional.empty();

  /**
   * @param node the address of the node, {@code host:port}
   * @param client the client for all nodes
   */
  public RecordSender(String node, NodeClient client, RingRetries retries) {
    this.node = node;
    this.client = client;
    this.retries = retries;
  }

  /**
   * Sends an empty batch. It shows that the node accepts records of this user, and names its start.
   *
   * @throws StoppedException like {@link #send}
   */
  public void begin() {
    post(new RecordBatch(List.of()), "");
  }

  /** Names the restore of all further batches; see {@link RestoreMark#admits}. */
  public void sendFor(String backups) {
    restore = Optional.of(backups);
  }

  public void guardBy(Guard next) {
    guard = Optional.of(next);
  }

  /**
   * Sends a batch. It retries while the node cannot reach a quorum of replicas.
   *
   * @param done the number of complete partitions, for the overview of the ring
   * @param total the number of partitions of the backups
   * @return true if a quorum has stored each record; false if the batch is too large for the node
   * @throws StoppedException if the node rejects the batch, has no quorum or does not answer in all
   *     attempts, or has started again
   */
  public boolean send(RecordBatch batch, int done, int total) {
    return post(batch, progress(done, total));
  }

  /**
   * The same for records that are no part of a backup. A large batch has one attempt. If that
   * fails, its records follow in small batches, which a slow ring accepts.
   */
  public boolean send(RecordBatch batch) {
    if (batch.items().size() > RecordBatch.SLICE_ITEMS) {
      NodeResponse response = exchange(batch, "");
      if (response.isDone()) return stored(response).isPresent();
    }
    Queue<List<RecordBatch.Item>> left =
        new ArrayDeque<>(Lists.partition(batch.items(), RecordBatch.SLICE_ITEMS));
    // They share their attempts, so that no record arrives after a tombstone for it is reaped.
    return left.isEmpty()
        || stored(retries.of(() -> sendUntilFailure(left), RecordSender::isTemporary, it -> it))
            .isPresent();
  }

  /** Removes the batches that the node has stored, and returns its last response. */
  private NodeResponse sendUntilFailure(Queue<List<RecordBatch.Item>> left) {
    while (true) {
      NodeResponse response = exchange(new RecordBatch(left.element()), "");
      if (!response.isDone() || left.size() == 1) return response;
      stored(response);
      left.remove();
    }
  }

  /**
   * Sends conditional writes. After an unknown outcome, it retries with a new batch.
   *
   * @param batches reads the keys, and returns the writes that they still need
   * @throws StoppedException like {@link #send}
   */
  public Sent sendIf(Supplier<RecordBatch> batches) {
    record Attempt(RecordBatch batch, NodeResponse response) {}
    Attempt last =
        retries.of(
            () -> {
              RecordBatch batch = batches.get();
              return new Attempt(batch, exchange(batch, ""));
            },
            each -> isTemporary(each.response()),
            Attempt::response);
    return stored(last.response())
        .map(it -> it.records() == last.batch().items().size() ? Sent.WRITTEN : Sent.CONFLICT)
        .orElse(Sent.TOO_LARGE);
  }

  /** Tells the node that the import has ended. Without this, it notices after some seconds. */
  public void end(int total) {
    try {
      client.exchange(node, request(new RecordBatch(List.of()), progress(total, total)));
    } catch (NodeUnreachableException e) {
      // A quorum has stored all records, so the restore is complete.
    }
  }

  private static String progress(int done, int total) {
    return "?done=" + done + "&total=" + total;
  }

  private ObjectRequest request(RecordBatch batch, String query) {
    String named =
        restore
            .map(id -> (query.isEmpty() ? "?" : "&") + RestoreMark.PARAMETER + "=" + id)
            .orElse("");
    return ObjectRequest.of("POST", "/internal/records" + query + named)
        .with("Content-Type", "application/octet-stream")
        .with(batch.toBytes());
  }

  private boolean post(RecordBatch batch, String query) {
    return stored(retries.of(() -> exchange(batch, query), RecordSender::isTemporary, each -> each))
        .isPresent();
  }

  /** Returns the result of a batch; empty if it is too large. */
  private Optional<ImportedRecords> stored(NodeResponse response) {
    if (response.status() == HttpStatus.SC_REQUEST_TOO_LONG) return Optional.empty();
    if (!response.isDone())
      throw StoppedException.of("The node at " + node + " does not store the records", response);
    ImportedRecords result = Documents.read(response.tree(), ImportedRecords.class);
    onStored(result);
    return Optional.of(result);
  }

  /** Returns the id of the node's data directory. Call {@link #begin} first. */
  public String directory() {
    return start.substring(0, Math.max(0, start.lastIndexOf('.')));
  }

  /** Returns whether a member of the ring has this data directory. Call {@link #begin} first. */
  public boolean hasMemberWith(String directory) {
    return directories.contains(directory);
  }

  /** Returns the data directories of the members. Call {@link #begin} first. */
  public Set<String> directories() {
    return Set.copyOf(directories);
  }

  /** Returns the members that lack replicas until a range repair. */
  public List<String> pendingRepair() {
    return List.copyOf(pendingRepair);
  }

  private static boolean isTemporary(NodeResponse response) {
    return response.exit() == NodeResponse.Exit.UNREACHABLE;
  }

  private NodeResponse exchange(RecordBatch batch, String query) {
    if (guard.isEmpty() || batch.items().isEmpty()) return exchange(request(batch, query));
    BatchTerms terms = guard.get().before(batch);
    NodeResponse response =
        exchange(request(batch, "?until=" + terms.untilMillis() + "&sync=" + terms.isSynced()));
    if (response.isDone() || response.status() == HttpStatus.SC_REQUEST_TOO_LONG)
      guard.get().onEnded(batch);
    return response;
  }

  /** A lost connection is temporary only if the next response shows that the node is the same. */
  private NodeResponse exchange(ObjectRequest request) {
    try {
      return NodeResponse.of(client.exchange(node, request));
    } catch (NodeUnreachableException e) {
      if (start.isEmpty())
        throw new StoppedException(NodeResponse.Exit.UNREACHABLE, e.getMessage());
      return NodeResponse.failed(e);
    }
  }

  private void onStored(ImportedRecords response) {
    String current = response.start().orElse("");
    if (!start.isEmpty() && !start.equals(current))
      throw new StoppedException(
          NodeResponse.Exit.REFUSED,
          "The node at " + node + " has started again, so its ring may lack what it received");
    start = current;
    response.directories().ifPresent(all -> directories = all);
    pendingRepair.addAll(response.pendingRepair());
  }
}
