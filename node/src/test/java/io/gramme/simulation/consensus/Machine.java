package io.gramme.simulation.consensus;

import static io.gramme.transfer.SimulatedHost.PARTITION;

import io.gramme.model.NodeId;
import io.gramme.ring.Ring;
import io.gramme.storage.MemoryPermit;
import io.gramme.storage.records.VoterPermit;
import java.util.Optional;
import java.util.function.Consumer;

/** What outlives a process: the disk with its ring and its voter permit, and the wall clock. */
final class Machine {

  private static final long EPOCH_MILLIS = 1_800_000_000_000L;

  private record Backup(Disk disk, Ring ring, long atMillis) {}

  final NodeId id;
  final World world;

  private Disk disk;
  private VoterPermit permit;
  private Ring ring;
  private Optional<NodeProcess> process = Optional.empty();
  private Optional<Backup> backup = Optional.empty();
  private long clockErrorMillis;
  private long deafUntilMillis;
  private boolean hasLostVotes;
  private boolean isRemoved;

  Machine(World world, NodeId id, Ring ring) {
    this.world = world;
    this.id = id;
    install(emptyDisk(), ring);
    setClock();
  }

  /** The higher version, with the marks of both. */
  static Ring merged(Ring one, Ring other) {
    if (one == other) return one;
    if (one.id().equals(other.id())) return one.with(one.marks().merge(other.marks()));
    return other.version().epoch() > one.version().epoch() ? other : one;
  }

  Disk disk() {
    return disk;
  }

  VoterPermit permit() {
    return permit;
  }

  Ring ring() {
    return ring;
  }

  Optional<NodeProcess> process() {
    return process;
  }

  long wallMillis() {
    return EPOCH_MILLIS + world.now() + clockErrorMillis;
  }

  boolean isParticipant() {
    return !isRemoved && ring.participants().contains(id);
  }

  boolean isRemoved() {
    return isRemoved;
  }

  boolean votes() {
    return process.filter(it -> it.replica.votes()).isPresent();
  }

  /** Whether the disk has a permit, without which no voter entry counts. */
  boolean mayVote() {
    return permit.id() != VoterPermit.NONE && !disk.isDamaged();
  }

  /** Whether the ring still depends on votes that this machine has lost. */
  boolean lacksVotes() {
    if (!hasLostVotes) return false;
    Ring latest = world.latestRing();
    boolean isReplaced = latest.isSettled() && !latest.isPrimary(id, PARTITION, replicas());
    hasLostVotes = !isReplaced && (!votes() || disk.isDamaged());
    return hasLostVotes;
  }

  /** Passes an event to the process that runs at this moment. */
  void deliver(Consumer<NodeProcess> event) {
    process.ifPresent(it -> it.receive(() -> event.accept(it)));
  }

  /** An engine writes what it finds in its log to a synced table. */
  void start() {
    if (process.isPresent() || isRemoved) return;
    world.note(() -> id + " starts");
    disk.sync();
    process = Optional.of(new NodeProcess(this));
    process.get().begin();
  }

  /** Ends the process, and starts another after a time. */
  void crash(boolean losesPower, long downMillis) {
    if (process.isEmpty()) return;
    world.count(losesPower ? Event.POWER_LOSSES : Event.KILLS, id);
    stop();
    if (losesPower) world.count(Event.LOST_BATCHES, disk.losePower(world.random));
    world.timeline.after(downMillis, this::start);
  }

  /** The new directory receives the ring of any member, which may be outdated. */
  void wipe() {
    world.count(Event.WIPED_DISKS, id);
    Ring seed = world.random.any(world.participants()).ring();
    restartAfterLoss(() -> install(emptyDisk(), seed));
    if (world.has(PlantedFault.EMPTY_DISK_VOTES)) deliver(it -> it.replica.voteAtOnce());
  }

  /** Damage that a read finds, or that the next start sets aside. */
  void damage() {
    world.count(Event.DAMAGED_DISKS, id);
    if (disk.hasRecords() && world.random.chance(500)) {
      hasLostVotes = true;
      disk.damageRecords();
      return;
    }
    restartAfterLoss(
        () -> {
          reportDamage();
          disk.loseTables();
        });
  }

  /** What the data directory does when it learns of damage. */
  void reportDamage() {
    if (!world.has(PlantedFault.DAMAGE_KEEPS_VOTER_ENTRY)) permit.revoke();
  }

  void backUp() {
    if (!disk.isDamaged()) backup = Optional.of(new Backup(disk.copy(), ring, world.now()));
  }

  /**
   * A backup has the voter entry, but no permit. {@code restore} rejects one that may be older than
   * a reaped delete; the directory then stays empty.
   */
  void restore() {
    Optional<Backup> usable = backup.filter(it -> it.atMillis() > world.lastConfirmationMillis);
    if (usable.isEmpty()) {
      wipe();
      return;
    }
    world.count(Event.RESTORED_DISKS, id);
    restartAfterLoss(() -> install(usable.get().disk().copy(), usable.get().ring()));
  }

  /** The machine is lost and never returns. */
  void remove() {
    stop();
    isRemoved = true;
    hasLostVotes = true;
  }

  void setClock() {
    int max = world.scenario.maxClockErrorMillis;
    clockErrorMillis = world.random.between(-max, max);
  }

  void correctClock() {
    clockErrorMillis = 0;
  }

  void ignoreGossip(long millis) {
    deafUntilMillis = world.now() + millis;
  }

  /** Stores what is new in a ring, and passes it on. */
  void learn(Ring other) {
    Ring before = ring;
    ring = merged(ring, other);
    if (ring == before) return;
    world.note(
        () ->
            "%s has ring %d, %s, groups %s"
                .formatted(
                    id,
                    ring.version().epoch(),
                    ring.stage(PARTITION),
                    ring.groups(PARTITION, replicas())));
    process.ifPresent(NodeProcess::onRing);
    gossip();
  }

  /** Sends the ring to the machines that lack a part of it. */
  void gossip() {
    Ring sent = ring;
    for (Machine peer : world.machines) {
      if (peer.process.isPresent() && merged(peer.ring, sent) != peer.ring)
        world.network.send(id, peer.id, () -> peer.deliver(there -> peer.onGossip(sent)));
    }
  }

  private void onGossip(Ring other) {
    if (world.now() >= deafUntilMillis) learn(other);
    else world.count(Event.LATE_GOSSIP, 1);
  }

  private void restartAfterLoss(Runnable loss) {
    stop();
    hasLostVotes = true;
    loss.run();
    start();
  }

  private void stop() {
    process.ifPresent(NodeProcess::end);
    process = Optional.empty();
  }

  private void install(Disk otherDisk, Ring itsRing) {
    disk = otherDisk;
    ring = itsRing;
    permit = MemoryPermit.create(world.random::bits);
  }

  private Disk emptyDisk() {
    return new Disk(world.has(PlantedFault.VOTES_NOT_SYNCED));
  }

  private int replicas() {
    return world.scenario.replicas;
  }
}
