package io.gramme.request.coordination.running;

import io.gramme.request.coordination.Refusal;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the requests of a node and the bytes of the large values that they hold. Thread-safe.
 *
 * <p>Requests whose clients wait and answered requests that wait for late replicas have separate
 * limits of the same size. Slow replicas therefore do not block new clients.
 *
 * <p>Large values count in bytes until the request ends: a write holds its value and then the whole
 * record, a read the answers of the replicas. A read reserves the memory before it requests a
 * value, so that undelivered answers are limited too.
 */
final class RequestLimiter {

  /**
   * Answered requests beyond their limit do not end at once, because they still store hints. All
   * requests together are limited to this multiple.
   */
  private static final int TOTAL_FACTOR = 3;

  private volatile int limit;
  private volatile long bytesLimit;
  private final AtomicInteger waiting = new AtomicInteger();
  private final AtomicInteger listening = new AtomicInteger();
  private final AtomicLong bytes = new AtomicLong();

  /**
   * @param limit number of requests whose clients wait, and of answered requests that wait for
   *     replicas
   * @param bytesLimit bytes that all requests hold; a single value may be larger
   */
  RequestLimiter(int limit, long bytesLimit) {
    change(limit, bytesLimit);
  }

  /** Replaces the limits. Requests that have a permit keep it. */
  void change(int newLimit, long newBytesLimit) {
    limit = newLimit;
    bytesLimit = newBytesLimit;
  }

  /** The bytes of large values that requests hold. */
  long bytes() {
    return bytes.get();
  }

  /** The refusal when the byte limit is reached. */
  Refusal bytesLimitReached() {
    return new Refusal.Overloaded(
        "memory limit reached: the requests of this node hold "
            + bytesLimit
            + " bytes of values. Retry, or use another node");
  }

  /** A permit for one more request, or empty if the limit is reached. */
  Optional<Permit> admit() {
    int clients = waiting.get();
    boolean isFull =
        clients >= limit || (long) clients + listening.get() >= (long) limit * TOTAL_FACTOR;
    if (isFull) return Optional.empty();
    waiting.incrementAndGet();
    return Optional.of(new Permit());
  }

  private enum Phase {
    WAITING,
    LISTENING,
    ENDED
  }

  /** One request's share of the limits. */
  final class Permit {

    private volatile Phase phase = Phase.WAITING;

    /** Changed under the lock, because the replica of a write adds to it. */
    private volatile long heldBytes;

    private Runnable onRelease = () -> {};

    /** Sets an action that runs once, with the first {@link #release}. */
    void whenReleased(Runnable action) {
      onRelease = action;
    }

    /** The refusal when the byte limit is reached. */
    Refusal bytesLimitReached() {
      return RequestLimiter.this.bytesLimitReached();
    }

    /**
     * Counts a value until the request ends. Small values do not count. The request must not have
     * ended.
     *
     * @return false, without counting, if the limit is reached
     */
    boolean hold(long size) {
      return received(size, 0);
    }

    /**
     * Counts the record of a write in place of its value. A small value can have large siblings.
     *
     * @return false, without a change, if the limit is reached
     */
    boolean holdRecord(long size) {
      if (size <= PeerByteBudget.LARGE_BYTES) return true;
      synchronized (this) {
        if (phase == Phase.ENDED || size <= heldBytes) return true;
        boolean isAlone = bytes.get() == heldBytes;
        return exchange(0, size - heldBytes, isAlone ? Long.MAX_VALUE : bytesLimit);
      }
    }

    /**
     * Reserves memory for a response that may be large.
     *
     * @param isOptional whether the request can do without it; half of the limit then stays free
     * @return false, without a reservation, if the limit is reached
     */
    boolean reserve(long size, boolean isOptional) {
      return exchange(0, size, isOptional ? bytesLimit / 2 : bytesLimit);
    }

    /**
     * Replaces a reservation by the size of the response.
     *
     * @param reserved reserved bytes; 0 without a reservation
     * @return false, without counting, if the limit is reached
     */
    boolean received(long size, long reserved) {
      return exchange(reserved, size <= PeerByteBudget.LARGE_BYTES ? 0 : size, bytesLimit);
    }

    /** A single value is always accepted, whatever its size. */
    private synchronized boolean exchange(long reserved, long size, long max) {
      if (size == reserved) return true;
      long others = bytes.getAndAdd(size - reserved) - reserved;
      boolean fits = size < reserved || others <= 0 || others + size <= max;
      if (!fits) bytes.addAndGet(-size);
      heldBytes += (fits ? size : 0) - reserved;
      return fits;
    }

    /**
     * Records that the client has its reply. The request's actor calls it at most once. Half of the
     * byte limit stays free for clients that wait, so answered requests with large values must end
     * when all requests hold more than the other half.
     *
     * @return whether the request may wait for late replicas
     */
    boolean clientAnswered() {
      phase = Phase.LISTENING;
      waiting.decrementAndGet();
      boolean hasRoom = heldBytes == 0 || bytes.get() <= bytesLimit / 2;
      return listening.incrementAndGet() <= limit && hasRoom;
    }

    /**
     * Releases the permit. The request's actor calls it, and the coordinators call it again when
     * the actor has stopped, because it may have failed.
     */
    void release() {
      if (phase == Phase.ENDED) return;
      (phase == Phase.WAITING ? waiting : listening).decrementAndGet();
      synchronized (this) {
        if (heldBytes > 0) bytes.addAndGet(-heldBytes);
        phase = Phase.ENDED;
      }
      onRelease.run();
    }
  }
}
