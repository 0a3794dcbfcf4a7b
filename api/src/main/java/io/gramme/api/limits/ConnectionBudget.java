package io.gramme.api.limits;

import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Limits the memory of connections that wait for their client outside of a {@link ByteBudget}: in a
 * TLS handshake, before a login, or inside a small frame. Thread-safe.
 *
 * <p>A refusal at the limit would let stalled clients keep all others out. The connection that has
 * waited for the longest time closes instead.
 */
public final class ConnectionBudget {

  private final long limitBytes;

  // Guarded by this. The first share has had bytes for the longest time.
  private final Set<Share> shares = new LinkedHashSet<>();
  private long taken;
  private long displaced;

  ConnectionBudget(long limitBytes) {
    this.limitBytes = limitBytes;
  }

  /**
   * The share of a new connection, without bytes.
   *
   * @param close orders the connection to close; any thread calls it, and it must not block
   */
  public Share share(Runnable close) {
    return new Share(close);
  }

  /** The bytes of all shares. */
  public synchronized long taken() {
    return taken;
  }

  /** The number of connections that had to close at the limit. */
  public synchronized long displaced() {
    return displaced;
  }

  private synchronized void change(Share share, long bytes) {
    record(share, bytes);
    while (taken > limitBytes) {
      Share oldest = shares.iterator().next();
      record(oldest, 0);
      displaced++;
      oldest.close.run();
    }
  }

  private void record(Share share, long bytes) {
    taken += bytes - share.size;
    share.size = bytes;
    if (bytes > 0) shares.add(share);
    else shares.remove(share);
  }

  /** The bytes of one connection. */
  public final class Share {

    private final Runnable close;
    private volatile long size;

    private Share(Runnable close) {
      this.close = close;
    }

    /** Sets the size; 0 ends the wait. An unchanged size takes no lock. */
    public void resize(long bytes) {
      if (bytes != size) change(this, bytes);
    }
  }
}
