package io.gramme.simulation;

import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * One history: its time, network and machines, its kinds of keys, and the record of what has
 * happened. Faults, clients and checks vary separately:
 *
 * <pre>
 *   World world = World.of(Scenario.of(seed).nodes(5).faults(KILL, SPLIT, CHANGE_MEMBERS));
 *   world.add(new ValueClients(world), new ConsistentClients(world), new FeedClients(world));
 *   assertThat(world.runUntilHealed().violation()).isEmpty();
 * </pre>
 */
public final class World {

  private static final long EPOCH_MILLIS = 1_800_000_000_000L;
  private static final long MAX_WORK_MILLIS = 1_000_000;
  private static final long MAX_EVENTS = 5_000_000;

  public final Timeline timeline = new Timeline();
  public final Scenario scenario;
  public final RandomSource random;
  public final Network network;
  public final Members members = new Members(this);
  public final Disturbances disturbances = new Disturbances(this);
  public final GoneVersions gone = new GoneVersions(this);
  public final Operator operator;
  public final Nemesis nemesis;

  final Observers observers = new Observers(timeline);
  final Stalls stalls;
  final WrongClocks wrongClocks;
  final DecodedCopies decoded = new DecodedCopies();
  final List<Clients> kinds = new ArrayList<>();

  private final Trace trace = new Trace(timeline);
  private final Map<Enum<?>, Long> counts = new HashMap<>();

  private World(Scenario scenario) {
    this.scenario = scenario;
    this.random = scenario.random;
    this.network = new Network(timeline, random);
    this.operator = new Operator(this);
    this.nemesis = new Nemesis(this);
    this.stalls = new Stalls(this);
    this.wrongClocks = new WrongClocks(this);
    observe(gone);
  }

  public static World of(Scenario scenario) {
    return new World(scenario);
  }

  public World add(Clients... more) {
    for (Clients each : more) {
      kinds.add(each);
      observe(each);
    }
    return this;
  }

  /** A later observer receives a message before the earlier ones, so it can plant faults. */
  public void observe(Observer observer) {
    observers.add(observer);
  }

  /** The verdict will have the events as text. The history stays the same. */
  public World traced() {
    trace.keep();
    return this;
  }

  /** Runs the clients under faults, ends the faults, and runs all checks. Call it once. */
  public Verdict runUntilHealed() {
    Optional<ViolationException> ended = LentContext.during(this::tryToPlay);
    Optional<String> judged = kinds.stream().flatMap(it -> it.violation().stream()).findFirst();
    Optional<Key> key =
        judged.isPresent() ? Optional.empty() : ended.flatMap(ViolationException::key);
    return new Verdict(
        judged.or(() -> ended.map(Throwable::getMessage)),
        counts,
        timeline.hash(),
        timeline.events(),
        now(),
        trace.textOf(key));
  }

  private Optional<ViolationException> tryToPlay() {
    try {
      play();
      return Optional.empty();
    } catch (ViolationException e) {
      return Optional.of(e);
    } catch (RuntimeException | AssertionError e) {
      return Optional.of(new ViolationException(e + " at " + List.of(e.getStackTrace())));
    }
  }

  private void play() {
    note(scenario::toString);
    for (Clients each : kinds) note(each::toString);
    operator.createRing();
    kinds.forEach(Clients::prepare);
    nemesis.begin();
    kinds.forEach(Clients::begin);
    await(
        MAX_WORK_MILLIS,
        "the clients do not finish",
        () -> kinds.stream().allMatch(Clients::isDone));
    nemesis.end();
    await(
        MAX_WORK_MILLIS,
        "a removed node does not return",
        () -> members.all().stream().noneMatch(it -> it.isRemoved() && it.process().isPresent()));
    kinds.forEach(Clients::check);
  }

  /** The time since the beginning of the history. */
  public long now() {
    return timeline.nowMillis();
  }

  /** The true time since 1970, which no node knows. */
  public long trueMillis() {
    return EPOCH_MILLIS + now();
  }

  public boolean has(PlantedFault fault) {
    return scenario.planted == fault;
  }

  /** False before the first fault and after the last. */
  public boolean hasFaults() {
    return nemesis.isActive();
  }

  public void runFor(long millis) {
    timeline.runUntil(now() + millis);
    if (timeline.events() > MAX_EVENTS) throw new ViolationException("more events than the limit");
  }

  /** Runs until a condition holds, at most for a time. Returns whether it holds. */
  public boolean runUntil(long millis, BooleanSupplier condition) {
    long start = now();
    while (!condition.getAsBoolean()) {
      if (now() > start + millis) return false;
      runFor(now() - start < 10_000 ? 250 : 1_000);
    }
    return true;
  }

  /** Runs until a condition holds. It is a violation if that takes longer. */
  public void await(long millis, String otherwise, BooleanSupplier condition) {
    if (!runUntil(millis, condition))
      throw new ViolationException(otherwise + " within " + millis + " ms");
  }

  public void count(Enum<?> event, long times) {
    if (times > 0) counts.merge(event, times, Long::sum);
  }

  /** Counts and records what happens to a machine. */
  public void count(Enum<?> event, NodeId at) {
    count(event, 1);
    note(() -> at + ": " + label(event) + " + 1");
  }

  public boolean hasHappened(Enum<?> event) {
    return counts.containsKey(event);
  }

  static String label(Enum<?> event) {
    return event.name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }

  public void note(Supplier<String> line) {
    trace.note(line);
  }

  public void note(Key key, Supplier<String> line) {
    trace.note(key, line);
  }
}
