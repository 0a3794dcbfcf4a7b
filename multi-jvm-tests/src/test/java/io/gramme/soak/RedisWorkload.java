package io.gramme.soak;

import io.gramme.soak.history.Entry.RedisRequest;
import io.gramme.soak.history.Exchange;
import io.gramme.soak.history.HistoryFile;
import io.gramme.soak.history.Key;
import io.gramme.soak.history.Outcome;
import io.gramme.soak.history.RedisCommand;
import io.gramme.soak.history.RedisCommand.Verb;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;

/**
 * The Redis clients of a run. At each tick, the clients of all nodes send a short pipeline for one
 * key at the same moment. At some ticks they also change a value under a lock. Thread-safe.
 */
final class RedisWorkload {

  private static final long TICK_MICROS = 700_000;
  private static final int MAX_PIPELINE = 2;
  private static final int TICKS_PER_LOCK = 4;

  /** A key lives through several faults. */
  private static final int COMMANDS_PER_KEY = 120;

  /** Each unknown outcome can double the orders that the checker must try. */
  private static final int UNKNOWN_PER_KEY = 4;

  /** Written values are so far apart that the increments of one never reach another. */
  private static final int VALUE_DISTANCE = 1_000;

  private static final int MIN_LIFETIME_MILLIS = 300;
  private static final int MAX_LIFETIME_MILLIS = 3_000;

  /** Reads and increments show the value, and are therefore more frequent. */
  private static final List<Verb> VERBS =
      List.of(
          Verb.GET,
          Verb.GET,
          Verb.INCR,
          Verb.INCR,
          Verb.INCR,
          Verb.SET,
          Verb.LOCK,
          Verb.LOCK,
          Verb.UNLOCK,
          Verb.UNLOCK,
          Verb.EXPIRE,
          Verb.DEL);

  private final IntFunction<InetSocketAddress> addresses;
  private final HistoryFile history;
  private final List<Key> keys = new ArrayList<>();

  /** A lock has no lifetime, so after each failure the clients continue with another key. */
  private final AtomicInteger lockedKeys = new AtomicInteger();

  private int commands;
  private int unknown;
  private long lastValue;
  private long seenValue = 1;
  private int audited;

  /**
   * Creates the clients.
   *
   * @param addresses the Redis port of each node
   */
  RedisWorkload(IntFunction<InetSocketAddress> addresses, HistoryFile history) {
    this.addresses = addresses;
    this.history = history;
  }

  /** Runs the client of one node. */
  void run(int node, BooleanSupplier isStopped) throws InterruptedException {
    RedisClient client = client(node);
    while (!isStopped.getAsBoolean()) {
      TimeUnit.MICROSECONDS.sleep(TICK_MICROS - history.nowMicros() % TICK_MICROS);
      int locked = lockedKeys.get();
      if (history.nowMicros() / TICK_MICROS % TICKS_PER_LOCK == 0
          && !client.incrementUnderLock(key("locked" + locked)))
        lockedKeys.compareAndSet(locked, locked + 1);
      client.send(currentKey(), nextPipeline()).forEach(this::note);
    }
  }

  /**
   * Reads keys on a healed ring, the latest one at each member. No client may run.
   *
   * @param isLast whether to read the keys of earlier rounds again
   */
  synchronized void audit(List<Integer> members, boolean isLast) throws InterruptedException {
    for (int i = isLast ? 0 : audited; i < keys.size(); i++)
      read(members.get(i % members.size()), keys.get(i));
    for (int i = 0; i <= lockedKeys.get(); i++)
      read(members.get(i % members.size()), key("locked" + i));
    if (keys.isEmpty()) return;
    // The latest key continues in the next round.
    audited = keys.size() - 1;
    for (int member : members) read(member, keys.get(audited));
  }

  private void read(int node, Key key) throws InterruptedException {
    Deadline.await(
        "a key was not read at the Redis port of " + Nodes.id(node),
        () -> {
          Exchange read =
              client(node).send(key, List.of(RedisCommand.of(Verb.GET))).get(0).exchange();
          boolean isFinal = List.of(Outcome.SUCCEEDED, Outcome.INVALID).contains(read.outcome());
          return isFinal ? Optional.empty() : Optional.of(read.error());
        });
  }

  private RedisClient client(int node) {
    return new RedisClient(addresses.apply(node), node, history);
  }

  private static Key key(String name) {
    return new Key(Key.Kind.CONSISTENT, Buckets.REPLICAS, Key.Quorum.STRICT, name);
  }

  private synchronized Key currentKey() {
    if (keys.isEmpty() || commands >= COMMANDS_PER_KEY || unknown >= UNKNOWN_PER_KEY) {
      keys.add(key("r" + keys.size()));
      commands = 0;
      unknown = 0;
    }
    return keys.get(keys.size() - 1);
  }

  private synchronized List<RedisCommand> nextPipeline() {
    ThreadLocalRandom random = ThreadLocalRandom.current();
    List<RedisCommand> pipeline = new ArrayList<>();
    for (int i = random.nextInt(MAX_PIPELINE); i >= 0; i--) {
      Verb verb = VERBS.get(random.nextInt(VERBS.size()));
      int millis = random.nextInt(MIN_LIFETIME_MILLIS, MAX_LIFETIME_MILLIS);
      lastValue += VALUE_DISTANCE;
      pipeline.add(
          switch (verb) {
            case GET, DEL, INCR -> RedisCommand.of(verb);
            case SET -> new RedisCommand(verb, lastValue, 0);
            case LOCK -> new RedisCommand(verb, lastValue, millis);
            case UNLOCK -> new RedisCommand(verb, seenValue, 0);
            case EXPIRE -> new RedisCommand(verb, 0, millis);
          });
    }
    return pipeline;
  }

  /** Counts a command, and keeps the latest value, so that some releases of the lock succeed. */
  private synchronized void note(RedisRequest request) {
    Verb verb = request.command().verb();
    if (request.hasSucceeded()) commands++;
    else if (request.exchange().outcome().mayHaveEffect() && verb != Verb.GET) unknown++;
    if (request.result() == 0) return;
    if (verb == Verb.GET || verb == Verb.INCR) seenValue = request.result();
    if (verb == Verb.SET || verb == Verb.LOCK) seenValue = request.command().value();
  }
}
