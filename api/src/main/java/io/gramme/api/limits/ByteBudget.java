package io.gramme.api.limits;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

/**
 * Limits the bytes that requests, or responses, occupy in the memory of the node. {@link
 * MemoryBudget} lists what counts. Thread-safe.
 *
 * <p>Up to 16 KiB need no reservation: each connection has at most one request or response, so that
 * the number of connections bounds them. A single large one is always accepted, even above the
 * limit.
 */
public final class ByteBudget {

  /** The size above which a request or response counts. */
  public static final int LARGE_BYTES = 16 << 10;

  private final long limitBytes;
  private final AtomicLong taken = new AtomicLong();
  private final LongAdder rejected = new LongAdder();

  /**
   * @param bytes the limit
   */
  public ByteBudget(long bytes) {
    this.limitBytes = bytes;
  }

  /** Reserves bytes. Empty, and nothing is reserved, above the limit. */
  public Optional<Reservation> take(long bytes) {
    Reservation reservation = new Reservation();
    return reservation.resize(bytes) ? Optional.of(reservation) : Optional.empty();
  }

  /** The number of reserved bytes. */
  public long taken() {
    return taken.get();
  }

  /** The number of rejected reservations. */
  public long rejected() {
    return rejected.sum();
  }

  /** The sentence for a request that is rejected at the limit. */
  public String refusal() {
    return "overloaded: the requests or the responses of this node hold "
        + limitBytes
        + " bytes, half of gramme.http.bytes-in-flight-limit; try again, or at another node";
  }

  /**
   * Reserves more bytes.
   *
   * @param own the bytes that the same reservation has already
   */
  private boolean add(long bytes, long own) {
    long before = taken.getAndAdd(bytes);
    if (before <= own || before + bytes <= limitBytes) return true;
    taken.addAndGet(-bytes);
    rejected.increment();
    return false;
  }

  /** The bytes that one request or response occupies until it releases them. Thread-safe. */
  public final class Reservation {

    private long size;
    private boolean isReleased;

    /** Changes the size to {@code bytes}. Returns false, and changes nothing, above the limit. */
    public synchronized boolean resize(long bytes) {
      long wanted = bytes <= LARGE_BYTES ? 0 : bytes;
      if (isReleased) return wanted == 0;
      if (wanted > size && !add(wanted - size, size)) return false;
      if (wanted < size) taken.addAndGet(wanted - size);
      size = wanted;
      return true;
    }

    /** Releases all bytes. Later calls have no effect. */
    public synchronized void release() {
      resize(0);
      isReleased = true;
    }
  }
}
