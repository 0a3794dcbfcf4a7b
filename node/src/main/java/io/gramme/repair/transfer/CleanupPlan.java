package io.gramme.repair.transfer;

import io.gramme.core.model.NodeId;
import io.gramme.core.ring.Ring;
import io.gramme.core.ring.Stage;
import io.gramme.documents.TransferStatus.Outgoing;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;

/**
 * Decides which partition to check next for records that this node no longer replicates. It covers
 * all settled partitions that this node does not own. Each is checked when it settles, and then
 * regularly, because a node with an old ring can still send such records, and they prevent reaping.
 * Not thread-safe.
 */
final class CleanupPlan {

  private static final long MAX_CHECK_EVERY_MILLIS = 600_000;
  private static final long MAX_BACK_OFF_MILLIS = 60_000;

  /**
   * The state of one partition.
   *
   * @param isChecked whether it was checked since it settled
   * @param hasRemaining whether it still stores such records
   * @param failures number of consecutive failures
   */
  private record PartitionState(
      boolean isChecked, boolean hasRemaining, int failures, long dueMillis, String lastError) {}

  private final long backOffMillis;
  private final long checkEveryMillis;
  private final Map<Integer, PartitionState> states = new TreeMap<>();
  private Optional<Ring> ring = Optional.empty();

  CleanupPlan(long backOffMillis, long checkEveryMillis) {
    this.checkEveryMillis = Math.min(checkEveryMillis, MAX_CHECK_EVERY_MILLIS);
    this.backOffMillis = backOffMillis;
  }

  /** Updates the partitions after a change of the ring or of a transfer stage. */
  void onRing(Ring now, NodeId self) {
    boolean isSame = ring.filter(before -> before.id().equals(now.id())).isPresent();
    if (!isSame) states.clear();
    ring = Optional.of(now);
    for (int partition = 0; partition < now.partitions(); partition++) {
      boolean mayHaveExtra = now.stage(partition) == Stage.SETTLED && now.rank(partition, self) > 0;
      if (mayHaveExtra) states.putIfAbsent(partition, new PartitionState(false, false, 0, 0, ""));
    }
  }

  /**
   * The partition that has been due for the longest time, if any. A time beyond the longest pause
   * was set before the clock was turned back, and is due too.
   */
  OptionalInt next(long nowMillis) {
    long latestMillis = nowMillis + Math.max(checkEveryMillis, MAX_BACK_OFF_MILLIS);
    int next = -1;
    long due = Long.MAX_VALUE;
    for (Map.Entry<Integer, PartitionState> each : states.entrySet()) {
      long millis = each.getValue().dueMillis();
      if (millis > nowMillis && millis <= latestMillis || millis >= due) continue;
      next = each.getKey();
      due = millis;
    }
    return next < 0 ? OptionalInt.empty() : OptionalInt.of(next);
  }

  /**
   * Records the result of a check.
   *
   * @param hasRemaining whether the partition may still store such records
   * @param lastError the reason; empty if it stores none
   */
  void onChecked(int partition, boolean hasRemaining, String lastError, long nowMillis) {
    PartitionState before = states.get(partition);
    if (before == null) return;
    int failures = hasRemaining ? Math.min(before.failures() + 1, 16) : 0;
    long pause =
        hasRemaining ? Math.min(backOffMillis << failures, MAX_BACK_OFF_MILLIS) : checkEveryMillis;
    states.put(
        partition, new PartitionState(true, hasRemaining, failures, nowMillis + pause, lastError));
  }

  /**
   * The progress for operators.
   *
   * @param cleanedUp number of deleted records
   */
  Outgoing view(long cleanedUp) {
    int notChecked = 0;
    int unfinished = 0;
    String lastError = "";
    for (PartitionState each : states.values()) {
      if (!each.isChecked()) notChecked++;
      if (each.hasRemaining()) unfinished++;
      if (each.hasRemaining() && lastError.isEmpty()) lastError = each.lastError();
    }
    return new Outgoing(notChecked, unfinished, cleanedUp, lastError);
  }
}
