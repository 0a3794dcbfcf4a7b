package io.gramme.bench.soak;

import io.gramme.bench.soak.history.HistoryFile;
import io.gramme.bench.soak.history.Key;
import io.gramme.bench.soak.history.KeyRange;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The sessions of one round, which begin at a fixed rate. Most have a key of their own, so that no
 * later write covers a loss. The others contend for one key of each kind. Queries ask for the
 * entries of recent keys, and for those of earlier rounds, which no fault may hide.
 */
final class Workload {

  /** On a busy machine, this limit lowers the rate. A paused node does not stop the others. */
  private static final int SESSIONS_PER_NODE = 6;

  private static final int MIN_WRITES = 2;
  private static final int MAX_WRITES = 4;
  private static final int REQUESTS_PER_WRITE = 2;

  /** A query costs as much as several sessions. */
  private static final int SESSIONS_PER_QUERY = 16;

  /** A query covers the keys whose numbers differ only in so many final digits. */
  private static final int OPEN_DIGITS = 2;

  /** Values are more frequent than data types, because their keys have more kinds of results. */
  private static final List<Key.Kind> KINDS =
      Stream.concat(
              Stream.of(Key.Kind.values()), Stream.of(Key.Kind.LAST_WRITE_WINS, Key.Kind.SIBLINGS))
          .toList();

  private record Target(RecordingClient client, Semaphore sessions) {}

  private final String keyPrefix;
  private final List<Key> earlier;
  private final SplittableRandom random;
  private final List<Target> targets = new ArrayList<>();
  private final List<Key> keys = new ArrayList<>();
  private final Map<Key.Kind, ActiveKey> contended = new EnumMap<>(Key.Kind.class);
  private final List<CompletableFuture<Void>> sessions = new ArrayList<>();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private CompletableFuture<Void> arrivals = CompletableFuture.completedFuture(null);
  private volatile boolean isStopped;

  /** A step of a thread. */
  private interface Task {
    void run() throws InterruptedException;
  }

  /**
   * Creates the workload of a round.
   *
   * @param earlier the keys of earlier rounds
   */
  Workload(String keyPrefix, List<Key> earlier, SplittableRandom random) {
    this.keyPrefix = keyPrefix;
    this.earlier = List.copyOf(earlier);
    this.random = random;
  }

  String keyPrefix() {
    return keyPrefix;
  }

  /** Starts to send about {@code rate} requests per second to some nodes. */
  void start(Nodes nodes, List<Integer> numbers, HistoryFile history, int rate) {
    for (int node : numbers)
      targets.add(
          new Target(new RecordingClient(nodes, node, history), new Semaphore(SESSIONS_PER_NODE)));
    arrivals = inThread(() -> beginSessions(rate));
  }

  /** Waits until all sessions have ended, and returns their keys. */
  List<Key> stop() {
    isStopped = true;
    try {
      arrivals.join();
      sessions.forEach(CompletableFuture::join);
    } finally {
      threads.shutdownNow();
    }
    return List.copyOf(keys);
  }

  private void beginSessions(int rate) throws InterruptedException {
    while (!isStopped) {
      int writes = random.nextInt(MIN_WRITES, MAX_WRITES + 1);
      Target target = targets.get(random.nextInt(targets.size()));
      if (target.sessions().tryAcquire()) begin(target, writes);
      TimeUnit.MICROSECONDS.sleep(1_000_000L * writes * REQUESTS_PER_WRITE / rate);
    }
  }

  private void begin(Target target, int writes) {
    boolean isQuery = !keys.isEmpty() && random.nextInt(SESSIONS_PER_QUERY) == 0;
    Task task = isQuery ? query(target.client()) : session(target.client(), writes);
    sessions.add(inThread(task).whenComplete((done, e) -> target.sessions().release()));
  }

  private Task session(RecordingClient client, int writes) {
    Session session = new Session(client, nextKey(), random.split());
    return () -> session.run(writes);
  }

  private Task query(RecordingClient client) {
    Key near =
        earlier.isEmpty() || random.nextBoolean()
            ? keys.get(keys.size() - 1)
            : earlier.get(random.nextInt(earlier.size()));
    String name = near.name();
    int length = Math.max(name.indexOf('-') + 1, name.length() - OPEN_DIGITS);
    Key.Kind kind = random.nextBoolean() ? Key.Kind.LAST_WRITE_WINS : Key.Kind.SIBLINGS;
    KeyRange range = new KeyRange(kind, near.replicas(), name.substring(0, length));
    return () -> client.query(range);
  }

  private ActiveKey nextKey() {
    Key.Kind kind = KINDS.get(random.nextInt(KINDS.size()));
    if (random.nextInt(3) > 0) return newKey(kind);
    return contended.compute(kind, (k, key) -> key == null || key.isFinished() ? newKey(k) : key);
  }

  private ActiveKey newKey(Key.Kind kind) {
    int replicas = random.nextInt(6) == 0 ? 1 : Buckets.REPLICAS;
    Key.Quorum quorum = random.nextInt(4) == 0 ? Key.Quorum.STRICT : Key.Quorum.SLOPPY;
    Key key = new Key(kind, replicas, quorum, keyPrefix + keys.size());
    keys.add(key);
    return new ActiveKey(key);
  }

  private CompletableFuture<Void> inThread(Task task) {
    return CompletableFuture.runAsync(
        () -> {
          try {
            task.run();
          } catch (InterruptedException e) {
            throw new RunFailedException("a session was interrupted");
          }
        },
        threads);
  }
}
