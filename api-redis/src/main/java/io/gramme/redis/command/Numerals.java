package io.gramme.redis.command;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.OptionalDouble;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Numbers as text, as C's {@code strtod} reads them and its format {@code %g} writes them. */
public final class Numerals {

  /** The precision of {@code tostring} and {@code ..}. */
  public static final int LUA_DIGITS = 14;

  /** The precision of the arguments of commands, and of scores. */
  public static final int COMMAND_DIGITS = 17;

  /** Possessive, so that a match takes linear time. */
  private static final Pattern NUMERAL =
      Pattern.compile(
          "\\s*+(?:([+-]?+(?:\\d++\\.?+\\d*+|\\.\\d++)(?:[eE][+-]?+\\d++)?+)"
              + "|([+-]?+0[xX](?:\\p{XDigit}++\\.?+\\p{XDigit}*+|\\.\\p{XDigit}++))([pP][+-]?+\\d++)?+)\\s*+");

  private static final int LEAST_PLAIN_EXPONENT = -4;

  private Numerals() {}

  /** Reads a decimal or hexadecimal number; empty for all other texts. */
  public static OptionalDouble parse(String text) {
    Matcher found = NUMERAL.matcher(text);
    if (!found.matches()) return OptionalDouble.empty();
    if (found.start(1) >= 0) return OptionalDouble.of(Double.parseDouble(found.group(1)));
    String exponent = found.start(3) >= 0 ? found.group(3) : "p0";
    return OptionalDouble.of(Double.parseDouble(found.group(2) + exponent));
  }

  public static String format(double number, int digits) {
    if (Double.isNaN(number)) return "nan";
    String sign = Math.copySign(1, number) < 0 ? "-" : "";
    if (Double.isInfinite(number)) return sign + "inf";
    BigDecimal rounded =
        new BigDecimal(Math.abs(number))
            .round(new MathContext(digits, RoundingMode.HALF_EVEN))
            .stripTrailingZeros();
    int exponent = rounded.precision() - rounded.scale() - 1;
    if (exponent >= LEAST_PLAIN_EXPONENT && exponent < digits)
      return sign + rounded.toPlainString();
    return sign
        + rounded.scaleByPowerOfTen(-exponent).toPlainString()
        + (exponent < 0 ? "e-" : "e+")
        + (Math.abs(exponent) < 10 ? "0" : "")
        + Math.abs(exponent);
  }
}
