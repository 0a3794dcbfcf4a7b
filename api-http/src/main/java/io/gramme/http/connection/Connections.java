package io.gramme.http.connection;

import io.gramme.http.connection.Connection.Phase;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * The open connections of a listener, with their common limits. Thread-safe.
 *
 * <p>At the limit, the connection that has been idle for the longest time closes. If no connection
 * is idle, the listener accepts {@link #RESERVE} more connections, which serve only health checks.
 */
final class Connections {

  /** An order to a connection. */
  enum Order {
    /** Read no request after the current one. */
    FINISH,
    /** Reject the incomplete request. */
    TIME_OUT,
    /** Close, unless a request is in flight. */
    CLOSE,
    /** Reset the connection, unless a request is in flight. */
    RESET,
    /** Reset the connection. */
    ABORT,
    /** End the stream and keep the socket open, if the connection is idle. */
    LEAVE,
    /** Respond with 503 to the request in flight. */
    GIVE_UP,
    /** Read ahead during the current request, to detect that the client disconnects. */
    WATCH
  }

  /** The number of idle connections that are accepted even if all others have a request. */
  static final int RESERVE = 64;

  private final ListenerSettings settings;
  private final PlainRequests plainRequests;
  private final int maxConnections;
  private final Set<Connection> open = ConcurrentHashMap.newKeySet();
  private final AtomicLong heldBytes = new AtomicLong();
  private final CompletableFuture<Void> ended = new CompletableFuture<>();
  private volatile boolean isEnding;

  /** The number of connections whose stream has not begun to run. */
  private final AtomicInteger expected = new AtomicInteger();

  /** The number of leaving connections whose socket the selector of the actor system still has. */
  private final AtomicInteger leaving = new AtomicInteger();

  /** Receives the sockets of idle connections; empty until they leave. */
  private volatile Optional<Consumer<ClientSocket>> successor = Optional.empty();

  // Guarded by this. The first connection of each set has been in it for the longest time.
  private final Set<Connection> idle = new LinkedHashSet<>();
  private final Set<Connection> closing = new LinkedHashSet<>();
  private int requests;

  /**
   * @param plainRequests counts the plain requests of all listeners
   */
  Connections(ListenerSettings settings, PlainRequests plainRequests) {
    this.settings = settings;
    this.plainRequests = plainRequests;
    this.maxConnections = OpenFiles.connections(settings.maxConnections());
  }

  /** Announces a call of {@link #add}, so that the end waits for that connection too. */
  void expect() {
    expected.incrementAndGet();
  }

  /** Ends {@link #expect}. */
  void expectNoMore() {
    expected.decrementAndGet();
    checkEnded();
  }

  /** Adds an expected connection, and closes an idle one above the limit. */
  void add(Connection connection) {
    open.add(connection);
    expectNoMore();
    if (isEnding) connection.order(Order.FINISH);
    makeRoom(connection);
  }

  private synchronized void makeRoom(Connection connection) {
    idle.add(connection);
    if (idle.size() > Math.max(RESERVE, maxConnections - requests)) {
      Connection oldest = removeFirst(idle);
      closing.add(oldest);
      oldest.order(Order.CLOSE);
    }
    // The clients of these connections have not closed their side.
    if (closing.size() > RESERVE) removeFirst(closing).order(Order.RESET);
  }

  private static Connection removeFirst(Set<Connection> connections) {
    Iterator<Connection> all = connections.iterator();
    Connection first = all.next();
    all.remove();
    return first;
  }

  void remove(Connection connection) {
    open.remove(connection);
    synchronized (this) {
      idle.remove(connection);
      closing.remove(connection);
    }
    checkEnded();
  }

  private void checkEnded() {
    boolean isAwaited = isEnding || successor.isPresent();
    // A connection enters each of these before it leaves the previous one.
    if (isAwaited && expected.get() == 0 && open.isEmpty() && leaving.get() == 0)
      ended.complete(null);
  }

  /** Counts a request. Returns false, and counts nothing, at the limit. */
  synchronized boolean beginRequest(Connection connection) {
    if (requests == maxConnections) return false;
    requests++;
    idle.remove(connection);
    closing.remove(connection);
    return true;
  }

  /** Ends a request that {@link #beginRequest} has counted. */
  synchronized void endRequest(Connection connection) {
    requests--;
    idle.add(connection);
  }

  /** Whether plain requests of a client count as encrypted. */
  boolean isProtected(InetAddress client) {
    return settings.plainFrom().stream().anyMatch(network -> network.contains(client));
  }

  /** Counts a request that is not encrypted. */
  void addPlainRequest(InetAddress client) {
    plainRequests.add(client, System.nanoTime());
  }

  /** Reserves memory for a connection. Returns false, and reserves nothing, above the limit. */
  boolean hold(long bytes) {
    if (heldBytes.addAndGet(bytes) <= settings.maxHeldBytes()) return true;
    heldBytes.addAndGet(-bytes);
    return false;
  }

  void release(long bytes) {
    heldBytes.addAndGet(-bytes);
  }

  /**
   * Ends the connections whose client has exceeded a timeout.
   *
   * @param nowNanos the time as {@link System#nanoTime}
   */
  void endOverdue(long nowNanos) {
    // A connection that was busy at the last order may be idle now.
    if (successor.isPresent()) orderAll(Order.LEAVE);
    for (Connection connection : open)
      if (nowNanos - connection.sinceNanos() > limit(connection).toNanos())
        connection.order(overdue(connection.phase()));
  }

  private Duration limit(Connection connection) {
    if (connection.isSending()) return settings.bodyTimeout();
    return switch (connection.phase()) {
      case IDLE, RESPONDING -> settings.idleTimeout();
      case HANDSHAKE, READING_HEAD -> settings.headTimeout();
      case READING_BODY, CLOSING -> settings.bodyTimeout();
    };
  }

  private static Order overdue(Phase phase) {
    return switch (phase) {
      case IDLE -> Order.FINISH;
      case HANDSHAKE -> Order.CLOSE;
      case READING_HEAD, READING_BODY -> Order.TIME_OUT;
      case RESPONDING, CLOSING -> Order.ABORT;
    };
  }

  /** Closes each connection after its request in flight. Completes when all are closed. */
  CompletionStage<Void> end() {
    isEnding = true;
    orderAll(Order.FINISH);
    checkEnded();
    return ended;
  }

  /** Passes each connection on when it is idle. Completes when all have left or closed. */
  CompletionStage<Void> leave(Consumer<ClientSocket> to) {
    successor = Optional.of(to);
    orderAll(Order.LEAVE);
    checkEnded();
    return ended;
  }

  /** Delays the end until a socket is released: the actor system would close it when it ends. */
  void awaitRelease(CompletionStage<Void> released) {
    leaving.incrementAndGet();
    released.thenRun(
        () -> {
          leaving.decrementAndGet();
          checkEnded();
        });
  }

  void handOver(ClientSocket socket) {
    successor.orElseThrow().accept(socket);
  }

  /** Responds with 503 to the requests in flight. */
  void giveUp() {
    orderAll(Order.GIVE_UP);
  }

  private void orderAll(Order order) {
    open.forEach(connection -> connection.order(order));
  }
}
