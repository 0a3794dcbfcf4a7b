package io.gramme.request.consensus;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import io.gramme.core.model.Key;
import io.gramme.request.coordination.Refusal;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Gives each key to one round of this node at a time, in the order of arrival. Two rounds for one
 * key would reject each other's ballots. Thread-safe.
 */
final class KeyQueues {

  /** The place of one request. It is compared by identity. */
  static final class Place {

    private final Key key;
    private final KeyOperation operation;
    private final long bytes;
    private final long endNanos;
    private final Runnable onTurn;
    private volatile boolean isConfirmed;
    private volatile boolean isTaken;
    private volatile Optional<Decision> outcome = Optional.empty();

    /**
     * @param endNanos end of the request, by the monotonic clock
     * @param onTurn runs when the place gets the key or an {@link #outcome}, or is released, in the
     *     thread of another request; it must not block
     */
    Place(Key key, KeyOperation operation, long endNanos, Runnable onTurn) {
      this.key = key;
      this.operation = operation;
      this.bytes = operation.bytes();
      this.endNanos = endNanos;
      this.onTurn = onTurn;
    }

    /** Lets another round take the change of this place. */
    void confirm() {
      isConfirmed = true;
    }

    /** Passes the outcome to the request of a taken place. */
    void complete(Decision decision) {
      outcome = Optional.of(decision);
      onTurn.run();
    }

    KeyOperation operation() {
      return operation;
    }

    /** Whether another round runs the change. The result is final once the place has left. */
    boolean isTaken() {
      return isTaken;
    }

    Optional<Decision> outcome() {
      return outcome;
    }

    /** A read precedes the next attempt of a compare-and-set. */
    private boolean isRival() {
      return operation.excludesRivals() || operation instanceof KeyOperation.Read;
    }

    private boolean canShare() {
      return isConfirmed && operation instanceof KeyOperation.Change change && !change.isAlone();
    }
  }

  private final ConsensusLimits limits;

  /** The first place of a queue has the key. No queue is empty. */
  private final Map<Key, Deque<Place>> queues = new HashMap<>();

  /** See {@link #hold}. Their runners leave after a short time at the latest. */
  private final ListMultimap<Key, Place> held = ArrayListMultimap.create();

  private int waiting;
  private long waitingBytes;

  KeyQueues(ConsensusLimits limits) {
    this.limits = limits;
  }

  /**
   * Adds a place, or returns the limit that it would exceed. A place that has the key at once is
   * not notified, and no limit applies to it.
   */
  synchronized Optional<Refusal> enter(Place place) {
    Deque<Place> queue = queues.computeIfAbsent(place.key, key -> new ArrayDeque<>(2));
    if (!queue.isEmpty()) {
      if (queue.size() > limits.waitingPerKey())
        return full(limits.waitingPerKey() + " requests wait for this key");
      if (waiting >= limits.waiting())
        return full(limits.waiting() + " requests wait for the consensus rounds of their keys");
      if (waitingBytes + place.bytes > limits.waitingBytes())
        return full(waitingBytes + " bytes of values wait for the consensus rounds of their keys");
      count(place, 1);
    }
    queue.add(place);
    return Optional.empty();
  }

  synchronized boolean hasTurn(Place place) {
    Deque<Place> queue = queues.get(place.key);
    return queue != null && queue.peek() == place;
  }

  /**
   * Removes the changes that share the round of the place with the key, and returns them in their
   * order. They pass other requests, which are concurrent with them. A round that ends soon takes
   * no change that has much more time, because its end would be theirs.
   */
  synchronized List<Place> takeChanges(Place first, long nowNanos) {
    if (!first.canShare() || !hasTurn(first)) return List.of();
    List<Place> taken = new ArrayList<>();
    long bytes = 0;
    Iterator<Place> places = queues.get(first.key).iterator();
    while (places.hasNext() && taken.size() + 1 < ChangeBatch.MAX_CHANGES) {
      Place next = places.next();
      long neededNanos = Math.min(limits.phase().toNanos(), (next.endNanos - nowNanos) / 2);
      if (next == first || !next.canShare() || first.endNanos - nowNanos < neededNanos) continue;
      bytes += next.bytes;
      if (bytes > ChangeBatch.MAX_BYTES) break;
      places.remove();
      count(next, -1);
      next.isTaken = true;
      taken.add(next);
    }
    return taken;
  }

  /**
   * Passes the key of a successful compare-and-set on, if a rival waits for it. The place is then
   * <i>held</i>, so that its client does not compete again yet. Each request that leaves no rival
   * behind releases the oldest held place. Few clients therefore compete at a time, and in turns.
   *
   * @return false, without a change, if no rival waits
   */
  boolean hold(Place winner) {
    Optional<Place> next = moveToHeld(winner);
    next.ifPresent(it -> it.onTurn.run());
    return next.isPresent();
  }

  synchronized boolean isHeld(Place place) {
    return held.containsEntry(place.key, place);
  }

  /** Removes a place, and notifies the one that gets the key, and the one that is released. */
  void leave(Place place) {
    for (Place each : afterLeaving(place)) each.onTurn.run();
  }

  private synchronized Optional<Place> moveToHeld(Place place) {
    if (!hasTurn(place) || !hasRivalOf(place)) return Optional.empty();
    held.put(place.key, place);
    return remove(place);
  }

  private synchronized List<Place> afterLeaving(Place place) {
    if (held.remove(place.key, place) || !queues.containsKey(place.key)) return List.of();
    List<Place> notified = new ArrayList<>(0);
    if (held.containsKey(place.key) && queues.get(place.key).contains(place) && !hasRivalOf(place))
      notified.add(held.get(place.key).removeFirst());
    remove(place).ifPresent(notified::add);
    return notified;
  }

  private boolean hasRivalOf(Place place) {
    for (Place other : queues.get(place.key)) if (other != place && other.isRival()) return true;
    return false;
  }

  private synchronized Optional<Place> remove(Place place) {
    Deque<Place> queue = queues.get(place.key);
    if (queue == null) return Optional.empty();
    if (queue.peek() != place) {
      if (queue.remove(place)) count(place, -1);
      return Optional.empty();
    }
    queue.remove();
    if (queue.isEmpty()) queues.remove(place.key);
    else count(queue.element(), -1);
    return Optional.ofNullable(queue.peek());
  }

  private void count(Place place, int sign) {
    waiting += sign;
    waitingBytes += sign * place.bytes;
  }

  private static Optional<Refusal> full(String what) {
    return Optional.of(new Refusal.Overloaded(what));
  }
}
