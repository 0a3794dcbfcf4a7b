package io.gramme.cli.terminal;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A table of text. Columns are as wide as their longest cell, and numbers are aligned to the right.
 *
 * @param headings the headings of the columns
 * @param rows the rows, with one cell per column
 */
public record Table(List<String> headings, List<List<String>> rows) {

  private static final String GAP = "  ";

  public Table {
    headings = List.copyOf(headings);
    rows = List.copyOf(rows);
  }

  public static Table of(String... headings) {
    return new Table(List.of(headings), List.of());
  }

  /** Returns a copy with one more row. */
  public Table row(Object... cells) {
    List<List<String>> more = new ArrayList<>(rows);
    more.add(List.of(cells).stream().map(String::valueOf).toList());
    return new Table(headings, more);
  }

  /** Returns the lines of the table; none if it has no rows. */
  public List<String> lines() {
    if (rows.isEmpty()) return List.of();
    List<String> formats = IntStream.range(0, headings.size()).mapToObj(this::format).toList();
    return Stream.concat(Stream.of(headings), rows.stream())
        .map(cells -> line(cells, formats))
        .toList();
  }

  private static String line(List<String> cells, List<String> formats) {
    return IntStream.range(0, formats.size())
        .mapToObj(column -> formats.get(column).formatted(cells.get(column)))
        .collect(Collectors.joining(GAP))
        .stripTrailing();
  }

  private String format(int column) {
    int width = width(column);
    return width == 0 ? "%s" : (isNumeric(column) ? "%" : "%-") + width + "s";
  }

  private int width(int column) {
    return rows.stream()
        .mapToInt(row -> row.get(column).length())
        .reduce(headings.get(column).length(), Math::max);
  }

  private boolean isNumeric(int column) {
    return rows.stream()
        .allMatch(row -> row.get(column).matches("-|[0-9][0-9.]*( [kMGT]?B(/s)?)?"));
  }
}
