package io.gramme.simulation.values;

import io.gramme.core.causality.Context;
import io.gramme.core.causality.Events;
import io.gramme.core.causality.Siblings;
import io.gramme.core.datatypes.RandomUpdate;
import io.gramme.core.model.DataType;
import io.gramme.core.model.Tombstone;
import io.gramme.core.model.Value;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.simulation.KeyValue;
import io.gramme.simulation.Machine;
import io.gramme.simulation.PlantedFault;
import io.gramme.simulation.RandomSource;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Reads, queries and writes, with contexts, and retries on other nodes. It often stays with a key
 * and a node, so that it writes what it has just read, and writes again after a failure.
 */
final class Client {

  static final Duration TIMEOUT = Duration.ofSeconds(2);

  /** The time after which the client stops waiting: the node may have stopped. */
  static final long SILENCE_MILLIS = TIMEOUT.toMillis() + 500;

  static final int MAX_TRIES = 4;

  private static final int MAX_THINKING_MILLIS = 500;

  /** The context of the client, and the writes that it has read. */
  record Known(Context context, Events seen) {
    static final Known NOTHING = new Known(Context.NONE, Events.NONE);
  }

  private final int number;
  private final Cluster cluster;
  private final RandomSource random;
  private final Workload workload;
  private final Availability availability;
  private final Optional<ClientClock> clock;
  private final Map<Integer, Known> known = new HashMap<>();

  private final Map<Integer, TokenPromise> tokens = new TreeMap<>();

  /** The number of the current read. Responses to earlier ones are ignored. */
  private long attempt;

  private Item lastItem;
  private Machine lastMachine;
  private boolean hasEnded;

  Client(int number, Cluster cluster, Workload workload) {
    this.number = number;
    this.cluster = cluster;
    this.random = cluster.world.random;
    this.workload = workload;
    this.availability = cluster.availability;
    int most = cluster.world.scenario.maxClockErrorMillis;
    long skewMillis = random.chance(500) ? 0 : random.between(-most, most);
    clock =
        random.chance(400) ? Optional.of(new ClientClock(cluster, skewMillis)) : Optional.empty();
    lastItem = random.any(cluster.scenario.items());
    lastMachine = cluster.world.members.anyParticipant();
  }

  /** Starts the next operation after a pause, if any is left. */
  void next() {
    attempt++;
    hasEnded = !workload.takeOperation();
    if (hasEnded) return;
    cluster.world.timeline.after(
        workload.restMillis() + random.between(1, MAX_THINKING_MILLIS), this::operate);
  }

  boolean hasEnded() {
    return hasEnded;
  }

  private void operate() {
    if (random.chance(400)) lastItem = random.any(cluster.scenario.items());
    Item item = lastItem;
    int chance = random.below(100);
    if (cluster.scenario.hasRecords() && item.type().isEmpty() && random.chance(40)) declare(item);
    else if (cluster.scenario.hasRecords() && random.chance(60)) batch(item);
    else if (chance < cluster.scenario.queryPercent() && item.type().isEmpty()) query(item);
    else if (chance < 40 && cluster.scenario.hasTokens() && random.chance(700))
      readWithToken(item, MAX_TRIES);
    else if (chance < 40) read(item, MAX_TRIES);
    else if (random.below(100) < cluster.scenario.deletePercent())
      write(item, () -> deletion(item), random.chance(870) ? knownOf(item) : Known.NOTHING);
    else write(item, () -> value(item), random.chance(780) ? knownOf(item) : Known.NOTHING);
  }

  private Known knownOf(Item item) {
    return known.getOrDefault(item.number(), Known.NOTHING);
  }

  /** A value, or a text of a register, that no other request has. */
  private Content value(Item item) {
    String text = "client " + number + ", write " + workload.nextTag();
    if (item.type().isEmpty())
      return Content.of(
          tagged(cluster.scenario.hasRecords() ? Tags.record(text, random) : Value.text(text)));
    return update(
        item.type().get(),
        item.type().get() == DataType.SET
            ? RandomUpdate.ofSet(random.random())
            : new RandomUpdate(random.random(), () -> text));
  }

  private Value tagged(Value value) {
    return cluster.scenario.hasQueries() ? Tags.tagged(value, Question.anyTerms(random)) : value;
  }

  private Content deletion(Item item) {
    return item.type()
        .map(type -> update(type, RandomUpdate.delete()))
        .orElse(Content.of(new Tombstone()));
  }

  private Content update(DataType type, RandomUpdate update) {
    Content content = Content.of(type, update);
    return cluster.world.has(PlantedFault.REPEAT_INCREMENTS) ? content.repeatable() : content;
  }

  private void read(Item item, int tries) {
    Machine machine = anyMachine();
    Events earlier = cluster.oracle.of(item).inQuorum();
    ReplicaHealth health = cluster.healthOf(item);
    var majority = new MajorityPromise(cluster, item, machine);
    note(item, "reads at", machine.id);
    long now = cluster.world.now();
    boolean isRequired = availability.mustRead();
    long current = startTimeout(() -> next());
    if (machine.process().isEmpty()) retry(current, tries, () -> read(item, tries - 1));
    machine.deliver(process ->
        new KeyValue(process)
            .get(
                item.key(),
                cluster.reading(item, machine),
                outcome -> {
                  if (current != attempt) return;
                  if (outcome instanceof ReadOutcome.Refused refused) {
                    note(item, "is refused the read:", refused.why());
                    availability.onReadRefused(item, isRequired, now, refused.why());
                    retry(current, tries, () -> read(item, tries - 1));
                  } else {
                    check(item, outcome, earlier, health, majority);
                    next();
                  }
                }));
  }

  private void readWithToken(Item item, int tries) {
    Machine machine = anyMachine();
    long current = startTimeout(this::next);
    if (machine.process().isEmpty()) retry(current, tries, () -> readWithToken(item, tries - 1));
    tokenOf(item)
        .read(
            machine,
            () -> current == attempt,
            outcome -> {
              if (outcome instanceof ReadOutcome.Refused)
                retry(current, tries, () -> readWithToken(item, tries - 1));
              else next();
            });
  }

  TokenPromise tokenOf(Item item) {
    return tokens.computeIfAbsent(item.number(), number -> new TokenPromise(this, item));
  }

  Collection<TokenPromise> tokens() {
    return tokens.values();
  }

  /** The results are checked also if they arrive after the client has stopped waiting. */
  private void query(Item item) {
    Machine machine = anyMachine();
    if (machine.process().isEmpty()) {
      next();
      return;
    }
    long current = startTimeout(this::next);
    Runnable onEnd =
        () -> {
          if (current == attempt) next();
        };
    machine.deliver(process -> new ClientQuery(this, item, machine, onEnd).begin(process));
  }

  private void check(
      Item item,
      ReadOutcome outcome,
      Events earlier,
      ReplicaHealth health,
      MajorityPromise majority) {
    KeyHistory history = cluster.oracle.of(item);
    Siblings siblings = Siblings.NONE;
    if (outcome instanceof ReadOutcome.Found found) {
      siblings = found.siblings();
      remember(item, siblings, found.context());
    }
    note(item, "reads", history.numbersOf(siblings));
    majority.onRead(siblings, siblings.isEmpty() ? Events.NONE : knownOf(item).seen());
    // Limits "Reads after a lost disk" and "Changes of n_val".
    boolean isComparable = siblings.isEmpty() || health.isUnchangedUntil(cluster.healthOf(item));
    boolean isPromised =
        item.settings().guaranteesReadYourWrites() && !cluster.hasChangedReplicas(item);
    if (!isPromised || !isComparable) return;
    history.checkFresh(siblings, siblings.isEmpty() ? Events.NONE : knownOf(item).seen(), earlier);
    cluster.count(item, 1, ValueEvent.FRESH_READS, ValueEvent.FRESH_READS_DURING_MOVES);
  }

  /** Returns all writes that the client now knows. */
  Events remember(Item item, Siblings siblings, Context context) {
    Events seen = cluster.oracle.of(item).returned(siblings, context);
    known.put(item.number(), new Known(context, seen));
    return seen;
  }

  private void write(Item item, Supplier<Content> contents, Known with) {
    new ClientWrite(this, item, contents, with, this::next).begin(this::anyMachine);
  }

  private void declare(Item item) {
    Machine machine = anyMachine();
    if (machine.isAwake()) {
      availability.onDeclaration();
      cluster.declarer.declare(machine, item.key().bucket(), Tags.anyDeclaration(random));
    }
    next();
  }

  /**
   * Reads or writes all keys of a bucket. A write that fails continues alone, as in the Java
   * client.
   */
  private void batch(Item any) {
    Machine machine = anyMachine();
    ClientBatch batch = new ClientBatch(cluster, any.key().bucket());
    if (random.chance(500)) {
      batch.run(
          (item, onEnd) ->
              new ClientWrite(this, item, () -> value(item), knownOf(item), onEnd)
                  .begin(() -> machine),
          this::next);
      return;
    }
    long current = startTimeout(this::next);
    machine.deliver(process ->
        batch.run(
            (item, onEnd) -> {
              Events earlier = cluster.oracle.of(item).inQuorum();
              ReplicaHealth health = cluster.healthOf(item);
              var majority = new MajorityPromise(cluster, item, machine);
              long now = cluster.world.now();
              boolean isRequired = availability.mustRead();
              new KeyValue(process)
                  .get(
                      item.key(),
                      cluster.readingInBatch(item, machine),
                      outcome -> {
                        if (outcome instanceof ReadOutcome.Refused refused)
                          availability.onReadRefused(item, isRequired, now, refused.why());
                        else if (current == attempt)
                          check(item, outcome, earlier, health, majority);
                        onEnd.run();
                      });
            },
            () -> {
              if (current == attempt) next();
            }));
  }

  Cluster cluster() {
    return cluster;
  }

  /** Present if the client fixes the identities of its writes. */
  Optional<ClientClock> clock() {
    return clock;
  }

  /** Ends the attempt after a timeout: the node may have stopped. */
  private long startTimeout(Runnable onTimeout) {
    long current = ++attempt;
    cluster.world.timeline.after(
        SILENCE_MILLIS,
        () -> {
          if (current == attempt) onTimeout.run();
        });
    return current;
  }

  private void retry(long current, int tries, Runnable next) {
    if (current != attempt) return;
    if (tries <= 1) next();
    else cluster.world.timeline.after(random.between(1, 50), next);
    attempt++;
  }

  Machine anyMachine() {
    if (random.chance(700) || !lastMachine.isParticipant())
      lastMachine = cluster.world.members.anyParticipant();
    return lastMachine;
  }

  void note(Item item, String what, Object... details) {
    cluster.world.note(item.key(), () -> this + " " + what + " " + Cluster.text(details));
  }

  @Override
  public String toString() {
    return "client " + number;
  }
}
