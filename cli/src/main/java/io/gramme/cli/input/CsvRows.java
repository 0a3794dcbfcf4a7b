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

  private final InputFile file;
  private final CsvLayout layout;
  private final ColumnNames columns;
  private final boolean isRagged;
  private final Map<String, Integer> wanted = new HashMap<>();
  private final RetainedText text;
  private final JsonParser parser;
  private long line;
  private long nextLine;
  private int width;

  CsvRows(InputFile file, CsvLayout layout, List<String> names, boolean isRagged) {
    this.file = file;
    this.layout = layout;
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
    if (layout.hasHeader()) nextCells();
  }

  @Override
  public Optional<Row> next() {
    for (List<String> cells = nextCells(); !cells.isEmpty(); cells = nextCells())
      if (usedWidth(cells) > 0) return Optional.of(row(cells));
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

  private Row row(List<String> cells) {
    Optional<String> problem = problem(cells);
    if (problem.isPresent()) return new Row.Invalid(line, problem.get());
    Map<String, List<String>> texts = new HashMap<>();
    wanted.forEach((name, column) -> texts.put(name, Row.trimmed(cell(cells, column))));
    return new Row.Valid(line, texts, json(cells));
  }

  private Optional<String> problem(List<String> cells) {
    int size = cells.size();
    if (usedWidth(cells) > columns.names().size())
      return Optional.of(
          ("the row has %d cells, and the table has %d columns. Put a cell that contains"
                  + " the separator in quotes")
              .formatted(size, columns.names().size()));
    if (isHeader(cells)) return Optional.of("the row repeats the header");
    if (width == 0 && size >= columns.namedWidth()) width = size;
    if (size == width || isRagged) return Optional.empty();
    return Optional.of(
        "the row has %d %s, and not %d. If only empty cells at its end differ, add --ragged"
            .formatted(
                size, size == 1 ? "cell" : "cells", width == 0 ? columns.namedWidth() : width));
  }

  /** Files that were joined have their header several times. */
  private boolean isHeader(List<String> cells) {
    return layout.hasHeader()
        && cells.get(0).contains(columns.names().get(0))
        && ColumnNames.of(cells).equals(columns);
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
