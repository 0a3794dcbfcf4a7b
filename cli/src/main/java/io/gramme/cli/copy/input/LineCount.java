package io.gramme.cli.copy.input;

/** Counts lines as editors do: LF, CR, and CR with LF end one. */
final class LineCount {

  private long line = 1;
  private char previous;

  /** The line of the next character, from 1. */
  long line() {
    return line;
  }

  /** Adds the first characters of an array. */
  void add(char[] text, int length) {
    for (int i = 0; i < length; i++) add(text[i]);
  }

  private void add(char c) {
    if (c == '\r' || c == '\n' && previous != '\r') line++;
    previous = c;
  }

  /** Counts the line ends inside a text. */
  static long breaksIn(String text) {
    if (text.indexOf('\n') < 0 && text.indexOf('\r') < 0) return 0;
    LineCount count = new LineCount();
    for (int i = 0; i < text.length(); i++) count.add(text.charAt(i));
    return count.line - 1;
  }
}
