package io.gramme.request.coordination.running;

import io.gramme.core.model.NodeId;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the bytes of large values that peers have not acknowledged. Thread-safe.
 *
 * <p>Messages to a slow peer wait in the transport's queue, which limits their number but not their
 * bytes. That is sufficient for small values, so only large ones are counted. A reservation ends
 * when the peer responds, at its deadline, or when another process runs at the peer's place. It
 * does not end when the peer is only unreachable: the messages are then still in memory.
 */
final class PeerByteBudget {

  /** Larger values are counted. */
  static final long LARGE_BYTES = 16 << 10;

  /** One peer may use this fraction of the limit. */
  private static final int PEER_DIVISOR = 2;

  private static final long LOG_EVERY_MILLIS = 60_000;
  private static final long MEBIBYTE = 1 << 20;
  private static final Logger LOG = LoggerFactory.getLogger(PeerByteBudget.class);

  private record Reservation(long bytes, long untilMillis) {

    Reservation and(Reservation other) {
      return new Reservation(bytes + other.bytes, Math.max(untilMillis, other.untilMillis));
    }
  }

  private static final class PeerUsage {
    private final Map<Long, Reservation> byRequest = new HashMap<>();
    private long bytes;
    private long loggedMillis = Long.MIN_VALUE;
  }

  private final long limit;
  private final LongSupplier wallMillis;
  private final Map<NodeId, PeerUsage> usages = new HashMap<>();

  /**
   * The bytes for all peers. Read without the lock, so that responses to small messages need none.
   */
  private volatile long bytes;

  /**
   * @param limit bytes for all peers together; each peer may use half of it. A single value may be
   *     larger
   * @param wallMillis the clock of the deadlines
   */
  PeerByteBudget(long limit, LongSupplier wallMillis) {
    this.limit = limit;
    this.wallMillis = wallMillis;
  }

  /**
   * Reserves bytes for a message to a peer.
   *
   * @param request number that the peer's response repeats
   * @param untilMillis deadline of the request, in milliseconds since 1970
   * @return false, without a reservation, if the limit is reached
   */
  synchronized boolean reserve(NodeId to, long request, long size, long untilMillis) {
    PeerUsage usage = usages.computeIfAbsent(to, peer -> new PeerUsage());
    if (!hasRoom(usage, size)) {
      removeExpired();
      if (!hasRoom(usage, size)) {
        logLimit(to, usage);
        return false;
      }
    }
    usage.byRequest.merge(request, new Reservation(size, untilMillis), Reservation::and);
    usage.bytes += size;
    bytes += size;
    return true;
  }

  /** Releases the bytes of a request that a peer has answered. Most answers have no reservation. */
  void release(NodeId from, long request) {
    if (bytes != 0) removeReservation(from, request);
  }

  /** Releases all bytes for a peer whose process has ended: it will not respond. */
  synchronized void removePeer(NodeId peer) {
    PeerUsage usage = usages.remove(peer);
    if (usage != null) bytes -= usage.bytes;
  }

  /** The unacknowledged bytes for all peers. */
  long bytes() {
    return bytes;
  }

  /** The unacknowledged bytes for one peer. */
  synchronized long bytesTo(NodeId peer) {
    PeerUsage usage = usages.get(peer);
    return usage == null ? 0 : usage.bytes;
  }

  private synchronized void removeReservation(NodeId from, long request) {
    PeerUsage usage = usages.get(from);
    Reservation ended = usage == null ? null : usage.byRequest.remove(request);
    if (ended == null) return;
    usage.bytes -= ended.bytes();
    bytes -= ended.bytes();
  }

  private boolean hasRoom(PeerUsage usage, long size) {
    boolean fitsPeer = usage.bytes == 0 || usage.bytes + size <= limit / PEER_DIVISOR;
    return fitsPeer && (bytes == 0 || bytes + size <= limit);
  }

  private void removeExpired() {
    long now = wallMillis.getAsLong();
    for (PeerUsage usage : usages.values()) {
      Iterator<Reservation> reservations = usage.byRequest.values().iterator();
      while (reservations.hasNext()) {
        Reservation reservation = reservations.next();
        if (reservation.untilMillis() >= now) continue;
        reservations.remove();
        usage.bytes -= reservation.bytes();
        bytes -= reservation.bytes();
      }
    }
  }

  private void logLimit(NodeId peer, PeerUsage usage) {
    long now = wallMillis.getAsLong();
    if (now < usage.loggedMillis + LOG_EVERY_MILLIS) return;
    usage.loggedMillis = now;
    LOG.warn(
        "Send limit reached: {} MiB unacknowledged by {}, {} MiB by all peers."
            + " Large writes use fallbacks or hints until it responds.",
        usage.bytes / MEBIBYTE,
        peer,
        bytes / MEBIBYTE);
  }
}
