package io.gramme.platform.admission;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The requests that wait for a slice. Each kind of work has its own bounded queue, and the queues
 * are served round-robin, so that no kind of work blocks another.
 *
 * <p>A request is granted with its first slice, because a costly one would never begin within its
 * timeout at a low rate. The rest of its cost is the <i>debt</i> of its kind. Other costly requests
 * wait until that is paid, so it never exceeds one cost. Requests for one slice take turns with the
 * payments, so an import does not stop a join. Not thread-safe.
 *
 * @param <A> the requester
 */
final class SliceQueue<A> {

  private static final WorkKind[] KINDS = WorkKind.values();

  /** An {@link Admission.Ask} and the time of its arrival. */
  record Request<A>(A requester, int cost, long sinceNanos, long patienceNanos) {}

  /**
   * The use of the next slice.
   *
   * @param requester empty if the slice pays a debt
   */
  record Next<A>(WorkKind kind, Optional<A> requester) {}

  private final int limit;
  private final Map<WorkKind, OfKind<A>> queues = new EnumMap<>(WorkKind.class);

  /** The kind that was served last is at the end. */
  private final List<WorkKind> turns = new ArrayList<>(List.of(KINDS));

  /**
   * @param limit maximum number of requests in each queue
   */
  SliceQueue(int limit) {
    this.limit = limit;
    for (WorkKind kind : KINDS) queues.put(kind, new OfKind<>());
  }

  /** Appends a request. Returns false if the queue of its kind is full. */
  boolean add(WorkKind kind, Request<A> request) {
    return waiting(kind) < limit && queues.get(kind).requests.add(request);
  }

  /** Removes the requests whose requesters listen no longer. */
  void removeAbandoned(long nowNanos) {
    for (OfKind<A> queue : queues.values())
      queue.requests.removeIf(it -> nowNanos - it.sinceNanos() >= it.patienceNanos());
  }

  /** Whether one of some kinds has a request or a debt. */
  boolean hasAny(Predicate<WorkKind> among) {
    return Arrays.stream(KINDS).anyMatch(kind -> among.test(kind) && queues.get(kind).needsSlice());
  }

  int waiting(WorkKind kind) {
    return queues.get(kind).requests.size();
  }

  /** Uses a slice for one of some kinds; empty if none needs it. */
  Optional<Next<A>> next(Predicate<WorkKind> among) {
    for (WorkKind kind : turns) {
      if (!among.test(kind) || !queues.get(kind).needsSlice()) continue;
      turns.remove(kind);
      turns.add(kind);
      return Optional.of(new Next<>(kind, queues.get(kind).useSlice()));
    }
    return Optional.empty();
  }

  private static final class OfKind<A> {
    private final ArrayDeque<Request<A>> requests = new ArrayDeque<>();
    private int debt;
    private boolean hasPaidLast;

    boolean needsSlice() {
      return debt > 0 || !requests.isEmpty();
    }

    Optional<A> useSlice() {
      Optional<Request<A>> granted = debt == 0 || hasPaidLast ? removeNext() : Optional.empty();
      debt += granted.map(Request::cost).orElse(0) - 1;
      hasPaidLast = granted.isEmpty();
      return granted.map(Request::requester);
    }

    private Optional<Request<A>> removeNext() {
      for (Iterator<Request<A>> all = requests.iterator(); all.hasNext(); ) {
        Request<A> request = all.next();
        if (debt > 0 && request.cost() > 1) continue;
        all.remove();
        return Optional.of(request);
      }
      return Optional.empty();
    }
  }
}
