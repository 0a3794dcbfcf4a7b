package io.gramme.http.connection;

import io.gramme.api.socket.Sockets;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import org.apache.pekko.util.ByteString;

/** A connection that has no stream. Only the thread of the {@link Acceptor} uses it. */
final class NewConnection {

  /** A TLS handshake begins with this byte, and no HTTP request does. */
  static final byte HANDSHAKE = 0x16;

  private final ClientSocket socket;
  private final SocketChannel channel;
  private final SelectionKey key;
  private ByteString bytes = ByteString.emptyByteString();
  private boolean isRejected;
  private long sinceNanos = System.nanoTime();

  /** Registers the connection, so that the selector reports its bytes. */
  NewConnection(ClientSocket socket, Selector selector) throws IOException {
    this.socket = socket;
    this.channel = socket.channel();
    channel.configureBlocking(false);
    this.key = channel.register(selector, SelectionKey.OP_READ, this);
  }

  ClientSocket socket() {
    return socket;
  }

  /** Whether the client uses TLS. It must have sent a byte. */
  boolean isEncrypted() {
    return socket.tls().isPresent() || bytes.head() == HANDSHAKE;
  }

  /** The bytes of the first request so far. */
  ByteString bytes() {
    return bytes;
  }

  /** Whether the server has sent its last response and waits until the client closes its side. */
  boolean isRejected() {
    return isRejected;
  }

  /** The time of the last activity, as {@link System#nanoTime}. */
  long sinceNanos() {
    return sinceNanos;
  }

  /**
   * Reads bytes of the first request.
   *
   * @param buffer any content; each call overwrites it
   * @return false if the client has closed the connection
   */
  boolean read(ByteBuffer buffer) {
    buffer.clear();
    try {
      if (channel.read(buffer) < 0) return false;
    } catch (IOException e) {
      // The client has reset the connection.
      return false;
    }
    if (isRejected) return true;
    if (bytes.isEmpty()) sinceNanos = System.nanoTime();
    ByteString more = ByteString.fromArray(buffer.array(), 0, buffer.position());
    bytes = bytes.isEmpty() ? more : bytes.concat(more).compact();
    return true;
  }

  /** Reads no more until {@link #send}. */
  void pause() {
    key.interestOps(0);
  }

  /** Reads no more, because the connection continues as a stream. */
  void leave() {
    key.cancel();
  }

  /**
   * Sends a response, and waits for the next request.
   *
   * @return false if the connection must close
   */
  boolean send(byte[] response) {
    if (!write(response)) return false;
    bytes = ByteString.emptyByteString();
    sinceNanos = System.nanoTime();
    key.interestOps(SelectionKey.OP_READ);
    return true;
  }

  /**
   * Sends the last response, and drops further bytes until the client closes its side. If the
   * server closed the connection with unread bytes, TCP would reset it, and the client could lose
   * the response.
   *
   * @return false if the connection must close
   */
  boolean sendLast(byte[] response) {
    if (!write(response)) return false;
    try {
      channel.shutdownOutput();
    } catch (IOException e) {
      return false;
    }
    isRejected = true;
    bytes = ByteString.emptyByteString();
    sinceNanos = System.nanoTime();
    return true;
  }

  /** The socket accepts a small response at once, unless the client reads none of the earlier. */
  private boolean write(byte[] response) {
    ByteBuffer rest = ByteBuffer.wrap(response);
    try {
      channel.write(rest);
    } catch (IOException e) {
      return false;
    }
    return !rest.hasRemaining();
  }

  void close() {
    Sockets.close(channel);
  }
}
