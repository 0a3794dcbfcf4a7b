package io.gramme.http.connection;

import io.gramme.api.socket.Departure;
import io.gramme.http.connection.Connection.Phase;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/** The connections of a listener that have a stream: their timeouts, and their end. Thread-safe. */
final class Connections {

  /**
   * A request can cross the close of an idle connection, so a client should learn of the end from a
   * response. This outlasts the checks of a load balancer, and ends before {@code resize} commits.
   */
  private static final Duration RETIRED_IDLE_TIMEOUT = Duration.ofSeconds(8);

  private final ListenerSettings settings;
  private final Departure departure;
  private final Set<Connection> open = ConcurrentHashMap.newKeySet();
  private final CompletableFuture<Void> ended = new CompletableFuture<>();
  private volatile boolean isEnding;

  /** The number of sockets that belong to the actor system. It closes them when it ends. */
  private final AtomicInteger sockets = new AtomicInteger();

  /** Receives the sockets of idle connections; empty until they leave. */
  private volatile Optional<Consumer<ClientSocket>> successor = Optional.empty();

  Connections(ListenerSettings settings, Departure departure) {
    this.settings = settings;
    this.departure = departure;
  }

  /** Counts a socket before its stream starts. The end waits for it. */
  void addSocket() {
    sockets.incrementAndGet();
  }

  /** Reports that a socket is closed, or has left the actor system. */
  void removeSocket() {
    sockets.decrementAndGet();
    checkEnded();
  }

  /** Adds a connection that accepts orders. */
  void add(Connection connection) {
    open.add(connection);
    if (isEnding) connection.order(Order.FINISH);
  }

  void remove(Connection connection) {
    open.remove(connection);
  }

  private void checkEnded() {
    if ((isEnding || successor.isPresent()) && sockets.get() == 0) ended.complete(null);
  }

  /**
   * Ends the connections whose client has exceeded a timeout.
   *
   * @param nowNanos the time as {@link System#nanoTime}
   */
  void endOverdue(long nowNanos) {
    // A connection that was busy at the last order may be idle now.
    if (successor.isPresent()) orderAll(Order.LEAVE);
    departure.update(nowNanos);
    for (Connection connection : open) {
      if (departure.ends(connection.openedNanos, nowNanos)) connection.retire();
      if (!connection.isWaiting()
          && nowNanos - connection.sinceNanos() > limit(connection).toNanos())
        connection.order(overdue(connection.phase()));
    }
  }

  private Duration limit(Connection connection) {
    if (connection.isSending()) return settings.bodyTimeout();
    return switch (connection.phase()) {
      case IDLE -> connection.isRetired() ? RETIRED_IDLE_TIMEOUT : settings.idleTimeout();
      case RESPONDING -> settings.idleTimeout();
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

  /** Passes the socket of a leaving connection on. */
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
