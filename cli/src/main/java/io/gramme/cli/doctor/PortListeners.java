package io.gramme.cli.doctor;

import io.gramme.config.ListeningAddress;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Listens at the ports of a node that does not run, so that a member of the ring can check whether
 * it reaches them. Each connection receives the token.
 */
final class PortListeners implements AutoCloseable {

  private final String token = UUID.randomUUID().toString().replace("-", "");
  private final List<ServerSocket> sockets = new ArrayList<>();

  /**
   * Opens the ports.
   *
   * @throws IOException if one is in use
   */
  static PortListeners open(List<ListeningAddress> addresses) throws IOException {
    PortListeners listeners = new PortListeners();
    try {
      for (ListeningAddress each : addresses)
        listeners.listen(new InetSocketAddress(each.host().text(), each.port()));
      return listeners;
    } catch (IOException e) {
      listeners.close();
      throw e;
    }
  }

  private void listen(InetSocketAddress address) throws IOException {
    ServerSocket socket = new ServerSocket();
    sockets.add(socket);
    socket.bind(address);
    Thread thread = new Thread(() -> answer(socket), "port-" + address.getPort());
    thread.setDaemon(true);
    thread.start();
  }

  private void answer(ServerSocket socket) {
    while (!socket.isClosed()) {
      try (Socket connection = socket.accept()) {
        connection.getOutputStream().write(token.getBytes(StandardCharsets.US_ASCII));
      } catch (IOException e) {
        // The client has disconnected, or this process closes the port.
      }
    }
  }

  List<Integer> ports() {
    return sockets.stream().map(ServerSocket::getLocalPort).toList();
  }

  /** The query for {@code /admin/connect-back}. */
  String query() {
    return "ports="
        + ports().stream().map(String::valueOf).collect(Collectors.joining(","))
        + "&token="
        + token;
  }

  @Override
  public void close() {
    for (ServerSocket socket : sockets) {
      try {
        socket.close();
      } catch (IOException e) {
        // The end of this process closes it.
      }
    }
  }
}
