package io.gramme.simulation.conditions;

import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.cluster.buckets.BucketProperties;
import io.gramme.core.causality.Context;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.Siblings;
import io.gramme.core.model.Key;
import io.gramme.core.model.Lifetime;
import io.gramme.repair.enrolment.EnrolmentRound;
import io.gramme.request.coordination.ReadOptions;
import io.gramme.request.coordination.ReadOutcome;
import io.gramme.simulation.Attempt;
import io.gramme.simulation.Clients;
import io.gramme.simulation.DiskFaults;
import io.gramme.simulation.Event;
import io.gramme.simulation.Fault;
import io.gramme.simulation.Machine;
import io.gramme.simulation.Messages;
import io.gramme.simulation.RandomSource;
import io.gramme.simulation.Scenario;
import io.gramme.simulation.World;
import io.gramme.simulation.conditions.Write.Kind;
import io.gramme.storage.Loss;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Clients that read a key and then send rival writes and deletes to any nodes, most of them with a
 * condition. One key has last-write-wins, and one has siblings. {@link KeyHistory} has the checks.
 * After the last fault, each key must accept a conditional write.
 *
 * <p>The promise ends when a majority of replicas may have lost its votes (row "a consistent
 * write"). The successes until then are still judged.
 */
public final class ConditionClients implements Clients {

  private static final Key WITH_RANKS = Key.of("conditions", "ranked");
  private static final Key WITH_SIBLINGS = Key.of("conditions-with-siblings", "merged");
  private static final int MAX_REPLICAS = 5;
  private static final int WORK_MILLIS = 10_000;
  private static final int READS_BESIDE_OTHER_KINDS = 24;
  private static final long RECOVERY_MILLIS = 1_000_000;

  /** The time in which a healed ring must accept a condition; its voters may still enrol. */
  private static final long UPDATE_MILLIS = 60_000;

  private final World world;
  private final RandomSource random;
  private final Theme theme;
  private final int reads;
  private final int plainPerMille;
  private final int deletesPerMille;
  private final int expiringPerMille;
  private final boolean changesReplicas;

  /** Only a write that the value should prevent reveals a majority that lacks the record. */
  private final boolean createsBlindly;

  private final Map<Key, KeyHistory> histories = new LinkedHashMap<>();
  private long endMillis;
  private int writes;

  public ConditionClients(World world) {
    this(world, Theme.ANYTHING, READS_BESIDE_OTHER_KINDS);
  }

  ConditionClients(World world, Theme theme, int reads) {
    this.world = world;
    this.random = world.random.split();
    this.theme = theme;
    this.reads = reads;
    plainPerMille =
        switch (theme) {
          case HORIZONS -> 0;
          case MISSED_WRITES -> 400;
          default -> random.any(List.of(0, 100, 400));
        };
    deletesPerMille = random.any(List.of(100, 400));
    expiringPerMille = random.any(List.of(0, 0, 300));
    createsBlindly = theme == Theme.MOVES && world.scenario.seed % 2 == 0;
    changesReplicas = theme == Theme.N_VAL || random.chance(500);
    histories.put(WITH_RANKS, new KeyHistory(world, WITH_RANKS, Reconciliation.LAST_WRITE_WINS));
    histories.put(
        WITH_SIBLINGS, new KeyHistory(world, WITH_SIBLINGS, Reconciliation.KEEP_SIBLINGS));
    world.observe(new Ambush(world, theme, Set.of(WITH_RANKS.bucket(), WITH_SIBLINGS.bucket())));
    world.observe(new Rounds(world, histories));
  }

  @Override
  public Map<Scope, Map<String, Object>> buckets() {
    return Map.of(
        Scope.of(WITH_RANKS.bucket()),
        Map.of("allow_mult", false, BucketProperties.DURABILITY, "sync"),
        Scope.of(WITH_SIBLINGS.bucket()),
        Map.of("allow_mult", true, BucketProperties.DURABILITY, "sync"));
  }

  @Override
  public int minMembers() {
    return 2;
  }

  @Override
  public boolean needsVotes() {
    return true;
  }

  @Override
  public void prepare() {
    if (theme != Theme.ANYTHING) world.runFor(EnrolmentRound.WAIT.toMillis() + 800);
  }

  /** With a pause, the clients return at about the time at which their tombstones are reaped. */
  @Override
  public void begin() {
    Scenario scenario = world.scenario;
    boolean pauses = theme == Theme.REAPING || theme == Theme.ANYTHING && random.chance(150);
    long pauseMillis =
        pauses
            ? scenario.tombstoneGrace.toMillis()
                + scenario.reapDelayMillis()
                + random.between(3_000, 12_000)
            : 0;
    for (KeyHistory history : histories.values()) {
      for (int i = 0; i < reads / histories.size(); i++) {
        long millis = random.below(WORK_MILLIS) + (i % 2 == 0 ? 0 : WORK_MILLIS + pauseMillis);
        read(history, millis, found -> compete(history, found));
      }
      for (int i = 1; pauses && i < 4; i++)
        read(history, WORK_MILLIS + i * 1_000, found -> delete(history, found));
    }
    endMillis = world.now() + 2 * WORK_MILLIS + pauseMillis + Writer.TIMEOUT.toMillis();
  }

  private void read(KeyHistory history, long afterMillis, Consumer<ReadOutcome> then) {
    Attempt.after(
        world,
        afterMillis,
        store ->
            store.then(
                store.getState(history.key, ReadOptions.defaults(Writer.TIMEOUT)),
                outcome -> {
                  history.see(store.read());
                  if (!(outcome instanceof ReadOutcome.Refused)) then.accept(outcome);
                }));
  }

  private void compete(KeyHistory history, ReadOutcome read) {
    for (int i = random.between(1, 3); i > 0; i--)
      world.timeline.after(
          random.below(random.any(List.of(2, 20, 400))),
          () -> send(history, read, random.chance(deletesPerMille)));
  }

  private void delete(KeyHistory history, ReadOutcome read) {
    if (hasValue(read))
      begin(history, read, random.any(List.of(Kind.PLAIN, Kind.SAME_TAG)), true, Lifetime.DEFAULT);
  }

  private static boolean hasValue(ReadOutcome read) {
    return read instanceof ReadOutcome.Found it && !it.siblings().isDeleted();
  }

  private void send(KeyHistory history, ReadOutcome read, boolean deletes) {
    boolean hasValue = hasValue(read);
    List<Kind> kinds = new ArrayList<>(List.of(hasValue ? Kind.SAME_TAG : Kind.NO_VALUE));
    if (read instanceof ReadOutcome.Found) kinds.add(Kind.SAME_CONTEXT);
    if (hasValue && random.chance(500)) kinds.add(Kind.ANY_VALUE);
    if (hasValue && history.key.equals(WITH_SIBLINGS)) kinds.add(Kind.COVERED);
    if (hasValue && theme == Theme.MISSED_WRITES)
      kinds = List.of(Kind.ANY_VALUE, random.any(kinds));
    if (createsBlindly && !deletes) kinds = List.of(Kind.NO_VALUE);
    Kind kind = random.chance(plainPerMille) ? Kind.PLAIN : random.any(kinds);
    boolean isBlind =
        kind == Kind.NO_VALUE
            || kind == Kind.ANY_VALUE
            || kind == Kind.PLAIN && !deletes && random.chance(400);
    Lifetime lifetime =
        random.chance(expiringPerMille) ? new Lifetime(random.between(1, 3)) : Lifetime.DEFAULT;
    begin(
        history, isBlind ? new ReadOutcome.NotFound() : read, kind, deletes && hasValue, lifetime);
  }

  private Write begin(
      KeyHistory history, ReadOutcome read, Kind kind, boolean deletes, Lifetime lifetime) {
    Siblings shown = read instanceof ReadOutcome.Found it ? it.siblings() : Siblings.NONE;
    Context seen = read instanceof ReadOutcome.Found it ? it.context() : Context.NONE;
    var write = new Write("w" + ++writes, kind, deletes, shown, world.now());
    new Writer(world, random, history, write, seen, lifetime).begin();
    return write;
  }

  @Override
  public void inject(Fault fault, Machine machine) {
    if (fault != Fault.CHANGE_N_VAL || !changesReplicas) return;
    KeyHistory history = random.any(List.copyOf(histories.values()));
    history.hasChangedReplicas = true;
    world.count(Event.CHANGES_OF_N_VAL, machine.id);
    // The majority of a higher number would not exist.
    int most = world.scenario.shrinksBelowN ? 3 : MAX_REPLICAS;
    world.operator.set(machine, history.key.bucket(), "n_val", random.between(1, most));
  }

  @Override
  public void beforeLoss(Machine machine, Loss loss) {
    if (DiskFaults.takesSyncedWrites(loss)) histories.values().forEach(it -> it.hasLostDisk = true);
  }

  @Override
  public boolean isDone() {
    return world.now() >= endMillis;
  }

  @Override
  public void check() {
    world.await(RECOVERY_MILLIS, "the ring does not recover", this::hasRecovered);
    histories.values().forEach(this::check);
    for (KeyHistory history : histories.values()) {
      List<Write> updates = new ArrayList<>();
      world.await(
          UPDATE_MILLIS,
          "no conditional write succeeds without faults",
          () -> hasUpdated(history, updates));
      check(history);
      if (!world.members.haveLostMajority())
        world.count(ConditionEvent.CHECKED_KEYS_OF_CONDITIONS, 1);
    }
  }

  private boolean hasRecovered() {
    return world.members.areSettled()
        && world.members.inService().stream().noneMatch(Machine::hasPendingHints);
  }

  /** Begins a further update, unless one has succeeded. */
  private boolean hasUpdated(KeyHistory history, List<Write> updates) {
    if (updates.stream().anyMatch(it -> it.endMillis < Long.MAX_VALUE)) return true;
    read(
        history,
        0,
        read -> {
          Kind kind = read instanceof ReadOutcome.Found ? Kind.SAME_CONTEXT : Kind.NO_VALUE;
          updates.add(begin(history, read, kind, false, Lifetime.DEFAULT));
        });
    return false;
  }

  private void check(KeyHistory history) {
    Siblings end = Siblings.NONE;
    // Limit "Former members": the ring takes nothing from a node that has left.
    for (Machine each : world.members.participants()) {
      Siblings stored = each.record(history.key).siblings();
      world.note(history.key, () -> each.id + " ends with " + Messages.valuesOf(stored));
      end = history.rule.merge(end, stored);
    }
    history.see(end);
    history.check(world.members.haveLostMajority() ? Optional.empty() : Optional.of(end));
    if (history.rule == Reconciliation.KEEP_SIBLINGS)
      new SiblingOrder(history, Optional.empty()).checkTransitive(world.gone.of(history.key));
  }

  @Override
  public String toString() {
    return "conditions with theme %s, %d of 1,000 writes are plain".formatted(theme, plainPerMille);
  }
}
