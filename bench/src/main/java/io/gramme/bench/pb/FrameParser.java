package io.gramme.bench.pb;

import com.google.protobuf.UnsafeByteOperations;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.util.Optional;

/** Finds the frames in the bytes of a connection, in pieces of any size. Not thread-safe. */
public final class FrameParser {

  private static final int MAX_BYTES = 32 << 20;

  private final ByteBuffer head = ByteBuffer.allocate(Frame.HEAD_BYTES);
  private ByteBuffer message = ByteBuffer.allocate(0);

  /**
   * Parses a piece up to the end of the next frame.
   *
   * @return empty if the piece ends before the frame
   * @throws ProtocolException if the length of the frame is 0 or above 32 MiB
   */
  public Optional<Frame> read(ByteBuffer piece) throws ProtocolException {
    if (head.hasRemaining()) {
      if (!fill(head, piece)) return Optional.empty();
      int length = head.getInt(0);
      if (length < 1 || length > MAX_BYTES)
        throw new ProtocolException("a frame has the length " + Integer.toUnsignedString(length));
      message = ByteBuffer.allocate(length - 1);
    }
    if (!fill(message, piece)) return Optional.empty();
    int code = Byte.toUnsignedInt(head.get(Integer.BYTES));
    head.clear();
    return Optional.of(new Frame(code, UnsafeByteOperations.unsafeWrap(message.array())));
  }

  /** Moves bytes to a buffer. Returns whether it is full. */
  private static boolean fill(ByteBuffer buffer, ByteBuffer piece) {
    int count = Math.min(buffer.remaining(), piece.remaining());
    piece.get(buffer.array(), buffer.position(), count);
    return !buffer.position(buffer.position() + count).hasRemaining();
  }
}
