package io.gramme.http.parser;

import org.apache.pekko.util.ByteString;

/**
 * Collects the bytes of a body into pieces of at least 16 KiB. Otherwise a client that sends single
 * bytes would occupy a multiple of the size of its body.
 */
final class Pieces {

  /** The minimum size of a piece, except for the last one. */
  static final int PIECE_BYTES = 16 << 10;

  private byte[] collected;
  private int size;
  private ByteString large = ByteString.emptyByteString();

  /**
   * @param expected the length of a small body, so that it is copied once; 0 if unknown
   */
  Pieces(int expected) {
    this.collected = new byte[expected];
  }

  /** Adds up to {@code maxBytes} from the input. Returns their number. */
  int add(Input input, long maxBytes) {
    int count = (int) Math.min(maxBytes, input.remaining());
    int taken = size == 0 && count >= PIECE_BYTES ? count : Math.min(count, PIECE_BYTES - size);
    if (taken >= PIECE_BYTES) {
      large = ByteString.fromArrayUnsafe(input.bytes, input.at, taken);
    } else {
      if (size + taken > collected.length) grow(size + taken);
      System.arraycopy(input.bytes, input.at, collected, size, taken);
      size += taken;
    }
    input.at += taken;
    return taken;
  }

  private void grow(int minBytes) {
    byte[] larger = new byte[Math.min(PIECE_BYTES, Math.max(2 * collected.length, minBytes))];
    System.arraycopy(collected, 0, larger, 0, size);
    collected = larger;
  }

  /** Whether a piece is complete. */
  boolean isFull() {
    return size == PIECE_BYTES || large.nonEmpty();
  }

  boolean isEmpty() {
    return size == 0 && large.isEmpty();
  }

  /** Removes and returns the collected bytes. */
  ByteString take() {
    ByteString piece = large;
    large = ByteString.emptyByteString();
    if (size == 0) return piece;
    piece =
        size == collected.length
            ? ByteString.fromArrayUnsafe(collected)
            : ByteString.fromArray(collected, 0, size);
    collected = new byte[0];
    size = 0;
    return piece;
  }
}
