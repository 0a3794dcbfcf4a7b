package io.gramme.core.codec;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;

/**
 * Converts between the bytes of a header value and its stored text without loss.
 *
 * <p>UTF-8 is decoded. Each byte of other encodings becomes one char: 0xA0 to 0xFF become U+FFA0 to
 * U+FFFF, and 0x80 to 0x9F become the noncharacters U+FDD0 to U+FDEF, because U+FF80 to U+FF9F are
 * katakana. A character that equals one of these chars is stored as the chars of its UTF-8 bytes.
 */
public final class HeaderText {

  private static final int FIRST_BYTE = 0x80;
  private static final int FIRST_HIGH_BYTE = 0xa0;
  private static final char HIGH_BYTES = '\uff00';
  private static final char LOW_BYTES = '\ufdd0';
  private static final int LOW_BYTE_COUNT = FIRST_HIGH_BYTE - FIRST_BYTE;
  private static final int CONTINUATION_BITS = 6;
  private static final int[] MIN_OF_LENGTH = {0, 0, 0x80, 0x800, 0x10000};

  private HeaderText() {}

  /** The text of the bytes from {@code from} to before {@code to}. */
  public static String decode(byte[] bytes, int from, int to) {
    for (int i = from; i < to; i++) if (bytes[i] < 0) return decodeAny(bytes, from, to);
    return new String(bytes, from, to - from, StandardCharsets.ISO_8859_1);
  }

  private static String decodeAny(byte[] bytes, int from, int to) {
    StringBuilder text = new StringBuilder(to - from);
    int i = from;
    while (i < to) {
      int length = sequenceLength(bytes[i]);
      int point = i + length > to ? -1 : codePoint(bytes, i, length);
      int end = i + (point < 0 ? 1 : length);
      if (point >= 0 && !representsByte(point)) text.appendCodePoint(point);
      else for (int b = i; b < end; b++) text.append(charOf(bytes[b] & 0xff));
      i = end;
    }
    return text.toString();
  }

  private static char charOf(int b) {
    return (char) (b >= FIRST_HIGH_BYTE ? HIGH_BYTES + b : LOW_BYTES + b - FIRST_BYTE);
  }

  private static boolean representsByte(int point) {
    return point >= HIGH_BYTES + FIRST_HIGH_BYTE && point <= Character.MAX_VALUE
        || point >= LOW_BYTES && point < LOW_BYTES + LOW_BYTE_COUNT;
  }

  private static int sequenceLength(byte first) {
    if (first >= 0) return 1;
    if ((first & 0xe0) == 0xc0) return 2;
    if ((first & 0xf0) == 0xe0) return 3;
    return (first & 0xf8) == 0xf0 ? 4 : 1;
  }

  /** The character of a UTF-8 sequence; -1 if the sequence is invalid. */
  private static int codePoint(byte[] bytes, int at, int length) {
    if (length == 1) return bytes[at];
    int point = bytes[at] & (0x7f >> length);
    for (int i = at + 1; i < at + length; i++) {
      if ((bytes[i] & 0xc0) != 0x80) return -1;
      point = point << CONTINUATION_BITS | bytes[i] & 0x3f;
    }
    boolean isShortest = point >= MIN_OF_LENGTH[length];
    boolean isSurrogate = point >= Character.MIN_SURROGATE && point <= Character.MAX_SURROGATE;
    return isShortest && !isSurrogate && point <= Character.MAX_CODE_POINT ? point : -1;
  }

  /** The bytes of a text. */
  public static byte[] encode(String text) {
    byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
    if (utf8.length == text.length()) return utf8;
    ByteArrayOutputStream bytes = new ByteArrayOutputStream(text.length() + 16);
    text.codePoints().forEach(point -> write(bytes, point));
    return bytes.toByteArray();
  }

  private static void write(ByteArrayOutputStream bytes, int point) {
    if (!representsByte(point))
      bytes.writeBytes(Character.toString(point).getBytes(StandardCharsets.UTF_8));
    else if (point >= HIGH_BYTES) bytes.write(point - HIGH_BYTES);
    else bytes.write(point - LOW_BYTES + FIRST_BYTE);
  }
}
