package io.gramme.api.connection;

import io.gramme.api.access.Credentials;
import io.gramme.api.access.Requester;
import java.net.InetAddress;
import java.nio.channels.SocketChannel;

/** The parts of a connection that outlast an actor system. One stream at a time uses them. */
final class Client<S extends ClientState> {

  final SocketChannel channel;
  final InetAddress address;
  final Transport transport = new Transport();
  final S state;

  /**
   * @param channel a connected channel that does not block
   */
  Client(SocketChannel channel, S state) {
    this.state = state;
    this.channel = channel;
    this.address = channel.socket().getInetAddress();
  }

  /** A connection counts by its address, because its user can change. */
  Requester requester() {
    return new Requester.OfAddress(address);
  }

  /** Whether the client has named a user. While users are enforced, a wrong login names none. */
  boolean hasLogin() {
    return !(state.credentials() instanceof Credentials.None) || transport.hasCertificate();
  }

  /** Whether the client has requested TLS, and has not completed the handshake. */
  boolean isInHandshake() {
    return state.wantsTls() && !transport.isOpen();
  }
}
