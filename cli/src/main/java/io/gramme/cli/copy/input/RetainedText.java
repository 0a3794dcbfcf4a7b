package io.gramme.cli.copy.input;

import com.google.common.base.CharMatcher;
import java.io.IOException;
import java.io.Reader;

/**
 * Passes a text to a parser, and keeps the characters of the current record. Its limit ends a
 * record whose closing quote or brace is missing before the heap is full.
 */
final class RetainedText extends Reader {

  private static final int MIN_DISCARD = 1 << 15;
  private static final int PART_CHARACTERS = 4_000;

  private final InputFile file;
  private final Reader text;
  private final StringBuilder retained = new StringBuilder();
  private final char[] part = new char[PART_CHARACTERS];
  private long start;
  private long position;
  private boolean isAtEnd;

  RetainedText(InputFile file) {
    this.file = file;
    this.text = file.text();
  }

  /** Begins a record. Earlier characters are no longer available. */
  void begin(long offset) {
    if (offset - start < MIN_DISCARD) return;
    retained.delete(0, (int) (offset - start));
    start = offset;
  }

  /** Continues at an offset of the current record, for a new parser. */
  void seek(long offset) {
    position = offset;
  }

  /** The character at an offset in or behind the current record; -1 behind the last one. */
  int charAt(long offset) throws IOException {
    while (offset - start >= retained.length()) {
      if (isAtEnd) return -1;
      readPart();
    }
    return retained.charAt((int) (offset - start));
  }

  /** The first offset from this one on whose character does not match, or the end of the text. */
  long behind(CharMatcher skipped, long offset) throws IOException {
    long next = offset;
    while (charAt(next) >= 0 && skipped.matches((char) charAt(next))) next++;
    return next;
  }

  /** The same for a text of any length. Earlier characters are no longer available. */
  long discard(CharMatcher skipped, long offset) throws IOException {
    for (long next = offset; ; next++) {
      if (next - start == retained.length()) begin(next);
      if (charAt(next) < 0 || !skipped.matches((char) charAt(next))) return next;
    }
  }

  /** The characters of the current record from one offset to before another. */
  String between(long from, long to) {
    return retained.substring((int) (from - start), (int) (to - start));
  }

  @Override
  public int read(char[] target, int from, int length) throws IOException {
    if (charAt(position) < 0) return -1;
    int first = (int) (position - start);
    int count = Math.min(length, retained.length() - first);
    retained.getChars(first, first + count, target, from);
    position += count;
    return count;
  }

  private void readPart() throws IOException {
    if (retained.length() > file.limits().recordCharacters())
      throw new ExcessException(file.limits().recordTooLong(), false);
    int count = text.read(part);
    isAtEnd = count < 0;
    if (count > 0) retained.append(part, 0, count);
  }

  @Override
  public void close() throws IOException {
    text.close();
  }
}
