package io.gramme.core.index;

import io.gramme.core.model.Blob;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Converts decimal numbers to bytes that sort like the numbers. Equal numbers have equal bytes. The
 * format is permanent.
 *
 * <pre>
 * zero        128
 * positive    129, exponent of the first digit + 1,000, digits, 0    the exponent has two bytes
 * negative    all bytes of the magnitude, inverted
 * </pre>
 */
public final class SortableDecimal {

  static final int MAX_DIGITS = 100;
  static final int MAX_EXPONENT = 1_000;

  private static final int MAX_PLAIN_EXPONENT = 30;
  private static final byte ZERO = (byte) 128;
  private static final byte POSITIVE = (byte) 129;
  private static final int HEAD_BYTES = 1 + Short.BYTES;

  /** {@link BigDecimal} alone would accept the digits of all scripts that its JDK knows. */
  private static final Pattern NUMBER =
      Pattern.compile("[-+]?(\\d++\\.?\\d*+|\\.\\d++)([eE][-+]?\\d{1,9})?");

  private SortableDecimal() {}

  /** The number in a text, without trailing zeros; empty for any other text. */
  public static Optional<BigDecimal> valueOf(String text) {
    return text.length() <= FieldReader.MAX_TERM_BYTES && NUMBER.matcher(text).matches()
        ? Optional.of(new BigDecimal(text).stripTrailingZeros())
        : Optional.empty();
  }

  /** The term of a number within the limits; empty for any other text. */
  static Optional<Term> parse(Blob text) {
    return valueOf(text.text())
        .filter(it -> it.precision() <= MAX_DIGITS && Math.abs(exponentOf(it)) <= MAX_EXPONENT)
        .map(it -> new Term(Blob.wrap(bytesOf(it))));
  }

  /**
   * The text of a term that {@link #parse} has created. It has no plus sign, which is a space in a
   * URL.
   */
  static Blob text(Term term) {
    byte[] bytes = term.bytes().bytes();
    if (bytes[0] == ZERO) return Blob.utf8("0");
    boolean isNegative = bytes[0] != POSITIVE;
    byte[] magnitude = isNegative ? SortableInteger.inverted(bytes) : bytes;
    int exponent = ByteBuffer.wrap(magnitude).getShort(1) - MAX_EXPONENT;
    String digits =
        new String(
            magnitude, HEAD_BYTES, magnitude.length - HEAD_BYTES - 1, StandardCharsets.US_ASCII);
    BigDecimal mantissa =
        new BigDecimal(new BigInteger((isNegative ? "-" : "") + digits), digits.length() - 1);
    return Blob.utf8(
        Math.abs(exponent) <= MAX_PLAIN_EXPONENT
            ? mantissa.scaleByPowerOfTen(exponent).toPlainString()
            : mantissa.toPlainString() + "e" + exponent);
  }

  /** The last byte puts -1.5 before -1, of which it would be an extension otherwise. */
  private static byte[] bytesOf(BigDecimal number) {
    if (number.signum() == 0) return new byte[] {ZERO};
    byte[] digits = number.unscaledValue().abs().toString().getBytes(StandardCharsets.US_ASCII);
    byte[] magnitude =
        ByteBuffer.allocate(HEAD_BYTES + digits.length + 1)
            .put(POSITIVE)
            .putShort((short) (exponentOf(number) + MAX_EXPONENT))
            .put(digits)
            .array();
    return number.signum() < 0 ? SortableInteger.inverted(magnitude) : magnitude;
  }

  private static int exponentOf(BigDecimal number) {
    return number.precision() - number.scale() - 1;
  }
}
