package io.gramme.cli.input;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.io.JsonStringEncoder;
import io.gramme.model.Blob;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One pass over the rows of a CSV file. Each becomes a JSON object of texts.
 *
 * <p>All rows must be as wide as the first. A separator without quotes would otherwise move cells
 * into other columns unnoticed, if the last cell of its row is empty.
 */
final class CsvRows implements Row.Reader {

  private static final JsonStringEncoder ENCODER = JsonStringEncoder.getInstance();

  /**
   * A row that is not empty.
   *
   * @param isBelowGap whether an empty row precedes it, or a title below one
   */
  private record Cells(long line, List<String> texts, boolean isBelowGap) {}

  private final InputFile file;
  private final ColumnNames columns;
  private final boolean isRagged;
  private final Map<String, Integer> wanted = new HashMap<>();
  private final RetainedText text;
  private final JsonParser parser;
  private final Optional<LaterHeaders> headers;
  private Optional<Cells> ahead = Optional.empty();
  private long repeatedHeaders;
  private long firstRepeatedHeader;
  private long line;
  private long nextLine;
  private int width;

  CsvRows(
      InputFile file, CsvLayout layout, List<String> keys, List<String> names, boolean isRagged) {
    this.file = file;
    this.columns = layout.columns();
    this.isRagged = isRagged;
    this.text = new RetainedText(file);
    this.nextLine = layout.line();
    names.forEach(name -> wanted.put(name, columns.find(name).orElseThrow()));
    try {
      text.skip(layout.offset());
      parser = layout.dialect().parser(text);
    } catch (IOException e) {
      throw file.unreadable(e);
    }
    List<Integer> keyColumns = keys.stream().map(wanted::get).toList();
    this.headers =
        layout.hasHeader()
            ? Optional.of(new LaterHeaders(nextCells(), columns, keyColumns))
            : Optional.empty();
  }

  @Override
  public Optional<Row> next() {
    for (Optional<Cells> next = nextUsed(false); next.isPresent(); next = nextUsed(false)) {
      Cells cells = next.get();
      if (isRepeatedHeader(cells)) {
        if (repeatedHeaders++ == 0) firstRepeatedHeader = cells.line();
      } else if (namesKey(cells)) {
        throw new InvalidFileException(
            file,
            cells.line(),
            "another table begins: the row has the name of the key column, and differs from the"
                + " header. Save each table in its own file. If it is a row of this table, give"
                + " the key column another name with --columns.");
      } else {
        return Optional.of(
            isTitle(cells)
                ? new Row.Invalid(cells.line(), "the row is a title above another header")
                : row(cells.line(), cells.texts()));
      }
    }
    return Optional.empty();
  }

  @Override
  public List<String> notes() {
    if (repeatedHeaders == 0) return List.of();
    return List.of(
        repeatedHeaders == 1
            ? "Line %d repeats the header, and is not imported.".formatted(firstRepeatedHeader)
            : "%d lines repeat the header, and are not imported. The first one is line %d."
                .formatted(repeatedHeaders, firstRepeatedHeader));
  }

  private boolean isRepeatedHeader(Cells cells) {
    return headers.isPresent() && headers.get().isRepeated(cells.texts());
  }

  private boolean namesKey(Cells cells) {
    return headers.isPresent() && headers.get().namesKey(cells.texts(), cells.isBelowGap());
  }

  /** A title is a single cell between an empty row and a header, as Numbers writes it. */
  private boolean isTitle(Cells cells) {
    if (!cells.isBelowGap() || usedWidth(cells.texts()) > 1 || columns.namedWidth() == 1)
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
    for (List<String> cells = nextCells(); !cells.isEmpty(); cells = nextCells()) {
      if (usedWidth(cells) > 0) return Optional.of(new Cells(line, cells, isBelowGap));
      isBelowGap = true;
    }
    return Optional.empty();
  }

  private List<String> nextCells() {
    line = nextLine++;
    text.begin(text.end(), line);
    try {
      List<String> cells = CsvDialect.nextRow(parser);
      for (String cell : cells) nextLine += LineCount.breaksIn(cell);
      return cells;
    } catch (JsonProcessingException e) {
      throw new InvalidFileException(
          file,
          line,
          "a cell begins with a quote, and does not end with one. Inside quotes, write a"
              + " quote twice: \"a \"\"b\"\" c\".");
    } catch (IOException e) {
      throw file.unreadable(e);
    }
  }

  private Row row(long firstLine, List<String> cells) {
    Optional<String> problem = problem(cells);
    if (problem.isPresent()) return new Row.Invalid(firstLine, problem.get());
    Map<String, List<String>> texts = new HashMap<>();
    wanted.forEach((name, column) -> texts.put(name, Row.trimmed(cell(cells, column))));
    return new Row.Valid(firstLine, texts, json(cells));
  }

  private Optional<String> problem(List<String> cells) {
    int size = cells.size();
    if (usedWidth(cells) > columns.names().size())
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

  /** The number of cells up to the last one that is not blank. */
  private static int usedWidth(List<String> cells) {
    int used = cells.size();
    while (used > 0 && cells.get(used - 1).isBlank()) used--;
    return used;
  }

  private static String cell(List<String> cells, int column) {
    return column < cells.size() ? cells.get(column) : "";
  }

  /** An empty cell of a column without a name is the trace of a separator, and is left out. */
  private Blob json(List<String> cells) {
    StringBuilder json = new StringBuilder("{");
    for (int column = 0; column < columns.names().size(); column++) {
      String cell = cell(cells, column);
      if (!columns.isNamed(column) && cell.isBlank()) continue;
      json.append(json.length() == 1 ? "\"" : ",\"");
      ENCODER.quoteAsString(columns.nameOf(column), json);
      json.append("\":\"");
      ENCODER.quoteAsString(cell, json);
      json.append('"');
    }
    return Blob.utf8(json.append('}').toString());
  }
}
