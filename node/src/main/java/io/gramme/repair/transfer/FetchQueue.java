package io.gramme.repair.transfer;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Limits the number of partitions that this node fetches at the same time, in the order of their
 * requests. Not thread-safe.
 */
final class FetchQueue {

  private int limit;
  private final Set<Integer> fetching = new LinkedHashSet<>();
  private final Set<Integer> waiting = new LinkedHashSet<>();

  FetchQueue(int limit) {
    this.limit = limit;
  }

  /** Replaces the limit. Partitions that are being fetched continue. */
  void changeLimit(int newLimit) {
    limit = newLimit;
  }

  /** Adds a partition, unless it is already in the queue. */
  void add(int partition) {
    if (!fetching.contains(partition)) waiting.add(partition);
  }

  /** Removes a partition that is no longer fetched. */
  void release(int partition) {
    fetching.remove(partition);
    waiting.remove(partition);
  }

  /** The partitions that can be fetched from now on. */
  List<Integer> next() {
    List<Integer> next = new ArrayList<>();
    for (int partition : List.copyOf(waiting)) {
      if (fetching.size() >= limit) break;
      waiting.remove(partition);
      fetching.add(partition);
      next.add(partition);
    }
    return next;
  }
}
