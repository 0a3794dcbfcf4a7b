package io.gramme.bench.failover;

import io.gramme.bench.http.Node;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;

/** Forwards connections to a server, until it is cut. It then drops all bytes, like a dead link. */
final class Relay implements AutoCloseable {

  private static final int BUFFER_BYTES = 1 << 16;
  private static final int PACKETS_IN_FLIGHT = 64;

  /** Some bytes on their way; none for the end of the connection. */
  private record Packet(byte[] bytes, long arrivalNanos) {}

  private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
  private final Node server;
  private final long delayNanos;
  private volatile boolean isCut;

  Relay(Node server) throws IOException {
    this(server, Duration.ZERO);
  }

  /**
   * @param delay that of each direction
   */
  Relay(Node server, Duration delay) throws IOException {
    this.delayNanos = delay.toNanos();
    this.server = server;
    inBackground(this::accept);
  }

  Node address() {
    return new Node(listener.getInetAddress().getHostAddress(), listener.getLocalPort());
  }

  void cut() {
    isCut = true;
  }

  @Override
  public void close() throws IOException {
    listener.close();
  }

  private void accept() {
    try {
      while (true) forward(listener.accept());
    } catch (IOException e) {
      // The relay is closed.
    }
  }

  private void forward(Socket client) throws IOException {
    try {
      Socket upstream = new Socket(server.host(), server.port());
      // The handshake of a connection takes one round trip before its first byte leaves.
      long connectedNanos = System.nanoTime() + 2 * delayNanos;
      inBackground(() -> receive(client, upstream, connectedNanos));
      inBackground(() -> receive(upstream, client, connectedNanos));
    } catch (IOException e) {
      client.close();
    }
  }

  private void receive(Socket from, Socket to, long connectedNanos) {
    BlockingQueue<Packet> link = new ArrayBlockingQueue<>(PACKETS_IN_FLIGHT);
    inBackground(() -> deliver(link, from, to));
    byte[] buffer = new byte[BUFFER_BYTES];
    try {
      for (int length = 1; length > 0; ) {
        length = read(from, buffer);
        long sentNanos = Math.max(System.nanoTime() - connectedNanos, 0) + connectedNanos;
        link.put(new Packet(Arrays.copyOf(buffer, length), sentNanos + delayNanos));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns 0 at the end of the connection. */
  private static int read(Socket from, byte[] buffer) {
    try {
      return Math.max(0, from.getInputStream().read(buffer));
    } catch (IOException e) {
      return 0;
    }
  }

  private void deliver(BlockingQueue<Packet> link, Socket from, Socket to) {
    try (from;
        to) {
      to.setTcpNoDelay(true);
      for (Packet packet = link.take(); packet.bytes().length > 0; packet = link.take()) {
        TimeUnit.NANOSECONDS.sleep(packet.arrivalNanos() - System.nanoTime());
        if (!isCut) to.getOutputStream().write(packet.bytes());
      }
    } catch (IOException e) {
      // One side has ended, and so does the other.
      link.clear();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static void inBackground(Runnable work) {
    Thread thread = new Thread(work, "relay");
    thread.setDaemon(true);
    thread.start();
  }
}
