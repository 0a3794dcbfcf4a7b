package io.gramme.simulation.values;

import io.gramme.core.index.Declarations;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.request.coordination.Refusal;
import io.gramme.request.coordination.ReplicaSet;
import io.gramme.simulation.Disturbances;
import io.gramme.simulation.Machine;
import io.gramme.simulation.Network;
import io.gramme.simulation.Replica;
import io.gramme.simulation.ViolationException;
import io.gramme.simulation.World;
import io.gramme.storage.records.IndexState;
import java.util.List;

/**
 * Determines which writes must succeed (I3): those with a sloppy quorum while any W nodes are
 * reachable from the coordinator, including itself, and while all nodes have had time to detect
 * earlier faults. It holds while members change, unless the ring of the coordinator is outdated, or
 * a joint partition lacks nodes for one of its two quorums. A leaving node does not count for a
 * partition that has settled, nor as a fallback at the end of its leave, and a node with an
 * outdated disk for none.
 *
 * <p>These are the limits "Quiet periods", "Outdated rings", "Moving partitions" and "Former
 * members".
 */
final class Availability {

  /** The time of failure detection, with a margin. */
  private static final long NOTICED_MILLIS = 3_000;

  private final Cluster cluster;
  private final World world;
  private final Disturbances disturbances;
  private long lastDeclarationMillis = -1;

  Availability(Cluster cluster) {
    this.cluster = cluster;
    this.world = cluster.world;
    this.disturbances = world.disturbances;
  }

  /**
   * Whether a write that arrives now must succeed if no fault follows.
   *
   * @param lastChangeMillis when a fault that concerns the write last began or ended
   */
  boolean mustAccept(Item item, Machine asked, long lastChangeMillis) {
    boolean isQuiet = world.now() >= lastChangeMillis + NOTICED_MILLIS;
    // Limit "No fallbacks".
    boolean isPromised = !item.settings().isStrict() && world.scenario.hasRoomForHints();
    boolean mustAccept =
        isQuiet && isPromised && asked.isAwake() && asked.isParticipant() && canReach(item, asked);
    if (mustAccept)
      cluster.count(item, 1, ValueEvent.REQUIRED_WRITES, ValueEvent.REQUIRED_WRITES_DURING_MOVES);
    return mustAccept;
  }

  /**
   * Limit "Outdated rings": a replica may have rejected a request for its ring. The client then
   * repeats it.
   */
  boolean isFenced(Item item, Ring ofRequest, Refusal why) {
    return why instanceof Refusal.RingChanged
        && ofRequest.stamp(item.partition()) < world.members.latestRing().stamp(item.partition());
  }

  /**
   * Whether a read that arrives now must succeed if no fault follows: every node that a ring names
   * responds, even if others wrongly suspect it to be down.
   */
  boolean mustRead() {
    if (world.now() < disturbances.lastHarmMillis() + 2 * NOTICED_MILLIS || !deliversInTime())
      return false;
    List<Machine> all = world.members.inService();
    return world.network.isWhole()
        && all.stream()
            .allMatch(it ->
                it.isAwake()
                    && hasGoodDisk(it)
                    && namesOnlyRunningNodes(it.ring())
                    && all.stream().noneMatch(it.process().orElseThrow().peers::ignores));
  }

  private boolean namesOnlyRunningNodes(Ring ring) {
    return (ring.isSettled() || ring.version().removed().isEmpty())
        && ring.participants().stream()
            .map(world.members::get)
            .allMatch(it -> it.isAwake() && !it.isRemoved());
  }

  /**
   * A read was rejected.
   *
   * @param wasRequired whether it had to succeed when it arrived
   * @param sinceMillis time of its arrival
   */
  void onReadRefused(Item item, boolean wasRequired, long sinceMillis, Refusal why) {
    if (why instanceof Refusal.RingChanged) world.count(ValueEvent.FENCED_READS, 1);
    // Limits "Outdated rings" and "Unverified replicas".
    boolean isShort =
        why instanceof Refusal.Unsatisfied unsatisfied && unsatisfied.unverified().isEmpty();
    if (wasRequired && isShort && disturbances.lastHarmMillis() <= sinceMillis)
      throw new ViolationException(item.key(), "a read fails although all nodes respond: " + why);
  }

  /** Whether no fault but a wrong suspicion, and no change of a ring, has happened since a time. */
  boolean isUnharmedSince(long millis) {
    return disturbances.lastHarmMillis() <= millis && disturbances.lastRingChangeMillis() < millis;
  }

  /** Whether all nodes respond in time, and have the same ring. */
  boolean respondsPromptly() {
    Ring ring = world.members.latestRing();
    return mustRead()
        && world.network.conditions().equals(Network.Conditions.GOOD)
        && world.members.inService().stream().allMatch(it -> it.ring().equals(ring));
  }

  /** Whether a query that arrives now must succeed if no fault follows: every replica counts. */
  boolean mustQuery(Item item) {
    if (!respondsPromptly() || !hasBuiltDeclarations()) return false;
    Ring ring = world.members.latestRing();
    for (int partition = 0; partition < ring.partitions(); partition++) {
      for (List<NodeId> group : ring.groups(partition, item.settings().replicas()))
        for (Machine machine : cluster.machines(group))
          if (!answersQueries(machine, partition)) return false;
    }
    return true;
  }

  void onDeclaration() {
    lastDeclarationMillis = world.now();
  }

  /** Whether all nodes have built the latest declarations. */
  boolean hasBuiltDeclarations() {
    Declarations latest = world.members.latestCatalog().declarations();
    return world.members.inService().stream()
        .allMatch(it ->
            it.catalog().declarations().equals(latest)
                && it.process()
                    .filter(process -> process.replica.declared.nextPartition().isEmpty())
                    .isPresent());
  }

  private static boolean answersQueries(Machine machine, int partition) {
    Replica replica = machine.process().orElseThrow().replica;
    return replica.verified.isVerified(partition)
        && replica.store(partition).indexState() == IndexState.COMPLETE;
  }

  /** A query has failed. The parameters are those of {@link #onReadRefused}. */
  void onQueryRefused(Item item, boolean wasRequired, long sinceMillis, String why) {
    // Limit "Unverified replicas" also covers an index that is being built.
    if (wasRequired && isUnharmedSince(sinceMillis) && lastDeclarationMillis < sinceMillis)
      throw new ViolationException(
          item.key(), "I9: a query fails although all replicas respond: " + why);
  }

  private boolean canReach(Item item, Machine asked) {
    List<Machine> all = world.members.inService();
    List<Machine> island = all.stream().filter(asked::isJoinedTo).toList();
    boolean isClosed =
        island.stream()
            .allMatch(one ->
                all.stream().allMatch(other -> one.isJoinedTo(other) == island.contains(other)));
    List<Machine> named =
        island.stream()
            .filter(it -> asked.ring().preferenceList(item.partition()).contains(it.id))
            .filter(it -> !isOutdated(it, island))
            .filter(it ->
                !world.members.latestRing().isDeparting(it.id)
                    || asked
                        .ring()
                        .isPrimary(
                            it.id,
                            item.partition(),
                            asked.catalog().replicasOf(item.key().bucket())))
            .toList();
    long accepting = named.stream().filter(it -> !it.hardware.isFull()).count();
    return deliversInTime()
        && isClosed
        && island.stream().allMatch(Availability::hasGoodDisk)
        && hasNodesForBothGroups(item, asked, named)
        && accepting >= item.settings().write();
  }

  /** A node does not ignore itself, so the others judge the one that is asked. */
  private static boolean isOutdated(Machine machine, List<Machine> island) {
    return island.stream().anyMatch(it -> it.process().orElseThrow().peers.ignores(machine));
  }

  /** A message that arrives after the deadline of its request is a lost one. */
  private boolean deliversInTime() {
    Network.Conditions it = world.network.conditions();
    return it.losesNothing()
        && (it.latePerMille() == 0 || it.lateMillis() < Client.TIMEOUT.toMillis());
  }

  /**
   * Limit "Moving partitions": an old replica is no fallback for a new one, nor a new one for an
   * old one.
   */
  private static boolean hasNodesForBothGroups(Item item, Machine asked, List<Machine> island) {
    ReplicaSet replicas =
        ReplicaSet.of(
            asked.ring(), item.partition(), asked.catalog().replicasOf(item.key().bucket()));
    List<NodeId> accepting =
        island.stream().filter(it -> !it.hardware.isFull()).map(it -> it.id).toList();
    boolean fillsAllSlots = accepting.size() >= replicas.primaries().size();
    return replicas.groups().size() == 1
        || fillsAllSlots
        || replicas.groups().stream()
            .allMatch(group ->
                group.slots().stream()
                        .map(replicas.primaries()::get)
                        .filter(accepting::contains)
                        .count()
                    >= item.settings().write());
  }

  private static boolean hasGoodDisk(Machine machine) {
    return machine.hardware.isGood() && !machine.isDamaged();
  }

  /** Limit "Refusals for the client": it has exceeded a limit, or must read the key again. */
  static boolean isOfTheClient(Refusal why) {
    return why instanceof Refusal.TooManySiblings
        || why instanceof Refusal.ObjectTooLarge
        || why instanceof Refusal.ContextOutdated;
  }
}
