package io.gramme.simulation.values;

import io.gramme.core.causality.Events;
import io.gramme.core.causality.LocalRecord;
import io.gramme.core.causality.Siblings;
import io.gramme.core.model.Durability;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.TransferProgress;
import io.gramme.request.coordination.WriteOutcome;
import io.gramme.request.coordination.WritePlan;
import io.gramme.simulation.DiskFaults;
import io.gramme.simulation.Machine;
import io.gramme.simulation.ViolationException;
import io.gramme.simulation.World;
import io.gramme.storage.Loss;
import io.gramme.storage.records.StoredCopy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Records the exact history of all keys and checks the invariants. No acknowledged write is lost
 * (I1). Siblings are exactly the concurrent versions, and no dot is used twice (I2). Replicas
 * converge, and hints and range repairs drain (I4). Deleted keys stay deleted, and tombstones are
 * reaped only after all replicas have confirmed them (I7). {@link Availability} checks I3, {@link
 * Client} I5, {@link RequestHistory} I8, {@link QueryPromise} I9, and {@link TokenPromise} I10.
 */
final class Oracle {

  /** More than the difference between two correct clocks. */
  static final long MAX_WRONG_MILLIS = 5_000;

  private final Cluster cluster;
  private final World world;
  private final List<KeyHistory> histories = new ArrayList<>();
  private final List<QueryPromise> promises = new ArrayList<>();
  private final Map<NodeId, Long> lastDiskLossMillis = new HashMap<>();

  /** The ring and the writes of a machine, just before it loses data. */
  private record BeforeLoss(Ring ring, List<Events> held) {}

  private final Map<NodeId, BeforeLoss> losing = new HashMap<>();

  Oracle(Cluster cluster) {
    this.cluster = cluster;
    this.world = cluster.world;
    for (Item item : cluster.scenario.items()) {
      histories.add(new KeyHistory(item));
      promises.add(new QueryPromise(cluster, of(item)));
    }
  }

  KeyHistory of(Item item) {
    return histories.get(item.number());
  }

  QueryPromise promise(Item item) {
    return promises.get(item.number());
  }

  /** Records that an engine has written or synced a copy. */
  void stored(Item item, Machine at, StoredCopy copy, Durability durability) {
    KeyHistory history = of(item);
    Siblings siblings = copy.record().siblings();
    history.stored(at.id, siblings, durability);
    if (durability == Durability.SYNC && !copy.isHint()) history.syncedByReplica(siblings);
    // Row "a value before its TTL ends": a clock that is ahead may take a value for expired, but
    // not by this much.
    if (durability == Durability.OS)
      history.checkNotExpiredEarly(siblings, world.trueMillis() + MAX_WRONG_MILLIS);
  }

  /** Records that a node acknowledges a request to a client or to another coordinator. */
  void acknowledge(Item item, NodeId at, WritePlan plan, WriteOutcome.Written written) {
    KeyHistory history = of(item);
    ClientRequest request = history.requests().of(plan.payload());
    cluster.note(item, at, "acknowledges", request);
    Events before = history.acknowledged();
    Events held =
        held(history, world.members.all())
            .without(history.endangered())
            .and(inRecords(history, cluster.replicasOf(item)));
    int required = cluster.requiredOf(item, plan);
    history.acknowledge(request, written, held, plan.durability(), required, plan.syncedReplicas());
    if (!history.acknowledged().equals(before))
      cluster.count(item, 1, ValueEvent.ACKNOWLEDGED_WRITES, ValueEvent.WRITES_DURING_MOVES);
  }

  /** Checks that each acknowledged write is on some disk. */
  void checkHeld() {
    for (KeyHistory history : histories) {
      Events missing = history.lostWithout(Events.NONE);
      for (Machine machine : world.members.all()) {
        if (!missing.isEmpty()) missing = missing.without(held(history, List.of(machine)));
      }
      if (!missing.isEmpty()) throw history.broken("I1: acknowledged, but on no disk: " + missing);
    }
  }

  void beforeLoss(Machine machine, Loss loss) {
    checkHeld();
    losing.put(
        machine.id,
        new BeforeLoss(
            world.members.latestRing(),
            histories.stream().map(it -> held(it, List.of(machine))).toList()));
    if (DiskFaults.takesSyncedWrites(loss)) promises.forEach(it -> it.beforeDiskLoss(machine));
    else if (takesUnsyncedWrites(loss)) promises.forEach(it -> it.onLoss(machine));
  }

  private static boolean takesUnsyncedWrites(Loss loss) {
    return loss == Loss.POWER_LOSS || loss == Loss.IO_ERROR;
  }

  /** Row "any write": the promise for a write ends if the fault has taken its last safe copy. */
  void afterLoss(Machine machine, Loss loss) {
    BeforeLoss before = losing.remove(machine.id);
    if (before == null) return;
    boolean isOfDisk = DiskFaults.takesSyncedWrites(loss);
    if (isOfDisk) lastDiskLossMillis.put(machine.id, world.now());
    if (isOfDisk || takesUnsyncedWrites(loss)) cluster.onDiskLoss(machine);
    for (KeyHistory history : histories) {
      Item item = history.item();
      Events taken = before.held().get(item.number()).without(held(history, List.of(machine)));
      if (isOfDisk)
        history.onDiskLoss(
            machine.id,
            machine.syncedRecord(item.key()).siblings(),
            inRecords(history, cluster.firstGroupOf(item)));
      if (taken.isEmpty() && !isOfDisk) continue;
      history.checkSynced(held(history, world.members.all()), loss);
      Events excused =
          history.onLoss(
              machine.id, world.now(), taken.without(safe(history, machine, before.ring())));
      if (!excused.isEmpty())
        cluster.note(item, "has lost with", machine.id, "the last safe copy of", excused);
      world.count(ValueEvent.EXCUSED_WRITES, excused.toArray().length);
    }
  }

  /**
   * The writes that must reach all replicas although a machine has lost data. A hint or a former
   * replica may delete its copy as soon as that machine has confirmed it (limit "Handed-over
   * copies").
   */
  private Events safe(KeyHistory history, Machine loser, Ring ring) {
    Item item = history.item();
    int count = cluster.replicaCount(item);
    boolean hasReceived = ring.progress().has(item.partition(), loser.id, TransferProgress.READY);
    List<NodeId> replicas =
        hasReceived
            ? ring.targetList(item.partition()).stream().limit(count).toList()
            : ring.replicaNodes(item.partition(), count);
    Events hinted = Events.NONE;
    for (Machine machine : world.members.all())
      hinted = hinted.and(history.coveredBy(machine.hinted(item.key())));
    return inRecords(history, cluster.machines(replicas))
        .and(hinted.without(history.syncedByReplica()));
  }

  /** Whether a machine has lost a disk since a time of the timeline. */
  boolean hasLostDiskSince(NodeId machine, long millis) {
    return lastDiskLossMillis.getOrDefault(machine, Long.MIN_VALUE) >= millis;
  }

  /** The writes of a key that these machines store or have superseded, in records or hints. */
  private static Events held(KeyHistory history, List<Machine> machines) {
    Events covered = inRecords(history, machines);
    for (Machine machine : machines)
      covered = covered.and(history.coveredBy(machine.hinted(history.item().key())));
    return covered;
  }

  static Events inRecords(KeyHistory history, List<Machine> machines) {
    Events covered = Events.NONE;
    for (Machine machine : machines)
      covered = covered.and(history.coveredBy(machine.record(history.item().key()).siblings()));
    return covered;
  }

  /**
   * Checks a tombstone before it is reaped. Each of its primaries must have synced it on its
   * current disk. No member may have a version that the tombstone supersedes, nor get one back
   * after a power failure, nor have one as a hint. A former member whose new join is committed
   * counts only when it has received that ring, unless its reap mark is current (limit "Former
   * members").
   *
   * @param ring the ring of the reaper
   * @param sinceMillis when the reaper asked for the confirmations
   */
  void reap(Item item, Ring ring, LocalRecord tombstones, long sinceMillis) {
    KeyHistory history = of(item);
    for (NodeId primary :
        ring.targetList(item.partition()).stream().limit(tombstones.policy().replicas()).toList()) {
      if (!hasLostDiskSince(primary, sinceMillis)
          && !history.hasSynced(primary, tombstones.siblings()))
        throw history.broken("I7: reaped, but never synced by " + primary);
    }
    if (history.reap(tombstones.siblings())) world.count(ValueEvent.CHECKED_REAPS, 1);
    for (Machine machine : cluster.participants()) {
      if (machine.disks.isOutdatedOutsideRing()) continue;
      history.checkDeleted(machine.id + " at the reap", machine.record(item.key()).siblings());
      for (StoredCopy copy : machine.replacedCopies())
        if (copy.key().equals(item.key()))
          history.checkDeleted(machine.id + " after a loss of power", copy.record().siblings());
    }
    for (Machine machine : cluster.participants())
      if (!machine.disks.isOutdatedOutsideRing())
        history.checkDeleted(
            "a hint of " + machine.id + " at the reap", machine.hinted(item.key()));
  }

  /** Whether all replicas are equal and no hints, pending repairs or tombstones are left. */
  boolean isConverged() {
    return world.members.areSettled()
        && withHints().isEmpty()
        && histories.stream()
            .map(KeyHistory::item)
            .noneMatch(item -> hasTombstone(item) || !unequal(item).isEmpty());
  }

  private List<NodeId> withHints() {
    return world.members.inService().stream()
        .filter(it -> it.hasPendingHints() || it.owesFullRepair())
        .map(it -> it.id)
        .toList();
  }

  private boolean hasTombstone(Item item) {
    return cluster.replicasOf(item).stream()
        .anyMatch(it -> it.record(item.key()).siblings().isDeleted());
  }

  /** The members that differ from the first replica of a key, or that store it needlessly. */
  private List<NodeId> unequal(Item item) {
    List<Machine> replicas = cluster.replicasOf(item);
    Siblings first = replicas.get(0).record(item.key()).siblings();
    return cluster.participants().stream()
        .filter(it ->
            it.isDamaged()
                || !it.record(item.key())
                    .siblings()
                    .hasSameVersionsAs(replicas.contains(it) ? first : Siblings.NONE))
        .map(it -> it.id)
        .toList();
  }

  /** Checks all invariants after the faults have ended and the repairs had time. */
  void checkEnd() {
    for (Machine machine : world.members.inService()) {
      long wrong = machine.wallMillis() - world.trueMillis();
      if (Math.abs(wrong) > MAX_WRONG_MILLIS)
        throw new ViolationException(
            "at the end the time of " + machine.id + " is off by ms " + wrong);
    }
    if (!world.members.areSettled())
      throw new ViolationException("I4: at the end the ring has not settled");
    if (!withHints().isEmpty())
      throw new ViolationException(
          "I4: at the end " + withHints() + " have hints or pending repairs");
    histories.forEach(this::checkEnd);
  }

  private void checkEnd(KeyHistory history) {
    Item item = history.item();
    for (Machine machine : world.members.inService()) {
      LocalRecord record = machine.record(item.key());
      cluster.note(
          item,
          machine.id,
          "has at the end",
          history.numbersOf(record.siblings()),
          "with N =",
          record.policy().replicas());
    }
    List<NodeId> differing = unequal(item);
    if (!differing.isEmpty())
      throw history.broken("I4: at the end " + differing + " differ from the first replica");
    for (Machine replica : cluster.replicasOf(item)) {
      Siblings held = replica.record(item.key()).siblings();
      Events lost = history.lostWithout(history.coveredBy(held));
      if (!lost.isEmpty())
        throw history.broken("I1: acknowledged, but at the end not at " + replica.id + ": " + lost);
      history.checkStored(replica.id + " at the end", held);
    }
    if (hasTombstone(item)) throw history.broken("I7: a tombstone is never reaped");
    history.checkEveryPair(world.gone.of(history.item().key()));
  }
}
