package io.gramme.cli.copy.input;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Reader;

/**
 * Escapes the escapes of a text, so that the parser respects them and leaves them in the cells. It
 * would otherwise return {@code \N} like {@code N}, and {@code \n} like the end of a line.
 */
final class EscapedText extends Reader {

  /** The missing value of SQL dumps. */
  static final String MISSING = "\\N";

  /** The characters that stand for a control character behind a backslash. */
  static final String LETTERS = "0bfnrtvZ";

  private static final String CONTROLS = "\0\b\f\n\r\t\013\032";

  private final Reader text;
  private String pending = "";

  EscapedText(Reader text) {
    this.text = new BufferedReader(text);
  }

  /**
   * The text that a cell with escapes stands for. A backslash before another letter or digit stays.
   */
  static String resolved(String cell) {
    if (cell.indexOf('\\') < 0) return cell;
    StringBuilder plain = new StringBuilder();
    for (int i = 0; i < cell.length(); i++) {
      char c = cell.charAt(i);
      if (c == '\\' && i + 1 < cell.length()) {
        c = cell.charAt(++i);
        if (LETTERS.indexOf(c) >= 0) c = CONTROLS.charAt(LETTERS.indexOf(c));
        else if (Character.isLetterOrDigit(c)) plain.append('\\');
      }
      plain.append(c);
    }
    return plain.toString();
  }

  @Override
  public int read(char[] target, int from, int length) throws IOException {
    for (int count = 0; count < length; count++) {
      int c = next();
      if (c < 0) return count == 0 ? -1 : count;
      target[from + count] = (char) c;
    }
    return length;
  }

  private int next() throws IOException {
    if (!pending.isEmpty()) {
      char c = pending.charAt(0);
      pending = pending.substring(1);
      return c;
    }
    int c = text.read();
    if (c != '\\') return c;
    int escaped = text.read();
    if (escaped < 0) pending = "\\";
    else pending = (Character.isLetterOrDigit(escaped) ? "\\" : "\\\\") + (char) escaped;
    return c;
  }

  @Override
  public void close() throws IOException {
    text.close();
  }
}
