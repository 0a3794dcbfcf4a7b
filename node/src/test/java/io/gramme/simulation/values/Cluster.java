package io.gramme.simulation.values;

import io.gramme.core.causality.WriteIdentity;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.core.quorum.Quorum;
import io.gramme.core.quorum.Requirement;
import io.gramme.core.ring.Stage;
import io.gramme.request.coordination.ReadOptions;
import io.gramme.request.coordination.ReadOptions.Flag;
import io.gramme.request.coordination.WriteOptions;
import io.gramme.request.coordination.WritePlan;
import io.gramme.simulation.Machine;
import io.gramme.simulation.PlantedFault;
import io.gramme.simulation.World;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The ring as the clients and the checks of values see it. */
final class Cluster {

  final World world;
  final ValueScenario scenario;
  final Oracle oracle;
  final Availability availability;
  final Declarer declarer;

  private final Map<Integer, Integer> lowestReplicas = new HashMap<>();
  private final Map<Key, Item> items = new HashMap<>();

  /** The number of faults after which a replica has lacked synced writes. */
  private int diskLosses;

  private final Set<Bucket> withChangedReplicas = new HashSet<>();

  Cluster(World world, ValueScenario scenario) {
    this.world = world;
    this.scenario = scenario;
    for (Item item : scenario.items()) items.put(item.key(), item);
    this.oracle = new Oracle(this);
    this.availability = new Availability(this);
    declarer = new Declarer(world);
  }

  /** Empty for a key of another kind. */
  Optional<Item> itemOf(Key key) {
    return Optional.ofNullable(items.get(key));
  }

  /** The machines that the latest ring names, with those that are leaving. */
  List<Machine> participants() {
    Set<NodeId> ids = world.members.latestRing().participants();
    return world.members.all().stream().filter(it -> ids.contains(it.id)).toList();
  }

  /** The latest {@code n_val} of a key, or the highest one in a record if that is larger. */
  int replicaCount(Item item) {
    if (!scenario.changesReplicas()) return item.settings().replicas();
    int count = world.members.latestCatalog().replicasOf(item.key().bucket());
    for (Machine machine : participants())
      count = Math.max(count, machine.record(item.key()).policy().replicas());
    return count;
  }

  void onChangeOfReplicas(Item item) {
    withChangedReplicas.add(item.key().bucket());
  }

  /** Whether an operator has changed the {@code n_val} of a key's bucket so far. */
  boolean hasChangedReplicas(Item item) {
    return withChangedReplicas.contains(item.key().bucket());
  }

  /** The old and the new replicas of a key in the latest ring. */
  List<Machine> replicasOf(Item item) {
    return machines(world.members.latestRing().replicaNodes(item.partition(), replicaCount(item)));
  }

  /** The replicas that suffice for a quorum at a node that takes a move for pending. */
  List<Machine> firstGroupOf(Item item) {
    return machines(world.members.latestRing().groups(item.partition(), replicaCount(item)).get(0));
  }

  List<Machine> machines(List<NodeId> ids) {
    return ids.stream().map(world.members::get).toList();
  }

  boolean isMoving(Item item) {
    return world.members.latestRing().stage(item.partition()) != Stage.SETTLED;
  }

  /** Counts an event, and a second one if the partition moves. */
  void count(Item item, long times, ValueEvent event, ValueEvent duringMove) {
    world.count(event, times);
    if (isMoving(item)) world.count(duringMove, times);
  }

  void onDiskLoss(Machine machine) {
    if (machine.disks.isBeingRepaired()) diskLosses++;
  }

  ReplicaHealth healthOf(Item item) {
    return new ReplicaHealth(
        replicasOf(item).stream().noneMatch(it -> it.disks.isBeingRepaired()), diskLosses);
  }

  /** The options of a read at a node, whose {@code n_val} may be lower than R. */
  ReadOptions reading(Item item, Machine at) {
    return reading(item, at, item.settings().read());
  }

  ReadOptions readingInBatch(Item item, Machine at) {
    int omitted = world.has(PlantedFault.BATCH_COUNTS_UNASKED_REPLICA) ? 1 : 0;
    return reading(item, at, item.settings().read() - omitted).ofBatch();
  }

  private ReadOptions reading(Item item, Machine at, int required) {
    int read = Math.min(required, at.catalog().replicasOf(item.key().bucket()));
    return new ReadOptions(
        Quorum.of(read), Quorum.DEFAULT, Quorum.DEFAULT, Flag.FALSE, Flag.TRUE, Client.TIMEOUT);
  }

  /**
   * The disks that a write needs. A client chooses no {@code w} above the {@code n_val} of its
   * node, and that can rise while a delete reads.
   */
  int requiredOf(Item item, WritePlan plan) {
    int usual = Math.min(plan.replicas().replicas(), item.settings().write());
    int planned =
        plan.needs().stream()
            .filter(it -> it.requirement() == Requirement.W)
            .mapToInt(it -> it.required())
            .sum();
    return Math.min(usual, Math.max(planned, lowestReplicas.getOrDefault(item.number(), usual)));
  }

  WriteOptions writing(Item item, Machine at, WriteIdentity identity, Duration queued) {
    int replicas = at.catalog().replicasOf(item.key().bucket());
    lowestReplicas.merge(item.number(), replicas, Math::min);
    return new WriteOptions(
        Quorum.of(Math.min(replicas, item.settings().write())),
        Quorum.DEFAULT,
        Quorum.of(Math.min(replicas, item.settings().synced())),
        Quorum.DEFAULT,
        WriteOptions.SyncOnWrite.DEFAULT,
        Client.TIMEOUT,
        item.lifetime(),
        identity,
        queued,
        io.gramme.request.coordination.Trace.NONE);
  }

  void note(Item item, Object... parts) {
    world.note(item.key(), () -> text(parts));
  }

  static String text(Object[] parts) {
    return Arrays.stream(parts).map(String::valueOf).collect(Collectors.joining(" "));
  }
}
