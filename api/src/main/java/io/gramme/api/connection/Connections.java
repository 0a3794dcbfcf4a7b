package io.gramme.api.connection;

import io.gramme.api.PortServices;
import io.gramme.api.socket.Departure;
import io.gramme.api.socket.SocketStage;
import io.gramme.api.socket.Sockets;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.javadsl.Flow;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The connections that have a stream in one actor system. Thread-safe. */
public final class Connections<S extends ClientState> {

  private static final Logger LOG = LoggerFactory.getLogger(Connections.class);

  private final Acceptor<S> acceptor;
  private final ConnectionSettings settings;
  private final PortServices services;
  private final Sockets sockets;
  private final Materializer materializer;
  private final Set<Connection<S>> open = ConcurrentHashMap.newKeySet();
  private final CompletableFuture<Void> ended = new CompletableFuture<>();
  private final Departure departure;
  private final Conversation.Factory<S> conversations;
  private volatile boolean isEnding;

  /**
   * @param acceptor counts the connections, and keeps those that leave the actor system
   */
  Connections(
      Acceptor<S> acceptor,
      ConnectionSettings settings,
      PortServices services,
      Sockets sockets,
      Materializer materializer,
      Conversation.Factory<S> conversations) {
    this.conversations = conversations;
    this.acceptor = acceptor;
    this.settings = settings;
    this.services = services;
    this.sockets = sockets;
    this.materializer = materializer;
    this.departure = new Departure(services.admin()::isLeaving);
  }

  Conversation.Factory<S> conversations() {
    return conversations;
  }

  /** Starts the stream of a client, or closes its socket. */
  void start(Client<S> client) {
    Connection<S> connection = new Connection<>(client, this, settings, services);
    open.add(connection);
    try {
      Flow.fromGraph(new SocketStage(client.channel, sockets, connection.forRoom, connection))
          .join(new ConnectionStage(connection))
          .run(materializer);
    } catch (RuntimeException e) {
      Sockets.close(client.channel);
      remove(connection, false);
      LOG.warn("Connection of client {} closed: its stream could not start", client.address, e);
    }
  }

  /**
   * Reports that a socket has left the actor system.
   *
   * @param isOpen whether it waits for the next one
   */
  void remove(Connection<S> connection, boolean isOpen) {
    if (isOpen) acceptor.keep(connection.client);
    else acceptor.onClosed(connection.client);
    open.remove(connection);
    checkEnded();
  }

  /** Closes the oldest connection in a handshake or without a required login, if there is one. */
  boolean makeRoom() {
    Optional<Place> oldest =
        open.stream()
            .map(connection -> connection.place)
            .filter(Place::canGiveWay)
            .min(Comparator.comparingLong(Place::openedNanos));
    oldest.ifPresent(Place::vacate);
    return oldest.isPresent();
  }

  /**
   * Closes the connections whose time for a login, or at a leaving node, is over, and all while the
   * port is suspended.
   */
  public void endOverdue() {
    long now = System.nanoTime();
    departure.update(now);
    boolean isListening = acceptor.isListening();
    for (Connection<S> connection : open) {
      connection.place.checkLogin(settings.headTimeout(), now);
      if (!isListening || departure.ends(connection.place.openedNanos(), now))
        connection.order(Order.FINISH);
    }
  }

  /** Closes each connection after its request in flight. Completes when all are closed. */
  public CompletionStage<Void> finish() {
    return orderAll(Order.FINISH);
  }

  /** Returns each connection to the acceptor when it is idle. Completes when none has a stream. */
  public CompletionStage<Void> leave() {
    return orderAll(Order.LEAVE);
  }

  /** Closes the connections whose requests have not ended. */
  public void giveUp() {
    orderAll(Order.GIVE_UP);
  }

  private CompletionStage<Void> orderAll(Order order) {
    isEnding = true;
    open.forEach(connection -> connection.order(order));
    checkEnded();
    return ended;
  }

  private void checkEnded() {
    if (isEnding && open.isEmpty()) ended.complete(null);
  }
}
