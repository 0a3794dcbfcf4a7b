package io.gramme.soak;

import io.gramme.soak.history.Exchange;
import io.gramme.soak.history.HistoryFile;
import io.gramme.soak.history.Key;
import io.gramme.soak.history.Outcome;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/**
 * The increments and the user sessions of a run. At each tick, the clients of all nodes take a step
 * of one session at the same moment, so that its logout races with renewals. Then they increment
 * one key, so that they share ballots. Thread-safe.
 */
final class PatchWorkload {

  private static final long TICK_MICROS = 500_000;
  private static final int STEPS_PER_SESSION = 14;
  private static final int LOGOUT_STEP = 7;

  /** One in so many sessions has no logout, and must stay. */
  private static final int SESSIONS_PER_STAYING = 5;

  /** One in so many increments has a timeout below the time of a phase. */
  private static final int INCREMENTS_PER_HASTY = 10;

  private static final int SHORT_TIMEOUT_MILLIS = 200;

  private static final Key NUMBER =
      new Key(Key.Kind.CONSISTENT, Buckets.REPLICAS, Key.Quorum.STRICT, "number");

  /** A session with an acknowledged login, and the number of its steps so far. */
  private record Open(Key key, boolean stays, AtomicInteger steps) {}

  private final Nodes nodes;
  private final HistoryFile history;
  private final AtomicInteger logins = new AtomicInteger();
  private final List<Key> sessions = new CopyOnWriteArrayList<>();
  private volatile Optional<Open> current = Optional.empty();
  private int audited;

  PatchWorkload(Nodes nodes, HistoryFile history) {
    this.nodes = nodes;
    this.history = history;
  }

  /** Runs the client of one node. */
  void run(int node, BooleanSupplier isStopped) throws InterruptedException {
    PatchClient client = new PatchClient(nodes, node, history);
    while (!isStopped.getAsBoolean()) {
      TimeUnit.MICROSECONDS.sleep(TICK_MICROS - history.nowMicros() % TICK_MICROS);
      step(client);
      boolean isHasty = ThreadLocalRandom.current().nextInt(INCREMENTS_PER_HASTY) == 0;
      client.increment(NUMBER, isHasty ? SHORT_TIMEOUT_MILLIS : ConsistentClient.TIMEOUT_MILLIS);
    }
  }

  /** The client that takes the last step opens the next session. Should it fail, others follow. */
  private void step(PatchClient client) throws InterruptedException {
    Optional<Open> open = current;
    int step = open.map(it -> it.steps().incrementAndGet()).orElse(STEPS_PER_SESSION);
    if (step >= STEPS_PER_SESSION) {
      if (step % 2 == 0) logIn(client);
    } else if (step == LOGOUT_STEP && !open.get().stays()) client.logOut(open.get().key());
    else client.renew(open.get().key(), step);
  }

  private void logIn(PatchClient client) throws InterruptedException {
    int number = logins.getAndIncrement();
    Key.Kind kind =
        ThreadLocalRandom.current().nextBoolean() ? Key.Kind.CONSISTENT : Key.Kind.LAST_WRITE_WINS;
    Key key = new Key(kind, Buckets.REPLICAS, Key.Quorum.SLOPPY, "s" + number);
    sessions.add(key);
    if (client.logIn(key).hasSucceeded())
      current = Optional.of(new Open(key, number % SESSIONS_PER_STAYING == 0, new AtomicInteger()));
  }

  /**
   * Increments at each member of a healed ring, and reads sessions. No client may run.
   *
   * @param isLast whether to read the sessions of earlier rounds again
   */
  void audit(List<Integer> members, boolean isLast) throws InterruptedException {
    current = Optional.empty();
    for (int member : members) {
      PatchClient client = new PatchClient(nodes, member, history);
      Deadline.await(
          "an increment did not succeed",
          () -> obstacle(client.increment(NUMBER, ConsistentClient.TIMEOUT_MILLIS)));
    }
    for (int i = isLast ? 0 : audited; i < sessions.size(); i++) {
      PatchClient client = new PatchClient(nodes, members.get(i % members.size()), history);
      Key key = sessions.get(i);
      Deadline.await("a session was not read", () -> obstacle(client.audit(key).exchange()));
    }
    audited = sessions.size();
  }

  /** The checker reports an invalid response, so the audit does not wait for another one. */
  private static Optional<String> obstacle(Exchange exchange) {
    boolean isFinal =
        List.of(Outcome.SUCCEEDED, Outcome.NOT_FOUND, Outcome.INVALID).contains(exchange.outcome());
    return isFinal ? Optional.empty() : Optional.of(exchange.error());
  }
}
