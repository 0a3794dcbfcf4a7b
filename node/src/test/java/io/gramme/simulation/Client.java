package io.gramme.simulation;

import io.gramme.causality.Context;
import io.gramme.causality.Events;
import io.gramme.causality.Siblings;
import io.gramme.causality.VersionVector;
import io.gramme.coordination.ReadOutcome;
import io.gramme.coordination.WriteOutcome;
import io.gramme.coordination.WritePlan;
import io.gramme.datatypes.RandomUpdate;
import io.gramme.model.Expiry;
import io.gramme.model.NodeId;
import io.gramme.model.Tombstone;
import io.gramme.model.Value;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/** Reads and writes one key after another, with contexts, and retries on other nodes. */
final class Client {

  static final long TIMEOUT_MILLIS = 2_000;

  private static final int MAX_TRIES = 4;

  /** Longer than any history, so that no value may expire. */
  private static final int LIFETIME_SECONDS = 3_600;

  private static final int MAX_THINKING_MILLIS = 500;

  /** The context of the client, and the writes that it has read. */
  private record Known(Context context, Events seen) {
    static final Known NOTHING = new Known(Context.NONE, Events.NONE);
  }

  private final int number;
  private final Cluster cluster;
  private final RandomSource random;
  private final Workload workload;
  private final Availability availability;
  private final Map<Integer, Known> known = new HashMap<>();

  /** The number of the current attempt. Responses to earlier ones are ignored. */
  private long attempt;

  Client(
      int number,
      Cluster cluster,
      RandomSource random,
      Workload workload,
      Availability availability) {
    this.number = number;
    this.cluster = cluster;
    this.random = random;
    this.workload = workload;
    this.availability = availability;
  }

  /** Starts the next operation after a pause, if any is left. */
  void next() {
    attempt++;
    if (!workload.takeOperation()) return;
    cluster
        .timeline()
        .after(workload.restMillis() + random.between(1, MAX_THINKING_MILLIS), this::operate);
  }

  private void operate() {
    Item item = random.any(cluster.scenario().items());
    int chance = random.below(100);
    if (chance < 40) read(item, MAX_TRIES);
    else if (chance < 75) write(item, value(item), knownOf(item), MAX_TRIES);
    else if (chance < 85) write(item, value(item), Known.NOTHING, MAX_TRIES);
    else write(item, deletion(item), chance < 98 ? knownOf(item) : Known.NOTHING, MAX_TRIES);
  }

  private Known knownOf(Item item) {
    return known.getOrDefault(item.number(), Known.NOTHING);
  }

  private Content value(Item item) {
    if (item.isMap()) return update(new RandomUpdate(random.random()));
    Value value = Value.text("client " + number + ", write " + workload.nextTag());
    return Content.of(
        item.number() % 2 == 0 ? value : value.expiring(new Expiry.After(LIFETIME_SECONDS)));
  }

  private Content deletion(Item item) {
    return item.isMap() ? update(RandomUpdate.delete()) : Content.of(new Tombstone());
  }

  private Content update(RandomUpdate update) {
    Content content = Content.of(update);
    return cluster.has(PlantedFault.REPEAT_INCREMENTS) ? content.repeatable() : content;
  }

  private void read(Item item, int tries) {
    Machine machine = anyMachine();
    Events earlier = cluster.oracle().of(item).acknowledged();
    ReplicaHealth health = cluster.healthOf(item);
    note(item, "reads at", machine.id());
    long now = cluster.timeline().nowMillis();
    boolean isRequired = availability.mustRead();
    long current = startTimeout(() -> next());
    if (!machine.isUp()) retry(current, tries, () -> read(item, tries - 1));
    machine.deliver(
        process ->
            process.read(
                cluster.readPlan(item, machine.replicas(item)),
                Duration.ofMillis(TIMEOUT_MILLIS),
                outcome -> {
                  if (current != attempt) return;
                  if (outcome instanceof ReadOutcome.Refused refused) {
                    note(item, "is refused the read:", refused.why());
                    availability.onReadRefused(item, isRequired, now, refused.why());
                    retry(current, tries, () -> read(item, tries - 1));
                  } else {
                    check(item, outcome, earlier, health);
                    next();
                  }
                }));
  }

  private void check(Item item, ReadOutcome outcome, Events earlier, ReplicaHealth health) {
    KeyHistory history = cluster.oracle().of(item);
    Siblings siblings = Siblings.NONE;
    if (outcome instanceof ReadOutcome.Found found) {
      siblings = found.siblings();
      remember(item, siblings, found.context());
    }
    note(item, "reads", history.numbersOf(siblings));
    boolean isComparable = siblings.isEmpty() || health.isUnchangedUntil(cluster.healthOf(item));
    boolean isPromised =
        item.settings().guaranteesReadYourWrites() && !cluster.scenario().changesReplicas();
    if (isPromised && isComparable) history.checkFresh(siblings, earlier);
  }

  private void remember(Item item, Siblings siblings, Context context) {
    Events seen = cluster.oracle().of(item).returned(siblings, context);
    known.put(item.number(), new Known(context, seen));
  }

  private void write(Item item, Content content, Known with, int tries) {
    Machine machine = anyMachine();
    note(item, "writes, having seen", with.seen(), "at", machine.id());
    long now = cluster.timeline().nowMillis();
    boolean isRequired = availability.mustAccept(item, machine);
    long current =
        startTimeout(
            () -> {
              availability.onRefused(item, isRequired, now, "no answer");
              next();
            });
    if (!machine.isUp()) retry(current, tries, () -> write(item, content, with, tries - 1));
    VersionVector seen = with.context().seen();
    cluster
        .oracle()
        .of(item)
        .sent(content.payload(), new PendingWrite(!seen.isEmpty(), with.seen(), content.update()));
    WritePlan plan = cluster.writePlan(item, machine.replicas(item), seen, content.payload());
    machine.deliver(
        process ->
            process.write(
                plan,
                with.context().fastest(),
                Duration.ofMillis(TIMEOUT_MILLIS),
                outcome -> {
                  if (current != attempt) return;
                  if (outcome instanceof WriteOutcome.Written written) {
                    note(item, "has written");
                    remember(item, written.siblings(), written.context());
                    next();
                  } else {
                    note(item, "is refused the write:", outcome);
                    boolean isOurFault =
                        outcome instanceof WriteOutcome.Refused refused
                            && Availability.isOfTheClient(refused.why());
                    if (!isOurFault)
                      availability.onRefused(item, isRequired, now, outcome.toString());
                    int triesLeft = mayRepeat(content, outcome) ? tries : 0;
                    retry(current, triesLeft, () -> write(item, content, with, tries - 1));
                  }
                }));
  }

  /** Whether a second attempt cannot count an increment twice. */
  private static boolean mayRepeat(Content content, WriteOutcome outcome) {
    return Content.isRepeatable(content.payload())
        || outcome instanceof WriteOutcome.Refused refused && !refused.why().mayBeApplied();
  }

  /** Ends the attempt after a timeout: the node may have stopped. */
  private long startTimeout(Runnable onTimeout) {
    long current = ++attempt;
    cluster
        .timeline()
        .after(
            TIMEOUT_MILLIS + MAX_THINKING_MILLIS,
            () -> {
              if (current == attempt) onTimeout.run();
            });
    return current;
  }

  private void retry(long current, int tries, Runnable next) {
    if (current != attempt) return;
    if (tries <= 1) next();
    else cluster.timeline().after(random.between(1, 50), next);
    attempt++;
  }

  private Machine anyMachine() {
    NodeId node = random.any(cluster.scenario().nodes());
    return cluster.machine(node);
  }

  private void note(Item item, String what, Object... details) {
    Object[] all = new Object[details.length + 1];
    all[0] = "client " + number;
    for (int i = 0; i < details.length; i++) {
      boolean hashesAlike = details[i] instanceof Events || details[i] instanceof Number;
      all[i + 1] = hashesAlike ? details[i] : details[i].toString();
    }
    cluster.trace().note(item.number(), what, all);
  }
}
