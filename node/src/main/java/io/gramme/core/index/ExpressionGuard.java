package io.gramme.core.index;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Rejects the expressions that RE2/J cannot compile in bounded time and memory. RE2/J copies the
 * operand of a counted repeat without a limit, so {@code ((a{1000}){1000}){1000}} exhausts the
 * heap.
 *
 * <p>The guard only has to follow valid expressions: RE2/J rejects the others before it copies.
 */
final class ExpressionGuard {

  /** The maximum product of the counts of nested repeats. */
  static final int MAX_REPEATS = 1_000;

  /** The maximum number of instructions. Time per byte and depth of the stack grow with it. */
  static final int MAX_INSTRUCTIONS = 4_000;

  /**
   * The maximum number of classes such as {@code \pL}. Each has up to a thousand ranges, and the
   * time to compile their alternation grows with the square of their number.
   */
  static final int MAX_UNICODE_CLASSES = 32;

  private static final Pattern COUNTS = Pattern.compile("\\{([0-9]{1,9})(?:,([0-9]{0,9}))?}");
  private static final Pattern FLAGS = Pattern.compile("\\(\\?[-imsU]*\\)");
  private static final Pattern BRACED_ESCAPE = Pattern.compile("\\\\[pPx]\\{[^}]*}");
  private static final Pattern BYTE_ESCAPE = Pattern.compile("\\\\x\\{0*\\p{XDigit}{1,2}}");

  /** The estimated size of a part of an expression, and its largest product of counts. */
  private record Size(long instructions, long repeats) {

    static final Size NONE = new Size(0, 1);
    static final Size ONE = new Size(1, 1);

    Size {
      if (repeats > MAX_REPEATS)
        throw new IllegalArgumentException(
            "the counted repeats of term_regex multiply to more than " + MAX_REPEATS);
      if (instructions > MAX_INSTRUCTIONS)
        throw new IllegalArgumentException(
            "term_regex needs more than " + MAX_INSTRUCTIONS + " instructions: use lower counts");
    }

    Size plus(Size other) {
      return new Size(instructions + other.instructions, Math.max(repeats, other.repeats));
    }

    /** Each optional copy needs one more instruction. */
    Size repeated(long min, long max) {
      long copies = Math.max(1, Math.max(min, max));
      return new Size(instructions * copies + Math.max(1, max - min), repeats * copies);
    }
  }

  private final String text;
  private final Deque<Size> outerGroups = new ArrayDeque<>();
  private Size before = Size.NONE;

  /** The part to which a repeat applies. */
  private Size operand = Size.NONE;

  private int at;
  private int unicodeClasses;

  private ExpressionGuard(String text) {
    this.text = text;
  }

  /** Throws an {@link IllegalArgumentException} with a sentence for the client, or returns. */
  static void check(String text) {
    ExpressionGuard guard = new ExpressionGuard(text);
    while (guard.at < text.length()) guard.readPart();
    guard.add(Size.NONE);
  }

  private void readPart() {
    switch (text.charAt(at)) {
      case '(' -> openGroup();
      case ')' -> closeGroup();
      case '[' -> readClass();
      case '{' -> readCounts();
      case '*', '+', '?' -> {
        at++;
        operand = operand.plus(Size.ONE);
      }
      default -> {
        if (text.startsWith("\\Q", at)) readQuotation();
        else readCharacter();
      }
    }
  }

  private void add(Size part) {
    before = before.plus(operand);
    operand = part;
  }

  /** Flags are no operand: a repeat after them applies to the part before them. */
  private void openGroup() {
    Matcher flags = from(FLAGS);
    if (flags.lookingAt()) {
      at = flags.end();
      return;
    }
    at += text.startsWith("(?:", at) ? 3 : 1;
    add(Size.NONE);
    outerGroups.push(before);
    before = Size.NONE;
  }

  private void closeGroup() {
    at++;
    operand = before.plus(operand).plus(Size.ONE).plus(Size.ONE);
    before = outerGroups.isEmpty() ? Size.NONE : outerGroups.pop();
  }

  private void readCounts() {
    Matcher counts = from(COUNTS);
    if (!counts.lookingAt()) {
      readCharacter();
      return;
    }
    at = counts.end();
    long min = Long.parseLong(counts.group(1));
    boolean hasMax = counts.group(2) != null && !counts.group(2).isEmpty();
    operand = operand.repeated(min, hasMax ? Long.parseLong(counts.group(2)) : min);
  }

  private void readQuotation() {
    int end = text.indexOf("\\E", at + 2);
    for (at += 2; at < (end < 0 ? text.length() : end); at++) add(Size.ONE);
    at += 2;
  }

  private void readCharacter() {
    skipCharacter();
    add(Size.ONE);
  }

  /** The first member of a class can be {@code ]}. */
  private void readClass() {
    at += text.startsWith("[^", at) ? 2 : 1;
    int first = at;
    while (at < text.length() && (at == first || text.charAt(at) != ']')) {
      int nameEnd = text.startsWith("[:", at) ? text.indexOf(":]", at + 1) : -1;
      if (nameEnd < 0) skipCharacter();
      else if (at <= first + 1 || text.charAt(at - 1) != '-') at = nameEnd + 2;
      else
        throw new IllegalArgumentException(
            "in a class of term_regex, -[: is ambiguous: put the - first, or write \\[");
    }
    at++;
    add(Size.ONE);
  }

  /** No byte matches a higher character, and RE2/J does not end when it folds some of them. */
  private void skipCharacter() {
    boolean isUnicodeClass = text.startsWith("\\p", at) || text.startsWith("\\P", at);
    if (isUnicodeClass && ++unicodeClasses > MAX_UNICODE_CLASSES)
      throw new IllegalArgumentException(
          "term_regex has more than "
              + MAX_UNICODE_CLASSES
              + " Unicode classes: use ranges of bytes");
    Matcher braced = from(BRACED_ESCAPE);
    if (!braced.lookingAt()) at += text.charAt(at) == '\\' ? 2 : 1;
    else if (!text.startsWith("\\x", at) || from(BYTE_ESCAPE).lookingAt()) at = braced.end();
    else throw new IllegalArgumentException("term_regex matches bytes, from \\x00 to \\xFF");
  }

  private Matcher from(Pattern token) {
    return token.matcher(text).region(at, text.length());
  }
}
