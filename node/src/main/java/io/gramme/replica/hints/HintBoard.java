package io.gramme.replica.hints;

import io.gramme.core.model.NodeId;
import io.gramme.documents.HintStatus.Target;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * The state of a node's hints. Their actors write it, and any thread reads it.
 *
 * <p>A backup, a stop and a rejoin rely on the numbers, so these wait for no tick: a hint counts
 * before its write is acknowledged, and a delivery before the hint leaves the disk.
 */
final class HintBoard implements Supplier<HintsView> {

  private record Counting(boolean isCounted, boolean isRunning) {}

  private final HintBudget budget;
  private final long bytesLimit;
  private final Map<NodeId, HintUsage> usages = new ConcurrentHashMap<>();
  private final Map<NodeId, Target> descriptions = new ConcurrentHashMap<>();
  private volatile Counting counting = new Counting(false, true);
  private volatile SortedMap<NodeId, SortedSet<Integer>> pendingRepairs = new TreeMap<>();

  HintBoard(HintBudget budget, long bytesLimit) {
    this.budget = budget;
    this.bytesLimit = bytesLimit;
  }

  /** Adds a target, and returns the numbers that its buffer must keep. */
  HintUsage add(NodeId target) {
    HintUsage usage = new HintUsage(budget);
    usages.put(target, usage);
    return usage;
  }

  /** Sets the state of a target's delivery. Its numbers of hints come from the usage. */
  void describe(NodeId target, Target description) {
    descriptions.put(target, description);
  }

  void setCounting(boolean isCounted, boolean isRunning) {
    counting = new Counting(isCounted, isRunning);
  }

  void setPendingRepairs(SortedMap<NodeId, SortedSet<Integer>> byTarget) {
    pendingRepairs = byTarget;
  }

  /**
   * The order of the reads matters. A count ends after it has set the numbers, and a range repair
   * appears before the hint that it replaces disappears.
   */
  @Override
  public HintsView get() {
    Counting before = counting;
    SortedMap<NodeId, Target> targets = new TreeMap<>();
    usages.forEach((target, usage) -> {
      Target now = current(descriptions.getOrDefault(target, Target.NONE), usage);
      if (!now.equals(Target.NONE)) targets.put(target, now);
    });
    return new HintsView(
        before.isCounted(),
        before.isRunning(),
        targets,
        pendingRepairs,
        budget.bytes(),
        bytesLimit);
  }

  private static Target current(Target described, HintUsage usage) {
    long hints = usage.hints();
    return new Target(
        hints,
        usage.bytes(),
        hints == 0 ? 0 : described.oldestSinceMillis(),
        usage.delivered(),
        described.damaged(),
        described.refused(),
        described.isDelivering(),
        described.lastError(),
        described.nextAttemptMillis());
  }
}
