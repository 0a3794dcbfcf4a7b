package io.gramme.core.index;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.common.base.Ascii;
import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.gramme.core.model.Blob;

/**
 * A regular expression that selects terms. Each byte of expression and term is one character, as in
 * Riak. RE2/J matches in linear time (Thompson 1968), and therefore has no back references and no
 * look-around. Thread-safe.
 */
public final class TermExpression {

  /** The maximum size of an expression. */
  public static final int MAX_BYTES = 1 << 10;

  /** The empty expression, which every term matches. */
  public static final TermExpression ANY = new TermExpression(Blob.EMPTY, Pattern.compile(""));

  /** A step is one instruction for one byte. */
  private static final long MAX_STEPS_PER_SCAN = 1 << 20;

  /** A match cannot be interrupted. This number of steps takes about a tenth of a second. */
  private static final long MAX_STEPS_PER_TERM = 1 << 22;

  /** Escapes, named classes, flags, and the names of groups. */
  private static final Pattern NO_LITERALS =
      Pattern.compile(
          "\\\\[pPx]\\{[^}]*\\}|\\\\x..|\\\\[pP]?.|\\[:\\^?\\w+:\\]|\\(\\?P?<\\w+>|\\(\\?[\\w-]*");

  private static final Pattern CLASS_OF_CAPITALS = Pattern.compile("\\[([A-Z](-[A-Z])?)+\\]");
  private static final Pattern CLASS = Pattern.compile("\\[\\^?\\]?[^\\]]*\\]");
  private static final Pattern IGNORES_CASE = Pattern.compile("\\(\\?[msU]*i");

  private final Blob text;
  private final Pattern pattern;

  private TermExpression(Blob text, Pattern pattern) {
    this.text = text;
    this.pattern = pattern;
  }

  /**
   * Compiles an expression.
   *
   * @throws IllegalArgumentException with a sentence for the client, if the expression is invalid
   *     or too large
   */
  public static TermExpression parse(Blob text) {
    if (text.size() == 0) return ANY;
    if (text.size() > MAX_BYTES)
      throw new IllegalArgumentException(
          "term_regex has at most " + MAX_BYTES + " bytes, not " + text.size());
    String characters = new String(text.bytes(), ISO_8859_1);
    ExpressionGuard.check(characters);
    try {
      return new TermExpression(text, Pattern.compile(characters));
    } catch (PatternSyntaxException e) {
      throw new IllegalArgumentException(
          "term_regex is invalid: %s. It has the syntax of RE2, without back references and look-around"
              .formatted(e.getDescription()),
          e);
    }
  }

  /**
   * Whether it names a character that no folded text has, such as a capital letter. A class counts
   * only if it has nothing but capital letters.
   */
  public boolean needsUnfoldedText() {
    String literals = NO_LITERALS.matcher(text.text()).replaceAll(" ");
    literals = CLASS_OF_CAPITALS.matcher(literals).replaceAll("A");
    literals = CLASS.matcher(literals).replaceAll(" ");
    if (IGNORES_CASE.matcher(text.text()).find()) literals = Ascii.toLowerCase(literals);
    return !FoldedText.fold(literals).equals(literals);
  }

  public Blob text() {
    return text;
  }

  public boolean isAny() {
    return text.size() == 0;
  }

  /** Whether these bytes contain a match. */
  public boolean matches(Blob subject) {
    return isAny() || pattern.matcher(new String(subject.bytes(), ISO_8859_1)).find();
  }

  /** The number of bytes that one scan may match, so that it does not delay other requests. */
  public long maxBytesPerScan() {
    return isAny() ? Long.MAX_VALUE : MAX_STEPS_PER_SCAN / pattern.programSize();
  }

  /** The size of the longest subject that a scan may match. */
  public long maxSubjectBytes() {
    return isAny() ? Long.MAX_VALUE : MAX_STEPS_PER_TERM / pattern.programSize();
  }

  /** The sentence for the client of a query whose range has a longer subject. */
  public String tooCostly() {
    return ("term_regex has %d instructions, so it applies to terms of at most %d bytes, but the"
            + " range has a longer one; use a simpler expression or a narrower range")
        .formatted(pattern.programSize(), maxSubjectBytes());
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof TermExpression expression && text.equals(expression.text);
  }

  @Override
  public int hashCode() {
    return text.hashCode();
  }

  @Override
  public String toString() {
    return "TermExpression[" + text + "]";
  }
}
