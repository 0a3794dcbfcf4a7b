package io.gramme.simulation;

import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.Payload;
import io.gramme.core.quorum.Requirement;
import io.gramme.core.quorum.Tally.Need;
import io.gramme.platform.stats.NodeStats;
import io.gramme.request.coordination.ReadPlan;
import io.gramme.request.coordination.WritePlan;
import io.gramme.simulation.Item.BucketSettings;
import io.gramme.simulation.Properties.Setting;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.pekko.actor.typed.ActorRef;

/** The simulated machines, their network, and the oracle of one history. */
final class Cluster {

  /** No decision depends on statistics, so all processes share them. */
  static final NodeStats STATS = new NodeStats(0, Duration.ofDays(1));

  private static final long EPOCH_MILLIS = 1_700_000_000_000L;

  private final Scenario scenario;
  private final Timeline timeline;
  private final Trace trace;
  private final Network network;
  private final Oracle oracle;
  private final Stalls stalls;
  private final IndexedStores stores = new IndexedStores();
  private final TreeMap<NodeId, Machine> machines = new TreeMap<>();
  private final Map<ActorRef<?>, NodeProcess> processes = new IdentityHashMap<>();
  private long latestClockMillis;

  Cluster(Scenario scenario, Timeline timeline, Trace trace, RandomSource random) {
    this.scenario = scenario;
    this.timeline = timeline;
    this.trace = trace;
    this.network = new Network(timeline, random.split());
    this.oracle = new Oracle(this);
    this.stalls = new Stalls(this, random.split());
    for (NodeId node : scenario.nodes())
      machines.put(node, new Machine(node, this, random.split()));
  }

  Scenario scenario() {
    return scenario;
  }

  Timeline timeline() {
    return timeline;
  }

  Trace trace() {
    return trace;
  }

  Network network() {
    return network;
  }

  Oracle oracle() {
    return oracle;
  }

  Stalls stalls() {
    return stalls;
  }

  IndexedStores stores() {
    return stores;
  }

  /** The true time, which no node knows. */
  long trueMillis() {
    return EPOCH_MILLIS + timeline.nowMillis();
  }

  /** The latest time that any process or client has read from its clock. */
  long latestClockMillis() {
    return latestClockMillis;
  }

  void onClockRead(long millis) {
    latestClockMillis = Math.max(latestClockMillis, millis);
  }

  Collection<Machine> machines() {
    return machines.values();
  }

  Machine machine(NodeId node) {
    return machines.get(node);
  }

  /** Records the address at which a process receives responses. */
  void register(ActorRef<?> address, NodeProcess process) {
    processes.put(address, process);
  }

  NodeProcess processAt(ActorRef<?> address) {
    return processes.get(address);
  }

  /** The addresses of all nodes, as of their next start. */
  List<String> addresses() {
    return machines.values().stream().map(Machine::address).toList();
  }

  /** The machine that responds at an address, if it is reachable. */
  Optional<Machine> answering(NodeId requester, String address) {
    return machines.values().stream()
        .filter(it -> it.address().equals(address) && it.isAwake())
        .filter(it -> network.joins(requester, it.id()))
        .findFirst();
  }

  boolean has(PlantedFault fault) {
    return scenario.fault() == fault;
  }

  /**
   * The replicas of a key in the order of the preference list. Their number is the latest {@code
   * n_val} or the highest one in a record, whichever is larger.
   */
  List<NodeId> replicasOf(Item item) {
    int max = latest(item);
    for (Machine machine : machines.values()) {
      ReplicationPolicy policy = machine.slot(item).record().policy();
      max = Math.max(max, policy.replicas());
    }
    return replicasOf(item, max);
  }

  private int latest(Item item) {
    return machines.values().stream()
        .map(machine -> machine.settings().get(item.settings().bucket()))
        .filter(Objects::nonNull)
        .max(Comparator.comparing(Setting::number))
        .map(Setting::replicas)
        .orElse(item.settings().replicas());
  }

  /** The first nodes of the partition's preference list. */
  List<NodeId> replicasOf(Item item, int count) {
    List<NodeId> preference = scenario.ring().preferenceList(item.partition());
    return preference.subList(0, Math.min(count, preference.size()));
  }

  private List<NodeId> fallbacksOf(Item item, int replicas) {
    if (item.settings().isStrict() || has(PlantedFault.NO_FALLBACKS)) return List.of();
    List<NodeId> preference = scenario.ring().preferenceList(item.partition());
    return preference.subList(Math.min(replicas, preference.size()), preference.size());
  }

  /** The partitions that contain keys. */
  SortedSet<Integer> partitions() {
    SortedSet<Integer> partitions = new TreeSet<>();
    for (Item item : scenario.items()) partitions.add(item.partition());
    return partitions;
  }

  ReplicaHealth healthOf(Item item) {
    int wipes = 0;
    boolean allVerified = true;
    for (NodeId replica : replicasOf(item)) {
      wipes += machine(replica).wipes();
      allVerified &= machine(replica).verified().isVerified(item.partition());
    }
    return new ReplicaHealth(allVerified, wipes);
  }

  Item itemOf(Key key) {
    return scenario.items().stream()
        .filter(item -> item.key().equals(key))
        .findFirst()
        .orElseThrow();
  }

  /**
   * The plan of a read.
   *
   * @param replicas number of replicas that the node assumes
   */
  ReadPlan readPlan(Item item, int replicas) {
    BucketSettings habit = item.settings();
    return new ReadPlan(
        item.key(),
        item.partition(),
        replicasOf(item, replicas),
        fallbacksOf(item, replicas),
        List.of(new Need(Requirement.R, Math.min(replicas, habit.read()))),
        habit.policy(replicas),
        true,
        false);
  }

  /** The plan of a write. */
  WritePlan writePlan(Item item, int replicas, VersionVector seen, Payload payload) {
    BucketSettings habit = item.settings();
    int write = Math.min(replicas, habit.write());
    int synced = Math.min(replicas, habit.synced());
    List<Need> needs = new ArrayList<>(List.of(new Need(Requirement.W, write)));
    if (synced > 0) needs.add(new Need(Requirement.DW, synced));
    return new WritePlan(
        item.key(),
        item.partition(),
        replicasOf(item, replicas),
        fallbacksOf(item, replicas),
        seen,
        payload,
        needs,
        habit.policy(replicas),
        habit.durability(),
        synced);
  }
}
