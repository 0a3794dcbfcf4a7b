package io.gramme.http.connection;

import io.gramme.api.socket.ConnectionAbortedException;
import io.gramme.http.connection.Connection.Phase;
import io.gramme.http.exchange.Response;
import io.gramme.http.parser.Head;
import io.gramme.http.parser.RejectedException;
import io.gramme.http.parser.RequestReader;
import io.gramme.http.parser.RequestReader.Event;
import java.time.Duration;
import java.util.Optional;
import org.apache.pekko.stream.TLSProtocol.SendBytes;
import org.apache.pekko.stream.TLSProtocol.SessionBytes;
import org.apache.pekko.stream.stage.AbstractInHandler;
import org.apache.pekko.stream.stage.AbstractOutHandler;
import org.apache.pekko.stream.stage.GraphStageLogic;
import org.apache.pekko.util.ByteString;

/**
 * The logic of {@link ConnectionStage} for one connection.
 *
 * <p>After the last response, the server closes only its own side. It drops further bytes until the
 * client closes too. If the server closed a connection with unread bytes, TCP would reset it, and
 * the client could lose the response.
 */
final class ConnectionLogic extends GraphStageLogic {

  private final ConnectionStage ports;
  private final Connections connections;
  private final Connection connection;
  private final PendingRequests requests;
  private final Responder responder;
  private final ListenerSettings settings;
  private final RequestReader reader;
  private Optional<Head> withBody = Optional.empty();
  private long droppedBytes;
  private boolean isWatching;

  ConnectionLogic(
      ConnectionStage ports,
      Connections connections,
      Connection connection,
      PendingRequests requests,
      Responder responder,
      ListenerSettings settings,
      ByteString first) {
    super(ports.shape());
    this.ports = ports;
    this.connections = connections;
    this.connection = connection;
    this.requests = requests;
    this.responder = responder;
    this.settings = settings;
    this.reader = new RequestReader(settings.headLimits(), connection::hold);
    reader.add(first);
    setHandler(ports.fromClient, new FromClient());
    setHandler(ports.toLibrary, new ToLibrary());
    setHandler(ports.fromLibrary, new FromLibrary());
    setHandler(ports.toClient, new ToClient());
  }

  @Override
  public void preStart() {
    connection.open(createAsyncCallback(this::perform));
    connections.add(connection);
  }

  @Override
  public void postStop() {
    connection.closed();
    connections.remove(connection);
  }

  private void perform(Order order) {
    boolean hasRequest = connection.hasRequest();
    if (order == Order.ABORT || order == Order.RESET && !hasRequest) abort();
    if (order == Order.TIME_OUT) timeOut();
    if (order == Order.FINISH) reader.finish();
    if (order == Order.CLOSE && !hasRequest) reader.close();
    if (order == Order.WATCH) watch();
    if (order == Order.GIVE_UP)
      requests.giveUp(responder.reject(RejectedException.unfinished().response()));
    if (order == Order.LEAVE && isIdle()) {
      connection.leave();
      abort();
    }
    readOn();
  }

  /** Whether the stage holds nothing of the connection, and waits for its next request. */
  private boolean isIdle() {
    return connection.phase() == Phase.IDLE
        && !connection.isSending()
        && reader.isBetweenRequests()
        && hasBeenPulled(ports.fromClient);
  }

  /** Reads ahead once, to detect a disconnect. This suffices for clients that do not pipeline. */
  private void watch() {
    if (connection.phase() != Phase.RESPONDING || reader.waitingBytes() > 0) return;
    if (isClosed(ports.fromClient)) {
      connection.clientDisconnected();
    } else if (!hasBeenPulled(ports.fromClient)) {
      isWatching = true;
      pull(ports.fromClient);
    }
  }

  private void timeOut() {
    if (!isReady() || !reader.isInsideRequest()) return;
    boolean isBody = reader.isInsideBody();
    Duration limit = isBody ? settings.bodyTimeout() : settings.headTimeout();
    String part = isBody ? "the body" : "the head of the request";
    reject(new RejectedException(408, part + " did not arrive within " + limit.toMillis() + " ms"));
  }

  /** Whether the next request can begin. */
  private boolean isReady() {
    return isAvailable(ports.toLibrary);
  }

  /** Performs the next event, or requests more bytes from the client. */
  private void readOn() {
    if (isReady()) readNext();
    if (reader.isClosed()) requests.noMore();
  }

  private void readNext() {
    Optional<Event> event = reader.next();
    if (event.isPresent()) perform(event.get());
    else if (reader.isClosed()) complete(ports.toLibrary);
    else if (isClosed(ports.fromClient)) endOfInput();
    else awaitBytes();
    updatePhase();
  }

  private void awaitBytes() {
    // During a response, a part of a head or of a small body belongs to the next request.
    boolean isIncomplete =
        connection.phase() == Phase.RESPONDING
            ? reader.isInsideLargeBody()
            : reader.isInsideRequest();
    if (isIncomplete) connection.forBytes.begin(System.nanoTime());
    if (!hasBeenPulled(ports.fromClient)) pull(ports.fromClient);
  }

  private void updatePhase() {
    if (connection.phase() == Phase.RESPONDING || connection.phase() == Phase.CLOSING) return;
    if (reader.isInsideBody()) connection.enter(Phase.READING_BODY);
    else if (reader.isInsideRequest()) connection.enter(Phase.READING_HEAD);
  }

  private void endOfInput() {
    if (reader.isInsideRequest())
      reject(new RejectedException(400, "the connection ended inside a request"));
    else complete(ports.toLibrary);
  }

  private void perform(Event event) {
    if (event instanceof Event.Whole whole) {
      if (!isAccepted(whole.head())) return;
      connection.isPipelining = reader.waitingBytes() > 0;
      requests.add(whole);
      push(PlainRequest.whole(whole.head()));
      if (!connection.hold(reader.waitingBytes())) dropWaiting();
    } else if (event instanceof Event.Begun begun) {
      withBody = Optional.of(begun.head());
      if (!isAccepted(begun.head())) return;
      requests.add(begun);
      push(PlainRequest.begun(begun.head()));
    } else if (event instanceof Event.Part part) {
      push(PlainRequest.part(withBody.orElseThrow(), part.bytes()));
    } else if (event instanceof Event.End) {
      if (withBody.orElseThrow().isChunked()) push(PlainRequest.lastChunk());
      else readOn();
    } else if (event instanceof Event.Broken) {
      push(PlainRequest.malformedChunk());
    } else if (event instanceof Event.Rejected rejected) {
      reject(rejected.response());
    }
  }

  /** Whether the request is below the request limit. Above it, the request is rejected. */
  private boolean isAccepted(Head head) {
    boolean isHealthCheck = responder.isHealthCheck(head.request());
    if (connection.beginRequest() || isHealthCheck) {
      if (!isHealthCheck) connection.countPlainRequest();
      if (connection.isRetired()) reader.finish();
      return true;
    }
    reject(
        RejectedException.overloaded(
            "the limit of connections with a request is reached (gramme.http.max-connections)"));
    return false;
  }

  private void reject(RejectedException cause) {
    reject(cause.response());
  }

  private void reject(Response response) {
    reader.close();
    connection.enter(Phase.RESPONDING);
    requests.add(responder.reject(response));
    push(PlainRequest.last());
  }

  /**
   * Drops pipelined requests and closes the connection. Clients repeat requests without a response.
   */
  private void dropWaiting() {
    reader.close();
    requests.noMore();
  }

  private void push(ByteString bytes) {
    // There is no TLS session.
    push(ports.toLibrary, new SessionBytes(null, bytes));
  }

  /** Closes the server's side after the last response. */
  private void close() {
    reader.close();
    connection.enter(Phase.CLOSING);
    complete(ports.toLibrary);
    if (isAvailable(ports.toClient)) complete(ports.toClient);
    if (!isClosed(ports.fromClient) && !hasBeenPulled(ports.fromClient)) pull(ports.fromClient);
  }

  private void drop(ByteString bytes) {
    droppedBytes += bytes.size();
    if (droppedBytes > settings.maxDroppedBytes()) abort();
    else pull(ports.fromClient);
  }

  private void abort() {
    failStage(new ConnectionAbortedException());
  }

  private final class FromClient extends AbstractInHandler {

    @Override
    public void onPush() {
      ByteString bytes = grab(ports.fromClient);
      if (connection.phase() == Phase.CLOSING) {
        drop(bytes);
      } else {
        if (connection.forBytes.isWaiting()) connection.forBytes.end(System.nanoTime());
        connection.isPipelining = false;
        reader.add(bytes);
        readOn();
        if (isWatching && !connection.hold(reader.waitingBytes())) dropWaiting();
        isWatching = false;
      }
    }

    @Override
    public void onUpstreamFinish() {
      if (connection.phase() == Phase.RESPONDING) connection.clientDisconnected();
      readOn();
    }
  }

  private final class ToLibrary extends AbstractOutHandler {

    @Override
    public void onPull() {
      readOn();
    }

    @Override
    public void onDownstreamFinish(Throwable cause) {
      reader.close();
    }
  }

  private final class FromLibrary extends AbstractInHandler {

    @Override
    public void onPush() {
      connection.sending();
      push(ports.toClient, ((SendBytes) grab(ports.fromLibrary)).bytes());
    }

    @Override
    public void onUpstreamFinish() {
      close();
    }
  }

  private final class ToClient extends AbstractOutHandler {

    @Override
    public void onPull() {
      connection.sent();
      if (isClosed(ports.fromLibrary)) {
        complete(ports.toClient);
        return;
      }
      if (connection.phase() == Phase.RESPONDING && requests.isLastResponseWhole())
        connection.enter(Phase.IDLE);
      updatePhase();
      if (!hasBeenPulled(ports.fromLibrary)) pull(ports.fromLibrary);
    }
  }
}
