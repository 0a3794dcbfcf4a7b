package io.gramme.pb.connection;

import io.gramme.api.metrics.RequestOutcome;
import io.gramme.api.socket.ConnectionAbortedException;
import io.gramme.pb.exchange.Reply;
import io.gramme.pb.frame.Frame;
import io.gramme.pb.frame.FrameHead;
import io.gramme.pb.frame.FrameReader;
import io.gramme.pb.route.Admission;
import io.gramme.pb.route.Exchange;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import javax.net.ssl.SSLException;
import org.apache.pekko.stream.stage.AbstractInOutHandler;
import org.apache.pekko.stream.stage.AsyncCallback;
import org.apache.pekko.stream.stage.TimerGraphStageLogic;
import org.apache.pekko.util.ByteString;

/**
 * The logic of {@link ConnectionStage}. It takes a step only after the socket has accepted all
 * earlier bytes. Requests therefore run in their order, and a client that does not read occupies
 * one frame.
 *
 * <pre>
 *   HEAD ──▶ MESSAGE ──▶ WAITING ◀──▶ SENDING ──▶ HEAD, HANDSHAKE or CLOSING
 *     └────▶ DROPPING ──────────────────▲
 * </pre>
 */
final class ConnectionLogic extends TimerGraphStageLogic {

  /** Unread bytes reset a closed socket, and the client could lose its last response. */
  private static final Duration LINGER = Duration.ofMillis(250);

  private static final Reply GIVEN_UP = Reply.error("timeout", RequestOutcome.UNAVAILABLE);

  private enum Phase {
    /** Between requests, or inside the length and code of a frame. */
    HEAD,
    MESSAGE,
    DROPPING,
    /** The node checks or performs a request. */
    WAITING,
    SENDING,
    HANDSHAKE,
    /** Another thread computes a step of the handshake. */
    COMPUTING,
    /** The last frame is sent. The node drops what the client still sends. */
    CLOSING
  }

  private final ConnectionStage ports;
  private final Connection connection;
  private final ConnectionSettings settings;
  private final Client client;
  private final FrameReader frames;
  private final Transport transport;
  private final Deadline deadline = new Deadline(delay -> scheduleOnce("deadline", delay));
  private final AsyncCallback<Runnable> events = createAsyncCallback(this::onEvent);

  private Phase phase = Phase.HEAD;
  private Optional<Exchange> exchange = Optional.empty();

  /** The reply that is being sent, or that follows a dropped message. */
  private Reply reply = Reply.EMPTY;

  private long startNanos;
  private boolean isFinishing;
  private boolean isLeaving;

  /** The thread of a handshake reads it. */
  private volatile boolean isStopped;

  ConnectionLogic(ConnectionStage ports, Connection connection) {
    super(ports.shape());
    this.ports = ports;
    this.connection = connection;
    this.settings = connection.settings;
    this.client = connection.client;
    this.frames = client.frames;
    this.transport = client.transport;
    setHandlers(ports.fromClient, ports.toClient, new Ports());
  }

  @Override
  public void preStart() {
    connection.open(order -> events.invoke(() -> onOrder(order)));
  }

  @Override
  public void postStop() {
    isStopped = true;
    endRequest();
  }

  private void onEvent(Runnable event) {
    event.run();
    advance();
  }

  private void advance() {
    try {
      while (step()) continue;
    } catch (SSLException e) {
      abort();
    }
  }

  /** Returns whether another step is possible. */
  private boolean step() throws SSLException {
    if (isClosed(ports.toClient)) return linger();
    if (!isAvailable(ports.toClient)) return false;
    if (transport.hasOutput()) return sendPiece();
    return switch (phase) {
      case HEAD -> readHead();
      case MESSAGE -> readMessage();
      case DROPPING -> frames.skip() ? send(reply) : awaitBytes(settings.bodyTimeout());
      case SENDING -> onSent();
      case HANDSHAKE -> shakeHands();
      case CLOSING -> finish();
      case WAITING, COMPUTING -> false;
    };
  }

  private boolean enter(Phase next) {
    phase = next;
    deadline.clear();
    return true;
  }

  private boolean readHead() {
    if (isFinishing) return close();
    if (frames.hasBytes() && !frames.isInFrame()) startNanos = System.nanoTime();
    Optional<FrameHead> head = frames.head();
    if (head.isEmpty()) return awaitBytes(settings.headTimeout());
    exchange = Optional.of(connection.begin(head.get()));
    return await(exchange.get().admit(settings.maxDrainedBytes()), this::onAdmission);
  }

  private void onAdmission(Admission admission) {
    if (admission instanceof Admission.Close close) sendLast(close.error());
    else if (admission instanceof Admission.Drop drop) drop(drop.error());
    else if (exchange.orElseThrow().reserve()) enter(Phase.MESSAGE);
    else drop(Reply.OVERLOAD);
  }

  private void drop(Reply error) {
    reply = error;
    enter(Phase.DROPPING);
  }

  private boolean readMessage() {
    var message = frames.message();
    return message.isPresent()
        ? await(exchange.orElseThrow().respond(message.get()), this::send)
        : awaitBytes(settings.bodyTimeout());
  }

  /** An idle connection has no deadline. A begun frame keeps the one that it has. */
  private boolean awaitBytes(Duration timeout) {
    if (isClosed(ports.fromClient) || transport.isEnded()) return close();
    if (frames.isInFrame()) {
      long now = System.nanoTime();
      connection.forBytes.begin(now);
      if (!deadline.isSet()) deadline.set(timeout, now);
    }
    if (hasBeenPulled(ports.fromClient)) return false;
    pull(ports.fromClient);
    // The socket may have bytes for this demand. The order arrives after them.
    if (isLeaving) connection.order(Order.LEAVE);
    return false;
  }

  /** Continues with a result, at once if it exists. A connection that gave up drops it. */
  private <T> boolean await(CompletionStage<T> stage, Consumer<T> then) {
    enter(Phase.WAITING);
    CompletableFuture<T> result = stage.toCompletableFuture();
    if (result.isDone()) then.accept(result.join());
    else result.thenAccept(value -> resume(Phase.WAITING, () -> then.accept(value)));
    return true;
  }

  /** Runs an action on the thread of the stream, if the connection is still in a phase. */
  private void resume(Phase expected, Runnable action) {
    events.invoke(
        () -> {
          if (phase == expected) action.run();
        });
  }

  private boolean send(Reply next) {
    Optional<Frame> frame = exchange.orElseThrow().frame(next);
    if (frame.isEmpty()) return send(Reply.OVERLOAD);
    if (next instanceof Reply.Changed changed) client.state = changed.state();
    // Anyone on the network could have added these bytes.
    if (startsTls() && frames.hasBytes()) return close();
    // Only a stream needs its reply again. Another would hold its value twice.
    reply = next instanceof Reply.Part ? next : Reply.EMPTY;
    transport.send(frame.get().toBytes());
    return enter(Phase.SENDING);
  }

  private void sendLast(Reply error) {
    isFinishing = true;
    reply = Reply.EMPTY;
    transport.send(new Frame(Frame.ERROR, error.message()).toBytes());
    enter(Phase.SENDING);
    // The socket may still have earlier bytes of TLS.
    deadline.set(settings.bodyTimeout(), System.nanoTime());
  }

  private boolean sendPiece() throws SSLException {
    if (phase == Phase.SENDING) deadline.set(settings.bodyTimeout(), System.nanoTime());
    push(ports.toClient, transport.takeOutput());
    return false;
  }

  private boolean onSent() {
    if (reply instanceof Reply.Part part)
      return await(exchange.orElseThrow().next(part), this::send);
    endRequest();
    if (isFinishing || client.state.isEnded()) return close();
    if (!startsTls()) return enter(Phase.HEAD);
    transport.startTls(connection.tls());
    phase = Phase.HANDSHAKE;
    deadline.set(settings.headTimeout(), System.nanoTime());
    return true;
  }

  private void endRequest() {
    exchange.ifPresent(Exchange::end);
    exchange = Optional.empty();
    connection.recordWaits(startNanos);
  }

  private boolean startsTls() {
    return client.state.isEncrypted() && !transport.isEncrypted();
  }

  private boolean shakeHands() {
    if (transport.finishHandshake(connection.tls())) return enter(Phase.HEAD);
    Optional<Runnable> task = transport.task();
    if (task.isEmpty()) return awaitBytes(settings.headTimeout());
    phase = Phase.COMPUTING;
    connection.tls().compute(() -> compute(task.get()));
    return false;
  }

  private void compute(Runnable task) {
    if (isStopped) return;
    task.run();
    resume(
        Phase.COMPUTING,
        () -> {
          phase = Phase.HANDSHAKE;
          receive(ByteString.emptyByteString());
        });
  }

  /** A failed handshake sends its reason. A later failure resets the connection. */
  private void receive(ByteString bytes) {
    if (connection.forBytes.isWaiting()) connection.forBytes.end(System.nanoTime());
    try {
      frames.add(transport.received(bytes));
    } catch (SSLException e) {
      if (phase == Phase.HANDSHAKE) {
        connection.tls().handshakeFailed(client.address, e);
        close();
      } else {
        abort();
      }
    }
  }

  private boolean close() {
    endRequest();
    transport.end();
    phase = Phase.CLOSING;
    deadline.set(settings.bodyTimeout(), System.nanoTime());
    return true;
  }

  private boolean finish() {
    complete(ports.toClient);
    deadline.set(LINGER, System.nanoTime());
    return true;
  }

  private boolean linger() {
    if (!isClosed(ports.fromClient) && !hasBeenPulled(ports.fromClient)) pull(ports.fromClient);
    return false;
  }

  private void abort() {
    failStage(new ConnectionAbortedException());
  }

  @Override
  public void onTimer(Object key) {
    if (deadline.onTimer(System.nanoTime())) onEvent(this::onDeadline);
  }

  private void onDeadline() {
    switch (phase) {
      case HEAD -> sendLast(tooSlow(settings.headTimeout()));
      case MESSAGE, DROPPING -> sendLast(tooSlow(settings.bodyTimeout()));
      default -> {
        if (isClosed(ports.toClient)) completeStage();
        else abort();
      }
    }
  }

  private static Reply tooSlow(Duration timeout) {
    return Reply.refused("the frame did not arrive within " + timeout.toMillis() + " ms");
  }

  private void onOrder(Order order) {
    switch (order) {
      case FINISH -> isFinishing = true;
      case LEAVE -> leaveIfIdle();
      case GIVE_UP -> {
        if (phase == Phase.WAITING) sendLast(GIVEN_UP);
        else if (phase != Phase.CLOSING) abort();
      }
    }
  }

  private void leaveIfIdle() {
    isLeaving = true;
    if (phase != Phase.HEAD || !hasBeenPulled(ports.fromClient) || transport.hasOutput()) return;
    connection.leave();
    abort();
  }

  private final class Ports extends AbstractInOutHandler {

    @Override
    public void onPush() {
      ByteString bytes = grab(ports.fromClient);
      if (phase != Phase.CLOSING && phase != Phase.SENDING) receive(bytes);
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
