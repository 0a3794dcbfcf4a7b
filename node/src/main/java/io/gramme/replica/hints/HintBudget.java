package io.gramme.replica.hints;

import java.util.HashMap;
import java.util.Map;

/** The size of all hints of a node, stored or being written. All buffers share it. Thread-safe. */
final class HintBudget {

  private final long bytesLimit;
  private final Map<Integer, Long> hintsPerPartition = new HashMap<>();
  private long bytes;

  HintBudget(long bytesLimit) {
    this.bytesLimit = bytesLimit;
  }

  /**
   * Adds the bytes of hints that are on disk already, even beyond the limit. A negative amount
   * corrects an earlier count.
   */
  synchronized void addStored(long amount) {
    bytes += amount;
  }

  /**
   * Reserves bytes for a hint before it is written.
   *
   * @return false if the limit does not permit it
   */
  synchronized boolean reserve(long amount) {
    if (amount > 0 && bytes + amount > bytesLimit) return false;
    bytes += amount;
    return true;
  }

  synchronized void release(long amount) {
    bytes -= amount;
  }

  /**
   * Counts a hint of a partition, or a request that may store one. Tombstones of the partition stay
   * until the count is 0.
   */
  synchronized void addHint(int partition) {
    hintsPerPartition.merge(partition, 1L, Long::sum);
  }

  synchronized void removeHint(int partition) {
    hintsPerPartition.computeIfPresent(
        partition, (p, count) -> count == 1 ? null : Long.valueOf(count - 1));
  }

  /** The number of hints in a partition that are stored, being written, or requested. */
  synchronized long hintsIn(int partition) {
    return hintsPerPartition.getOrDefault(partition, 0L);
  }

  /** The size of all hints by {@link HintRules#bytesOf}. */
  synchronized long bytes() {
    return bytes;
  }

  /** Whether no hint is stored, being written, or requested. */
  synchronized boolean isEmpty() {
    return hintsPerPartition.isEmpty();
  }
}
