package io.gramme.cli.session;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * The connections between two requests for records. A command sends thousands of these, and a new
 * connection costs a node more than 64 keys. Thread-safe.
 */
final class IdleConnections {

  /** As many as a command has requests in flight. */
  private static final int MAX_SIZE = 8;

  /** A node or a proxy may close an older connection just when a request leaves. */
  private static final long MAX_IDLE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  private static final Pattern POSTED_NAMES =
      Pattern.compile("(/types/[^/]+)?/buckets/[^/]+/records");

  private record Idle(String address, NodeConnection connection, long sinceNanos) {}

  private final Deque<Idle> idle = new ArrayDeque<>();

  /** Whether a request belongs to a long series. Its sender must cope with a lost connection. */
  static boolean suit(ObjectRequest request) {
    String path = request.path();
    int query = path.indexOf('?');
    String resource = query < 0 ? path : path.substring(0, query);
    return resource.equals("/internal/records")
        || request.method().equals("POST") && POSTED_NAMES.matcher(path).matches()
        || request.method().equals("GET") && path.contains("/records?names=");
  }

  /** Removes a connection to an address that is still open. */
  Optional<NodeConnection> take(String address) throws IOException {
    Optional<NodeConnection> connection = remove(address);
    if (connection.isEmpty() || !connection.get().isStale()) return connection;
    connection.get().close();
    return take(address);
  }

  private synchronized Optional<NodeConnection> remove(String address) {
    while (!idle.isEmpty() && System.nanoTime() - idle.getLast().sinceNanos() > MAX_IDLE_NANOS)
      idle.removeLast().connection().close();
    Optional<Idle> found = idle.stream().filter(it -> it.address().equals(address)).findFirst();
    found.ifPresent(idle::remove);
    return found.map(Idle::connection);
  }

  synchronized void add(String address, NodeConnection connection) {
    idle.addFirst(new Idle(address, connection, System.nanoTime()));
    if (idle.size() > MAX_SIZE) idle.removeLast().connection().close();
  }
}
