package io.gramme.api.limits;

import io.gramme.api.access.Requester;
import java.util.HashMap;
import java.util.Map;

/**
 * A number of bytes or places that clients share, and of which each leaves room for the others.
 * Thread-safe.
 *
 * <p>Up to the limit, any client receives what it requests. Above the limit lies a margin, in which
 * a client may hold at most as much as stays free. Beside a client that holds the whole limit, a
 * second one can therefore take half of the margin, a third one a quarter, and so on.
 */
public final class SharedLimit {

  private final long limit;
  private final long margin;

  // Guarded by this. A client without bytes or places has no entry, which bounds the map.
  private final Map<Requester, Long> held = new HashMap<>();
  private long taken;

  /** What a client holds above the limit. It does not use up the margin of the others. */
  private long excess;

  /** A limit with a margin of half its size. */
  public SharedLimit(long limit) {
    this(limit, Long.MAX_VALUE);
  }

  /** A limit with a margin of half its size, but of at most {@code maxMargin}. */
  public SharedLimit(long limit, long maxMargin) {
    this.limit = limit;
    this.margin = Math.min(limit / 2, maxMargin);
  }

  /** Adds to what a client holds. Returns false, and adds nothing, if the client has no room. */
  public synchronized boolean tryAdd(Requester client, long amount) {
    long freeAfter = capacity() - (taken - excess) - amount;
    boolean fits = taken + amount <= limit || heldBy(client) + amount <= freeAfter;
    if (fits) add(client, amount);
    return fits;
  }

  /**
   * As {@link #tryAdd}, but the only request of a client may have any size, while all other clients
   * together hold at most half of the margin.
   *
   * @param own the part of the client's amount that the same request holds already
   */
  synchronized boolean tryGrow(Requester client, long amount, long own) {
    if (heldBy(client) > own || taken - own > margin / 2) return tryAdd(client, amount);
    add(client, amount);
    return true;
  }

  /** Adds to what a client holds, also without room. */
  public synchronized void add(Requester client, long amount) {
    long after = held.merge(client, amount, Long::sum);
    if (after == 0) held.remove(client);
    taken += amount;
    excess += Math.max(0, after - limit) - Math.max(0, after - amount - limit);
  }

  /** Frees a part of what a client holds. */
  public void remove(Requester client, long amount) {
    add(client, -amount);
  }

  /** What all clients hold. */
  public synchronized long taken() {
    return taken;
  }

  /** The limit and its margin. */
  public long capacity() {
    return limit + margin;
  }

  /** The number of clients that hold something. */
  synchronized int clients() {
    return held.size();
  }

  private long heldBy(Requester client) {
    return held.getOrDefault(client, 0L);
  }
}
