package io.gramme.simulation.consensus;

import io.gramme.core.causality.Ballots;
import io.gramme.core.causality.Siblings;
import io.gramme.core.model.Expiry;
import io.gramme.core.model.Key;
import io.gramme.core.model.Tombstone;
import io.gramme.core.model.Value;
import io.gramme.request.consensus.Condition;
import io.gramme.request.consensus.Decision;
import io.gramme.request.consensus.KeyOperation;
import io.gramme.request.coordination.Refusal;
import io.gramme.simulation.Event;
import io.gramme.simulation.KeyValue;
import io.gramme.simulation.Machine;
import io.gramme.simulation.Messages;
import io.gramme.simulation.RandomSource;
import io.gramme.simulation.World;
import io.gramme.simulation.consensus.Operation.Kind;
import io.gramme.simulation.consensus.Operation.Result;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** Sends one request for its key after the other, each to any node, and records the results. */
final class Client {

  private static final List<Duration> TIMEOUTS =
      List.of(Duration.ofMillis(400), Duration.ofSeconds(4), Duration.ofSeconds(10));

  /** The time for which a client waits beyond the timeout of its request. */
  private static final long PATIENCE_MILLIS = 200;

  /** The search for the order of more operations could take long. */
  private static final int MAX_OPERATIONS = 100;

  private final ConsistentClients clients;
  private final World world;
  private final RandomSource random;
  private final String name;
  private final Key key;
  private final List<Operation> history;

  /** The revision of the value that this client has last read or written; 0 for no value. */
  private long revision;

  private int puts;

  /**
   * @param history receives the operations of all clients of the key
   */
  Client(ConsistentClients clients, String name, Key key, List<Operation> history) {
    this.clients = clients;
    this.world = clients.world;
    this.random = world.random;
    this.name = name;
    this.key = key;
    this.history = history;
  }

  /** Works until the faults end. */
  void work() {
    world.timeline.after(1 + random.below(2 * clients.requestEveryMillis), this::act);
  }

  private void act() {
    if (!world.hasFaults() || history.size() >= MAX_OPERATIONS) return;
    if (world.now() < clients.quietUntilMillis)
      world.timeline.after(random.between(50, 500), this::act);
    else send(choose(), random.any(TIMEOUTS), this::afterWork);
  }

  /** A repeat has the condition of the first attempt, and a value that tells both apart. */
  private void afterWork(Operation last) {
    if (!last.isChange() || last.result() != Result.UNKNOWN || !random.chance(400)) {
      work();
      return;
    }
    world.count(ConsensusEvent.REPEATED_WRITES, 1);
    Operation again = request(last.kind(), last.condition(), last.leaseMillis());
    send(again, random.any(TIMEOUTS), any -> work());
  }

  /** Reads, and then writes on the condition that the key is unchanged, until both succeed. */
  void update(Runnable onSuccess) {
    Runnable retry = () -> world.timeline.after(500, () -> update(onSuccess));
    Duration timeout = TIMEOUTS.get(2);
    Consumer<Operation> afterWrite = it -> (it.result() == Result.DONE ? onSuccess : retry).run();
    send(
        request(Kind.GET, Operation.Condition.NONE, 0),
        timeout,
        read -> {
          if (read.result() != Result.DONE) retry.run();
          else send(request(Kind.PUT, unchanged(), 0), timeout, afterWrite);
        });
  }

  void readAt(Machine origin) {
    send(origin, request(Kind.GET, Operation.Condition.NONE, 0), TIMEOUTS.get(1), any -> {});
  }

  /** Deletes whatever the key holds, and tries again after a failure. */
  void delete(int attempts) {
    send(
        request(Kind.DELETE, Operation.Condition.NONE, 0),
        TIMEOUTS.get(0),
        it -> {
          if (it.result() != Result.DONE && attempts > 1) delete(attempts - 1);
        });
  }

  private Operation choose() {
    long lease = random.chance(clients.leasesPerMille) ? 1_000L * random.between(1, 3) : 0;
    int choice = random.below(20);
    if (choice < 8) return request(Kind.GET, Operation.Condition.NONE, 0);
    if (choice < 15) return request(Kind.PUT, unchanged(), lease);
    if (choice < 17) return request(Kind.PUT, Operation.Condition.NONE, lease);
    if (choice < 18) return request(Kind.PUT, Operation.Condition.PRESENT, lease);
    return request(Kind.DELETE, choice < 19 ? unchanged() : Operation.Condition.NONE, 0);
  }

  private Operation.Condition unchanged() {
    return revision == 0 ? Operation.Condition.ABSENT : Operation.Condition.ofRevision(revision);
  }

  private Operation request(Kind kind, Operation.Condition condition, long leaseMillis) {
    String value = kind == Kind.PUT ? name + ++puts : Operation.NO_VALUE;
    return Operation.of(kind, condition, value, leaseMillis, world.now());
  }

  private void send(Operation request, Duration timeout, Consumer<Operation> then) {
    send(world.members.anyParticipant(), request, timeout, then);
  }

  /** The history has the request at once, with an unknown result until its response. */
  private void send(Machine origin, Operation request, Duration timeout, Consumer<Operation> then) {
    int index = history.size();
    if (!world.members.haveLostMajority()) history.add(request);
    AtomicBoolean hasEnded = new AtomicBoolean();
    world.note(key, () -> name + " asks " + origin.id + ": " + request.request());
    Consumer<Decision> end =
        decision -> {
          if (hasEnded.getAndSet(true)) return;
          Operation ended = ended(request, decision);
          if (!world.members.haveLostMajority()) history.set(index, ended);
          world.note(key, () -> name + " sees " + ended);
          if (ended.result() == Result.DONE) revision = ended.hasValue() ? ended.revision() : 0;
          world.timeline.after(1, () -> then.accept(ended));
        };

    origin.deliver(it -> new KeyValue(it).decide(key, operation(request), timeout, end));
    long waitMillis = origin.process().isPresent() ? timeout.toMillis() + PATIENCE_MILLIS : 1;
    world.timeline.after(waitMillis, () -> end.accept(Decision.Refused.UNKNOWN));
  }

  private static KeyOperation operation(Operation request) {
    if (request.kind() == Kind.GET) return new KeyOperation.Read();
    Condition condition = condition(request.condition());
    if (request.kind() == Kind.DELETE) return new KeyOperation.Write(condition, new Tombstone());
    long seconds = request.leaseMillis() / 1_000;
    Expiry expiry = seconds == 0 ? Expiry.NEVER : new Expiry.After(seconds);
    return new KeyOperation.Write(condition, Value.text(request.value()).expiring(expiry));
  }

  private static Condition condition(Operation.Condition condition) {
    if (condition.revision() > 0) return Condition.revisionIn(List.of(condition.revision()));
    if (condition.allowsValue() == condition.allowsNoValue()) return Condition.NONE;
    return condition.allowsValue() ? Condition.HAS_VALUE : Condition.HAS_NO_VALUE;
  }

  private Operation ended(Operation request, Decision decision) {
    if (decision instanceof Decision.Chosen chosen) return done(request, chosen.siblings());
    Result result = Result.CONDITION_FAILED;
    if (decision instanceof Decision.Refused it && !(it.why() instanceof Refusal.ConditionFailed))
      result =
          it.why().mayBeApplied() && request.kind() != Kind.GET ? Result.UNKNOWN : Result.REFUSED;
    world.count(
        switch (result) {
          case UNKNOWN -> ConsensusEvent.UNKNOWN_WRITES;
          case REFUSED -> ConsensusEvent.REFUSED_REQUESTS;
          default -> ConsensusEvent.FAILED_CONDITIONS;
        },
        1);
    return request.ended(result, 0, world.now());
  }

  private Operation done(Operation request, Siblings siblings) {
    long itsRevision = Ballots.revisionOf(siblings);
    if (request.kind() != Kind.GET) {
      world.count(ConsensusEvent.CONSISTENT_WRITES, 1);
      if (world.hasHappened(Event.REAPED_TOMBSTONES))
        world.count(ConsensusEvent.WRITES_AFTER_REAPING, 1);
      return request.ended(Result.DONE, itsRevision, world.now());
    }
    world.count(ConsensusEvent.CONSISTENT_READS, 1);
    String value = Messages.valuesOf(siblings).stream().findFirst().orElse(Operation.NO_VALUE);
    if (!value.equals(Operation.NO_VALUE)) return request.returned(value, itsRevision, world.now());
    if (history.stream()
        .anyMatch(it -> it.leaseMillis() > 0 && it.revision() == itsRevision && itsRevision > 0))
      world.count(ConsensusEvent.READS_OF_EXPIRED_LEASES, 1);
    return request.returned(value, 0, world.now());
  }
}
