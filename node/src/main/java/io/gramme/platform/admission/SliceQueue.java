package io.gramme.platform.admission;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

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

  /** The kind that was served last is at the end. */
  private final List<WorkKind> turns = new ArrayList<>(List.of(KINDS));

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

  boolean hasAny(Predicate<WorkKind> among) {
    return Arrays.stream(KINDS).anyMatch(kind -> among.test(kind) && waiting(kind) > 0);
  }

  int waiting(WorkKind kind) {
    return queues.get(kind).size();
  }

  /** Removes and returns the next request of some kinds; empty if there is none. */
  Optional<Next<A>> next(Predicate<WorkKind> among) {
    for (WorkKind kind : turns) {
      if (!among.test(kind) || waiting(kind) == 0) continue;
      turns.remove(kind);
      turns.add(kind);
      return Optional.of(new Next<>(kind, queues.get(kind).removeFirst()));
    }
    return Optional.empty();
  }
}
