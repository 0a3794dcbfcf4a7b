package io.gramme.api.connection;

import io.gramme.api.limits.SharedLimit;
import io.gramme.api.socket.Sockets;
import io.gramme.core.model.Blob;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import jdk.net.ExtendedSocketOptions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Accepts the connections of one address on a thread of its own, and limits their number.
 * Thread-safe.
 *
 * <p>It outlasts a restart of the actor system. Meanwhile it keeps new and idle connections, and
 * their requests wait in the socket.
 */
public final class Acceptor<S extends ClientState> {

  private static final Logger LOG = LoggerFactory.getLogger(Acceptor.class);

  private static final int BACKLOG = 1_024;
  private static final int FIRST_REQUEST_BYTES = 16 << 10;
  private static final Duration PAUSE_AFTER_FAILURE = Duration.ofMillis(500);

  private static final int FIRST_PROBE_SECONDS = 120;
  private static final int NEXT_PROBE_SECONDS = 60;
  private static final int PROBES = 3;

  /** The connections above the limit that have given way, and are not closed yet. */
  private static final int MAX_CLOSING = 64;

  private final InetSocketAddress address;
  private final Protocol<S> protocol;
  private final SharedLimit places;
  private final LongAdder rejected = new LongAdder();

  /** Guarded by this. Empty while no actor system serves the port. */
  private Optional<Connections<S>> streams = Optional.empty();

  /** Guarded by this. The clients that wait for an actor system. */
  private final List<Client<S>> waiting = new ArrayList<>();

  /** Guarded by this. Empty while the port is suspended or closed. */
  private Optional<ServerSocketChannel> server = Optional.empty();

  /** Guarded by this. */
  private boolean isClosed;

  /**
   * What an acceptor needs to know about a protocol.
   *
   * @param name names the thread and the tasks of the shutdown
   * @param overload the bytes for a client above the limit of connections
   */
  public record Protocol<S>(String name, Supplier<S> newState, Blob overload) {}

  private Acceptor(InetSocketAddress address, SharedLimit places, Protocol<S> protocol) {
    this.address = address;
    this.places = places;
    this.protocol = protocol;
  }

  /**
   * Starts to listen.
   *
   * @throws IOException if the address is in use or not available
   */
  public static <S extends ClientState> Acceptor<S> open(
      InetSocketAddress address, SharedLimit places, Protocol<S> protocol) throws IOException {
    Acceptor<S> acceptor = new Acceptor<>(address, places, protocol);
    acceptor.listen();
    return acceptor;
  }

  /**
   * Listens again after {@link #suspend}. It has no effect on a port that listens or is closed.
   *
   * @throws IOException if the address is in use or not available
   */
  public synchronized void listen() throws IOException {
    if (isClosed || server.isPresent()) return;
    ServerSocketChannel channel = ServerSocketChannel.open();
    try {
      // The adapter reports an unknown host as an IOException too.
      channel.socket().bind(address, BACKLOG);
    } catch (IOException e) {
      channel.close();
      throw e;
    }
    server = Optional.of(channel);
    Thread thread = new Thread(() -> run(channel), "gramme-" + protocol.name() + "-acceptor");
    thread.setDaemon(true);
    thread.start();
  }

  /** Frees the address until {@link #listen}. Connections close after their requests in flight. */
  public synchronized void suspend() {
    server.ifPresent(Sockets::close);
    server = Optional.empty();
  }

  /** Whether clients can connect. */
  public synchronized boolean isListening() {
    return server.isPresent();
  }

  String name() {
    return protocol.name();
  }

  /** Passes the waiting and all new connections to an actor system. */
  public synchronized void serve(Connections<S> next) {
    streams = Optional.of(next);
    waiting.forEach(next::start);
    waiting.clear();
  }

  /** Starts no more streams after it returns. */
  public synchronized void pause() {
    streams = Optional.empty();
  }

  /** Frees the address, and closes the connections without a stream. */
  public synchronized void close() {
    pause();
    suspend();
    isClosed = true;
    waiting.forEach(client -> Sockets.close(client.channel));
    waiting.clear();
  }

  /** The number of open connections. */
  public int connections() {
    return (int) places.taken();
  }

  /** The number of connections that were rejected at the limit. */
  public long rejected() {
    return rejected.sum();
  }

  /** Takes a counted connection that has no stream. */
  synchronized void keep(Client<S> client) {
    if (isClosed) Sockets.close(client.channel);
    else if (streams.isPresent()) streams.get().start(client);
    else waiting.add(client);
  }

  void onClosed(Client<S> client) {
    places.remove(client.requester(), 1);
  }

  private void run(ServerSocketChannel listening) {
    boolean isFailing = false;
    while (listening.isOpen()) {
      try {
        add(listening.accept());
        isFailing = false;
      } catch (IOException | RuntimeException e) {
        if (!listening.isOpen()) return;
        // The process may have too many open files.
        if (!isFailing) LOG.warn("Connections cannot be accepted", e);
        isFailing = true;
        LockSupport.parkNanos(PAUSE_AFTER_FAILURE.toNanos());
      }
    }
  }

  private void add(SocketChannel channel) {
    try {
      channel.configureBlocking(false);
      probeWhileIdle(channel);
      Client<S> client = new Client<>(channel, protocol.newState().get());
      if (places.tryAdd(client.requester(), 1) || displaceFor(client)) keep(client);
      else reject(channel);
    } catch (IOException e) {
      // The client has closed the connection.
      Sockets.close(channel);
    }
  }

  /**
   * Idle connections have no timeout, so only the probes of TCP detect a machine that is gone. They
   * also keep a firewall from dropping the connection. Linux would begin after two hours.
   */
  private static void probeWhileIdle(SocketChannel channel) throws IOException {
    channel.setOption(StandardSocketOptions.SO_KEEPALIVE, true);
    if (!channel.supportedOptions().contains(ExtendedSocketOptions.TCP_KEEPIDLE)) return;
    channel.setOption(ExtendedSocketOptions.TCP_KEEPIDLE, FIRST_PROBE_SECONDS);
    channel.setOption(ExtendedSocketOptions.TCP_KEEPINTERVAL, NEXT_PROBE_SECONDS);
    channel.setOption(ExtendedSocketOptions.TCP_KEEPCOUNT, PROBES);
  }

  /** Counts a client in place of a connection that gives way, if there is one. */
  private synchronized boolean displaceFor(Client<S> client) {
    boolean hasRoom =
        places.taken() - places.capacity() < MAX_CLOSING
            && streams.isPresent()
            && streams.get().makeRoom();
    if (hasRoom) places.add(client.requester(), 1);
    return hasRoom;
  }

  private void reject(SocketChannel channel) throws IOException {
    rejected.increment();
    channel.write(ByteBuffer.wrap(protocol.overload().bytes()));
    // Unread bytes would reset the connection.
    channel.read(ByteBuffer.allocate(FIRST_REQUEST_BYTES));
    channel.close();
  }
}
