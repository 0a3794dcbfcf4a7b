package io.gramme.simulation;

import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.cluster.ringstate.RingState;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The machines of a history, and what they know together. */
public final class Members {

  private final World world;
  private final List<Machine> all = new ArrayList<>();
  private final Map<NodeId, Machine> byId = new HashMap<>();
  private RingId firstRing = RingId.NONE;
  private Optional<Ring> latestRing = Optional.empty();
  private boolean hasLostMajority;

  Members(World world) {
    this.world = world;
  }

  Machine add(NodeId id, Ring ring, BucketCatalog catalog) {
    if (all.isEmpty()) firstRing = ring.id();
    Machine machine = new Machine(world, id, ring, catalog);
    all.add(machine);
    byId.put(id, machine);
    return machine;
  }

  /** All machines that have ever been members, in the order of their first start. */
  public List<Machine> all() {
    return all;
  }

  /** The machines that run, or will start again. */
  public List<Machine> inService() {
    return all.stream().filter(Machine::isInService).toList();
  }

  /** The machines that take part in the ring, as far as they know. */
  public List<Machine> participants() {
    return all.stream().filter(Machine::isParticipant).toList();
  }

  public Machine anyParticipant() {
    return world.random.any(participants());
  }

  Optional<Machine> find(NodeId id) {
    return Optional.ofNullable(byId.get(id));
  }

  public Machine get(NodeId id) {
    return Objects.requireNonNull(byId.get(id));
  }

  /** The id of the first ring version, which identifies the ring. */
  public RingId firstRing() {
    return firstRing;
  }

  /** The ring that gossip gives to all machines in the end. */
  public Ring latestRing() {
    if (latestRing.isEmpty())
      latestRing =
          all.stream()
              .map(it -> it.journal.state())
              .reduce((one, other) -> one.merge(other.everything()))
              .flatMap(RingState::ring);
    return latestRing.orElseThrow();
  }

  void onRingChanged() {
    latestRing = Optional.empty();
    world.disturbances.addRingChange();
  }

  /** The bucket properties that gossip gives to all machines in the end. */
  public BucketCatalog latestCatalog() {
    return inService().stream().map(Machine::catalog).reduce(Journal::merged).orElseThrow();
  }

  /** Whether the ring has settled, and all nodes run and have it and the latest properties. */
  public boolean areSettled() {
    Ring ring = latestRing();
    if (!ring.isSettled()) return false;
    BucketCatalog catalog = latestCatalog();
    return inService().stream()
        .allMatch(it -> it.isAwake() && it.ring().equals(ring) && it.catalog().equals(catalog));
  }

  /** Whether a further disk may be lost. */
  public boolean tolerateLoss() {
    return world.scenario.losesMajorities || keepsMajority();
  }

  /**
   * Row "a conditional or consistent write": the promise of consistent keys needs a majority with
   * all its votes.
   */
  public boolean haveLostMajority() {
    return hasLostMajority;
  }

  void beforeLossOfVotes() {
    hasLostMajority |= !keepsMajority();
  }

  private boolean keepsMajority() {
    if (!all.get(0).catalog().hasConsistentTypes()
        && world.kinds.stream().noneMatch(Clients::needsVotes)) return true;
    return Math.min(world.scenario.replicas, latestRing().version().members().size()) > 2
        && all.stream().noneMatch(Machine::lacksVotes);
  }
}
