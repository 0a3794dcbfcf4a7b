package io.gramme.http.parser;

import io.gramme.core.model.Blob;
import io.gramme.http.exchange.Response;
import java.util.Optional;
import java.util.function.LongPredicate;
import org.apache.pekko.util.ByteString;

/**
 * Divides the bytes of a connection into requests, independent of packet boundaries. A request with
 * a small body is one event. Not thread-safe.
 *
 * <pre>
 *   HEAD ──complete, no or small body──▶ Whole ──▶ HEAD
 *    │ └──large body──▶ Begun, Part*, End ──▶ HEAD
 *    └──malformed or too large──▶ Rejected, then nothing
 * </pre>
 */
public final class RequestReader {

  /** One step of a request. */
  public sealed interface Event {

    /** A request with its body of at most {@link Pieces#PIECE_BYTES}. */
    record Whole(Head head, Blob body) implements Event {}

    /** The head of a request whose body follows in parts. */
    record Begun(Head head) implements Event {}

    /** A part of the body. */
    record Part(ByteString bytes) implements Event {}

    /** The end of a body. */
    record End() implements Event {}

    /** Malformed or too large bytes. The reader ignores the rest of the connection. */
    record Rejected(Response response) implements Event {}

    /** A malformed body. The reader ignores the rest of the connection. */
    record Broken() implements Event {}
  }

  private static final Event END = new Event.End();

  private final HeadReader heads;
  private final Input input = new Input();
  private Optional<Head> head = Optional.empty();
  private BodyReader body = new PlainBodyReader(0);
  private Pieces pieces = new Pieces(0);
  private boolean isStarted;
  private boolean isLast;
  private boolean isClosed;

  /**
   * @param room reserves memory until the request ends; returns false above the limit
   */
  public RequestReader(HeadLimits limits, LongPredicate room) {
    this.heads = new HeadReader(limits, room);
  }

  /** Adds bytes. The caller must have read all events of the earlier ones. */
  public void add(ByteString bytes) {
    if (!isClosed) input.set(bytes);
  }

  /** The next event. Empty if it needs more bytes, or if the reader is closed. */
  public Optional<Event> next() {
    if (isClosed) return Optional.empty();
    try {
      if (head.isEmpty()) {
        head = heads.read(input);
        if (head.isPresent()) return begin(head.get());
        return Optional.empty();
      }
      return isStarted ? part() : smallBody(head.get());
    } catch (RejectedException e) {
      close();
      return Optional.of(isStarted ? new Event.Broken() : new Event.Rejected(e.response()));
    }
  }

  /** Whether a part of a request has arrived that is not in an event yet. */
  public boolean isInsideRequest() {
    return heads.isInside() || isInsideBody();
  }

  /** Whether a part of a body has arrived that is not in an event yet. */
  public boolean isInsideBody() {
    return head.isPresent() && !isStarted;
  }

  /** Whether a body has begun whose last part is not in an event yet. */
  public boolean isInsideLargeBody() {
    return head.isPresent() && isStarted;
  }

  /** Whether the reader holds no part of a request, and accepts another. */
  public boolean isBetweenRequests() {
    return !isClosed && head.isEmpty() && !heads.isInside() && input.isEmpty();
  }

  /** The memory of the unread bytes. */
  public long waitingBytes() {
    return input.isEmpty() ? 0 : input.bytes.length;
  }

  /** Whether no event follows. */
  public boolean isClosed() {
    return isClosed;
  }

  /** Closes after the current request. */
  public void finish() {
    isLast = true;
    if (head.isEmpty() && !heads.isInside()) close();
  }

  /** Drops all unread bytes and reads no more. */
  public void close() {
    isClosed = true;
    input.clear();
    heads.clear();
    pieces = new Pieces(0);
  }

  private Optional<Event> begin(Head next) throws RejectedException {
    isStarted = false;
    if (!next.hasBody()) return Optional.of(whole(next, Blob.EMPTY));
    body = BodyReader.of(next);
    boolean isSmall = next.bodyBytes() <= Pieces.PIECE_BYTES;
    pieces = new Pieces(isSmall && !next.isChunked() ? (int) next.bodyBytes() : 0);
    Optional<Event> event = isSmall ? smallBody(next) : Optional.of(begun(next));
    return event.isEmpty() && next.awaitsContinue() ? Optional.of(begun(next)) : event;
  }

  private Optional<Event> smallBody(Head next) throws RejectedException {
    body.read(input, pieces);
    if (body.isComplete())
      return Optional.of(whole(next, Blob.wrap(pieces.take().toArrayUnsafe())));
    return pieces.isFull() ? Optional.of(begun(next)) : Optional.empty();
  }

  private Event whole(Head next, Blob bytes) {
    endRequest(next);
    return new Event.Whole(next, bytes);
  }

  private Event begun(Head next) {
    isStarted = true;
    return new Event.Begun(next);
  }

  private Optional<Event> part() throws RejectedException {
    body.read(input, pieces);
    if (pieces.isFull() || body.isComplete() && !pieces.isEmpty())
      return Optional.of(new Event.Part(pieces.take()));
    if (!body.isComplete()) return Optional.empty();
    endRequest(head.orElseThrow());
    return Optional.of(END);
  }

  private void endRequest(Head last) {
    head = Optional.empty();
    if (isLast || !last.keepsAlive()) close();
  }
}
