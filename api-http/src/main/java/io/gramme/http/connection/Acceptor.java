package io.gramme.http.connection;

import io.gramme.api.socket.Departure;
import io.gramme.api.socket.OpenFiles;
import io.gramme.api.socket.Sockets;
import io.gramme.http.connection.FirstRequest.Kind;
import io.gramme.http.parser.Head;
import io.gramme.http.parser.RejectedException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.pekko.Done;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Accepts the connections of one address and waits for their first bytes, on a thread of its own.
 *
 * <p>It responds to health checks itself, so that these do not wait for other requests. Every other
 * connection continues as a stream of Pekko, with its first bytes. A connection without bytes takes
 * little memory here.
 *
 * <p>It outlasts a restart of the actor system. Meanwhile plain requests receive 503, and encrypted
 * ones wait for their stream.
 *
 * <pre>
 *   accepted ──first bytes──▶ queued ──▶ starting ──▶ stream
 *      ▲ └──health check──▶ response
 *      └───────────────────────┘
 * </pre>
 */
final class Acceptor implements Runnable {

  private static final Logger LOG = LoggerFactory.getLogger(Acceptor.class);

  /** The number of connections without a request, for each that may have one. They are cheap. */
  private static final int IDLE_PER_REQUEST = 8;

  private static final Duration CHECK_EVERY = Duration.ofMillis(500);
  private static final Duration ENDING_CHECK_EVERY = Duration.ofMillis(10);

  /** The time in which a client that has just connected sends its first request. */
  private static final Duration REQUEST_LATENCY = Duration.ofMillis(250);

  private static final Duration MAX_ENDING = Duration.ofSeconds(2);

  private final ServerSocketChannel server;
  private final Selector selector;
  private final ListenerSettings settings;
  private final ResponseFormat format;
  private final StreamQueue streams;
  private final int maxIdle;
  private final int maxQueued;
  private final ByteBuffer buffer = ByteBuffer.allocate(FirstRequest.MAX_BYTES);
  private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();

  /** In the order of their last activity. */
  private final Set<NewConnection> idle = new LinkedHashSet<>();

  private Responder responder;
  private long checkedNanos = System.nanoTime();
  private boolean isOutOfFiles;
  private final CompletableFuture<Done> ended = new CompletableFuture<>();

  /** The start of the end as {@link System#nanoTime}; 0 before it. */
  private long endingNanos;

  /**
   * Starts to listen.
   *
   * @param streams a {@link StreamStarter}
   * @throws IOException if the address is in use or not available
   */
  Acceptor(
      InetSocketAddress address,
      ListenerSettings settings,
      OpenFiles files,
      Responder responder,
      ActorRef streams)
      throws IOException {
    this.settings = settings;
    this.responder = responder;
    this.format = new ResponseFormat(settings.library());
    this.streams = new StreamQueue(streams, this::execute);
    this.maxQueued = Math.max(ConnectionLimits.RESERVE, settings.maxConnections());
    this.maxIdle = files.newConnections(IDLE_PER_REQUEST * maxQueued);
    this.selector = Selector.open();
    this.server = ServerSocketChannel.open();
    try {
      server.configureBlocking(false);
      server.bind(address, settings.library().getBacklog());
      server.register(selector, SelectionKey.OP_ACCEPT);
    } catch (IOException | RuntimeException e) {
      server.close();
      selector.close();
      throw e;
    }
  }

  /** The address with its actual port. */
  InetSocketAddress address() throws IOException {
    return (InetSocketAddress) server.getLocalAddress();
  }

  /** Starts no more streams. The stage completes when the last one has started. */
  CompletionStage<Done> pause() {
    CompletableFuture<Done> paused = new CompletableFuture<>();
    execute(() -> streams.pause(paused));
    return paused;
  }

  /**
   * Continues with the server of another actor system.
   *
   * @param starter a {@link StreamStarter}
   */
  CompletionStage<Void> resume(Responder next, ActorRef starter) {
    return CompletableFuture.runAsync(
        () -> {
          responder = next;
          streams.resume(starter);
        },
        this::execute);
  }

  /** Takes an idle connection whose stream has ended. */
  void take(ClientSocket socket) {
    execute(() -> add(socket));
  }

  /** Stops to accept connections. The stage completes when the address is free. */
  CompletionStage<Done> unbind() {
    CompletableFuture<Done> unbound = new CompletableFuture<>();
    execute(() -> {
      Sockets.close(server);
      // The selector holds the address until its next selection.
      selectNow();
      unbound.complete(Done.getInstance());
    });
    return unbound;
  }

  /**
   * Ends the thread. Before, each connection with a first request gets its stream, and connections
   * that are so new that a request may be on its way get a moment for it. The others close.
   */
  CompletionStage<Done> end() {
    execute(() -> endingNanos = System.nanoTime());
    return ended;
  }

  private boolean isEnded() {
    if (endingNanos == 0) return false;
    long now = System.nanoTime();
    boolean isWaiting =
        streams.isBusy()
            || idle.stream().anyMatch(it -> now - it.sinceNanos() < REQUEST_LATENCY.toNanos());
    return !isWaiting || now - endingNanos > MAX_ENDING.toNanos();
  }

  private void execute(Runnable task) {
    tasks.add(task);
    selector.wakeup();
  }

  @Override
  public void run() {
    while (!isEnded()) {
      try {
        Duration timeout = endingNanos == 0 ? CHECK_EVERY : ENDING_CHECK_EVERY;
        selector.select(this::perform, timeout.toMillis());
        for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) task.run();
        if (System.nanoTime() - checkedNanos > CHECK_EVERY.toNanos()) check();
      } catch (IOException | RuntimeException e) {
        // One connection must not end the thread that accepts all others.
        LOG.warn("Event of a new connection failed", e);
      }
    }
    Sockets.close(server);
    idle.forEach(NewConnection::close);
    streams.close();
    Sockets.close(selector);
    ended.complete(Done.getInstance());
  }

  private void selectNow() {
    try {
      selector.selectNow(this::perform);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void perform(SelectionKey key) {
    if (key.attachment() instanceof NewConnection connection) read(connection);
    else if (key.isValid() && key.isAcceptable()) accept(key);
  }

  private void accept(SelectionKey key) {
    try {
      for (SocketChannel next = server.accept(); next != null; next = server.accept())
        add(new ClientSocket(next, Optional.empty()));
      isOutOfFiles = false;
    } catch (IOException e) {
      // The process may have too many open files. The next check accepts again.
      if (!isOutOfFiles) LOG.warn("Connections cannot be accepted", e);
      isOutOfFiles = true;
      key.interestOps(0);
      closeOldest();
    }
  }

  private void add(ClientSocket socket) {
    try {
      idle.add(new NewConnection(socket, selector));
    } catch (IOException e) {
      // The client has closed the connection.
      Sockets.close(socket.channel());
    }
    if (idle.size() > maxIdle) closeOldest();
  }

  /** Idle connections end first. */
  private void closeOldest() {
    Iterator<NewConnection> oldest = idle.iterator();
    if (!oldest.hasNext()) return;
    oldest.next().close();
    oldest.remove();
  }

  private void read(NewConnection connection) {
    if (!connection.read(buffer)) {
      idle.remove(connection);
      connection.close();
      return;
    }
    if (connection.isRejected()) return;
    FirstRequest first = FirstRequest.of(connection.bytes(), settings.headLimits(), responder);
    first.head().ifPresent(healthCheck -> respond(connection, healthCheck));
    if (first.kind() == Kind.OTHER) enqueue(connection);
  }

  private void respond(NewConnection connection, Head head) {
    connection.pause();
    idle.remove(connection);
    responder
        .respond(head.request())
        .whenComplete(
            (response, failure) -> execute(() -> send(connection, head, response, failure)));
  }

  private void send(NewConnection connection, Head head, HttpResponse response, Throwable failure) {
    if (failure != null) {
      connection.close();
      return;
    }
    boolean isHead = head.request().method().equals("HEAD");
    boolean isLast = !head.keepsAlive() || ResponseFormat.closes(response);
    if (connection.send(format.bytes(response, isHead, isLast)) && !isLast) idle.add(connection);
    else connection.close();
  }

  private void enqueue(NewConnection connection) {
    idle.remove(connection);
    if (streams.isPaused() && !connection.isEncrypted())
      reject(connection, RejectedException.restarting());
    else if (streams.size() < maxQueued) streams.add(connection);
    else reject(connection, RejectedException.overloaded("this node has too many new connections"));
  }

  private void reject(NewConnection connection, RejectedException reason) {
    HttpResponse response = responder.reject(reason.response());
    if (connection.sendLast(format.bytes(response, false, true))) idle.add(connection);
    else connection.close();
  }

  /** Ends connections whose time is over, and accepts again after a failure. */
  private void check() {
    checkedNanos = System.nanoTime();
    SelectionKey accepting = server.keyFor(selector);
    if (accepting != null && accepting.isValid()) accepting.interestOps(SelectionKey.OP_ACCEPT);
    Duration idleTimeout = responder.isLeaving() ? Departure.MIN_LIFETIME : settings.idleTimeout();
    for (NewConnection connection : Set.copyOf(idle)) {
      long idleNanos = checkedNanos - connection.sinceNanos();
      if (connection.isRejected() || connection.bytes().isEmpty()) {
        Duration limit = connection.isRejected() ? settings.bodyTimeout() : idleTimeout;
        if (idleNanos < limit.toNanos()) continue;
        idle.remove(connection);
        connection.close();
      } else if (idleNanos > CHECK_EVERY.toNanos()) {
        // The stream measures the time in which a head must arrive.
        enqueue(connection);
      }
    }
  }
}
