package io.gramme.http.connection;

import io.gramme.api.socket.TlsChannel;
import java.nio.channels.SocketChannel;
import java.util.Optional;

/**
 * The parts of a connection that outlast an actor system.
 *
 * @param channel a connected channel that does not block
 * @param tls the state of its encryption; empty for plain HTTP, and before the first byte
 */
record ClientSocket(SocketChannel channel, Optional<TlsChannel> tls) {}
