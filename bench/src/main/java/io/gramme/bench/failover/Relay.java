package io.gramme.bench.failover;

import io.gramme.bench.http.Node;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;

/** Forwards connections to a server, until it is cut. It then drops all bytes, like a dead link. */
final class Relay implements AutoCloseable {

  private static final int BUFFER_BYTES = 1 << 16;

  private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
  private final Node server;
  private volatile boolean isCut;

  Relay(Node server) throws IOException {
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
      inBackground(() -> copy(client, upstream));
      inBackground(() -> copy(upstream, client));
    } catch (IOException e) {
      client.close();
    }
  }

  private void copy(Socket from, Socket to) {
    try (from;
        to) {
      to.setTcpNoDelay(true);
      byte[] buffer = new byte[BUFFER_BYTES];
      for (int length; (length = from.getInputStream().read(buffer)) >= 0; )
        if (!isCut) to.getOutputStream().write(buffer, 0, length);
    } catch (IOException e) {
      // One side has ended, and so does the other.
    }
  }

  private static void inBackground(Runnable work) {
    Thread thread = new Thread(work, "relay");
    thread.setDaemon(true);
    thread.start();
  }
}
