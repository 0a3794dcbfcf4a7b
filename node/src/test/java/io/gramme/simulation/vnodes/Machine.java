package io.gramme.simulation.vnodes;

import io.gramme.cluster.buckets.BucketCatalog;
import io.gramme.cluster.buckets.FilledReplicas;
import io.gramme.cluster.buckets.RaisedReplicas;
import io.gramme.core.causality.LocalRecord;
import io.gramme.core.model.Bucket;
import io.gramme.core.model.Durability;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.RingHistory;
import io.gramme.core.ring.RingVersion;
import io.gramme.repair.antientropy.AntiEntropy;
import io.gramme.storage.MemoryPermit;
import io.gramme.storage.records.ContinuityPermit;
import io.gramme.storage.records.HintStore.Hint;
import io.gramme.storage.records.Store;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What outlives a process: the data directory and the wall clock. */
final class Machine {

  static final long EPOCH_MILLIS = 1_800_000_000_000L;

  private record Backup(Disk disk, Ring ring, long atMillis) {}

  final NodeId id;
  final World world;

  private Disk disk;
  private ContinuityPermit permit;
  private Ring ring;
  private RingHistory history;
  private BucketCatalog catalog;
  private FilledReplicas filledReplicas;
  private final Map<Hints.Place, Hint> hints = new TreeMap<>();
  private final List<Integer> owedRepairs = new ArrayList<>();
  private int startCount;
  private Optional<NodeProcess> process = Optional.empty();
  private Optional<Backup> backup = Optional.empty();
  private long clockErrorMillis;
  private long deafUntilMillis;
  private boolean hasLostVotes;
  private boolean isRemoved;

  Machine(World world, NodeId id, Ring ring) {
    this.world = world;
    this.id = id;
    catalog = world.machines.isEmpty() ? world.scenario.catalog() : world.latestCatalog();
    install(emptyDisk(), ring);
    filledReplicas = FilledReplicas.of(catalog, RaisedReplicas.NONE);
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

  ContinuityPermit permit() {
    return permit;
  }

  Ring ring() {
    return ring;
  }

  List<RingVersion> ringHistory() {
    return history.versions();
  }

  BucketCatalog catalog() {
    return catalog;
  }

  FilledReplicas filledReplicas() {
    return filledReplicas;
  }

  void store(FilledReplicas filled) {
    filledReplicas = filled;
  }

  Map<Hints.Place, Hint> hints() {
    return hints;
  }

  int startCount() {
    return startCount;
  }

  /** The starts after which records may be missing. */
  AntiEntropy.RepairLog repairLog() {
    return new AntiEntropy.RepairLog(
        () -> List.copyOf(owedRepairs), start -> owedRepairs.remove((Integer) start));
  }

  /** The record of a key, with the writes that wait for the disk. */
  LocalRecord record(Key key) {
    int partition = ring.partitionOf(key);
    return process
        .map(it -> it.replica.store(partition))
        .orElseGet(() -> Replica.storeWithoutProcess(disk, partition))
        .get(key);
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
    return permit.id() != ContinuityPermit.NONE && !disk.isDamaged();
  }

  /** Whether the ring still depends on votes that this machine has lost. */
  boolean lacksVotes() {
    if (!hasLostVotes) return false;
    Ring latest = world.latestRing();
    boolean isReplaced = latest.isSettled() && latest.votingPartitionsOf(id).isEmpty();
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
    startCount++;
    process = Optional.of(new NodeProcess(this));
    process.get().begin();
  }

  /** Ends the process, and starts another after a time. */
  void crash(boolean losesPower, long downMillis) {
    if (process.isEmpty()) return;
    world.count(losesPower ? Event.POWER_LOSSES : Event.KILLS, id);
    world.lostWrites.during(
        () -> {
          stop();
          if (losesPower) world.count(Event.LOST_BATCHES, disk.losePower(world.random));
        });
    if (losesPower) oweRepair();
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
    if (world.scenario.feed.isPresent()) {
      restartAfterLoss(this::loseSomeRecords);
      return;
    }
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

  private void loseSomeRecords() {
    reportDamage();
    for (Key key : world.scenario.allKeys()) {
      if (!world.random.chance(200)) continue;
      Store store = Replica.storeWithoutProcess(disk, ring.partitionOf(key));
      store.delete(key, store.get(key), Durability.OS, Replica.NO_LISTENER);
    }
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
    world.lostWrites.during(
        () -> {
          stop();
          isRemoved = true;
        });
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
    history = history.adopt(ring.version());
    if (partitions().anyMatch(it -> ring.stamp(it) != before.stamp(it)))
      world.note(
          () ->
              "%s has ring %d, %s, groups %s"
                  .formatted(
                      id,
                      ring.version().epoch(),
                      partitions().map(ring::stage).toList(),
                      partitions().map(it -> ring.groups(it, replicas())).toList()));
    process.ifPresent(NodeProcess::onRing);
    gossip();
  }

  /** Stores what is new in bucket properties, and passes it on. */
  void learn(BucketCatalog other) {
    if (catalog.wanted(other.encoded()).isEmpty()) return;
    catalog = catalog.with(other.entries());
    Bucket bucket = world.scenario.bucket();
    world.note(
        () -> "%s has n_val %d and feed %s".formatted(id, replicas(), catalog.feedOf(bucket)));
    process.ifPresent(NodeProcess::onCatalog);
    gossip();
  }

  /** Sends the ring and the bucket properties to the machines that lack a part of them. */
  void gossip() {
    Ring sent = ring;
    BucketCatalog properties = catalog;
    for (Machine peer : world.machines) {
      if (peer.process.isPresent() && merged(peer.ring, sent) != peer.ring)
        world.network.send(
            id, peer.id, () -> peer.deliver(there -> peer.onGossip(() -> peer.learn(sent))));
      if (peer.process.isPresent() && !peer.catalog.equals(properties))
        world.network.send(
            id, peer.id, () -> peer.deliver(there -> peer.onGossip(() -> peer.learn(properties))));
    }
  }

  private void onGossip(Runnable learning) {
    if (world.now() >= deafUntilMillis) learning.run();
    else world.count(Event.LATE_GOSSIP, 1);
  }

  private void restartAfterLoss(Runnable loss) {
    Ring before = ring;
    world.lostWrites.during(
        () -> {
          stop();
          loss.run();
        });
    world.lostLogs.onLogLost(id);
    hasLostVotes = true;
    oweRepair();
    start();
    // The disk had the only ring without a removed machine. An operator repeats that commit.
    if (world.latestRing().version().members().stream()
        .anyMatch(it -> world.machine(it.id()).isRemoved)) learn(before);
  }

  /** Consensus does not depend on verified replicas, so its histories save these comparisons. */
  private void oweRepair() {
    if (world.scenario.feed.isPresent()) owedRepairs.add(startCount + 1);
  }

  private void stop() {
    process.ifPresent(NodeProcess::end);
    process = Optional.empty();
  }

  private void install(Disk otherDisk, Ring itsRing) {
    disk = otherDisk;
    ring = itsRing;
    history = RingHistory.of(itsRing.version());
    filledReplicas = FilledReplicas.UNKNOWN;
    hints.clear();
    permit = MemoryPermit.create(world.random::bits);
  }

  private Disk emptyDisk() {
    return new Disk(world.has(PlantedFault.VOTES_NOT_SYNCED));
  }

  private int replicas() {
    return catalog.replicasOf(world.scenario.bucket());
  }

  private Stream<Integer> partitions() {
    return IntStream.range(0, ring.partitions()).boxed();
  }
}
