package io.gramme.multijvm;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** A client that begins requests, and neither sends their rest nor reads their responses. */
final class SlowClient implements AutoCloseable {

  /** The response exceeds the buffers of the connection. */
  private static final int RECEIVE_BYTES = 4 << 10;

  private static final int TIMEOUT_MILLIS = 60_000;

  private final String address;
  private final List<Socket> sockets = new ArrayList<>();

  /**
   * @param address the loopback address of the client
   */
  SlowClient(String address) {
    this.address = address;
  }

  /** Requests a value on new connections. */
  void request(StoreClient node, ObjectPath path, int count) {
    for (int i = 0; i < count; i++) begin(node, "GET " + path.path(), "\r\n");
  }

  /**
   * Sends a request on a new connection, and reads only its first status.
   *
   * @param line the method and the path
   * @param rest what follows the header {@code Host}
   */
  int statusOf(StoreClient node, String line, String rest) {
    try {
      byte[] start = begin(node, line, rest).getInputStream().readNBytes("HTTP/1.1 200".length());
      return Integer.parseInt(new String(start, StandardCharsets.US_ASCII).split(" ")[1]);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Socket begin(StoreClient node, String line, String rest) {
    try {
      Socket socket = new Socket();
      sockets.add(socket);
      socket.setReceiveBufferSize(RECEIVE_BYTES);
      socket.setSoTimeout(TIMEOUT_MILLIS);
      socket.bind(new InetSocketAddress(address, 0));
      socket.connect(new InetSocketAddress(node.host(), node.port()));
      String request = line + " HTTP/1.1\r\nHost: " + node.host() + "\r\n" + rest;
      socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
      return socket;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    for (Socket socket : sockets) {
      try {
        socket.close();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
