package io.gramme.cli.copy.input;

import java.util.List;

/**
 * The place and form of the table in a CSV file.
 *
 * @param line the first line of the table
 * @param offset the number of characters before that line
 * @param hasHeader whether that line has the names of the columns, and no row
 * @param title the lines with text above the table, which are skipped
 */
record CsvLayout(
    int line,
    int offset,
    boolean hasHeader,
    List<Integer> title,
    CsvDialect dialect,
    ColumnNames columns) {

  CsvLayout with(ColumnNames other) {
    return new CsvLayout(line, offset, hasHeader, title, dialect, other);
  }

  /** The same table with an earlier beginning. */
  CsvLayout from(int firstLine, int firstOffset) {
    return new CsvLayout(firstLine, firstOffset, hasHeader, title, dialect, columns);
  }

  /** Whether a row of this table can have as many cells. */
  boolean canHave(List<String> cells, boolean isRagged) {
    return ColumnNames.of(cells).namedWidth() <= columns.names().size()
        && (isRagged || cells.size() >= columns.namedWidth());
  }

  /** The number of these names that belong to a column. */
  long count(List<String> names) {
    return names.stream().filter(name -> columns.find(name).isPresent()).count();
  }
}
