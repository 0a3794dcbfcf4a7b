package io.gramme.request.consensus;

import io.gramme.core.model.Key;
import io.gramme.request.coordination.Refusal;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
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
    private final long bytes;
    private final Runnable onTurn;

    /**
     * @param bytes size of the value that the request holds while it waits
     * @param onTurn runs in the thread of the request before this one; it must not block
     */
    Place(Key key, long bytes, Runnable onTurn) {
      this.key = key;
      this.bytes = bytes;
      this.onTurn = onTurn;
    }
  }

  private final ConsensusLimits limits;

  /** The first place of a queue has the key. No queue is empty. */
  private final Map<Key, Deque<Place>> queues = new HashMap<>();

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
        return full(limits.waiting() + " requests wait for the keys of consistent types");
      if (waitingBytes + place.bytes > limits.waitingBytes())
        return full(waitingBytes + " bytes of values wait for the keys of consistent types");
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
   * Moves the place that has the key behind all that wait, and notifies the first of them.
   *
   * @return false, without a change, if none waits
   */
  boolean moveToEnd(Place place) {
    Optional<Place> next = rotate(place);
    next.ifPresent(it -> it.onTurn.run());
    return next.isPresent();
  }

  /** Removes a place, if it is in a queue, and notifies the one that gets the key. */
  void leave(Place place) {
    remove(place).ifPresent(next -> next.onTurn.run());
  }

  private synchronized Optional<Place> rotate(Place place) {
    if (!hasTurn(place) || queues.get(place.key).size() == 1) return Optional.empty();
    Optional<Place> next = remove(place);
    queues.get(place.key).add(place);
    count(place, 1);
    return next;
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
