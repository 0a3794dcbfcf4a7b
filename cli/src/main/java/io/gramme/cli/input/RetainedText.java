package io.gramme.cli.input;

import java.io.IOException;
import java.io.Reader;

/**
 * Passes a text to a parser, and keeps the characters of the current record. Its limit ends a
 * record whose closing quote or brace is missing before the heap is full.
 */
final class RetainedText extends Reader {

  /** A record is in memory several times: as text, as a tree, and as bytes. */
  private static final long MAX_CHARACTERS =
      Math.min(1 << 29, Runtime.getRuntime().maxMemory() / 12);

  private static final int MIN_DISCARD = 1 << 15;

  private final InputFile file;
  private final Reader text;
  private final StringBuilder retained = new StringBuilder();
  private long start;
  private long line = 1;

  RetainedText(InputFile file) {
    this.file = file;
    this.text = file.text();
  }

  /** Begins a record. Earlier characters are no longer available. */
  void begin(long offset, long firstLine) {
    line = firstLine;
    if (offset - start < MIN_DISCARD) return;
    retained.delete(0, (int) (offset - start));
    start = offset;
  }

  /** The offset behind the last character that the parser has received. */
  long end() {
    return start + retained.length();
  }

  /** The characters of the current record from one offset to before another. */
  String between(long from, long to) {
    return retained.substring((int) (from - start), (int) (to - start));
  }

  @Override
  public int read(char[] target, int from, int length) throws IOException {
    if (retained.length() > MAX_CHARACTERS)
      throw new InvalidFileException(
          file,
          line,
          "the record has more than %d characters. A closing quote or brace is missing, or the"
                  .formatted(MAX_CHARACTERS)
              + " command needs more memory, for example GRAMME_CLI_HEAP=1g.");
    int count = text.read(target, from, length);
    if (count > 0) retained.append(target, from, count);
    return count;
  }

  @Override
  public void close() throws IOException {
    text.close();
  }
}
