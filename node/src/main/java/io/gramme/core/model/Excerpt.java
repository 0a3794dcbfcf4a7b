package io.gramme.core.model;

/**
 * A client's text as error texts repeat it: short and on one line.
 *
 * @param input text of any length, with any characters
 */
public record Excerpt(String input) {

  /** The maximum length. Three dots follow a truncated text. */
  public static final int MAX_CHARACTERS = 64;

  @Override
  public String toString() {
    StringBuilder out = new StringBuilder();
    int at = 0;
    while (at < input.length() && out.length() < MAX_CHARACTERS) {
      int point = input.codePointAt(at);
      out.append(PrintableText.of(Character.toString(point)));
      at += Character.charCount(point);
    }
    return at < input.length() ? out.append("...").toString() : out.toString();
  }
}
