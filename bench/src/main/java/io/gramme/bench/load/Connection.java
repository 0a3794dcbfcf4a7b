package io.gramme.bench.load;

import io.gramme.bench.load.Conversation.Progress;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;

/**
 * A connection to a node, with one request at a time. It can be opened again after an error. Only
 * the thread of its {@link EventLoop} uses it.
 */
final class Connection {

  private final LoadedNode node;
  private final Selector selector;
  private final InetSocketAddress address;
  private final Conversation conversation;
  private ByteBuffer[] parts = {};
  private SocketChannel channel;
  private ClientSocket socket;
  private SelectionKey key;
  private Request request = new Request(Request.Kind.READ, 0);
  private long intended;
  private long sent;
  private boolean busy;

  /**
   * Creates a closed connection.
   *
   * @param address the port of the node for the protocol of the conversation
   * @param selector reports when the socket is ready
   */
  Connection(
      LoadedNode node, InetSocketAddress address, Selector selector, Conversation conversation) {
    this.node = node;
    this.address = address;
    this.selector = selector;
    this.conversation = conversation;
  }

  /**
   * Starts to connect, and closes an earlier connection.
   *
   * @return true if the connection is open; false if {@link #finishConnecting} is necessary
   */
  boolean open() throws IOException {
    close();
    conversation.onOpened();
    channel = SocketChannel.open();
    channel.configureBlocking(false);
    channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
    socket =
        node.access().isEmpty()
            ? new ClientSocket.Plain(channel)
            : new TlsSocket(channel, node.access().get().newEngine());
    boolean connected = channel.connect(address);
    int interest = connected ? SelectionKey.OP_READ : SelectionKey.OP_CONNECT;
    key = channel.register(selector, interest, this);
    return connected;
  }

  /** Closes the connection. A request in flight is lost. */
  void close() throws IOException {
    busy = false;
    if (channel != null) channel.close();
  }

  /** Completes the connection after the selector reported it. */
  void finishConnecting() throws IOException {
    channel.finishConnect();
    key.interestOps(SelectionKey.OP_READ);
  }

  /** Whether a request waits for its response. */
  boolean isBusy() {
    return busy;
  }

  /** The current request, or the last one. */
  Request request() {
    return request;
  }

  /** The scheduled start time of that request. */
  long intended() {
    return intended;
  }

  /** The time at which that request was sent. */
  long sent() {
    return sent;
  }

  /** Sends a request. The connection must not be busy. */
  void send(Request next, long intendedNanos, long nowNanos) throws IOException {
    request = next;
    intended = intendedNanos;
    sent = nowNanos;
    busy = true;
    parts = conversation.begin(next);
    write();
  }

  /** Sends the rest of a request that did not fit into the socket's buffer. */
  void write() throws IOException {
    boolean isFull = socket.write(parts);
    int interest = isFull ? SelectionKey.OP_READ | SelectionKey.OP_WRITE : SelectionKey.OP_READ;
    if (key.interestOps() != interest) key.interestOps(interest);
  }

  /**
   * Reads from the socket.
   *
   * @param piece a buffer that all connections share
   * @return {@link Progress#MALFORMED} also for data without a request
   * @throws IOException also if the node has closed the connection
   */
  Progress read(ByteBuffer piece) throws IOException {
    piece.clear();
    socket.read(piece);
    if (ClientSocket.hasRemaining(parts)) write();
    piece.flip();
    if (!busy) return piece.hasRemaining() ? Progress.MALFORMED : Progress.MORE;
    Progress progress = conversation.read(piece);
    if (piece.hasRemaining()) return Progress.MALFORMED;
    if (progress == Progress.AGAIN) send(request, intended, sent);
    if (progress == Progress.WHOLE) busy = false;
    return progress;
  }

  /** The conversation, which has the outcome of the last response. */
  Conversation conversation() {
    return conversation;
  }
}
