package io.gramme.simulation;

import io.gramme.core.causality.Events;
import io.gramme.core.causality.Siblings;
import io.gramme.core.model.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Records the exact history of all keys and checks the invariants. No acknowledged write is lost
 * (I1). Siblings are exactly the concurrent versions, and no dot is used twice (I2). Replicas
 * converge, and hints and range repairs drain (I4). Deleted keys stay deleted, and tombstones are
 * reaped only after all replicas have confirmed them (I7). {@link Availability} checks I3, {@link
 * RequestHistory} I8, {@link QueryPromise} I9, and {@link TokenPromise} I10.
 */
final class Oracle {

  /** More than the difference between two correct clocks. */
  static final long MAX_WRONG_MILLIS = 5_000;

  private final Cluster cluster;
  private final List<KeyHistory> histories = new ArrayList<>();
  private final List<QueryPromise> promises = new ArrayList<>();
  private final Map<NodeId, Long> lastLossMillis = new HashMap<>();
  private int reaped;
  private int promisedResults;
  private int disputedEntries;

  Oracle(Cluster cluster) {
    this.cluster = cluster;
    for (Item item : cluster.scenario().items()) {
      histories.add(new KeyHistory(item, cluster.scenario().vectorsNameEverything()));
      promises.add(new QueryPromise(cluster, of(item)));
    }
  }

  KeyHistory of(Item item) {
    return histories.get(item.number());
  }

  QueryPromise promise(Item item) {
    return promises.get(item.number());
  }

  /** Checks the terms that a complete query has returned for a key. */
  void checkQuery(Item item, QueryPromise.Before before, Question question, List<Integer> terms) {
    promisedResults += promise(item).check(before, question, terms);
  }

  /** Records that the replicas of a query differ in the entries of a key. */
  void onDisputedEntry() {
    disputedEntries++;
  }

  /** Records that a machine is about to get a new disk. */
  void beforeWipe(NodeId machine) {
    lastLossMillis.put(machine, cluster.timeline().nowMillis());
    promises.forEach(promise -> promise.beforeWipe(machine));
  }

  /** Records that a machine may have lost writes without notice. */
  void onLoss(NodeId machine) {
    lastLossMillis.put(machine, cluster.timeline().nowMillis());
    promises.forEach(promise -> promise.onLoss(machine));
  }

  /** Whether a machine may have lost writes since a time of the timeline. */
  boolean hasLostSince(NodeId machine, long millis) {
    return lastLossMillis.getOrDefault(machine, Long.MIN_VALUE) >= millis;
  }

  int promisedResults() {
    return promisedResults;
  }

  int disputedEntries() {
    return disputedEntries;
  }

  int writes() {
    return histories.stream().mapToInt(KeyHistory::writes).sum();
  }

  int acknowledged() {
    return histories.stream().mapToInt(all -> all.acknowledged().toArray().length).sum();
  }

  int repeats() {
    return histories.stream().mapToInt(all -> all.requests().repeats()).sum();
  }

  int reaped() {
    return reaped;
  }

  /** Whether no acknowledged write is lost if a machine keeps only this data. */
  boolean survives(NodeId machine, Remains remains) {
    for (KeyHistory history : histories) {
      Events covered = covered(history, machine);
      covered = covered.and(history.coveredBy(remains.siblings(history.item())));
      if (!history.lostWithout(covered).isEmpty()) return false;
    }
    return true;
  }

  /** The data that one machine would keep. */
  interface Remains {
    Siblings siblings(Item item);
  }

  /** Checks that each acknowledged write is on some disk. */
  void checkHeld() {
    for (KeyHistory history : histories) {
      Events lost = history.lostWithout(held(history));
      if (!lost.isEmpty()) throw history.broken("I1: acknowledged, but on no disk: " + lost);
    }
  }

  /** The writes of a key that are on some disk, or superseded there. */
  Events held(KeyHistory history) {
    return covered(history, NONE);
  }

  private static final NodeId NONE = new NodeId("none");

  private Events covered(KeyHistory history, NodeId without) {
    Events covered = Events.NONE;
    for (Machine machine : cluster.machines()) {
      if (machine.id().equals(without)) continue;
      covered = covered.and(history.coveredBy(machine.holds(history.item())));
    }
    return covered;
  }

  /** Checks that some replica has synced all versions of a removed hint. */
  void hintRemoved(Item item, Siblings hinted) {
    KeyHistory history = of(item);
    if (cluster.replicasOf(item).stream().noneMatch(node -> history.hasEverSynced(node, hinted)))
      throw history.broken("I1: a removed hint is on no replica");
  }

  /**
   * Checks a tombstone before it is reaped. Each of its primaries must have synced it during the
   * reap round. No machine may have a version that the tombstone supersedes, nor get one back after
   * a power failure.
   *
   * @param replicas number of replicas in the tombstone's record
   */
  void reap(Item item, Siblings tombstones, int replicas, long sinceMillis) {
    KeyHistory history = of(item);
    for (NodeId primary : cluster.replicasOf(item, replicas)) {
      boolean isExcused = cluster.machine(primary).wipedMillis() >= sinceMillis;
      if (!isExcused && !history.hasSynced(primary, tombstones))
        throw history.broken("I7: reaped, but never synced by " + primary);
    }
    if (history.reap(tombstones)) reaped++;
    for (Machine machine : cluster.machines()) {
      for (Siblings siblings : machine.mayRecover(item)) {
        history.checkDeleted(machine.id() + " at the reap", siblings);
      }
    }
  }

  /** Whether all replicas are equal and no hints, range repairs or tombstones are left. */
  boolean isConverged() {
    return histories.stream().allMatch(history -> unequal(history.item()).isEmpty())
        && withRangeRepairs().isEmpty()
        && histories.stream().noneMatch(history -> hasTombstone(history.item()));
  }

  private List<NodeId> withRangeRepairs() {
    return cluster.machines().stream().filter(Machine::hasRangeRepairs).map(Machine::id).toList();
  }

  private boolean hasTombstone(Item item) {
    return cluster.replicasOf(item).stream()
        .anyMatch(replica -> cluster.machine(replica).slot(item).record().siblings().isDeleted());
  }

  /** The nodes that differ from the first replica of a key, or that have hints for it. */
  private List<NodeId> unequal(Item item) {
    List<NodeId> replicas = cluster.replicasOf(item);
    Siblings first = cluster.machine(replicas.get(0)).slot(item).record().siblings();
    List<NodeId> differing = new ArrayList<>();
    for (Machine machine : cluster.machines()) {
      Siblings wanted = replicas.contains(machine.id()) ? first : Siblings.NONE;
      boolean isEqual = machine.slot(item).record().siblings().hasSameVersionsAs(wanted);
      if (!isEqual || !machine.hinted(item).isEmpty()) differing.add(machine.id());
    }
    return differing;
  }

  /** Checks all invariants after the faults have ended and the repairs had time. */
  void checkEnd() {
    for (Machine machine : cluster.machines()) {
      long wrong = machine.wallMillis() - cluster.trueMillis();
      if (Math.abs(wrong) > MAX_WRONG_MILLIS)
        throw new InvariantBrokenException(
            Trace.EVERYTHING, "at the end the time of " + machine.id() + " is off by ms " + wrong);
    }
    if (!withRangeRepairs().isEmpty())
      throw new InvariantBrokenException(
          Trace.EVERYTHING, "I4: at the end " + withRangeRepairs() + " have range repairs");
    for (KeyHistory history : histories) {
      Item item = history.item();
      List<NodeId> differing = unequal(item);
      if (!differing.isEmpty())
        throw history.broken(
            "I4: at the end " + differing + " differ from the first replica, or have hints");
      for (NodeId replica : cluster.replicasOf(item)) {
        Siblings held = cluster.machine(replica).slot(item).record().siblings();
        Events lost = history.lostWithout(history.coveredBy(held));
        if (!lost.isEmpty())
          throw history.broken("I1: acknowledged, but at the end not at " + replica + ": " + lost);
        history.checkStored(replica + " at the end", held);
      }
      if (hasTombstone(item)) throw history.broken("I7: a tombstone is never reaped");
      history.checkEveryPair();
    }
  }
}
