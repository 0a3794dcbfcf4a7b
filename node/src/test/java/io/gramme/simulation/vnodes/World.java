package io.gramme.simulation.vnodes;

import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.core.causality.Version;
import io.gramme.core.model.Key;
import io.gramme.core.model.LogPosition;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingId;
import io.gramme.replica.vnode.VnodeProtocol;
import io.gramme.replica.vnode.VoteProtocol.Accept;
import io.gramme.simulation.Network;
import io.gramme.simulation.RandomSource;
import io.gramme.simulation.Timeline;
import io.gramme.simulation.Trace;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/** Everything of one history: time, network, machines, and the record of what has happened. */
final class World {

  private record Ballot(Key key, long number) {}

  final Timeline timeline = new Timeline();
  final RandomSource random;
  final Scenario scenario;
  final Network network;
  final Ambush ambush;
  final LostWrites lostWrites = new LostWrites(this);
  final LostLogs lostLogs = new LostLogs(this);

  /** The context in which all vnodes run. */
  final ActorContext<VnodeProtocol.Command> context;

  /** All machines that have ever been members, in the order of their first start. */
  final List<Machine> machines = new ArrayList<>();

  /** The clients that only read, one for each key. */
  final List<Client> readers = new ArrayList<>();

  /** The entries that a planted fault has never written. */
  final Set<LogPosition> unwrittenEntries = new HashSet<>();

  final long[] counts = new long[Event.values().length];

  /** The id of the first ring version, which identifies the ring. */
  RingId firstRing = RingId.NONE;

  /** Receives each machine whose vnode has added an entry to a change log. */
  Consumer<Machine> onLogged = machine -> {};

  /** False before the first fault and after the last. */
  boolean hasFaults;

  /** Until this time, the clients begin no request. */
  long quietUntilMillis;

  /** When a replica last confirmed a tombstone for reaping. */
  long lastConfirmationMillis = -1;

  private final PlantedFault fault;
  private final Trace trace;
  private final boolean isTraced;
  private final Map<Ballot, Version> proposals = new HashMap<>();
  private Optional<String> ambiguousBallot = Optional.empty();

  World(
      RandomSource random,
      Scenario scenario,
      PlantedFault fault,
      boolean isTraced,
      ActorContext<VnodeProtocol.Command> context) {
    this.random = random;
    this.scenario = scenario;
    this.network = new Network(timeline, random);
    this.fault = fault;
    this.trace = new Trace(timeline, isTraced);
    this.isTraced = isTraced;
    this.context = context;
    this.ambush = new Ambush(this);
  }

  long now() {
    return timeline.nowMillis();
  }

  boolean has(PlantedFault planted) {
    return fault == planted;
  }

  boolean has(FeedFault planted) {
    return scenario.feed.filter(it -> it.fault == planted).isPresent();
  }

  void runFor(long millis) {
    timeline.runUntil(now() + millis);
  }

  /** Runs until a condition holds. It is a violation if that takes longer. */
  void await(long millis, String otherwise, BooleanSupplier condition) {
    long end = now() + millis;
    while (!condition.getAsBoolean()) {
      if (now() > end) throw new ViolationException(otherwise + " within " + millis + " ms");
      runFor(250);
    }
  }

  Machine machine(NodeId id) {
    for (Machine each : machines) if (each.id.equals(id)) return each;
    throw new IllegalArgumentException("no machine " + id);
  }

  /** The machines that take part in the ring, as far as they know. */
  List<Machine> participants() {
    return machines.stream().filter(Machine::isParticipant).toList();
  }

  /** The ring that gossip gives to all machines in the end. */
  Ring latestRing() {
    Ring latest = machines.get(0).ring();
    for (Machine each : machines) latest = Machine.merged(latest, each.ring());
    return latest;
  }

  /** The bucket properties that gossip gives to all machines in the end. */
  BucketCatalog latestCatalog() {
    BucketCatalog latest = machines.get(0).catalog();
    for (Machine each : machines) latest = latest.with(each.catalog().entries());
    return latest;
  }

  /**
   * Whether a further disk may be lost. The promise ends with a majority of lost replicas, so each
   * loss must be repaired before the next. Ordinary keys may lose writes, see {@link LostWrites}.
   */
  boolean toleratesLoss() {
    if (!scenario.isConsistent()) return true;
    return scenario.replicas > 2 && machines.stream().noneMatch(Machine::lacksVotes);
  }

  /** Reads all keys at a machine after a time. */
  void readAt(Machine machine, long afterMillis) {
    timeline.after(afterMillis, () -> readers.forEach(reader -> reader.readAt(machine)));
  }

  void onProposal(Accept accept) {
    Version proposal = accept.proposal();
    Version first = proposals.putIfAbsent(new Ballot(accept.key(), accept.ballot()), proposal);
    if (first != null && !first.equals(proposal) && ambiguousBallot.isEmpty())
      ambiguousBallot = Optional.of("ballot " + accept.ballot() + " has two proposals");
  }

  /** Paxos depends on one proposal per ballot, but a second one seldom reaches a client. */
  Optional<String> ambiguousBallot() {
    return ambiguousBallot;
  }

  void count(Event event, long times) {
    counts[event.ordinal()] += times;
  }

  /** Counts and records what happens to a machine. */
  void count(Event event, NodeId at) {
    count(event, 1);
    note(() -> at + ": " + event.label() + " + 1");
  }

  void note(Supplier<String> line) {
    if (isTraced) trace.note(Trace.EVERYTHING, line.get());
  }

  String trace() {
    return trace.message();
  }
}
