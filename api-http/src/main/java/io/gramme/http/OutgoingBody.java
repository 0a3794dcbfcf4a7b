package io.gramme.http;

import io.gramme.api.limits.ByteBudget;
import io.gramme.core.model.Blob;
import io.gramme.http.exchange.Body;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/**
 * The body of a large response. Its bytes count toward the budget until the library has taken the
 * last piece or the connection is closed. It is sent once.
 *
 * <p>Pieces are copies. A piece that waits for a slow client thus does not keep the whole body in
 * memory.
 */
final class OutgoingBody {

  private static final int PIECE_BYTES = 32 << 10;

  /**
   * The library takes a response immediately or never. If the connection closed before the response
   * was ready, only this timeout releases the reservation.
   */
  private static final Duration START_TIMEOUT = Duration.ofSeconds(10);

  private final StartDecision decision;
  private Body body;

  private OutgoingBody(Body body, StartDecision decision) {
    this.body = body;
    this.decision = decision;
  }

  /**
   * The body as a source of pieces.
   *
   * @param reservation the bytes of the budget that the body occupies
   * @param timeout the time in which the client must receive a piece; the connection is closed
   *     after it
   */
  static Source<ByteString, NotUsed> pieces(
      Body body, ByteBudget.Reservation reservation, Duration timeout, ActorSystem<?> system) {
    StartDecision decision = new StartDecision(reservation, new AtomicBoolean());
    // The timer refers only to the decision, so that it does not keep the body in memory.
    system.scheduler().scheduleOnce(START_TIMEOUT, decision::expire, system.executionContext());
    return Source.fromIterator(new OutgoingBody(body, decision)::begin)
        .backpressureTimeout(timeout)
        .watchTermination((nothing, end) -> {
          end.whenComplete((finished, failure) -> reservation.release());
          return nothing;
        });
  }

  /**
   * Removes the body from this object. A reference to the response then keeps no bytes in memory.
   */
  private Iterator<ByteString> begin() {
    if (!decision.decide())
      throw new IllegalStateException(
          "the response was not sent in time, and its reservation was released");
    Pieces pieces = new Pieces(body);
    body = Body.EMPTY;
    return pieces;
  }

  /**
   * The decision between sending the body and releasing its reservation. The first call decides.
   */
  private record StartDecision(ByteBudget.Reservation reservation, AtomicBoolean isDecided) {

    boolean decide() {
      return isDecided.compareAndSet(false, true);
    }

    void expire() {
      if (decide()) reservation.release();
    }
  }

  private static final class Pieces implements Iterator<ByteString> {

    private final Queue<Blob> remaining;
    private int remainingBytes;
    private int sentOfFirst;

    Pieces(Body body) {
      this.remaining = new ArrayDeque<>(body.pieces());
      this.remainingBytes = body.size();
    }

    @Override
    public boolean hasNext() {
      return remainingBytes > 0;
    }

    @Override
    public ByteString next() {
      if (!hasNext()) throw new NoSuchElementException();
      byte[] piece = new byte[Math.min(PIECE_BYTES, remainingBytes)];
      for (int filled = 0; filled < piece.length; ) filled += moveTo(piece, filled);
      remainingBytes -= piece.length;
      return ByteString.fromArrayUnsafe(piece);
    }

    private int moveTo(byte[] piece, int at) {
      Blob first = remaining.element();
      int count = Math.min(piece.length - at, first.size() - sentOfFirst);
      System.arraycopy(first.bytes(), sentOfFirst, piece, at, count);
      sentOfFirst += count;
      if (sentOfFirst == first.size()) {
        remaining.remove();
        sentOfFirst = 0;
      }
      return count;
    }
  }
}
