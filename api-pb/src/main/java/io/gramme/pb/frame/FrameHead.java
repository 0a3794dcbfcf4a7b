package io.gramme.pb.frame;

/**
 * The bytes of a frame before its message.
 *
 * @param length the bytes of the code and the message, 0 to 2<sup>32</sup> - 1
 * @param code 0 to 255; 0 for the invalid length 0, which no code follows
 */
public record FrameHead(long length, int code) {

  /** The size of the length. */
  static final int LENGTH_BYTES = 4;

  /** The size of the length and the code. */
  static final int BYTES = LENGTH_BYTES + 1;

  /** The size of the message. */
  public long messageBytes() {
    return Math.max(0, length - 1);
  }
}
