package io.gramme.redis.connection;

import io.gramme.api.access.Requester;
import io.gramme.api.limits.ByteBudget;
import io.gramme.redis.resp.CommandReader;
import java.util.function.Supplier;

/**
 * The bytes of all commands, or of all replies, of one connection. They share one reservation,
 * because the budget does not count small ones, and a connection has many. Thread-safe.
 */
final class Account implements CommandReader.Memory {

  /** The largest reply and the value that exceeds it. A connection has this in any heap. */
  private static final long MIN_BYTES = 20 << 20;

  private final ByteBudget budget;
  private final Supplier<Requester> client;
  private ByteBudget.Reservation reservation;
  private long bytes;

  Account(ByteBudget budget, Supplier<Requester> client) {
    this.budget = budget;
    this.client = client;
    this.reservation = budget.open(client);
  }

  @Override
  public synchronized boolean reserve(long more) {
    // The budget lets the only reservation of a client have any size.
    long maxBytes = Math.max(MIN_BYTES, 2 * budget.limitBytes());
    boolean hasRoom = bytes + more <= maxBytes && reservation.resize(bytes + more);
    if (hasRoom) bytes += more;
    return hasRoom;
  }

  @Override
  public synchronized void release(long fewer) {
    boolean wasLarge = bytes > ByteBudget.LARGE_BYTES;
    bytes -= fewer;
    reservation.resize(bytes);
    // A reservation keeps its first client, and the connection can change its user.
    if (wasLarge && bytes <= ByteBudget.LARGE_BYTES) reservation = budget.open(client);
  }

  synchronized long bytes() {
    return bytes;
  }

  /** The part of one reply. Thread-safe. */
  final class Part {

    private long size;
    private boolean isReleased;

    /** Returns false, and changes nothing, without room. */
    synchronized boolean resize(long wanted) {
      if (isReleased || wanted > size && !reserve(wanted - size)) return false;
      if (wanted < size) Account.this.release(size - wanted);
      size = wanted;
      return true;
    }

    /** Frees the part. It cannot grow afterwards. */
    synchronized void release() {
      resize(0);
      isReleased = true;
    }
  }
}
