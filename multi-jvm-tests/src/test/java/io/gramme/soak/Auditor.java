package io.gramme.soak;

import com.fasterxml.jackson.databind.JsonNode;
import io.gramme.soak.history.Content;
import io.gramme.soak.history.Entry.Audit;
import io.gramme.soak.history.HistoryFile;
import io.gramme.soak.history.Key;
import io.gramme.soak.history.KeyRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Records the state of ordinary keys on a healed ring. It reads a key only after its primaries
 * store the same record, because read repair would hide replicas that do not converge by
 * themselves.
 *
 * @param mayBeReaped whether the keys are old enough for the reaping of their tombstones. A replica
 *     that received a tombstone meanwhile keeps it until its next comparison, so such an audit
 *     takes a tombstone for no record (limit "Reaped tombstones")
 */
record Auditor(Nodes nodes, List<Integer> members, HistoryFile history, boolean mayBeReaped) {

  private static final int THREADS = 8;
  private static final String ABSENT = "absent";

  /**
   * Appends an audit of each key.
   *
   * @param readers number of members at which it reads each key
   * @return the content of each key that it has read
   */
  Map<Key, Content> audit(List<Key> keys, int readers) throws InterruptedException {
    Map<Key, Content> found = new ConcurrentHashMap<>();
    Deadline deadline = Deadline.after(Deadline.TIMEOUT);
    List<Key> open = attempt(keys, readers, false, found);
    while (!open.isEmpty()) {
      Thread.sleep(Deadline.POLL_MILLIS);
      open = attempt(open, readers, deadline.hasPassed(), found);
    }
    return found;
  }

  /** Appends a successful query of each bucket with entries, for the keys with a prefix. */
  void query(String prefix) throws InterruptedException {
    int turn = 0;
    for (Key.Kind kind : Key.Kind.ORDINARY) {
      if (Buckets.isDataType(kind)) continue;
      for (int replicas : List.of(1, Buckets.REPLICAS)) {
        var client = new RecordingClient(nodes, members.get(turn++ % members.size()), history);
        KeyRange range = new KeyRange(kind, replicas, prefix);
        Deadline.await("a query did not succeed", () -> client.query(range).obstacle());
        for (String index : new Declarations(nodes, client.node(), range).usable())
          Deadline.await("an index was not built", () -> client.query(range, index).obstacle());
      }
    }
  }

  /** Returns the keys that need another attempt. */
  private List<Key> attempt(List<Key> keys, int readers, boolean isLast, Map<Key, Content> found)
      throws InterruptedException {
    List<Callable<Optional<Key>>> tasks = new ArrayList<>();
    for (Key key : keys)
      tasks.add(
          () -> isRecorded(key, readers, isLast, found) ? Optional.empty() : Optional.of(key));
    ExecutorService threads = Executors.newFixedThreadPool(THREADS);
    try {
      List<Key> open = new ArrayList<>();
      for (Future<Optional<Key>> task : threads.invokeAll(tasks)) task.get().ifPresent(open::add);
      return open;
    } catch (ExecutionException e) {
      throw new RunFailedException("the audit failed: " + e.getCause());
    } finally {
      threads.shutdownNow();
    }
  }

  private boolean isRecorded(Key key, int readers, boolean isLast, Map<Key, Content> found)
      throws InterruptedException {
    long beginMicros = history.nowMicros();
    Map<Integer, String> digests = digests(key);
    Map<Integer, Content> contents = isUniform(digests) ? contents(key, readers) : Map.of();
    // A write without a response can still take effect between two reads.
    boolean isFinal = isUniform(contents) || (!contents.isEmpty() && digests.equals(digests(key)));
    if (isFinal || isLast)
      history.append(new Audit(key, history.since(beginMicros), digests, contents));
    if (isFinal) found.put(key, contents.get(member(key, 0)));
    return isFinal || isLast;
  }

  /** The digest by primary; empty if a node does not return it. */
  private Map<Integer, String> digests(Key key) throws InterruptedException {
    JsonNode first = replica(member(key, 0), key);
    Map<Integer, String> digests = new TreeMap<>();
    for (int node : members) {
      if (!isPrimary(node, key, first.path("preference"))) continue;
      JsonNode replica = node == member(key, 0) ? first : replica(node, key);
      if (replica.has("digest")) digests.put(node, digestOf(replica));
    }
    return digests.size() == key.replicas() ? digests : Map.of();
  }

  private String digestOf(JsonNode replica) {
    boolean hasValue = replica.path("held").asBoolean() && !replica.path("deleted").asBoolean();
    return mayBeReaped && !hasValue ? ABSENT : replica.get("digest").asText();
  }

  /** The content by node; empty if a read fails. */
  private Map<Integer, Content> contents(Key key, int readers) throws InterruptedException {
    Map<Integer, Content> contents = new TreeMap<>();
    for (int i = 0; i < readers; i++) {
      int node = member(key, i);
      Response response = nodes.send(new KeyRequests(nodes, node, key).read());
      Optional<Reading> reading = Reading.of(key.kind(), response);
      if (reading.isEmpty()) return Map.of();
      contents.put(node, reading.get().content());
    }
    return contents;
  }

  private JsonNode replica(int node, Key key) throws InterruptedException {
    return nodes.send(new KeyRequests(nodes, node, key).replica()).json();
  }

  /** The members in an order that begins with another one for each key. */
  private int member(Key key, int index) {
    return members.get(Math.floorMod((long) key.name().hashCode() + index, members.size()));
  }

  private static boolean isPrimary(int node, Key key, JsonNode preference) {
    for (int i = 0; i < key.replicas(); i++)
      if (preference.path(i).asText().equals(Nodes.id(node))) return true;
    return false;
  }

  private static boolean isUniform(Map<Integer, ?> byNode) {
    return Set.copyOf(byNode.values()).size() == 1;
  }
}
