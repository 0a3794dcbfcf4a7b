package io.gramme.http.connection;

import io.gramme.api.access.Requester;
import io.gramme.api.limits.SharedLimit;
import io.gramme.api.socket.OpenFiles;
import io.gramme.http.connection.Order.Receiver;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * The limits that the connections of a listener share: their number, and their memory. Thread-safe.
 *
 * <p>At the limit, the connection that has been idle for the longest time closes. If no connection
 * is idle, the listener accepts {@link #RESERVE} more connections, which serve only health checks.
 * Requests and memory are each a {@link SharedLimit}. They count by address, because a head has no
 * user yet.
 */
final class ConnectionLimits {

  /** The number of idle connections that are accepted even if all others have a request. */
  static final int RESERVE = 64;

  private final int maxConnections;
  private final SharedLimit requests;
  private final SharedLimit heldBytes;

  // Guarded by this. The first connection of each set has been in it for the longest time.
  private final Set<Receiver> idle = new LinkedHashSet<>();
  private final Set<Receiver> closing = new LinkedHashSet<>();

  ConnectionLimits(ListenerSettings settings, OpenFiles files) {
    this.maxConnections = files.connections(settings.maxConnections());
    this.requests = new SharedLimit(maxConnections, files.marginPerPort());
    this.heldBytes = new SharedLimit(settings.maxHeldBytes());
  }

  /** Adds an idle connection, and closes another above the limit. */
  synchronized void add(Receiver connection) {
    idle.add(connection);
    if (idle.size() > Math.max(RESERVE, maxConnections - requests.taken())) {
      Receiver oldest = removeFirst(idle);
      closing.add(oldest);
      oldest.order(Order.CLOSE);
    }
    // The clients of these connections have not closed their side.
    if (closing.size() > RESERVE) removeFirst(closing).order(Order.RESET);
  }

  private static Receiver removeFirst(Set<Receiver> connections) {
    Iterator<Receiver> all = connections.iterator();
    Receiver first = all.next();
    all.remove();
    return first;
  }

  synchronized void remove(Receiver connection) {
    idle.remove(connection);
    closing.remove(connection);
  }

  /** Counts a request. Returns false, and counts nothing, at the limit. */
  synchronized boolean beginRequest(Receiver connection, Requester client) {
    if (!requests.tryAdd(client, 1)) return false;
    idle.remove(connection);
    closing.remove(connection);
    return true;
  }

  /** Ends a request that {@link #beginRequest} has counted. */
  synchronized void endRequest(Receiver connection, Requester client) {
    requests.remove(client, 1);
    idle.add(connection);
  }

  /** Reserves memory for a connection. Returns false, and reserves nothing, above the limit. */
  boolean hold(Requester client, long bytes) {
    return heldBytes.tryAdd(client, bytes);
  }

  void release(Requester client, long bytes) {
    heldBytes.remove(client, bytes);
  }
}
