package io.gramme.platform.admission;

import java.util.ArrayDeque;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;

/**
 * The requests that wait for a slice. Each kind of work has its own bounded queue, and the queues
 * are served round-robin, so that no kind of work blocks another. Not thread-safe.
 *
 * @param <A> the requester
 */
final class SliceQueue<A> {

  private static final WorkKind[] KINDS = WorkKind.values();

  /** The request that receives the next slice. */
  record Next<A>(WorkKind kind, A requester) {}

  private final int limit;
  private final Map<WorkKind, ArrayDeque<A>> queues = new EnumMap<>(WorkKind.class);
  private int nextKind;

  /**
   * @param limit maximum number of requests in each queue
   */
  SliceQueue(int limit) {
    this.limit = limit;
    for (WorkKind kind : KINDS) queues.put(kind, new ArrayDeque<>());
  }

  /** Appends a request. Returns false if the queue of its kind is full. */
  boolean add(WorkKind kind, A requester) {
    ArrayDeque<A> queue = queues.get(kind);
    return queue.size() < limit && queue.add(requester);
  }

  boolean isEmpty() {
    return queues.values().stream().allMatch(ArrayDeque::isEmpty);
  }

  int waiting(WorkKind kind) {
    return queues.get(kind).size();
  }

  /** Removes and returns the next request; empty if there is none. */
  Optional<Next<A>> next() {
    for (int i = 0; i < KINDS.length; i++) {
      WorkKind kind = KINDS[(nextKind + i) % KINDS.length];
      ArrayDeque<A> queue = queues.get(kind);
      if (queue.isEmpty()) continue;
      nextKind = (kind.ordinal() + 1) % KINDS.length;
      return Optional.of(new Next<>(kind, queue.removeFirst()));
    }
    return Optional.empty();
  }
}
