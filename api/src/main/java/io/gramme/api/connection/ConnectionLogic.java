package io.gramme.api.connection;

import io.gramme.api.socket.ConnectionAbortedException;
import java.time.Duration;
import javax.net.ssl.SSLException;
import org.apache.pekko.stream.stage.AbstractInOutHandler;
import org.apache.pekko.stream.stage.AsyncCallback;
import org.apache.pekko.stream.stage.TimerGraphStageLogic;
import org.apache.pekko.util.ByteString;

/**
 * The logic of {@link ConnectionStage}: the ports and the timer of one {@link Conversation}, and
 * the end of its connection.
 */
final class ConnectionLogic extends TimerGraphStageLogic implements Conversation.Shell {

  /** Unread bytes reset a closed socket, and the client could lose its last response. */
  private static final Duration LINGER = Duration.ofMillis(250);

  private final ConnectionStage ports;
  private final Connection<?> connection;
  private final Deadline deadline = new Deadline(delay -> scheduleOnce("deadline", delay));
  private final AsyncCallback<Runnable> events = createAsyncCallback(this::onEvent);
  private final Conversation conversation;

  /** Whether the conversation has ended. The node drops what the client still sends. */
  private boolean isClosing;

  ConnectionLogic(ConnectionStage ports, Connection<?> connection) {
    super(ports.shape());
    this.ports = ports;
    this.connection = connection;
    this.conversation = connection.converse(deadline, this);
    setHandlers(ports.fromClient, ports.toClient, new Ports());
  }

  @Override
  public void preStart() {
    connection.open(order -> execute(() -> onOrder(order)), () -> execute(() -> {}));
  }

  private void onOrder(Order order) {
    if (order == Order.RESET) abort();
    else if (!isClosing) conversation.onOrder(order);
  }

  @Override
  public void postStop() {
    conversation.onStopped();
    connection.place.release();
  }

  @Override
  public void onTimer(Object key) {
    if (!deadline.onTimer(System.nanoTime())) return;
    if (isClosed(ports.toClient)) completeStage();
    else if (isClosing) abort();
    else onEvent(conversation::onDeadline);
  }

  private void onEvent(Runnable event) {
    event.run();
    advance();
  }

  private void advance() {
    try {
      while (isAvailable(ports.toClient) && (isClosing ? sendEnd() : conversation.step())) continue;
    } catch (SSLException e) {
      abort();
    }
    if (connection.forRoom.isWaiting() && !isClosing && !isAtEnd()) conversation.whileBlocked();
    connection.place.update(!isClosing && conversation.isServed());
    if (isClosed(ports.toClient) && !isAtEnd()) read();
  }

  private boolean sendEnd() throws SSLException {
    if (connection.transport().hasOutput()) {
      write(connection.transport().takeOutput());
    } else {
      complete(ports.toClient);
      deadline.set(LINGER, System.nanoTime());
    }
    return false;
  }

  @Override
  public void write(ByteString bytes) {
    push(ports.toClient, bytes);
  }

  @Override
  public boolean read() {
    if (isReading()) return false;
    pull(ports.fromClient);
    return true;
  }

  @Override
  public boolean isReading() {
    return hasBeenPulled(ports.fromClient);
  }

  @Override
  public boolean isAtEnd() {
    return isClosed(ports.fromClient);
  }

  @Override
  public void close() {
    isClosing = true;
    connection.transport().end();
    deadline.set(connection.settings().bodyTimeout(), System.nanoTime());
  }

  @Override
  public void abort() {
    failStage(new ConnectionAbortedException());
  }

  @Override
  public void execute(Runnable action) {
    events.invoke(action);
  }

  private final class Ports extends AbstractInOutHandler {

    @Override
    public void onPush() {
      ByteString bytes = grab(ports.fromClient);
      if (!isClosing) conversation.onBytes(bytes);
      advance();
    }

    /** A client can close its side and still read the responses. */
    @Override
    public void onUpstreamFinish() {
      advance();
    }

    @Override
    public void onPull() {
      advance();
    }
  }
}
