package io.gramme.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Runs one history of a cluster and checks its invariants. */
final class ClusterSimulation {

  /**
   * The result of a history.
   *
   * @param traceHash equal for two runs exactly if the same events happened in both
   * @param broken violated invariant; empty if there is none
   * @param trace all events as text if they were recorded, else empty
   */
  record Verdict(Scenario scenario, long traceHash, String broken, String trace, Totals figures) {

    boolean isGood() {
      return broken.isEmpty();
    }
  }

  /**
   * The counts that prove that a history did something.
   *
   * @param required writes that had to succeed, by I3
   * @param reaped tombstones that were reaped
   * @param repeats versions that are not the first of their request
   * @param promisedResults results that queries had to return, by I9
   * @param disputedEntries reads of queries whose replicas differed
   * @param tokens reads with a token, by I10
   */
  record Totals(
      int writes,
      int acknowledged,
      int required,
      int reaped,
      int repeats,
      int promisedResults,
      int disputedEntries,
      TokenPromise.Counts tokens,
      long events,
      long virtualMillis) {}

  private static final long MAX_RUN_MILLIS = 1_000_000;
  private static final long MAX_REPAIR_MILLIS = 1_000_000;
  private static final long CHECK_EVERY_MILLIS = 1_000;
  private static final long MAX_EVENTS = 5_000_000;

  private final Scenario scenario;
  private final Timeline timeline = new Timeline();
  private final Trace trace;
  private final Cluster cluster;
  private final Nemesis nemesis;
  private final Operator operator;
  private final Workload workload;
  private final Availability availability;
  private final RandomSource random;
  private final List<Client> clients = new ArrayList<>();

  private ClusterSimulation(Scenario scenario, boolean keepsText) {
    this.scenario = scenario;
    this.trace = new Trace(timeline, keepsText);
    this.random = new RandomSource(scenario.seed() ^ 0x9e3779b97f4a7c15L);
    this.cluster = new Cluster(scenario, timeline, trace, random.split());
    this.nemesis = new Nemesis(cluster, random.split());
    this.workload = new Workload(scenario, timeline);
    this.availability = new Availability(cluster, nemesis);
    this.operator = new Operator(cluster, random.split());
  }

  /** Runs a history. If an invariant is violated, the result contains the events of the key. */
  static Verdict run(Scenario scenario) {
    Verdict verdict = new ClusterSimulation(scenario, false).execute();
    return verdict.isGood() ? verdict : new ClusterSimulation(scenario, true).execute();
  }

  /** Runs a history and records all events. */
  static Verdict withTrace(Scenario scenario) {
    return new ClusterSimulation(scenario, true).execute();
  }

  private Verdict execute() {
    try {
      begin();
      passUntil(workload::isDone, MAX_RUN_MILLIS, "the clients do not finish");
      timeline.runUntil(timeline.nowMillis() + 2 * Client.TIMEOUT_MILLIS);
      nemesis.end();
      operator.end();
      converge();
      cluster.oracle().checkEnd();
      if (scenario.hasTokens()) readWithAllTokens();
      return verdict("", trace.message());
    } catch (InvariantBrokenException e) {
      return verdict(e.getMessage(), trace.textOf(e.item()));
    } catch (RuntimeException | AssertionError e) {
      StackTraceElement[] where = e.getStackTrace();
      return verdict(e + " at " + (where.length == 0 ? "?" : where[0]), trace.message());
    } finally {
      cluster.stores().close();
    }
  }

  private void begin() {
    trace.note(Trace.EVERYTHING, scenario.toString());
    for (Item item : scenario.items()) {
      trace.note(item.number(), item.toString(), item.settings().toString());
      trace.note(item.number(), "has replicas", cluster.replicasOf(item).toString());
    }
    cluster.machines().forEach(Machine::start);
    for (int i = 0; i < scenario.clients(); i++) {
      clients.add(new Client(i, cluster, random.split(), workload, availability));
      clients.get(i).next();
    }
    nemesis.begin();
    operator.begin();
  }

  private void converge() {
    long sinceMillis = timeline.nowMillis();
    while (!cluster.oracle().isConverged()) {
      if (timeline.nowMillis() > sinceMillis + MAX_REPAIR_MILLIS) return;
      pass();
    }
  }

  /** On the healed ring, every token passes once it is old, also that of a lost write. */
  private void readWithAllTokens() {
    timeline.runUntil(timeline.nowMillis() + TokenPromise.OLD_MILLIS);
    passUntil(
        () -> tokens().allMatch(TokenPromise::mustPass),
        MAX_REPAIR_MILLIS,
        "I10: the ring does not heal");
    tokens().forEach(TokenPromise::readAtTheEnd);
    passUntil(
        () -> tokens().allMatch(TokenPromise::hasEnded),
        Client.SILENCE_MILLIS,
        "I10: a read fails on the healed ring");
  }

  private Stream<TokenPromise> tokens() {
    return clients.stream().flatMap(client -> client.tokens().stream());
  }

  /** Advances the time until a condition holds. It fails after a maximum time. */
  private void passUntil(java.util.function.BooleanSupplier end, long millis, String error) {
    long sinceMillis = timeline.nowMillis();
    while (!end.getAsBoolean()) {
      if (timeline.nowMillis() > sinceMillis + millis)
        throw new InvariantBrokenException(Trace.EVERYTHING, error);
      pass();
    }
  }

  private void pass() {
    timeline.runUntil(timeline.nowMillis() + CHECK_EVERY_MILLIS);
    cluster.oracle().checkHeld();
    if (timeline.events() > MAX_EVENTS)
      throw new InvariantBrokenException(Trace.EVERYTHING, "more events than the limit");
  }

  private Verdict verdict(String broken, String message) {
    return new Verdict(
        scenario,
        trace.hash(),
        broken,
        message,
        new Totals(
            cluster.oracle().writes(),
            cluster.oracle().acknowledged(),
            availability.required(),
            cluster.oracle().reaped(),
            cluster.oracle().repeats(),
            cluster.oracle().promisedResults(),
            cluster.oracle().disputedEntries(),
            tokens()
                .map(TokenPromise::counts)
                .reduce(TokenPromise.Counts.NONE, TokenPromise.Counts::plus),
            timeline.events(),
            timeline.nowMillis()));
  }
}
