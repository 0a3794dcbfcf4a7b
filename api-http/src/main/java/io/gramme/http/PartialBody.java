package io.gramme.http;

import io.gramme.api.limits.ByteBudget;
import org.apache.pekko.util.ByteString;

/**
 * The part of a request body that has arrived. The server reads a rejected body to its end and
 * drops it, so that the client receives the reason.
 *
 * @param bytes the bytes so far; empty if the body is rejected
 * @param status whether the body is accepted
 */
record PartialBody(ByteString bytes, Status status) {

  /** Whether a body is accepted. */
  enum Status {
    ACCEPTED,
    /** The body exceeds the limit of a value. */
    TOO_LARGE,
    /** The budget for requests is used up. */
    BUDGET_EXCEEDED
  }

  static final PartialBody EMPTY = new PartialBody(ByteString.emptyByteString(), Status.ACCEPTED);

  /**
   * This body with its next piece, or a rejected body if a limit is exceeded.
   *
   * @param reservation the bytes of the budget that the body occupies; it grows with the body
   */
  PartialBody plus(ByteString piece, int maxBytes, ByteBudget.Reservation reservation) {
    if (status != Status.ACCEPTED) return this;
    int size = bytes.size() + piece.size();
    if (size > maxBytes) return new PartialBody(ByteString.emptyByteString(), Status.TOO_LARGE);
    if (!reservation.resize(size))
      return new PartialBody(ByteString.emptyByteString(), Status.BUDGET_EXCEEDED);
    return new PartialBody(bytes.concat(piece), Status.ACCEPTED);
  }
}
