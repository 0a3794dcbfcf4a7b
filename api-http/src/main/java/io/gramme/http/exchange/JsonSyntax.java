package io.gramme.http.exchange;

import java.util.HashSet;
import java.util.HexFormat;
import java.util.Set;

/**
 * Checks one JSON document (RFC 8259), and names the cause and place of its first fault. Duplicate
 * names and unpaired surrogates are faults too (RFC 7493).
 *
 * <p>The errors of the JSON library do not fit clients: they name its settings, and they repeat the
 * input, which can be a password. An error of this class repeats no letter or digit.
 */
final class JsonSyntax {

  static final int MAX_DIGITS = 40;
  static final int MAX_NAME_CHARACTERS = 50_000;

  private static final int END = -1;
  private static final int UNIT_DIGITS = 4;
  private static final String ESCAPES = "\"\\/bfnrt";
  private static final String ESCAPED = "\"\\/\b\f\n\r\t";
  private static final String OTHER_QUOTES = "'\u2018\u2019\u201c\u201d\u201e";

  private final JsonText source;
  private final String text;
  private final int maxDepth;
  private int at;

  private JsonSyntax(JsonText source, int maxDepth) {
    this.source = source;
    this.text = source.characters();
    this.maxDepth = maxDepth;
  }

  /**
   * Checks a document.
   *
   * @param maxDepth the highest number of objects and lists inside each other
   * @throws IllegalArgumentException at the first fault; the message is a text for the client
   */
  static void check(JsonText source, int maxDepth) {
    new JsonSyntax(source, maxDepth).document();
  }

  private void document() {
    if (nextToken() == END) throw error("the body is empty");
    value(0);
    if (nextToken() != END) throw unexpected("more follows after the end of the document");
  }

  private void value(int depth) {
    int first = nextToken();
    if (first == '{' || first == '[') container(depth + 1);
    else if (first == '"') string();
    else if (first == '-' || isDigit(first)) number();
    else if (!skips("true") && !skips("false") && !skips("null"))
      throw unexpected(
          "expected a value: a text in double quotes, a number, an object, a list, true, false or"
              + " null");
  }

  private void container(int depth) {
    if (depth > maxDepth) throw error("objects and lists are nested at most " + maxDepth + " deep");
    char close = text.charAt(at++) == '{' ? '}' : ']';
    Set<String> names = new HashSet<>();
    boolean hasMore = nextToken() != close;
    while (hasMore) {
      if (close == '}') name(names);
      value(depth);
      hasMore = skipsComma(close);
    }
    at++;
  }

  private boolean skipsComma(char close) {
    if (nextToken() == close) return false;
    int comma = at;
    if (!skips(",")) throw unexpected("expected a comma or " + close);
    if (nextToken() == close)
      throw source.errorAt(comma, "a trailing comma stands before " + close + "; remove it");
    return true;
  }

  private void name(Set<String> earlier) {
    if (nextToken() != '"') throw unexpected("expected a name in double quotes");
    int start = at;
    String name = string();
    if (name.length() > MAX_NAME_CHARACTERS)
      throw source.errorAt(
          start, "the name is too long: it has more than " + MAX_NAME_CHARACTERS + " characters");
    if (!earlier.add(name))
      throw source.errorAt(start, "a name stands more than once in one object");
    nextToken();
    if (!skips(":")) throw unexpected("expected a colon after the name");
  }

  private String string() {
    int start = at++;
    StringBuilder value = new StringBuilder();
    while (!skips("\"")) {
      if (peek() == END)
        throw source.errorAt(start, "the text that begins here has no closing double quote");
      int first = at;
      char unit = unit();
      value.append(unit);
      if (!Character.isSurrogate(unit)) continue;
      char low = peek() == END ? unit : unit();
      if (!Character.isSurrogatePair(unit, low))
        throw source.errorAt(first, "an unpaired surrogate is not Unicode text");
      value.append(low);
    }
    return value.toString();
  }

  /** Reads one char of a text, or its escape. */
  private char unit() {
    char c = text.charAt(at);
    if (c == '\n' || c == '\r')
      throw error("a line ends inside a text; close the text, or write the line break as \\n");
    if (c < ' ')
      throw error("a text has a control character; write it as \\u%04x".formatted((int) c));
    if (c == '\\') return escape();
    at++;
    return c;
  }

  private char escape() {
    int backslash = at++;
    if (skips("u")) {
      int from = at;
      for (; at < from + UNIT_DIGITS; at++)
        if (!HexFormat.isHexDigit(peek()))
          throw source.errorAt(backslash, "\\u needs four hexadecimal digits");
      return (char) HexFormat.fromHexDigits(text, from, at);
    }
    int kind = ESCAPES.indexOf(peek());
    if (kind < 0) throw source.errorAt(backslash, "unknown escape; write a backslash as \\\\");
    at++;
    return ESCAPED.charAt(kind);
  }

  private void number() {
    int start = at;
    skips("-");
    boolean beginsWithZero = peek() == '0';
    int digits = digits();
    if (beginsWithZero && digits > 1) throw source.errorAt(start, "a number has a leading zero");
    if (skips(".")) digits += digits();
    if (skips("e") || skips("E")) {
      if (!skips("+")) skips("-");
      digits += digits();
    }
    if (digits > MAX_DIGITS)
      throw source.errorAt(start, "a number has at most " + MAX_DIGITS + " digits");
  }

  private int digits() {
    int start = at;
    while (isDigit(peek())) at++;
    if (at == start) throw error("expected a digit of the number");
    return at - start;
  }

  private static boolean isDigit(int c) {
    return c >= '0' && c <= '9';
  }

  /** Skips white space, and returns the first char after it. */
  private int nextToken() {
    while (peek() == ' ' || peek() == '\n' || peek() == '\r' || peek() == '\t') at++;
    return peek();
  }

  private int peek() {
    return at < text.length() ? text.charAt(at) : END;
  }

  private boolean skips(String expected) {
    boolean isThere = text.startsWith(expected, at);
    if (isThere) at += expected.length();
    return isThere;
  }

  /** The error for the next character. The usual mistakes have their own causes. */
  private IllegalArgumentException unexpected(String cause) {
    int c = peek();
    if (c == END) return error("the body ends too early; " + cause);
    if (OTHER_QUOTES.indexOf(c) >= 0) return error("texts and names need straight double quotes");
    if (c == '#' || text.startsWith("//", at) || text.startsWith("/*", at))
      return error("JSON has no comments");
    boolean isInvisible =
        Character.isISOControl(c)
            || Character.isSpaceChar(c)
            || Character.getType(c) == Character.FORMAT;
    return error(isInvisible ? "remove the invisible character U+%04X".formatted(c) : cause);
  }

  private IllegalArgumentException error(String cause) {
    return source.errorAt(at, cause);
  }
}
