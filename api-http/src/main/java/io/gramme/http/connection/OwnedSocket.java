package io.gramme.http.connection;

import io.gramme.api.socket.SocketOwner;

/** Tells a listener what becomes of the socket of a connection. */
record OwnedSocket(ClientSocket socket, Connection connection, Connections connections)
    implements SocketOwner {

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
