package io.gramme.cli.copy.input;

import java.io.IOException;
import java.io.Reader;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.Optional;

/**
 * Passes the rows of a table to the parser, and keeps the text of each until the parser has
 * returned it. A short line takes the place of a row above the limits.
 */
final class CsvText extends Reader {

  private static final int BUFFER_CHARACTERS = 1 << 13;

  /** JSON has six characters for a control character. */
  private static final int CONTROL_SIZE = 6;

  private static final String IN_PLACE_OF_ROW = "-\n";

  /**
   * A row as the file has it.
   *
   * @param text with its line end
   * @param quoted the columns whose cells are in quotes
   * @param excess the limit that the row exceeds; its text is then missing
   */
  record Written(String text, BitSet quoted, Optional<String> excess) {}

  private final InputFile file;
  private final CsvDialect dialect;
  private final Reader text;
  private final char[] buffer = new char[BUFFER_CHARACTERS];
  private final Deque<Written> unparsed = new ArrayDeque<>();
  private int buffered;
  private int next;
  private String row = "";
  private int passed;
  private long line;

  CsvText(InputFile file, CsvLayout layout) throws IOException {
    this.file = file;
    this.dialect = layout.dialect();
    this.text = file.text();
    this.line = layout.line();
    text.skip(layout.offset());
  }

  /** Removes the oldest row that the parser has received. */
  Written take() {
    return unparsed.isEmpty() ? new Written("", new BitSet(), Optional.empty()) : unparsed.remove();
  }

  @Override
  public int read(char[] target, int from, int length) throws IOException {
    if (passed == row.length()) {
      if (!hasNext()) return -1;
      unparsed.add(readRow());
      row = unparsed.getLast().text();
      passed = 0;
    }
    int count = Math.min(length, row.length() - passed);
    row.getChars(passed, passed + count, target, from);
    passed += count;
    return count;
  }

  private Written readRow() throws IOException {
    CsvPlace place = new CsvPlace(dialect);
    StringBuilder kept = new StringBuilder();
    long room = file.limits().rowCharacters();
    boolean hasLines = false;
    while (hasNext()) {
      char c = buffer[next++];
      if (room >= 0) kept.append(c);
      if (place.endsAt(c)) {
        if (c == '\r' && hasNext() && buffer[next] == '\n') kept.append(buffer[next++]);
        break;
      }
      hasLines |= c == '\n' || c == '\r';
      room -= c < ' ' && !Character.isWhitespace(c) ? CONTROL_SIZE : 1;
      if (hasLines && (room < 0 || place.hasTooManyCells())) throw unclosed(excess(place));
    }
    boolean fits = room >= 0 && !place.hasTooManyCells();
    String written = fits ? kept.toString() : IN_PLACE_OF_ROW;
    line += LineCount.breaksIn(written);
    return new Written(
        written, place.quoted(), fits ? Optional.empty() : Optional.of(excess(place)));
  }

  private String excess(CsvPlace place) {
    return place.hasTooManyCells()
        ? "the row has more than " + InputLimits.COLUMNS + " cells"
        : file.limits().rowTooLong();
  }

  /** Its lines can be other rows, so it is not certain where the next one begins. */
  private InvalidFileException unclosed(String excess) {
    return new InvalidFileException(
        file,
        line,
        excess
            + ". It has several lines, so a closing quote can be missing. If quotes are ordinary"
            + " text in this file, add --quotes off.");
  }

  private boolean hasNext() throws IOException {
    if (next == buffered) {
      buffered = Math.max(0, text.read(buffer));
      next = 0;
    }
    return next < buffered;
  }

  @Override
  public void close() throws IOException {
    text.close();
  }
}
