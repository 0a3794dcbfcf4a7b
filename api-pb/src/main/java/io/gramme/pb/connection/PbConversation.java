package io.gramme.pb.connection;

import io.gramme.api.connection.Connection;
import io.gramme.api.connection.ConnectionSettings;
import io.gramme.api.connection.Conversation;
import io.gramme.api.connection.Deadline;
import io.gramme.api.connection.Handshake;
import io.gramme.api.connection.Order;
import io.gramme.api.connection.Transport;
import io.gramme.api.metrics.RequestOutcome;
import io.gramme.pb.exchange.Call;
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
import org.apache.pekko.util.ByteString;

/**
 * The requests and responses of one connection. It takes a step only after the socket has accepted
 * all earlier bytes. Requests therefore run in their order, and a client that does not read
 * occupies one frame.
 *
 * <pre>
 *   HEAD ──▶ MESSAGE ──▶ WAITING ◀──▶ SENDING ──▶ HEAD, HANDSHAKE or the end
 *     └────▶ DROPPING ──────────────────▲
 * </pre>
 */
public final class PbConversation implements Conversation {

  private static final Reply GIVEN_UP = Reply.error("timeout", RequestOutcome.UNAVAILABLE);

  private enum Phase {
    /** Between requests, or inside the length and code of a frame. */
    HEAD,
    MESSAGE,
    DROPPING,
    /** The node checks or performs a request. */
    WAITING,
    SENDING,
    HANDSHAKE
  }

  private final Shell shell;
  private final Connection<PbClient> connection;
  private final ConnectionSettings settings;
  private final PbClient client;
  private final FrameReader frames;
  private final Transport transport;
  private final Deadline deadline;
  private final Handshake handshake;

  private Phase phase = Phase.HEAD;
  private Optional<Exchange> exchange = Optional.empty();

  /** The reply that is being sent, or that follows a dropped message. */
  private Reply reply = Reply.EMPTY;

  private long startNanos;
  private boolean isFinishing;
  private boolean isLeaving;

  public PbConversation(Connection<PbClient> connection, Deadline deadline, Shell shell) {
    this.shell = shell;
    this.deadline = deadline;
    this.connection = connection;
    this.settings = connection.settings();
    this.client = connection.state();
    this.frames = client.frames;
    this.transport = connection.transport();
    this.handshake = new Handshake(connection, shell, this);
  }

  @Override
  public boolean step() throws SSLException {
    if (transport.hasOutput()) return sendPiece();
    return switch (phase) {
      case HEAD -> readHead();
      case MESSAGE -> readMessage();
      case DROPPING -> frames.skip() ? send(reply) : awaitBytes(settings.bodyTimeout());
      case SENDING -> onSent();
      case HANDSHAKE -> shakeHands();
      case WAITING -> false;
    };
  }

  @Override
  public boolean isServed() {
    return phase == Phase.WAITING || phase == Phase.MESSAGE && exchange.orElseThrow().isLarge();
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
    Call call = new Call(connection.services(), connection.peer(), client.state);
    exchange = Optional.of(new Exchange(head.get(), call));
    return await(exchange.get().admit(settings.maxDrainedBytes()), this::onAdmission);
  }

  private void onAdmission(Admission admission) {
    if (admission instanceof Admission.Close close) sendLast(close.error());
    else if (!(admission instanceof Admission.Read)) drop(((Admission.Drop) admission).error());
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
    if (shell.isAtEnd() || transport.isEnded()) return close();
    if (frames.isInFrame()) {
      long now = System.nanoTime();
      connection.onStalled(now);
      if (!deadline.isSet()) deadline.set(timeout, now);
    }
    // The socket may have bytes for this demand. The order arrives after them.
    if (shell.read() && isLeaving) connection.order(Order.LEAVE);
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
    shell.execute(() -> {
      if (phase == expected) action.run();
    });
  }

  private boolean send(Reply next) {
    Optional<Frame> frame = exchange.orElseThrow().frame(next);
    if (frame.isEmpty()) return send(exchange.orElseThrow().inPlaceOf(next));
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
    shell.write(transport.takeOutput());
    return false;
  }

  private boolean onSent() {
    if (reply instanceof Reply.Part part)
      return await(exchange.orElseThrow().next(part), this::send);
    endRequest();
    if (isFinishing || client.state.isEnded()) return close();
    if (!startsTls()) return enter(Phase.HEAD);
    handshake.start();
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
    return switch (handshake.step()) {
      case COMPLETE -> enter(Phase.HEAD);
      case NEEDS_BYTES -> awaitBytes(settings.headTimeout());
      case COMPUTING -> false;
    };
  }

  @Override
  public void onBytes(ByteString bytes) {
    // Only a connection that closes has requested bytes before this phase.
    if (phase == Phase.SENDING) return;
    connection.onBytes();
    try {
      frames.add(transport.received(bytes));
    } catch (SSLException e) {
      handshake.onFailure(e);
    }
  }

  private boolean close() {
    endRequest();
    shell.close();
    return true;
  }

  @Override
  public void onDeadline() {
    switch (phase) {
      case HEAD -> sendLast(tooSlow(settings.headTimeout()));
      case MESSAGE, DROPPING -> sendLast(tooSlow(settings.bodyTimeout()));
      default -> shell.abort();
    }
  }

  private static Reply tooSlow(Duration timeout) {
    return Reply.refused("the frame did not arrive within " + timeout.toMillis() + " ms");
  }

  @Override
  public void onOrder(Order order) {
    switch (order) {
      case FINISH -> isFinishing = true;
      case LEAVE -> leaveIfIdle();
      case GIVE_UP -> {
        if (phase == Phase.WAITING) sendLast(GIVEN_UP);
        else shell.abort();
      }
    }
  }

  private void leaveIfIdle() {
    isLeaving = true;
    if (phase != Phase.HEAD || !shell.isReading() || transport.hasOutput()) return;
    connection.leave();
    shell.abort();
  }

  @Override
  public void onStopped() {
    handshake.stop();
    endRequest();
  }
}
