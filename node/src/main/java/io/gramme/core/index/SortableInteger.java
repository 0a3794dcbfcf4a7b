package io.gramme.core.index;

import io.gramme.core.model.Blob;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;

/**
 * Converts decimal integers of any size to bytes that sort like the numbers. The format is
 * permanent, and both directions take linear time.
 *
 * <pre>
 * up to 126 digits    128 + count, digits       zero has no digits
 * more digits         255, count, digits        the count has four bytes
 * negative            all bytes of the magnitude, inverted
 * </pre>
 */
final class SortableInteger {

  private static final int NO_DIGITS = 0x80;
  private static final int MANY_DIGITS = 0xFF;
  private static final int LONG_HEAD_BYTES = 1 + Integer.BYTES;

  private SortableInteger() {}

  /** The term of an optional minus sign and digits; empty for any other text. */
  static Optional<Term> parse(Blob text) {
    byte[] bytes = text.bytes();
    boolean hasMinus = bytes.length > 0 && bytes[0] == '-';
    int from = hasMinus ? 1 : 0;
    if (from == bytes.length) return Optional.empty();
    for (int i = from; i < bytes.length; i++)
      if (bytes[i] < '0' || bytes[i] > '9') return Optional.empty();
    while (from < bytes.length && bytes[from] == '0') from++;
    int count = bytes.length - from;
    ByteBuffer term =
        NO_DIGITS + count < MANY_DIGITS
            ? ByteBuffer.allocate(1 + count).put((byte) (NO_DIGITS + count))
            : ByteBuffer.allocate(LONG_HEAD_BYTES + count).put((byte) MANY_DIGITS).putInt(count);
    byte[] magnitude = term.put(bytes, from, count).array();
    return Optional.of(
        new Term(Blob.wrap(hasMinus && count > 0 ? inverted(magnitude) : magnitude)));
  }

  /**
   * The shortest text of a term.
   *
   * @throws IllegalArgumentException if {@link #parse} has not created the term
   */
  static Blob text(Term term) {
    byte[] bytes = term.bytes().bytes();
    Blob text = bytes.length == 0 ? Blob.EMPTY : uncheckedText(bytes);
    if (parse(text).filter(term::equals).isEmpty())
      throw new IllegalArgumentException(term.bytes() + " is not the term of an integer");
    return text;
  }

  private static Blob uncheckedText(byte[] term) {
    boolean isNegative = Byte.toUnsignedInt(term[0]) < NO_DIGITS;
    byte[] magnitude = isNegative ? inverted(term) : term;
    int head = Byte.toUnsignedInt(magnitude[0]) == MANY_DIGITS ? LONG_HEAD_BYTES : 1;
    if (magnitude.length <= head) return Blob.utf8("0");
    byte[] text = Arrays.copyOfRange(magnitude, isNegative ? head - 1 : head, magnitude.length);
    if (isNegative) text[0] = '-';
    return Blob.wrap(text);
  }

  static byte[] inverted(byte[] bytes) {
    byte[] inverted = new byte[bytes.length];
    for (int i = 0; i < bytes.length; i++) inverted[i] = (byte) ~bytes[i];
    return inverted;
  }
}
