package io.gramme.cli.copy.input;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.io.JsonStringEncoder;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Excerpt;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One pass over the rows of a CSV file. Each becomes a JSON object of texts.
 *
 * <p>All rows must be as wide as the first. A separator without quotes would otherwise move cells
 * into other columns unnoticed, if the last cell of its row is empty.
 */
final class CsvRows implements Row.Reader {

  private static final JsonStringEncoder ENCODER = JsonStringEncoder.getInstance();
  private static final int MIN_RULE = 3;
  private static final Pattern RULE = Pattern.compile("(?=.*(--|==))[-=+:| ]+");
  private static final Pattern ROW_COUNT =
      Pattern.compile("\\((\\d+) (rows?|row\\(s\\))( affected)?\\)");

  /**
   * A row that is not empty.
   *
   * @param isBelowGap whether an empty row precedes it, or a title below one
   * @param excess the limit that the row exceeds; its cells are then missing
   */
  private record Cells(long line, CsvCells row, boolean isBelowGap, Optional<String> excess) {
    List<String> texts() {
      return row.texts();
    }
  }

  private final InputFile file;
  private final CsvLayout layout;
  private final ColumnNames columns;
  private final boolean isRagged;

  /** Whether the key of a row is its number. A row of empty cells can then be stored. */
  private final boolean isNumbered;

  private final CsvDialect dialect;
  private final BiConsumer<CsvCells, CsvText.Written> observer;
  private final Map<String, Integer> wanted = new HashMap<>();
  private final CsvText text;
  private final JsonParser parser;
  private final Optional<LaterHeaders> headers;
  private Optional<Cells> ahead = Optional.empty();
  private final SkippedLines repeatedHeaders =
      new SkippedLines("repeats the header", "repeat the header");
  private final SkippedLines rules =
      new SkippedLines("underlines the header", "underline a header");
  private final SkippedLines rowCounts = new SkippedLines("counts the rows", "count the rows");
  private final SkippedLines emptyRows =
      new SkippedLines("has only empty cells", "have only empty cells");
  private long lineBelowHeader;
  private long rowsBelowHeader;
  private Optional<String> excess = Optional.empty();
  private long line;
  private long nextLine;
  private Optional<String> guardedFormula = Optional.empty();
  private int width;

  /**
   * @param observer receives all rows, also the header and empty ones
   */
  CsvRows(
      InputFile file,
      CsvLayout layout,
      List<String> keys,
      List<String> names,
      boolean isRagged,
      BiConsumer<CsvCells, CsvText.Written> observer) {
    this.dialect = layout.dialect();
    this.observer = observer;
    this.file = file;
    this.columns = layout.columns();
    this.isRagged = isRagged;
    this.isNumbered = keys.isEmpty();
    this.layout = layout;
    this.nextLine = layout.line();
    names.forEach(name -> wanted.put(name, columns.find(name).orElseThrow()));
    try {
      text = new CsvText(file, layout);
      parser = layout.dialect().parser(text);
    } catch (IOException e) {
      throw file.unreadable(e);
    }
    List<Integer> keyColumns = keys.stream().map(wanted::get).toList();
    this.headers =
        layout.hasHeader()
            ? Optional.of(new LaterHeaders(nextCells().texts(), columns, keyColumns))
            : Optional.empty();
    if (excess.isPresent()) throw new InvalidFileException(file, line, excess.get() + ".");
    if (layout.hasHeader()) lineBelowHeader = nextLine;
  }

  @Override
  public Optional<Row> next() {
    for (Optional<Cells> next = nextUsed(false); next.isPresent(); next = nextUsed(false)) {
      Cells cells = next.get();
      if (cells.excess().isPresent()) {
        rowsBelowHeader++;
        return Optional.of(new Row.Invalid(cells.line(), cells.excess().get()));
      } else if (isRepeatedHeader(cells)) {
        repeatedHeaders.add(cells.line());
        lineBelowHeader = cells.line() + cells.row().lines();
        rowsBelowHeader = 0;
      } else if (cells.line() == lineBelowHeader && isRule(cells)) {
        rules.add(cells.line());
      } else if (isRowCount(cells)) {
        rowCounts.add(cells.line());
      } else if (namesKey(cells)) {
        throw new InvalidFileException(
            file,
            cells.line(),
            ("another table begins, or a cell equals the name of its column. If the lines above"
                    + " it are a title, add --header-line %d. If it is a row of this table, give"
                    + " the column another name with --columns and --header-line %d. Otherwise"
                    + " save each table in its own file.")
                .formatted(cells.line(), layout.line()));
      } else {
        rowsBelowHeader++;
        return Optional.of(
            isTitle(cells)
                ? new Row.Invalid(cells.line(), "the row is a title above another header")
                : row(cells.line(), cells.row()));
      }
    }
    return Optional.empty();
  }

  @Override
  public List<String> notes() {
    Stream<String> skipped =
        Stream.of(rules, repeatedHeaders, rowCounts, emptyRows)
            .flatMap(it -> it.sentence().stream());
    Optional<String> warning =
        guardedFormula.map(cell ->
            "Warning: cells such as "
                + new Excerpt(cell)
                + " keep their apostrophe. If an export has added it, repeat that with --keep-formulas.");
    return Stream.concat(skipped, warning.stream()).toList();
  }

  /** Whether it has left out a rule or a count of rows. */
  boolean hasSkippedDecoration() {
    return rules.sentence().or(rowCounts::sentence).isPresent();
  }

  /** Dashes also stand for missing values, so a rule must underline each name, or be Markdown. */
  private boolean isRule(Cells cells) {
    if (!RULE.matcher(String.join(" ", cells.texts())).matches()) return false;
    if (dialect.separator() == '|' || !layout.canHave(cells.texts(), isRagged)) return true;
    return columns
        .columns()
        .filter(columns::isNamed)
        .allMatch(column -> {
          int dashes = cells.row().text(column).strip().length();
          int name = columns.nameOf(column).length();
          return dashes == name || dashes >= Math.max(name, MIN_RULE);
        });
  }

  /** A line that can also be a row must have the right number. */
  private boolean isRowCount(Cells cells) {
    if (cells.row().usedWidth() != 1) return false;
    Matcher count = ROW_COUNT.matcher(cells.row().text(0));
    return count.matches()
        && (count.group(1).equals(Long.toString(rowsBelowHeader))
            || !layout.canHave(cells.texts(), isRagged));
  }

  private boolean isRepeatedHeader(Cells cells) {
    return headers.isPresent() && headers.get().isRepeated(cells.texts());
  }

  private boolean namesKey(Cells cells) {
    return headers.isPresent() && headers.get().namesKey(cells.texts(), cells.isBelowGap());
  }

  /** A title is a single cell between an empty row and a header, as Numbers writes it. */
  private boolean isTitle(Cells cells) {
    if (!cells.isBelowGap() || cells.row().usedWidth() > 1 || columns.namedWidth() == 1)
      return false;
    ahead = nextUsed(true);
    return ahead.filter(next -> isRepeatedHeader(next) || namesKey(next)).isPresent();
  }

  private Optional<Cells> nextUsed(boolean isBelowTitle) {
    if (ahead.isPresent()) {
      Optional<Cells> next = ahead;
      ahead = Optional.empty();
      return next;
    }
    boolean isBelowGap = isBelowTitle;
    for (CsvCells cells = nextCells(); !cells.texts().isEmpty(); cells = nextCells()) {
      if (cells.usedWidth() > 0 || isNumbered && cells.hasEmptyQuotes())
        return Optional.of(new Cells(line, cells, isBelowGap, excess));
      if (isNumbered && !cells.texts().equals(List.of(""))) emptyRows.add(line);
      isBelowGap = true;
    }
    return Optional.empty();
  }

  private CsvCells nextCells() {
    line = nextLine;
    try {
      CsvCells cells = dialect.nextRow(parser);
      nextLine += cells.lines();
      CsvText.Written written = text.take();
      excess = written.excess();
      observer.accept(cells, written);
      return cells;
    } catch (JsonProcessingException e) {
      throw new InvalidFileException(
          file,
          line,
          "a cell begins with a quote, and does not end with one. "
              + quoteAdvice()
              + " Otherwise, inside quotes, write a"
              + " quote twice: \"a \"\"b\"\" c\".");
    } catch (IOException e) {
      throw file.unreadable(e);
    }
  }

  private String quoteAdvice() {
    boolean hasEscapedQuote = text.take().text().contains("\\\"");
    String escape = "If this file writes a quote as \\\", add --escape backslash. ";
    return (hasEscapedQuote && !dialect.hasEscapes() ? escape : "")
        + "If quotes are ordinary text in this file, add --quotes off.";
  }

  private Row row(long firstLine, CsvCells cells) {
    Optional<String> problem = problem(cells);
    if (problem.isPresent()) return new Row.Invalid(firstLine, problem.get());
    Map<String, List<String>> texts = new HashMap<>();
    wanted.forEach((name, column) ->
        texts.put(name, cells.missing().get(column) ? List.of() : Row.trimmed(cells.text(column))));
    return new Row.Valid(firstLine, texts, json(cells));
  }

  private Optional<String> problem(CsvCells cells) {
    int size = cells.texts().size();
    if (cells.usedWidth() > columns.names().size())
      return Optional.of(
          ("the row has %d cells, and the table has %d columns. Put a cell that contains"
                  + " the separator in quotes")
              .formatted(size, columns.names().size()));
    if (width == 0 && size >= columns.namedWidth()) width = size;
    if (size == width || isRagged) return Optional.empty();
    return Optional.of(
        "the row has %d %s, and not %d. If only empty cells at its end differ, add --ragged"
            .formatted(
                size, size == 1 ? "cell" : "cells", width == 0 ? columns.namedWidth() : width));
  }

  /** An empty cell of a column without a name is the trace of a separator, and is left out. */
  private Blob json(CsvCells cells) {
    StringBuilder json = new StringBuilder("{");
    for (int column = 0; column < columns.names().size(); column++) {
      String cell = cells.text(column);
      if (!columns.isNamed(column) && cell.isBlank()) continue;
      if (guardedFormula.isEmpty() && cell.startsWith("'") && Formulas.isFormula(cell.substring(1)))
        guardedFormula = Optional.of(cell);
      json.append(json.length() == 1 ? "\"" : ",\"");
      ENCODER.quoteAsString(columns.nameOf(column), json);
      if (cells.missing().get(column)) {
        json.append("\":null");
        continue;
      }
      json.append("\":\"");
      ENCODER.quoteAsString(cell, json);
      json.append('"');
    }
    return Blob.utf8(json.append('}').toString());
  }
}
