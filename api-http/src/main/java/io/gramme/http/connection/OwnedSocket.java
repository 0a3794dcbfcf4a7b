package io.gramme.http.connection;

import io.gramme.api.socket.SocketOwner;

/** Tells a listener what becomes of the socket of a connection. */
record OwnedSocket(ClientSocket socket, Connection connection, Connections connections)
    implements SocketOwner {

  /** The socket reads once ahead, without a reservation, also if the bytes must then wait. */
  private static final int WAITING_BYTES = 4 << 10;

  @Override
  public int maxReadBytes() {
    boolean isInHandshake = socket.tls().isPresent() && !connection.isHttps();
    return isInHandshake || connection.isPipelining || connection.isSending()
        ? WAITING_BYTES
        : Integer.MAX_VALUE;
  }

  @Override
  public void onReleased() {
    connections.removeSocket();
  }

  @Override
  public boolean isLeaving() {
    return connection.isLeaving();
  }

  @Override
  public void handOver() {
    connections.handOver(socket);
  }
}
