package io.gramme.pb.route;

import io.gramme.api.limits.Limits;
import io.gramme.pb.exchange.Reply;
import io.gramme.pb.frame.FrameHead;
import java.util.Optional;

/**
 * The lengths of frames that a node reads, drops, or does not wait for.
 *
 * @param maxDrainedBytes the size of a rejected message that the node reads and drops
 */
record FrameLimits(Limits limits, long maxDrainedBytes) {

  /** The room for names, context and options beside a value and its metadata. */
  private static final int OTHER_FIELDS_BYTES = 16 << 10;

  /** A connection holds its login and its client id outside of the budget. */
  private static final int CONNECTION_REQUEST_BYTES = 4 << 10;

  /**
   * Whatever the settings are. The first four bytes of an HTTP request or a TLS handshake are a
   * greater length. A web page therefore cannot hide frames in the body of a browser's request.
   */
  private static final long MAX_LENGTH = 1 << 28;

  /** The error for a frame after which the connection closes; empty for all others. */
  Optional<Reply> fatalError(FrameHead head) {
    if (head.length() == 0)
      return Optional.of(Reply.refused("Message decoding error: a frame has the length 0"));
    if (head.length() > MAX_LENGTH)
      return Optional.of(
          Reply.refused(
              "Message decoding error: the bytes are not a frame; this port serves Protocol"
                  + " Buffers, and neither HTTP nor TLS without STARTTLS"));
    return head.length() > Math.max(maxDrainedBytes, maxDataLength())
        ? Optional.of(dataTooLarge(head))
        : Optional.empty();
  }

  /** The error for a frame that is too large for its code; empty for all others. */
  Optional<Reply> sizeError(FrameHead head, Row<?> row) {
    if (row.subject() != Row.Subject.CONNECTION)
      return head.length() > maxDataLength() ? Optional.of(dataTooLarge(head)) : Optional.empty();
    return head.length() > CONNECTION_REQUEST_BYTES
        ? Optional.of(Reply.refused(tooLarge(head, CONNECTION_REQUEST_BYTES) + " with this code"))
        : Optional.empty();
  }

  private long maxDataLength() {
    return (long) limits.maxValueBytes() + limits.maxMetadataBytes() + OTHER_FIELDS_BYTES;
  }

  private Reply dataTooLarge(FrameHead head) {
    return Reply.refused(
        tooLarge(head, maxDataLength())
            + "; a value has at most "
            + limits.maxValueBytes()
            + " bytes (gramme.http.max-value-bytes)");
  }

  private static String tooLarge(FrameHead head, long maxLength) {
    return "a frame of " + head.length() + " bytes exceeds the limit of " + maxLength + " bytes";
  }
}
