package io.gramme.http.exchange;

import io.gramme.core.codec.HeaderText;

/**
 * One header line.
 *
 * @param name the name, sent in this spelling and compared without regard to case
 * @param text the value; each control character becomes a question mark, so that a stored text
 *     cannot start a new header line
 */
public record Header(String name, String text) {

  public Header {
    name = withoutControls(name);
    text = withoutControls(text);
  }

  /** A header whose value is the bytes from {@code from} to before {@code to}. */
  public static Header of(String name, byte[] bytes, int from, int to) {
    return new Header(name, HeaderText.decode(bytes, from, to));
  }

  /** The bytes of the value. They equal those that the client sent. */
  public byte[] textBytes() {
    return HeaderText.encode(text);
  }

  /** Whether this is the header of that name. */
  public boolean isNamed(String other) {
    return name.equalsIgnoreCase(other);
  }

  /** Whether the name begins with {@code prefix}, without regard to case. */
  public boolean startsWith(String prefix) {
    return name.regionMatches(true, 0, prefix, 0, prefix.length());
  }

  private static String withoutControls(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (isControl(text.charAt(i))) return replaced(text);
    }
    return text;
  }

  private static String replaced(String text) {
    StringBuilder result = new StringBuilder(text);
    for (int i = 0; i < result.length(); i++) {
      if (isControl(result.charAt(i))) result.setCharAt(i, '?');
    }
    return result.toString();
  }

  private static boolean isControl(char c) {
    return c < 0x20 && c != '\t' || c == 0x7f;
  }
}
