package io.gramme.replica.hints;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The exact number and size of one target's hints, also while writes are in flight.
 *
 * <p>Several writes of one hint may be in flight, and each may fail. Until all have ended, the hint
 * counts with the largest size that any of them can leave. The budget of the node therefore holds
 * in every case. A removed hint counts until the removal is on disk.
 *
 * <p>After a failed write the content on disk is uncertain. It is certain again after another write
 * of the hint succeeds.
 *
 * <p>One thread changes it. Any thread can read the numbers of hints, bytes and deliveries.
 */
final class HintUsage {

  /**
   * The maximum number of uncertain hints. At the limit the target accepts no writes until some are
   * certain again.
   */
  static final int MAX_UNCERTAIN = 1_000;

  /**
   * The writes of one hint that are in flight.
   *
   * @param reserved the maximum size that the hint can have afterwards, in bytes
   * @param inFlight the number of writes
   * @param lastBytes the size after the last write, 0 for a removal
   * @param isUncertain whether a write failed
   */
  private record WriteState(long reserved, int inFlight, long lastBytes, boolean isUncertain) {}

  private final HintBudget budget;
  private final Map<HintPosition, WriteState> writing = new HashMap<>();
  private final Map<Integer, Long> hints = new HashMap<>();
  private final AtomicLong total = new AtomicLong();
  private final AtomicLong bytes = new AtomicLong();
  private final AtomicLong delivered = new AtomicLong();

  /** A hint whose removal has failed is sent again, and counts once. At most one entry per hint. */
  private final Set<HintPosition> deliveredAndStored = new HashSet<>();

  private int uncertainHints;
  private boolean isCounted;

  HintUsage(HintBudget budget) {
    this.budget = budget;
  }

  /**
   * Corrects the sums after a scan of all hints.
   *
   * @throws IllegalStateException if writes are in flight
   */
  void onCounted(HintCounter counter) {
    if (!isIdle()) throw new IllegalStateException("hints are being written");
    budget.addStored(counter.bytes() - bytes.getAndSet(counter.bytes()));
    Set<Integer> partitions = new TreeSet<>(hints.keySet());
    partitions.addAll(counter.hints().keySet());
    for (int partition : partitions) {
      long added = counter.hints().getOrDefault(partition, 0L) - hints.getOrDefault(partition, 0L);
      for (long i = 0; i < added; i++) addHint(partition);
      for (long i = added; i < 0; i++) removeHint(partition);
    }
    isCounted = true;
  }

  /** There are no hints of earlier starts. */
  void onNothingToCount() {
    isCounted = true;
  }

  /** Whether the hints of earlier starts are included. */
  boolean isCounted() {
    return isCounted;
  }

  /** Whether no write is in flight and no hint is uncertain. */
  boolean isIdle() {
    return writing.isEmpty();
  }

  /**
   * Begins a write.
   *
   * @param before the size of the stored hint, 0 if there is none
   * @param after the size of the new hint, 0 for a removal
   * @return false if the budget of the node has no room; then nothing has changed
   */
  boolean begin(HintPosition position, long before, long after) {
    WriteState state = writing.getOrDefault(position, new WriteState(before, 0, before, false));
    long added = Math.max(0, after - state.reserved());
    if (!budget.reserve(added)) return false;
    if (state.reserved() == 0 && after > 0) addHint(position.partition());
    if (after > 0) deliveredAndStored.remove(position);
    bytes.addAndGet(added);
    writing.put(
        position,
        new WriteState(state.reserved() + added, state.inFlight() + 1, after, state.isUncertain()));
    return true;
  }

  /** Ends a write. If it failed, the hint becomes uncertain. */
  void end(HintPosition position, boolean isStored) {
    WriteState state = writing.get(position);
    if (state == null) return;
    int inFlight = state.inFlight() - 1;
    boolean isUncertain = state.isUncertain() || !isStored;
    if (isUncertain && !state.isUncertain()) uncertainHints++;
    if (inFlight == 0 && !isUncertain) release(position, state);
    else
      writing.put(
          position, new WriteState(state.reserved(), inFlight, state.lastBytes(), isUncertain));
  }

  private void release(HintPosition position, WriteState state) {
    long unused = state.reserved() - state.lastBytes();
    budget.release(unused);
    bytes.addAndGet(-unused);
    writing.remove(position);
    if (state.lastBytes() == 0) deliveredAndStored.remove(position);
    if (state.reserved() > 0 && state.lastBytes() == 0) removeHint(position.partition());
  }

  private void addHint(int partition) {
    budget.addHint(partition);
    total.incrementAndGet();
    hints.merge(partition, 1L, Long::sum);
  }

  private void removeHint(int partition) {
    budget.removeHint(partition);
    total.decrementAndGet();
    hints.computeIfPresent(partition, (p, count) -> count == 1 ? null : Long.valueOf(count - 1));
  }

  /** The positions of some uncertain hints that have no write in flight. */
  List<HintPosition> uncertain(int limit) {
    return writing.entrySet().stream()
        .filter(each -> each.getValue().isUncertain() && each.getValue().inFlight() == 0)
        .limit(limit)
        .map(Map.Entry::getKey)
        .toList();
  }

  /**
   * Begins another write of an uncertain hint with its stored content. The result of that write
   * decides.
   *
   * @param found the size of the stored hint, 0 if there is none
   */
  void beginRewrite(HintPosition position, long found) {
    WriteState state = writing.get(position);
    uncertainHints--;
    writing.put(position, new WriteState(state.reserved(), state.inFlight() + 1, found, false));
  }

  /** Whether too many hints are uncertain to accept writes. */
  boolean isBlocked() {
    return uncertainHints >= MAX_UNCERTAIN;
  }

  /** The number of hints, with those being written or removed. */
  long hints() {
    return total.get();
  }

  long bytes() {
    return bytes.get();
  }

  /** A replica has confirmed a hint, whose removal now begins. */
  void onDelivered(HintPosition position) {
    if (deliveredAndStored.add(position)) delivered.incrementAndGet();
  }

  long delivered() {
    return delivered.get();
  }
}
