package io.gramme.simulation;

import io.gramme.core.causality.LocalRecord;
import io.gramme.core.merkle.LeafEntry;
import io.gramme.core.model.Blob;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.ReapMark;
import io.gramme.repair.reaping.ReapEnding;
import io.gramme.repair.reaping.ReapPlan;
import io.gramme.repair.reaping.ReapRunner;
import io.gramme.repair.reaping.ReapSchedule;
import io.gramme.replica.vnode.MaintenanceProtocol.DeletedKey;
import io.gramme.replica.vnode.MaintenanceProtocol.MatchingSynced;
import io.gramme.replica.vnode.MaintenanceProtocol.TombstonesFound;
import io.gramme.replica.vnode.MaintenanceProtocol.TombstonesReaped;
import io.gramme.replica.vnode.TreeProtocol.Roots;
import io.gramme.replica.vnode.VnodeProtocol.Refused;
import io.gramme.replica.vnode.VnodeProtocol.Reply;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The messages and the timer of a real {@link ReapRunner} in a simulated process. */
final class PartitionReaper implements ReapRunner.Host {

  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private final NodeProcess process;
  private final ReapSchedule.Page page;
  private final int partition;
  private final Reaper reaper;
  private final ReapRunner runner;
  private final long begunMillis;

  /** The records of the tombstones that were found, for the oracle. */
  private final Map<LeafEntry, LocalRecord> deleted = new HashMap<>();

  private long timerNumber;

  PartitionReaper(NodeProcess process, ReapSchedule.Page page, Reaper reaper) {
    this.process = process;
    this.page = page;
    this.partition = page.partition();
    this.reaper = reaper;
    this.begunMillis = process.cluster().timeline().nowMillis();
    ReapPlan plan = ReapPlan.of(process.cluster().scenario().ring(), partition, node -> true);
    this.runner =
        new ReapRunner(this, Reaper.SETTINGS, TIMEOUT, plan, page.after(), process.reachable());
  }

  ReapSchedule.Page page() {
    return page;
  }

  /** Passes an input to the runner, unless it has stopped. */
  void tell(Consumer<ReapRunner> input) {
    if (runner.isFinished()) return;
    input.accept(runner);
    if (runner.isFinished()) reaper.onStopped(this);
  }

  private void answer(NodeProcess there, Consumer<ReapRunner> input) {
    there.answer(process, () -> tell(input));
  }

  private void reply(NodeProcess there, Reply reply) {
    answer(there, it -> it.onReply(reply));
  }

  @Override
  public void findTombstones(Blob after, Duration minAge, int limit) {
    long before = process.machine().wallMillis() - minAge.toMillis();
    List<DeletedKey> old = reaper.tombstones(partition, after, before);
    List<DeletedKey> found = old.subList(0, Math.min(limit, old.size()));
    Blob next =
        old.size() > limit ? Reaper.position(found.get(limit - 1).entry().key()) : Blob.EMPTY;
    for (DeletedKey each : found)
      deleted.put(
          each.entry(), process.replica().record(process.cluster().itemOf(each.entry().key())));
    Reply reply = new TombstonesFound(0, process.id(), found, next, found.size(), before);
    process.after(0, () -> tell(it -> it.onReply(reply)));
  }

  @Override
  public void askForSlice() {
    process.askForSlice(isGranted -> tell(it -> it.onSliceAnswered(isGranted)));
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
                    partition, deadline, count -> answer(there, it -> it.onHints(member, count))));
  }

  @Override
  public void readRoots(NodeId member) {
    process.send(
        member,
        there ->
            reply(
                there,
                process.has(PlantedFault.IGNORE_FORMER_REPLICAS)
                    ? new Roots(0, member, new TreeMap<>())
                    : there.trees().roots(partition)));
  }

  @Override
  public void compare() {
    process
        .comparisons()
        .compare(partition, this, 0, () -> process.after(0, () -> tell(ReapRunner::onCompared)));
  }

  @Override
  public void confirm(NodeId member, List<LeafEntry> entries) {
    if (process.has(PlantedFault.REAP_UNCONFIRMED)) {
      process.after(1, () -> tell(it -> it.onReply(new MatchingSynced(0, member, entries))));
      return;
    }
    long deadline = deadline();
    process.send(
        member,
        there ->
            there
                .replica()
                .confirm(
                    entries,
                    deadline,
                    held -> reply(there, new MatchingSynced(0, member, held)),
                    why -> reply(there, new Refused(0, member, why))));
  }

  @Override
  public void storeMark(NodeId member, ReapMark mark) {
    process.send(
        member,
        there -> {
          there.machine().follow(mark);
          ReapMark stored = there.machine().mark();
          answer(there, it -> it.onMarked(member, stored));
        });
  }

  @Override
  public void reap(NodeId primary, List<LeafEntry> entries) {
    for (LeafEntry entry : entries) {
      Item item = process.cluster().itemOf(entry.key());
      LocalRecord record = deleted.get(entry);
      process.note(item, "has reaped, at", primary);
      process
          .cluster()
          .oracle()
          .reap(item, record.siblings(), record.policy().replicas(), begunMillis);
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
                    () -> reply(there, new TombstonesReaped(0, primary, entries.size())),
                    why -> reply(there, new Refused(0, primary, why))));
  }

  @Override
  public void startTimer(Duration delay) {
    long current = ++timerNumber;
    process.after(
        delay.toMillis(),
        () -> {
          if (current == timerNumber) tell(ReapRunner::onDeadline);
        });
  }

  @Override
  public void reportProven(ReapSchedule.Proof proof) {
    reaper.onProven(page, proof);
  }

  @Override
  public void report(ReapEnding ending, int reapedCount) {
    reaper.onEnded(partition, ending, reapedCount);
  }

  private long deadline() {
    return process.machine().wallMillis() + TIMEOUT.toMillis();
  }
}
