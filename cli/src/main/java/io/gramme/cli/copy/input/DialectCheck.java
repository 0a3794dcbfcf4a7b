package io.gramme.cli.copy.input;

import com.google.common.base.CharMatcher;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Compares the cells of a whole file with its lines, and finds the signs of another dialect. It
 * checks only what no option has decided.
 */
final class DialectCheck {

  private static final Pattern SPACE_BEFORE_QUOTE = Pattern.compile(" +\"");
  private static final Pattern BARE_QUOTE = Pattern.compile("(?<!\\\\)\"");
  private static final String QUOTE_OPTIONS =
      " If quotes are ordinary text in this file, add --quotes off. If they enclose cells, add --quotes on.";
  private static final String JOINED_ROWS =
      "a cell in quotes has lines that look like whole rows." + QUOTE_OPTIONS;
  private static final String ESCAPES =
      "a backslash seems to escape the next character. If it does, add --escape backslash. If it is ordinary text, add --escape none.";

  private enum Sign {
    JOINED_ROWS,
    QUOTED_CELL,
    NEEDED_QUOTES,
    QUOTE_AS_TEXT,
    DOUBLED_QUOTE,
    LIKELY_ESCAPE,
    POSSIBLE_ESCAPE,
    BACKSLASH_AS_TEXT,
    MISSING_OF_DUMP,
    NULL_AS_TEXT
  }

  private final InputFile file;
  private final CsvOptions options;
  private final CsvDialect dialect;
  private final int width;
  private final CharMatcher separator;
  private final Map<Sign, Long> firstLines = new EnumMap<>(Sign.class);
  private long line;
  private long joinedRows;
  private long otherRowsWithBreaks;

  DialectCheck(InputFile file, CsvOptions options, CsvLayout layout) {
    this.file = file;
    this.options = options;
    this.dialect = layout.dialect();
    this.width = layout.columns().names().size();
    this.separator = CharMatcher.is(dialect.separator());
    this.line = layout.line();
  }

  /**
   * Receives each row of the table, from the header on.
   *
   * @throws InvalidFileException at an ambiguity that no later row can remove
   */
  void add(CsvCells row, CsvText.Written written) {
    if (written.excess().isEmpty()) addCells(row, written);
    line += row.lines();
  }

  private void addCells(CsvCells row, CsvText.Written written) {
    if (options.hasQuotes().isEmpty() && !written.quoted().isEmpty())
      addQuoted(row, written.text());
    boolean hasEscapedQuote = dialect.hasEscapes() && written.text().contains("\\\"");
    for (int column = 0; column < row.texts().size(); column++) {
      String cell = row.text(column);
      boolean isQuoted = written.quoted().get(column);
      if (cell.equals("NULL") && !isQuoted) see(Sign.NULL_AS_TEXT);
      if (dialect.hasQuotes() && cell.contains("\"")) {
        if (!isQuoted && !hasEscapedQuote) addQuoteAsText(cell);
        else if (!cell.contains("\\")) see(Sign.DOUBLED_QUOTE);
      }
      if (options.hasEscapes().isEmpty() && cell.contains("\\"))
        addBackslashes(cell, isQuoted, row.texts().size() == width);
    }
  }

  private void addQuoted(CsvCells row, String text) {
    see(Sign.QUOTED_CELL);
    boolean hasSeparator = row.texts().stream().anyMatch(separator::matchesAnyOf);
    long used = text.lines().filter(it -> !it.isBlank()).count();
    long whole =
        text.lines().filter(it -> !it.isBlank() && looksLikeRow(it, row, hasSeparator)).count();
    // A few of many joined rows can have faults of their own.
    if (whole > 1 && whole * 4 >= used * 3) {
      see(Sign.JOINED_ROWS);
      joinedRows++;
    } else if (row.texts().size() == width) {
      if (row.lines() > 1) otherRowsWithBreaks++;
      if (row.lines() > 1 || hasSeparator) see(Sign.NEEDED_QUOTES);
    }
  }

  private boolean looksLikeRow(String text, CsvCells row, boolean hasSeparator) {
    int cells = separator.countIn(text) + 1;
    return cells == width
        || cells == row.texts().size()
        || cells > 1 && dialect.separator() == '\t' && hasSeparator;
  }

  private void addQuoteAsText(String cell) {
    if (!cell.startsWith(DecodedText.BYTE_ORDER_MARK)) see(Sign.QUOTE_AS_TEXT);
    if (options.isPadded().isEmpty() && SPACE_BEFORE_QUOTE.matcher(cell).lookingAt())
      throw new InvalidFileException(
          file,
          line,
          "a space precedes the quote of a cell. If the quotes enclose the cell, add --spaces trim. If both are part of its text, add --spaces keep.");
  }

  private void addBackslashes(String cell, boolean isQuoted, boolean isWholeRow) {
    if (cell.equals(EscapedText.MISSING)) {
      if (!isQuoted) see(Sign.MISSING_OF_DUMP);
      return;
    }
    // JSON in a cell has escapes of its own, between quotes that have none.
    boolean isPlain = !isQuoted && !BARE_QUOTE.matcher(cell).find();
    for (int at = cell.indexOf('\\'); at >= 0; at = cell.indexOf('\\', at + 2)) {
      if (at + 1 == cell.length()) {
        see(isWholeRow ? Sign.POSSIBLE_ESCAPE : Sign.LIKELY_ESCAPE);
        return;
      }
      char next = cell.charAt(at + 1);
      if (next == '\\' || next == '"') see(isPlain ? Sign.LIKELY_ESCAPE : Sign.POSSIBLE_ESCAPE);
      else
        see(
            Character.isLetterOrDigit(next) && EscapedText.LETTERS.indexOf(next) < 0
                ? Sign.BACKSLASH_AS_TEXT
                : Sign.POSSIBLE_ESCAPE);
    }
  }

  /**
   * Returns the warnings, after the last row.
   *
   * @throws InvalidFileException if the dialect is ambiguous
   */
  List<String> finish() {
    List<String> warnings = new ArrayList<>();
    // Prose looks like rows by chance: among many cells with lines, or with one comma in two
    // columns.
    boolean isChance = otherRowsWithBreaks > joinedRows || width <= 2 && has(Sign.NEEDED_QUOTES);
    if (!isChance) stopAt(Sign.JOINED_ROWS, JOINED_ROWS);
    warning(Sign.JOINED_ROWS, JOINED_ROWS).ifPresent(warnings::add);
    if (!has(Sign.BACKSLASH_AS_TEXT)) {
      if (!has(Sign.DOUBLED_QUOTE)) stopAt(Sign.LIKELY_ESCAPE, ESCAPES);
      warning(Sign.LIKELY_ESCAPE, ESCAPES).ifPresent(warnings::add);
      if (has(Sign.MISSING_OF_DUMP)) stopAt(Sign.POSSIBLE_ESCAPE, ESCAPES);
      warning(
              Sign.POSSIBLE_ESCAPE,
              "a backslash is read as text. If it escapes the next character, add --escape backslash.")
          .ifPresent(warnings::add);
    }
    if (dialect.separator() == '\t' && has(Sign.QUOTE_AS_TEXT) && !has(Sign.NEEDED_QUOTES))
      stopAt(
          Sign.QUOTED_CELL,
          "a cell is in quotes, and line %d has a quote as text."
                  .formatted(firstLines.get(Sign.QUOTE_AS_TEXT))
              + QUOTE_OPTIONS);
    if (dialect.missing().isEmpty()) {
      stopAt(
          Sign.MISSING_OF_DUMP,
          "a cell is \\N. If that is a missing value, add --null '\\N'. If it is ordinary text, add --escape none.");
      warning(Sign.NULL_AS_TEXT, "NULL is read as text. If it is a missing value, add --null NULL.")
          .ifPresent(warnings::add);
    }
    return warnings;
  }

  private void see(Sign sign) {
    firstLines.putIfAbsent(sign, line);
  }

  private boolean has(Sign sign) {
    return firstLines.containsKey(sign);
  }

  private void stopAt(Sign sign, String cause) {
    if (has(sign)) throw new InvalidFileException(file, firstLines.get(sign), cause);
  }

  private Optional<String> warning(Sign sign, String cause) {
    return Optional.ofNullable(firstLines.get(sign))
        .map(first -> "Warning: line " + first + ": " + cause);
  }
}
