package io.gramme.cluster.tls;

import java.nio.ByteBuffer;
import javax.net.ssl.SSLException;

/**
 * Copies one direction of a connection of Artery and finds the limits of its frames. A frame begins
 * with its length in four bytes, the lowest first.
 */
final class FrameCopier {

  /** Artery's magic number and the kind of the stream precede the first frame. */
  private static final int HEADER_BYTES = 5;

  /** The bytes until the next length. */
  private int left = HEADER_BYTES;

  /** The length whose first bytes have been copied. */
  private int length;

  private int lengthBytes;

  /** Whether the next byte is the first one of a frame. */
  boolean isBetweenFrames() {
    return left == 0 && lengthBytes == 0;
  }

  /**
   * Copies bytes up to the end of the frame, as far as the buffers allow.
   *
   * @return the number of copied bytes
   */
  int copy(ByteBuffer from, ByteBuffer to) throws SSLException {
    int start = from.position();
    while (left == 0 && from.hasRemaining() && to.hasRemaining()) {
      byte next = from.get();
      to.put(next);
      if (addLengthByte(next)) break;
    }
    int size = Math.min(left, Math.min(from.remaining(), to.remaining()));
    int limit = from.limit();
    to.put(from.limit(from.position() + size));
    from.limit(limit);
    left -= size;
    return from.position() - start;
  }

  /** Finds the limits in bytes that something else has copied. */
  void skip(ByteBuffer bytes) throws SSLException {
    while (bytes.hasRemaining()) {
      int size = Math.min(left, bytes.remaining());
      bytes.position(bytes.position() + size);
      left -= size;
      if (bytes.hasRemaining()) addLengthByte(bytes.get());
    }
  }

  /** Returns whether the byte has completed the length of an empty frame. */
  private boolean addLengthByte(byte next) throws SSLException {
    length |= Byte.toUnsignedInt(next) << Byte.SIZE * lengthBytes++;
    return lengthBytes == Integer.BYTES && endLength();
  }

  /** Begins a frame. Returns whether it is empty. */
  private boolean endLength() throws SSLException {
    if (length < 0) throw new SSLException("A frame has the invalid length " + length);
    left = length;
    length = 0;
    lengthBytes = 0;
    return left == 0;
  }
}
