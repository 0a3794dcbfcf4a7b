package io.gramme.simulation;

import io.gramme.antientropy.ReapEffect;
import io.gramme.antientropy.ReapPlan;
import io.gramme.antientropy.ReapRound;
import io.gramme.causality.LocalRecord;
import io.gramme.causality.Siblings;
import io.gramme.machine.Step;
import io.gramme.merkle.LeafEntry;
import io.gramme.model.Key;
import io.gramme.model.NodeId;
import io.gramme.model.ReapMark;
import io.gramme.vnode.MaintenanceProtocol.DeletedKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;

/** A real {@link ReapRound} in a simulated process. */
final class PartitionReaper implements ReapEffect.Shell {

  /**
   * Longer than any earlier message of a replica is valid, including hints of slow requests and
   * clock differences.
   */
  private static final long SETTLE_MILLIS = 12_000;

  private static final long TIMEOUT_MILLIS = 2_000;
  private static final int MAX_PAUSE_MILLIS = 50;

  private final NodeProcess process;
  private final int partition;
  private final List<DeletedKey> tombstones;
  private final Map<Key, Siblings> deleted = new HashMap<>();
  private final Map<Key, Integer> replicas = new HashMap<>();
  private final BiConsumer<PartitionReaper, ReapRound.Ending> ended;
  private Set<NodeId> reachable;
  private ReapRound round = new ReapRound.Finished();
  private long begunMillis;
  private long timerNumber;

  PartitionReaper(
      NodeProcess process,
      int partition,
      List<DeletedKey> tombstones,
      BiConsumer<PartitionReaper, ReapRound.Ending> ended) {
    this.process = process;
    this.partition = partition;
    this.tombstones = tombstones;
    this.ended = ended;
    this.reachable = process.reachable();
    for (DeletedKey each : tombstones) {
      Item item = process.cluster().itemOf(each.entry().key());
      deleted.put(item.key(), process.replica().record(item).siblings());
      replicas.put(item.key(), each.replicas());
    }
  }

  int partition() {
    return partition;
  }

  void begin() {
    process.after(
        process.random().between(1, MAX_PAUSE_MILLIS),
        () -> {
          begunMillis = process.cluster().timeline().nowMillis();
          List<NodeId> preference = process.cluster().scenario().ring().preferenceList(partition);
          apply(ReapRound.begin(new ReapPlan(preference, List.of(), tombstones, true), reachable));
        });
  }

  void onReachable() {
    Set<NodeId> lost = new HashSet<>(reachable);
    reachable = process.reachable();
    lost.removeAll(reachable);
    for (NodeId node : process.cluster().scenario().nodes()) {
      if (lost.contains(node)) apply(round.onFailure(node));
    }
  }

  private void apply(Step<ReapRound, ReapEffect> step) {
    round = step.next();
    step.effects().forEach(effect -> effect.performOn(this));
  }

  @Override
  public void countHints(NodeId member) {
    long deadline = deadline();
    process.send(
        member,
        there ->
            there
                .hints()
                .count(
                    partition,
                    deadline,
                    count -> there.answer(process, () -> apply(round.onHints(member, count)))));
  }

  @Override
  public void readRoots(NodeId member) {
    process.send(
        member,
        there -> {
          Set<Integer> replicas =
              process.has(PlantedFault.IGNORE_FORMER_REPLICAS)
                  ? Set.of()
                  : there.trees().replicasOf(partition);
          there.answer(process, () -> apply(round.onRoots(member, replicas)));
        });
  }

  @Override
  public void compare() {
    process.comparisons().repair(partition, this, this::compared);
  }

  private void compared() {
    List<DeletedKey> now = new ArrayList<>();
    for (Key key : deleted.keySet()) {
      Item item = process.cluster().itemOf(key);
      LocalRecord record = process.replica().record(item);
      DeletedKey tombstone = new DeletedKey(Reaper.entry(item, record), record.policy().replicas());
      if (!record.siblings().isDeleted()) continue;
      now.add(tombstone);
      replicas.put(key, tombstone.replicas());
    }
    apply(round.onCompared(now));
  }

  @Override
  public void confirm(NodeId primary, List<LeafEntry> entries) {
    if (process.has(PlantedFault.REAP_UNCONFIRMED)) {
      process.after(1, () -> apply(round.onConfirmed(primary, entries)));
      return;
    }
    long deadline = deadline();
    process.send(
        primary,
        there ->
            there
                .replica()
                .confirm(
                    entries,
                    deadline,
                    held -> there.answer(process, () -> apply(round.onConfirmed(primary, held))),
                    why -> there.answer(process, () -> apply(round.onFailure(primary)))));
  }

  @Override
  public void storeMark(NodeId member, ReapMark mark) {
    process.send(
        member,
        there -> {
          there.machine().follow(mark);
          ReapMark stored = there.machine().mark();
          there.answer(process, () -> apply(round.onMarked(member, stored)));
        });
  }

  @Override
  public void reap(NodeId primary, List<LeafEntry> entries) {
    for (LeafEntry entry : entries) {
      Item item = process.cluster().itemOf(entry.key());
      process.note(item, "has reaped, at", primary);
      process
          .cluster()
          .oracle()
          .reap(item, deleted.get(entry.key()), replicas.get(entry.key()), begunMillis);
    }
    long deadline = deadline();
    process.send(
        primary,
        there ->
            there
                .replica()
                .forget(
                    entries,
                    deadline,
                    () -> there.answer(process, () -> apply(round.onReaped(primary))),
                    why -> there.answer(process, () -> apply(round.onFailure(primary)))));
  }

  @Override
  public void awaitAnswers() {
    await(TIMEOUT_MILLIS);
  }

  @Override
  public void awaitDrained() {
    await(SETTLE_MILLIS);
  }

  /** Starts the single timer anew. */
  private void await(long millis) {
    long current = ++timerNumber;
    process.after(
        millis,
        () -> {
          if (current == timerNumber) apply(round.onDeadline());
        });
  }

  @Override
  public void report(ReapRound.Ending ending, int reaped) {
    timerNumber++;
    ended.accept(this, ending);
  }

  private long deadline() {
    return process.machine().wallMillis() + TIMEOUT_MILLIS;
  }
}
