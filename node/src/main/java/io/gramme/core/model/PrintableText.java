package io.gramme.core.model;

/**
 * Makes the text of clients and other nodes safe for logs, terminals and error texts: one line,
 * without control characters and without characters that change the text direction.
 */
public final class PrintableText {

  private static final int ZERO_WIDTH_NON_JOINER = 0x200C;
  private static final int ZERO_WIDTH_JOINER = 0x200D;

  private PrintableText() {}

  /** The text with unsafe characters escaped as in JSON. */
  public static String of(String text) {
    if (text.codePoints().allMatch(PrintableText::isPrintable)) return text;
    StringBuilder printable = new StringBuilder(text.length() + 16);
    text.codePoints()
        .forEach(point -> {
          if (isPrintable(point)) printable.appendCodePoint(point);
          else printable.append(escaped(point));
        });
    return printable.toString();
  }

  /** Allows the two zero-width joiners, which several scripts and emoji need. */
  private static boolean isPrintable(int point) {
    return switch (Character.getType(point)) {
      case Character.CONTROL,
          Character.LINE_SEPARATOR,
          Character.PARAGRAPH_SEPARATOR,
          Character.SURROGATE ->
          false;
      case Character.FORMAT -> point == ZERO_WIDTH_NON_JOINER || point == ZERO_WIDTH_JOINER;
      default -> true;
    };
  }

  private static String escaped(int point) {
    return switch (point) {
      case '\n' -> "\\n";
      case '\r' -> "\\r";
      case '\t' -> "\\t";
      default -> {
        StringBuilder units = new StringBuilder();
        for (char unit : Character.toChars(point)) units.append("\\u%04x".formatted((int) unit));
        yield units.toString();
      }
    };
  }
}
