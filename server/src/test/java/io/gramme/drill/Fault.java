package io.gramme.drill;

/** A difference between what the manual promises and what has happened. */
final class Fault extends RuntimeException {

  private static final long serialVersionUID = 1;

  Fault(String format, Object... arguments) {
    super(format.formatted(arguments));
  }

  static void require(boolean holds, String format, Object... arguments) {
    if (!holds) throw new Fault(format, arguments);
  }
}
