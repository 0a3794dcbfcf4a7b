package io.gramme.simulation;

import io.gramme.config.NodeSettings.TombstoneSettings;
import io.gramme.core.causality.LocalRecord;
import io.gramme.core.causality.Siblings;
import io.gramme.core.merkle.EntryDigest;
import io.gramme.core.merkle.LeafEntry;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Key;
import io.gramme.repair.reaping.ReapEnding;
import io.gramme.repair.reaping.ReapRunner;
import io.gramme.repair.reaping.ReapSchedule;
import io.gramme.replica.vnode.MaintenanceProtocol.DeletedKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** The real {@link ReapSchedule} of a process, and its index of tombstones. */
final class Reaper {

  /** Longer than any request and its hints are valid. */
  private static final Duration GRACE = Duration.ofSeconds(12);

  /**
   * Longer than any earlier message of a replica is valid, including hints of slow requests and
   * clock differences.
   */
  private static final Duration REAP_DELAY = Duration.ofSeconds(12);

  private static final Duration SCAN_EVERY = Duration.ofMillis(1_500);
  private static final int SLICE_LIMIT = 3;
  private static final int ROUNDS_LIMIT = 8;

  static final TombstoneSettings SETTINGS =
      new TombstoneSettings(GRACE, REAP_DELAY, SCAN_EVERY, SLICE_LIMIT, ROUNDS_LIMIT);

  private final NodeProcess process;
  private final ReapSchedule schedule;
  private final List<PartitionReaper> rounds = new ArrayList<>();

  Reaper(NodeProcess process) {
    this.process = process;
    this.schedule = new ReapSchedule(process.id(), SETTINGS);
  }

  void begin() {
    schedule.onRing(process.cluster().scenario().ring());
    process.after(ReapSchedule.TICK.toMillis(), this::tick);
  }

  private void tick() {
    schedule.onTick(process.machine().wallMillis()).forEach(this::start);
    process.after(ReapSchedule.TICK.toMillis(), this::tick);
  }

  private void start(ReapSchedule.Page page) {
    PartitionReaper round = new PartitionReaper(process, page, this);
    rounds.add(round);
    round.tell(ReapRunner::begin);
  }

  void onProven(ReapSchedule.Page page, ReapSchedule.Proof proof) {
    schedule.onProven(page, proof, process.machine().wallMillis()).forEach(this::start);
  }

  void onEnded(int partition, ReapEnding ending, int reapedCount) {
    process.noteEverywhere("has reaped partition", partition, ending.name());
    schedule.onReaped(partition, reapedCount);
  }

  void onStopped(PartitionReaper round) {
    schedule.onStopped(round.page());
    rounds.remove(round);
  }

  void onReachable() {
    for (PartitionReaper round : List.copyOf(rounds))
      round.tell(runner -> runner.onReachable(process.reachable()));
  }

  /** The deleted keys after a position whose versions are all earlier than a time. */
  List<DeletedKey> tombstones(int partition, Blob after, long beforeMillis) {
    List<DeletedKey> found = new ArrayList<>();
    for (Item item : process.cluster().scenario().items()) {
      if (item.partition() != partition || position(item.key()).compareTo(after) <= 0) continue;
      LocalRecord record = process.replica().record(item);
      boolean isOld = record.siblings().latestTime().millis() < beforeMillis;
      if (isOld && isDeleted(record.siblings()))
        found.add(new DeletedKey(entry(item, record), record.policy().replicas()));
    }
    found.sort(Comparator.comparing(each -> position(each.entry().key())));
    return found;
  }

  static Blob position(Key key) {
    return Blob.utf8(key.path());
  }

  private boolean isDeleted(Siblings siblings) {
    return process.has(PlantedFault.CHECK_DELETED_SIBLINGS_SEPARATELY)
        ? siblings.versions().stream().allMatch(version -> Siblings.of(version).isDeleted())
        : siblings.isDeleted();
  }

  static LeafEntry entry(Item item, LocalRecord record) {
    return new LeafEntry(item.key(), EntryDigest.of(item.key(), record.siblings()).digest());
  }
}
