package io.gramme.soak;

import io.gramme.soak.history.HistoryFile;
import io.gramme.soak.history.Key;
import io.gramme.soak.history.KeyRange;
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
 * entries of recent keys, and for those of earlier rounds, which no fault may hide. In a race,
 * sessions at different nodes begin at once on one consistent key.
 */
final class Workload {

  /** On a busy machine, this limit lowers the rate. A paused node does not stop the others. */
  private static final int SESSIONS_PER_NODE = 6;

  private static final int MIN_WRITES = 2;
  private static final int MAX_WRITES = 4;
  private static final int REQUESTS_PER_WRITE = 2;

  /** Races have places of their own, so that a key without a majority stops no other session. */
  private static final int RACERS_PER_NODE = 4;

  /** A race costs as much as all its sessions, so races are about a quarter of the requests. */
  private static final int ARRIVALS_PER_RACE = 8;

  private static final int MIN_RACERS = 2;
  private static final int MAX_RACERS = 3;

  /** A query costs as much as several sessions. */
  private static final int SESSIONS_PER_QUERY = 16;

  private static final int SESSIONS_PER_BATCH = 24;
  private static final int KEYS_PER_BATCH = 3;

  /** The declarations of a bucket advance by one step in this time. */
  private static final long MICROS_PER_DECLARATION = 10_000_000;

  /** A query covers the keys whose numbers differ only in so many final digits. */
  private static final int OPEN_DIGITS = 2;

  /** Values are more frequent than data types, because their keys have more kinds of results. */
  private static final List<Key.Kind> KINDS =
      Stream.concat(
              Key.Kind.ORDINARY.stream(), Stream.of(Key.Kind.LAST_WRITE_WINS, Key.Kind.SIBLINGS))
          .toList();

  private record Target(
      RecordingClient client, Semaphore sessions, ConsistentClient racer, Semaphore racers) {}

  private final String keyPrefix;
  private final List<Key> earlier;
  private final ConsistentKeys consistentKeys;
  private final PatchWorkload patches;
  private final RedisWorkload redis;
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
  Workload(
      String keyPrefix,
      List<Key> earlier,
      ConsistentKeys consistentKeys,
      PatchWorkload patches,
      RedisWorkload redis,
      SplittableRandom random) {
    this.keyPrefix = keyPrefix;
    this.earlier = List.copyOf(earlier);
    this.consistentKeys = consistentKeys;
    this.patches = patches;
    this.redis = redis;
    this.random = random;
  }

  String keyPrefix() {
    return keyPrefix;
  }

  /** Starts to send about {@code rate} requests per second to some nodes. */
  void start(Nodes nodes, List<Integer> numbers, HistoryFile history, int rate) {
    for (int node : numbers)
      targets.add(
          new Target(
              new RecordingClient(nodes, node, history),
              new Semaphore(SESSIONS_PER_NODE),
              new ConsistentClient(nodes, node, history),
              new Semaphore(RACERS_PER_NODE)));
    for (int node : numbers) sessions.add(inThread(() -> patches.run(node, () -> isStopped)));
    for (int node : numbers) sessions.add(inThread(() -> redis.run(node, () -> isStopped)));
    arrivals = inThread(() -> beginSessions(rate));
  }

  /** Waits until all sessions have ended, and returns their ordinary keys. */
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
      int count = random.nextInt(ARRIVALS_PER_RACE) == 0 ? beginRace(writes) : beginOne(writes);
      TimeUnit.MICROSECONDS.sleep(1_000_000L * count * writes * REQUESTS_PER_WRITE / rate);
    }
  }

  /** Returns the number of sessions that were due. */
  private int beginOne(int writes) {
    Target target = targets.get(random.nextInt(targets.size()));
    if (target.sessions().tryAcquire()) {
      boolean isQuery = !keys.isEmpty() && random.nextInt(SESSIONS_PER_QUERY) == 0;
      begin(isQuery ? query(target.client()) : session(target.client(), writes), target.sessions());
    }
    return 1;
  }

  /** Returns the number of sessions that were due. */
  private int beginRace(int writes) {
    ConsistentKey key = consistentKeys.next(random);
    int count = random.nextInt(MIN_RACERS, MAX_RACERS + 1);
    for (int index : random.ints(0, targets.size()).distinct().limit(count).toArray()) {
      Target target = targets.get(index);
      ConsistentSession session = new ConsistentSession(target.racer(), key, random.split());
      if (target.racers().tryAcquire()) begin(() -> session.run(writes), target.racers());
    }
    return count;
  }

  private void begin(Task task, Semaphore acquired) {
    sessions.add(inThread(task).whenComplete((done, e) -> acquired.release()));
  }

  private Task session(RecordingClient client, int writes) {
    if (random.nextInt(SESSIONS_PER_BATCH) == 0) return batch(client, writes);
    List<RecordingClient> others =
        targets.stream().map(Target::client).filter(other -> !other.equals(client)).toList();
    Session session = new Session(client, others, nextKey(), random.split());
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
    if (random.nextBoolean()) return () -> client.query(range);
    Declarations declarations = new Declarations(client.nodes(), client.node(), range);
    boolean isChange = random.nextInt(3) == 0;
    return () -> {
      if (isChange) declarations.declare(client.history().nowMicros() / MICROS_PER_DECLARATION);
      for (String index : declarations.usable()) client.query(range, index);
    };
  }

  private Task batch(RecordingClient client, int writes) {
    Key.Kind kind = random.nextBoolean() ? Key.Kind.LAST_WRITE_WINS : Key.Kind.SIBLINGS;
    int replicas = random.nextInt(6) == 0 ? 1 : Buckets.REPLICAS;
    int first = keys.size();
    for (int i = 0; i < KEYS_PER_BATCH; i++)
      keys.add(new Key(kind, replicas, Key.Quorum.SLOPPY, keyPrefix + keys.size()));
    BatchSession session =
        new BatchSession(client, List.copyOf(keys.subList(first, keys.size())), random.split());
    return () -> session.run(writes);
  }

  private ActiveKey nextKey() {
    Key.Kind kind = KINDS.get(random.nextInt(KINDS.size()));
    if (random.nextInt(3) > 0) return newKey(kind);
    return contended.compute(kind, (k, key) -> key == null || key.isFinished() ? newKey(k) : key);
  }

  private ActiveKey newKey(Key.Kind kind) {
    Key.Quorum quorum = quorum(kind);
    int replicas = random.nextInt(quorum == Key.Quorum.ONE ? 3 : 6) == 0 ? 1 : Buckets.REPLICAS;
    Key key = new Key(kind, replicas, quorum, keyPrefix + keys.size());
    keys.add(key);
    return new ActiveKey(key);
  }

  private Key.Quorum quorum(Key.Kind kind) {
    if (!Buckets.isDataType(kind) && random.nextInt(3) == 0) return Key.Quorum.ONE;
    return random.nextInt(4) == 0 ? Key.Quorum.STRICT : Key.Quorum.SLOPPY;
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
