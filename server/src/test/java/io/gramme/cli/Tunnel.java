package io.gramme.cli;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Forwards a port of the loopback interface to another one, as {@code ssh -L} does. */
final class Tunnel implements AutoCloseable {
  private static final InetAddress HOST = InetAddress.getLoopbackAddress();

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
  private final ServerSocket server;
  private volatile String target;

  Tunnel(String target) throws IOException {
    this.target = target;
    this.server = new ServerSocket(0, 0, HOST);
    threads.execute(this::accept);
  }

  String address() {
    return "127.0.0.1:" + server.getLocalPort();
  }

  /** Ends all connections. Later ones reach another address. */
  void leadTo(String other) throws IOException {
    target = other;
    for (Socket socket : sockets) socket.close();
  }

  private void accept() {
    try {
      while (true) {
        Socket near = server.accept();
        sockets.add(near);
        threads.execute(() -> connect(near));
      }
    } catch (IOException e) {
      // The tunnel is closed.
    }
  }

  private void connect(Socket near) {
    try (near;
        Socket far = new Socket(HOST, Integer.parseInt(target.replaceFirst(".*:", "")))) {
      threads.execute(() -> copy(near, far));
      copy(far, near);
    } catch (IOException e) {
      // The target is down.
    }
  }

  private static void copy(Socket from, Socket to) {
    try (to) {
      from.getInputStream().transferTo(to.getOutputStream());
    } catch (IOException e) {
      // One side has closed the connection.
    }
  }

  @Override
  public void close() throws IOException {
    server.close();
    leadTo(target);
  }
}
