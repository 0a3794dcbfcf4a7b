package io.gramme.api.socket;

import java.io.IOException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.util.Optional;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.io.ChannelRegistration;
import org.apache.pekko.io.SelectionHandler;
import org.apache.pekko.stream.StreamTcpException;
import org.apache.pekko.stream.SubscriptionWithCancelException;
import org.apache.pekko.stream.stage.AbstractInOutHandler;
import org.apache.pekko.stream.stage.GraphStageLogic;
import org.apache.pekko.util.ByteString;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.Tuple2;
import scala.runtime.BoxedUnit;

/**
 * The logic of {@link SocketStage} for one connection.
 *
 * <p>It requests more bytes for the client only after the socket has accepted all earlier ones. It
 * reads once ahead of the demand, so that it detects a disconnect during a request.
 *
 * <p>Each direction ends on its own, and the socket closes after both. If the stage ends in any
 * other way, it resets the connection, so that the client does not take a part of a response for a
 * whole one. Only an idle connection that leaves its stream stays open.
 */
final class SocketLogic extends GraphStageLogic {

  private static final Logger LOG = LoggerFactory.getLogger(SocketLogic.class);

  /** An operation on the socket. */
  private interface Operation {
    void run() throws IOException;
  }

  private final SocketStage ports;
  private final SocketChannel channel;
  private final ReleasableChannel selectable;
  private final SocketOwner owner;
  private final Sockets sockets;
  private final SocketWait forRoom;

  /** Empty until the selector has the channel. Nothing is read or written before. */
  private Optional<ChannelRegistration> registration = Optional.empty();

  private ByteString received = ByteString.emptyByteString();
  private ByteString unsent = ByteString.emptyByteString();
  private boolean isFinished;

  /** Whether the other stages have asked for more, and so have taken all earlier bytes. */
  private boolean isAllTaken;

  SocketLogic(
      SocketStage ports,
      SocketChannel channel,
      Sockets sockets,
      SocketWait forRoom,
      SocketOwner owner) {
    super(ports.shape());
    this.ports = ports;
    this.channel = channel;
    this.selectable = new ReleasableChannel(channel);
    this.owner = owner;
    this.sockets = sockets;
    this.forRoom = forRoom;
    setHandlers(ports.toClient, ports.fromClient, new Ports());
  }

  @Override
  public void preStart() {
    // The last bytes may still wait when both ports are closed.
    setKeepGoing(true);
    // The first request begins with this demand. It must precede the order to finish.
    pull(ports.toClient);
    ActorRef self = getStageActor(this::onSelected).ref();
    attempt(() -> {
      channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
      sockets.options().forEach(option -> option.afterConnect(channel.socket()));
      sockets.selector().register(selectable, 0, self);
    });
  }

  private BoxedUnit onSelected(Tuple2<ActorRef, Object> senderAndMessage) {
    Object message = senderAndMessage._2();
    if (message instanceof ChannelRegistration registered) {
      registration = Optional.of(registered);
      await(SelectionKey.OP_READ);
      attempt(this::write);
    } else {
      attempt(message == SelectionHandler.ChannelReadable$.MODULE$ ? this::read : this::write);
    }
    return BoxedUnit.UNIT;
  }

  /** The selector reports an operation once. */
  private void await(int operation) {
    registration.orElseThrow().enableInterest(operation);
  }

  private void read() throws IOException {
    ByteBuffer buffer = sockets.buffers().acquire();
    try {
      buffer.clear().limit(Math.min(buffer.capacity(), owner.maxReadBytes()));
      if (readInto(buffer) < 0) {
        onEndOfInput();
        return;
      }
      received = ByteString.fromByteBuffer(buffer.flip());
      if (received.nonEmpty()) isAllTaken = false;
    } finally {
      sockets.buffers().release(buffer);
    }
    if (received.isEmpty()) await(SelectionKey.OP_READ);
    else deliver();
  }

  private int readInto(ByteBuffer buffer) throws IOException {
    try {
      return channel.read(buffer);
    } catch (IOException e) {
      if (!owner.outlastsClient()) throw e;
      owner.onReset();
      return -1;
    }
  }

  /** Passes the received bytes on if there is demand, and drops them if there will be none. */
  private void deliver() {
    if (received.isEmpty()) return;
    if (isAvailable(ports.fromClient)) push(ports.fromClient, received);
    else if (!isClosed(ports.fromClient)) return;
    received = ByteString.emptyByteString();
    await(SelectionKey.OP_READ);
  }

  private void onEndOfInput() throws IOException {
    complete(ports.fromClient);
    finishIfSent();
  }

  private void write() throws IOException {
    if (registration.isEmpty()) return;
    if (forRoom.isWaiting()) forRoom.end(System.nanoTime());
    if (unsent.nonEmpty()) writeWhatFits();
    if (unsent.nonEmpty()) awaitRoom();
    else if (isClosed(ports.toClient)) finishIfSent();
    else if (!hasBeenPulled(ports.toClient)) pull(ports.toClient);
  }

  private void awaitRoom() {
    forRoom.begin(System.nanoTime());
    await(SelectionKey.OP_WRITE);
    owner.onBlocked();
  }

  private void writeWhatFits() throws IOException {
    ByteBuffer buffer = sockets.buffers().acquire();
    try {
      do {
        unsent.copyToBuffer(buffer.clear());
        unsent = unsent.drop(channel.write(buffer.flip()));
      } while (unsent.nonEmpty() && !buffer.hasRemaining());
    } catch (IOException e) {
      if (!owner.outlastsClient()) throw e;
      unsent = ByteString.emptyByteString();
    } finally {
      sockets.buffers().release(buffer);
    }
  }

  /** After the last byte of the server, closes its side, or the socket if both sides have ended. */
  private void finishIfSent() throws IOException {
    if (!isClosed(ports.toClient) || unsent.nonEmpty()) return;
    isFinished = isClosed(ports.fromClient);
    if (isFinished) completeStage();
    else channel.shutdownOutput();
  }

  private void attempt(Operation operation) {
    try {
      operation.run();
    } catch (IOException e) {
      failStage(new StreamTcpException("The connection failed: " + e.getMessage()));
    }
  }

  @Override
  public void postStop() {
    if (owner.isLeaving() && isAllTaken && unsent.isEmpty()) {
      owner.handOver();
      selectable.release(owner::onReleased);
    } else {
      close();
      owner.onReleased();
    }
  }

  private void close() {
    try {
      if (!isFinished && channel.isOpen()) channel.setOption(StandardSocketOptions.SO_LINGER, 0);
    } catch (IOException e) {
      LOG.debug("Connection closes without a reset", e);
    }
    // The socket of a registered channel closes only in the next select.
    if (registration.isPresent()) registration.get().cancelAndClose(() -> BoxedUnit.UNIT);
    else Sockets.close(channel);
  }

  private final class Ports extends AbstractInOutHandler {

    @Override
    public void onPush() {
      unsent = grab(ports.toClient);
      attempt(SocketLogic.this::write);
    }

    @Override
    public void onUpstreamFinish() {
      attempt(SocketLogic.this::finishIfSent);
    }

    @Override
    public void onPull() {
      isAllTaken = received.isEmpty();
      deliver();
    }

    @Override
    public void onDownstreamFinish(Throwable cause) {
      if (cause instanceof SubscriptionWithCancelException.NonFailureCancellation) {
        deliver();
        attempt(SocketLogic.this::finishIfSent);
      } else {
        failStage(cause);
      }
    }
  }
}
