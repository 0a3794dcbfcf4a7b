package io.gramme.replica.hints;

import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The hints in flight of one pass. The window grows with each hint that a replica stores, so a
 * restarted node is not flooded.
 *
 * @param outstanding the hints in flight, by request number
 */
public record DeliveryWindow(Bounds bounds, SortedMap<Long, Sent> outstanding, Progress progress) {

  /**
   * The limits of the hints in flight.
   *
   * @param window the maximum number of hints, at least 1
   * @param windowBytes the maximum size; the last hint may exceed it
   * @param timeoutMillis the timeout of each hint
   */
  public record Bounds(int window, long windowBytes, long timeoutMillis) {
    /**
     * A large window covers a long round trip. It takes several slices, so that each stays small.
     */
    int hintsPerSlice() {
      return Math.max(32, window / 8);
    }
  }

  /**
   * A hint in flight.
   *
   * @param isStored whether a replica has stored it
   */
  record Sent(AddressedHint hint, long deadlineMillis, boolean isStored) {

    Sent stored() {
      return new Sent(hint, deadlineMillis, true);
    }
  }

  /**
   * The numbers of one pass.
   *
   * @param lastRequest the last request number
   * @param confirmed hints that a replica has stored
   * @param removed confirmed hints that this node has removed
   */
  public record Progress(long lastRequest, int confirmed, int removed) {}

  static DeliveryWindow begin(Bounds bounds, long lastRequest) {
    return new DeliveryWindow(bounds, new TreeMap<>(), new Progress(lastRequest, 0, 0));
  }

  /** Adds a hint under the next request number. */
  DeliveryWindow sending(AddressedHint hint, long nowMillis) {
    long request = progress.lastRequest() + 1;
    Sent sent = new Sent(hint, nowMillis + bounds.timeoutMillis(), false);
    return new DeliveryWindow(
            bounds, outstanding, new Progress(request, progress.confirmed(), progress.removed()))
        .with(request, sent);
  }

  /** Marks a hint as stored by a replica. */
  DeliveryWindow stored(long request) {
    Progress next =
        new Progress(progress.lastRequest(), progress.confirmed() + 1, progress.removed());
    return new DeliveryWindow(bounds, outstanding, next)
        .with(request, outstanding.get(request).stored());
  }

  /** Drops a hint that this node removes. */
  DeliveryWindow removed(long request) {
    Progress next =
        new Progress(progress.lastRequest(), progress.confirmed(), progress.removed() + 1);
    return new DeliveryWindow(bounds, without(request).outstanding(), next);
  }

  /** Drops a hint that stays for the next pass. */
  DeliveryWindow without(long request) {
    SortedMap<Long, Sent> others = new TreeMap<>(outstanding);
    others.remove(request);
    return new DeliveryWindow(bounds, others, progress);
  }

  private DeliveryWindow with(long request, Sent sent) {
    SortedMap<Long, Sent> others = new TreeMap<>(outstanding);
    others.put(request, sent);
    return new DeliveryWindow(bounds, others, progress);
  }

  /** The hint of a request, if no replica has stored it yet. */
  Optional<Sent> unstored(long request) {
    return Optional.ofNullable(outstanding.get(request)).filter(sent -> !sent.isStored());
  }

  /** The hint of a request, if a replica has stored it. */
  Optional<Sent> confirmed(long request) {
    return Optional.ofNullable(outstanding.get(request)).filter(Sent::isStored);
  }

  SortedMap<Long, Sent> matching(Predicate<Sent> condition) {
    SortedMap<Long, Sent> matching = new TreeMap<>(outstanding);
    matching.values().removeIf(condition.negate());
    return matching;
  }

  boolean isEmpty() {
    return outstanding.isEmpty();
  }

  /** Whether the window has enough room to read more hints: a slice or half of it. */
  boolean isOpen() {
    return remainingHints() > 0
        && remainingHints() >= Math.min(bounds.hintsPerSlice(), limit() / 2)
        && remainingBytes() >= bounds.windowBytes() / 2;
  }

  /** The hints that the next slice may send. */
  int remainingHints() {
    return Math.min(bounds.hintsPerSlice(), limit() - outstanding.size());
  }

  /** The bytes that may still be sent; negative if the last hint exceeded the limit. */
  long remainingBytes() {
    return bounds.windowBytes()
        - outstanding.values().stream().mapToLong(sent -> sent.hint().bytes()).sum();
  }

  private int limit() {
    return Math.min(bounds.window(), progress.confirmed() + 1);
  }
}
