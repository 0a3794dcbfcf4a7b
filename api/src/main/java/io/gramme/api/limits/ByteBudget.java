package io.gramme.api.limits;

import io.gramme.api.access.Requester;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;

/**
 * Limits the bytes that requests, or responses, occupy in the memory of the node. {@link
 * MemoryBudget} lists what counts, and {@link SharedLimit} divides it among clients. Thread-safe.
 *
 * <p>Up to 16 KiB need no reservation, and take no shared lock: each connection has at most one
 * request or response, so that the number of connections bounds them. A single large one is
 * accepted even above the limit.
 */
public final class ByteBudget {

  /** The size above which a request or response counts. */
  public static final int LARGE_BYTES = 16 << 10;

  private final long limitBytes;
  private final SharedLimit shared;
  private final LongAdder rejected = new LongAdder();

  /**
   * @param bytes the limit
   */
  public ByteBudget(long bytes) {
    this.limitBytes = bytes;
    this.shared = new SharedLimit(bytes);
  }

  /**
   * A reservation without bytes.
   *
   * @param client is called once, when the reservation first becomes large
   */
  public Reservation open(Supplier<Requester> client) {
    return new Reservation(client);
  }

  /** The limit, without its margin. */
  public long limitBytes() {
    return limitBytes;
  }

  /** The number of reserved bytes. */
  public long taken() {
    return shared.taken();
  }

  /** The number of rejected reservations. */
  public long rejected() {
    return rejected.sum();
  }

  /** The bytes that one request or response occupies until it releases them. Thread-safe. */
  public final class Reservation {

    private final Supplier<Requester> client;
    private Optional<Requester> holder = Optional.empty();
    private long size;
    private boolean isReleased;

    private Reservation(Supplier<Requester> client) {
      this.client = client;
    }

    /** Changes the size to {@code bytes}. Returns false, and changes nothing, without room. */
    public synchronized boolean resize(long bytes) {
      long wanted = bytes <= LARGE_BYTES ? 0 : bytes;
      if (wanted == size) return true;
      if (isReleased) return false;
      if (holder.isEmpty()) holder = Optional.of(client.get());
      if (wanted < size) {
        shared.remove(holder.get(), size - wanted);
      } else if (!shared.tryGrow(holder.get(), wanted - size, size)) {
        rejected.increment();
        return false;
      }
      size = wanted;
      return true;
    }

    /** Releases all bytes. Later calls have no effect. */
    public synchronized void release() {
      resize(0);
      isReleased = true;
    }

    /** The sentence for a request that found no room. */
    public String refusal() {
      return "overloaded: the requests or the responses of this node hold "
          + limitBytes
          + " bytes, half of gramme.http.bytes-in-flight-limit; try again, or at another node";
    }
  }
}
