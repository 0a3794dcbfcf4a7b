package io.gramme.pb.connection;

import io.gramme.api.limits.SharedLimit;
import io.gramme.api.socket.Sockets;
import io.gramme.pb.exchange.Reply;
import io.gramme.pb.frame.Frame;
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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Accepts the connections of one address on a thread of its own, and limits their number.
 * Thread-safe.
 *
 * <p>It outlasts a restart of the actor system. Meanwhile it keeps new and idle connections, and
 * their requests wait in the socket.
 */
public final class Acceptor {

  private static final Logger LOG = LoggerFactory.getLogger(Acceptor.class);

  private static final int BACKLOG = 1_024;
  private static final int FIRST_REQUEST_BYTES = 16 << 10;
  private static final Duration PAUSE_AFTER_FAILURE = Duration.ofMillis(500);

  /** The connections above the limit that have given way, and are not closed yet. */
  private static final int MAX_CLOSING = 64;

  private final ServerSocketChannel server;
  private final SharedLimit places;
  private final LongAdder rejected = new LongAdder();

  /** Guarded by this. Empty while no actor system serves the port. */
  private Optional<Connections> streams = Optional.empty();

  /** Guarded by this. The clients that wait for an actor system. */
  private final List<Client> waiting = new ArrayList<>();

  private Acceptor(ServerSocketChannel server, SharedLimit places) {
    this.server = server;
    this.places = places;
  }

  /**
   * Starts to listen.
   *
   * @throws IOException if the address is in use or not available
   */
  public static Acceptor open(InetSocketAddress address, SharedLimit places) throws IOException {
    ServerSocketChannel server = ServerSocketChannel.open();
    try {
      // The adapter reports an unknown host as an IOException too.
      server.socket().bind(address, BACKLOG);
    } catch (IOException e) {
      server.close();
      throw e;
    }
    Acceptor acceptor = new Acceptor(server, places);
    Thread thread = new Thread(acceptor::run, "gramme-pb-acceptor");
    thread.setDaemon(true);
    thread.start();
    return acceptor;
  }

  /** Passes the waiting and all new connections to an actor system. */
  public synchronized void serve(Connections next) {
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
    Sockets.close(server);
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
  synchronized void keep(Client client) {
    if (!server.isOpen()) Sockets.close(client.channel);
    else if (streams.isPresent()) streams.get().start(client);
    else waiting.add(client);
  }

  void onClosed(Client client) {
    places.remove(client.requester(), 1);
  }

  private void run() {
    boolean isFailing = false;
    while (server.isOpen()) {
      try {
        add(server.accept());
        isFailing = false;
      } catch (IOException | RuntimeException e) {
        if (!server.isOpen()) return;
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
      // Idle connections have no timeout, so only this detects a machine that is gone.
      channel.setOption(StandardSocketOptions.SO_KEEPALIVE, true);
      Client client = new Client(channel);
      if (places.tryAdd(client.requester(), 1) || displaceFor(client)) keep(client);
      else reject(channel);
    } catch (IOException e) {
      // The client has closed the connection.
      Sockets.close(channel);
    }
  }

  /** Counts a client in place of a connection that gives way, if there is one. */
  private synchronized boolean displaceFor(Client client) {
    boolean hasRoom =
        places.taken() - places.capacity() < MAX_CLOSING
            && streams.isPresent()
            && streams.get().makeRoom();
    if (hasRoom) places.add(client.requester(), 1);
    return hasRoom;
  }

  private void reject(SocketChannel channel) throws IOException {
    rejected.increment();
    channel.write(ByteBuffer.wrap(new Frame(Frame.ERROR, Reply.OVERLOAD.message()).toBytes()));
    // Unread bytes would reset the connection.
    channel.read(ByteBuffer.allocate(FIRST_REQUEST_BYTES));
    channel.close();
  }
}
