package io.gramme.redis.command;

import com.google.common.primitives.Longs;
import io.gramme.core.model.Blob;

/** The text of a signed number of 64 bits. As in Redis, each number has exactly one. */
public final class Decimal {

  private static final int MAX_BYTES = 20;

  private Decimal() {}

  /** The number in an argument or a value. */
  public static long parse(Blob text) throws CommandException {
    return parse(text, "value is not an integer or out of range");
  }

  /** The number in a text, or an error with this sentence. */
  public static long parse(Blob text, String problem) throws CommandException {
    if (text.size() > MAX_BYTES) throw CommandException.of(problem);
    Long number = Longs.tryParse(text.text());
    if (number == null || !of(number).equals(text)) throw CommandException.of(problem);
    return number;
  }

  static Blob of(long number) {
    return Blob.utf8(Long.toString(number));
  }

  static long sum(long number, long amount) throws CommandException {
    try {
      return Math.addExact(number, amount);
    } catch (ArithmeticException e) {
      throw CommandException.of("increment or decrement would overflow");
    }
  }
}
